import { posix } from 'node:path';
import picomatch from 'picomatch';

/** Matches `--exclude` globs at any depth of a path. A glob that matches a directory covers everything in it. */
export function excludeMatcher(globs: readonly string[] = []): (path: string) => boolean {
  if (globs.length === 0) return () => false;
  const trimmed = (path: string): string => posix.normalize(path).replace(/^(?:\.\.\/|\/)+|\/$/g, '');
  const patterns = globs.map(trimmed).flatMap((glob) => [`**/${glob}`, `**/${glob}/**`]);
  const matches = picomatch(patterns, { dot: true });
  return (path) => matches(trimmed(path));
}
