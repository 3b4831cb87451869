/** One side of `diff`, and whether it was read completely. */

import type { Input } from '#app/session/load/input.ts';
import type { ManifestSource } from '#app/session/load/manifest-source.ts';
import type { ClusterStoreRef } from '#app/session/load/session.ts';
import { type Diagnostic, isError } from '#core/model/diagnostic.ts';
import { problemsNotIn } from '#review/diff/compare/lookup.ts';

/** One side of a comparison. Only the base can be a cluster. */
export type SideSource = ManifestSource | ClusterStoreRef;

/** Undefined for the working tree and for a cluster. */
export function revisionOf(side: SideSource): string | undefined {
  return 'revision' in side ? side.revision : undefined;
}

export function sideName(side: SideSource): string {
  switch (side.kind) {
    case 'cluster':
      return 'the cluster';
    case 'paths':
      return side.paths.map((path) => (path === '-' ? 'standard input' : path)).join(', ');
    case 'revision':
      return `git:${side.revision}`;
    case 'rendered':
      return side.name;
    case 'repository':
      return side.revision === undefined ? side.dir : `git:${side.revision}`;
    case 'kustomization':
      return side.revision === undefined
        ? `kustomization ${side.dir}`
        : `kustomization ${side.dir} of git:${side.revision}`;
  }
}

export interface SideInput {
  readonly source: SideSource;
  readonly input: Input;
}

/** Strips the revision from messages, so that the same error compares equal on both sides. */
export function stripRevisionFromMessages(
  diagnostics: readonly Diagnostic[],
  source: SideSource,
): readonly Diagnostic[] {
  if (source.kind !== 'revision') return diagnostics;
  const prefix = `${source.revision}:`;
  return diagnostics.map((one) =>
    one.object === undefined ? { ...one, what: one.what.replaceAll(prefix, '') } : one,
  );
}

function errorsOf({ input, source }: SideInput): readonly Diagnostic[] {
  return stripRevisionFromMessages(input.diagnostics, source).filter(isError);
}

function hasOwnErrors(side: SideInput, other: SideInput): boolean {
  return problemsNotIn(errorsOf(side), errorsOf(other)).length > 0;
}

/** Whether an object missing from this side is really absent. It may not be if only this side has a read error. */
export function isSideComplete(side: SideInput, other: SideInput): boolean {
  return side.input.complete || (side.source.kind !== 'rendered' && !hasOwnErrors(side, other));
}

/**
 * Whether reading failed in a way that affects the comparison. An error that both sides share does not, provided the
 * file's text was read: if that text changed, it is reported as unresolved.
 */
export function hasFailedReads(side: SideInput, other: SideInput): boolean {
  if (!side.input.failedReads) return false;
  const isTextUnknown = ({ code, place }: Diagnostic): boolean =>
    place === undefined &&
    !(side.input.texts?.length && ['InvalidEncoding', 'LinkLeavesTree'].includes(code));
  return errorsOf(side).some(isTextUnknown) || hasOwnErrors(side, other);
}
