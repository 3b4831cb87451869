import { IS_LONG } from '#test/support/test-length.ts';
import { releasesSince } from './interfaces.ts';

/** The newest release, and in a long run every release since this one. */
export function testedReleases(first: string): readonly string[] {
  return IS_LONG ? releasesSince(first) : releasesSince(first).slice(-1);
}
