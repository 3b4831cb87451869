/** Turns the parts of a repository that could not be rendered into diagnostics. */

import type { CommonOptions } from '#app/session/options.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import {
  isRepositoryError,
  leavesOf,
  type Unresolved,
  type UnresolvedInput,
} from '#core/model/unresolved.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { keyText } from '#core/object/key.ts';
import { looksLikeCron } from '#core/text/cron-pattern.ts';
import { plural } from '#core/text/plural.ts';

/** How many unresolved entries with a cron expression are listed without `verbose`. */
const MAX_LISTED = 5;

export function toDiagnostic({ reason, file, line, object, message }: Unresolved): Diagnostic {
  const what = object === undefined ? message : `${keyText(object)}: ${message}`;
  const place = { file, line, column: 1 };
  return reason === 'build-failed'
    ? { code: 'BuildFailed', severity: 'error', place, what }
    : { code: 'Unresolved', severity: isRepositoryError({ reason }) ? 'warning' : 'note', place, what };
}

export function buildErrors(unresolved: readonly Unresolved[]): readonly Diagnostic[] {
  return unresolved.filter(isRepositoryError).map(toDiagnostic);
}

/** Removes duplicates, which arise when several overlays share a base. */
export function distinctDiagnostics(diagnostics: readonly Diagnostic[]): Diagnostic[] {
  return distinctBy(diagnostics, (one) => JSON.stringify([one.code, one.place, one.object?.name, one.what]));
}

export function unresolvedNotes(
  unresolved: readonly UnresolvedInput[],
  { verbose }: Pick<CommonOptions, 'verbose'>,
): readonly Diagnostic[] {
  const open = unresolved.filter((one) => !isRepositoryError(one));
  if (verbose || open.length === 0) return open.map(toDiagnostic);
  const likely = open.filter(
    ({ reason, needsRenderer, content }) =>
      reason === 'unknown-variable' ||
      needsRenderer ||
      leavesOf(content).some(({ value }) => looksLikeCron(value)),
  );
  const counts = [...Map.groupBy(open, ({ reason }) => reason)].map(
    ([reason, { length }]) => `${length} ${reason}`,
  );
  const what = `${plural(open.length, 'input')} may hold schedules and could not be evaluated (${counts.join(', ')}); --verbose lists all`;
  return [
    ...distinctDiagnostics(likely.map(toDiagnostic)).slice(0, MAX_LISTED),
    { code: 'Unresolved', severity: 'note', what },
  ];
}
