import type { Finding } from '#core/kind/kind.ts';
import type { Manifest } from '#core/model/manifest.ts';

/** A reason why Flux or Argo CD fails on an object of the head. */
export interface Problem extends Finding {
  readonly object: Manifest;
  /**
   * What an error holds back: the build that contains the object, or the object's own build. With `later`, that build
   * may be applied once more before the error arises.
   */
  readonly blocks?: 'parent' | 'itself' | 'later';
  /** A warning holds back the build that contains the object, unless this is true of the cluster. */
  readonly condition?: string;
  /** The manifest alone shows it, so the validation of a schedule finds it too. */
  readonly isOwn?: boolean;
}

export function buildProblem(
  object: Manifest,
  what: string,
  fix: string,
  more: Partial<Problem> = {},
): Problem {
  return { code: 'BuildFailed', severity: 'error', path: [], object, what, fix, ...more };
}
