/** Decides whether a change concerns schedules or data at all. */

import { isRepositoryError } from '#core/model/unresolved.ts';
import { keyId } from '#core/object/key.ts';
import { looksLikeCron } from '#core/text/cron-pattern.ts';
import type { UnresolvedChange, ValueChange } from '#review/diff/compare/unresolved/unresolved-changes.ts';
import type { Diff, Tripped } from './diff.ts';

/** Some of these match no guard, such as a new cron expression that had no effect, but the reader must see them. */
export function showsSchedule(one: UnresolvedChange): boolean {
  const { touchesSchedule, feedsSchedule, edit, versionOnly, reason, values } = one;
  if (touchesSchedule || feedsSchedule || (edit !== undefined && !versionOnly)) return true;
  return reason === 'unknown-values' && values.some(({ after }) => looksLikeCron(after));
}

/** Such as `persistence.enabled`, `persistence.uploads.enabled` or `dataStorage.enabled`. */
const STORAGE_SWITCH =
  /(?:(?:persistence|pvcs|claims|volumes)(?:\.[\w-]+|\[[^\]]*\])?|persistent\w*|storage|pvc|claim(?:Templates?)?|volume)\.\w+$/i;

/** A switch that was on and is removed counts too, because the chart's default is unknown. */
function isStorageTurnedOff({ path, before, after }: ValueChange): boolean {
  if (!STORAGE_SWITCH.test(path)) return false;
  const on = /disabled?$/.test(path) ? 'false' : 'true';
  return after === undefined ? String(before) === on : String(after) !== on;
}

export function mayDeleteStorage({ switches = [], lostStorage = [] }: UnresolvedChange): boolean {
  return lostStorage.length > 0 || switches.some(isStorageTurnedOff);
}

/** A build that breaks or is repaired may have schedules that were not compared. */
export function isRelevantInput(one: UnresolvedChange): boolean {
  if (showsSchedule(one) || one.change === 'unknown' || one.holdsData) return true;
  if (mayDeleteStorage(one) || one.isDownloadFailed) return true;
  return isRepositoryError(one) && one.change !== 'changed';
}

/** Whether the input is, or may be, the cause of a guard's finding. */
export function tripsGuard(one: UnresolvedChange, tripped: readonly Tripped[]): boolean {
  const id = one.object && keyId(one.object);
  return tripped.some(({ guard, schedules }) => {
    if (guard.name === 'unresolved') return !one.isOnlyListed;
    if (guard.name === 'unresolved-schedule') return one.touchesSchedule;
    // These findings name the data, although the edit may be in the values of its backup operator.
    const isAboutBackups = guard.name === 'unprotected' || guard.name === 'left-behind';
    if (isAboutBackups && one.keys.length > 0 && !one.versionOnly) return true;
    return schedules.some((key) => keyId(key) === id);
  });
}

export function isRelevant(diff: Diff, tripped: readonly Tripped[]): boolean {
  const { schedules, referents, coverage = [], deletions = [], broken, incidental = [], unresolved } = diff;
  const problems = broken.filter((one) => !incidental.includes(one));
  const findings = [tripped, schedules, referents, coverage, deletions, problems, diff.blocked ?? []];
  return findings.some(({ length }) => length > 0) || unresolved.some(isRelevantInput);
}
