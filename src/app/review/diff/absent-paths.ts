/** Handles the paths of `diff` that exist on only one side. */

import { type Diagnostic, isError } from '#core/model/diagnostic.ts';
import { missingPathDiagnostic } from '#source/files/file-diagnostics.ts';
import { revisionOf, type SideInput, type SideSource } from './side.ts';

const ROLES = {
  base: { name: 'base', change: 'adds' },
  head: { name: 'head', change: 'removes' },
} as const;
type Role = (typeof ROLES)[keyof typeof ROLES];

export function pathsOfSide(source: SideSource): readonly string[] {
  switch (source.kind) {
    case 'cluster':
    case 'rendered':
      return [];
    case 'paths':
    case 'revision':
      return source.paths;
    case 'kustomization':
    case 'repository':
      return [source.dir];
  }
}

function whereOf(source: SideSource): string {
  const revision = revisionOf(source);
  return revision === undefined ? 'the working tree' : `git:${revision}`;
}

function absentPathDiagnostic(
  path: string,
  { name, change }: Role,
  side: SideInput,
  other: SideInput,
): Diagnostic {
  const where = whereOf(side.source);
  if (other.input.absent.includes(path))
    return missingPathDiagnostic(path, 'check the path: neither side has it');
  // Against a cluster, a mistyped path would look as if all manifests were deleted.
  if (other.source.kind === 'cluster')
    return missingPathDiagnostic(path, `check the path: ${where} does not have it`);
  const what = `${path} is not in the ${name} (${where})`;
  const known = { code: 'PathAbsent', severity: 'warning' } as const;
  return pathsOfSide(other.source).includes(path)
    ? { ...known, what: `${what}: the change ${change} it` }
    : { ...known, what, fix: `check the path, unless the change ${change} it` };
}

function withPathDiagnostics(side: SideInput, role: Role, other: SideInput): SideInput {
  const { input } = side;
  const found = [...new Set(input.absent)].map((path) => absentPathDiagnostic(path, role, side, other));
  const isMissed = found.some(isError);
  return {
    ...side,
    input: {
      ...input,
      diagnostics: [...input.diagnostics, ...found],
      complete: input.complete && !isMissed,
      failedReads: input.failedReads || isMissed,
    },
  };
}

/** A path that exists on one side only was added or removed by the change. A path on neither side is an error. */
export function withAbsentPaths(base: SideInput, head: SideInput): readonly [SideInput, SideInput] {
  return [withPathDiagnostics(base, ROLES.base, head), withPathDiagnostics(head, ROLES.head, base)];
}
