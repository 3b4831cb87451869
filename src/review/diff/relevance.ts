/** Decides whether a change concerns schedules or data at all. */

import { isRepositoryError } from '#core/model/unresolved.ts';
import { looksLikeCron } from '#core/text/cron-pattern.ts';
import type { UnresolvedChange } from '#review/diff/compare/unresolved-changes.ts';
import type { Diff, Tripped } from './diff.ts';

/** Some of these match no guard, such as a new cron expression that had no effect, but the reader must see them. */
export function showsSchedule(one: UnresolvedChange): boolean {
  const { touchesSchedule, feedsSchedule, edit, versionOnly, reason, values } = one;
  if (touchesSchedule || feedsSchedule || (edit !== undefined && !versionOnly)) return true;
  return reason === 'unknown-values' && values.some(({ after }) => looksLikeCron(after));
}

/** A build that breaks or is repaired may have schedules that were not compared. */
export function isRelevantInput(one: UnresolvedChange): boolean {
  if (showsSchedule(one) || one.change === 'unknown' || one.holdsData) return true;
  return isRepositoryError(one) && one.change !== 'changed';
}

export function isRelevant(diff: Diff, tripped: readonly Tripped[]): boolean {
  const { schedules, referents, coverage = [], deletions = [], broken, incidental = [], unresolved } = diff;
  const problems = broken.filter((one) => !incidental.includes(one));
  const findings = [tripped, schedules, referents, coverage, deletions, problems, diff.blocked ?? []];
  return findings.some(({ length }) => length > 0) || unresolved.some(isRelevantInput);
}
