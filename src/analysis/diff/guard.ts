import { isLoss } from '#analysis/coverage/changes.ts';
import { isError } from '#core/model/diagnostic.ts';
import type { Verdict } from '#core/model/verdict.ts';
import { compareKeys } from '#core/object/key.ts';
import type { Diff, Guard, GuardName, ReferentDiff, ScheduleDiff, Tripped } from './diff.ts';
import { nextSlotOfVerdict } from './next-beyond.ts';

/** A guard acknowledged with a flag, for one object or for all. */
export interface Acknowledgement {
  readonly name: GuardName;
  readonly namespace?: string;
  readonly object?: string;
}

/** Whether the schedule starts runs, within the window or later. */
function fires(firings: number, runs: number, verdict: Verdict | undefined): boolean {
  return firings > 0 ? runs > 0 : nextSlotOfVerdict(verdict) !== undefined;
}

/** Whether the schedule had future firings and now has none, for any reason. */
export function stopsFiring(one: ScheduleDiff): boolean {
  const { firings, runsBefore, runsAfter, before, after, unknown } = one;
  if (unknown !== undefined || !fires(firings.before, runsBefore, before)) return false;
  // An object that awaits pruning counts as stopped now, because no later commit will show its deletion.
  return one.undeployed?.reason === 'awaits-prune' || !fires(firings.after, runsAfter, after);
}

const TRIPS: Readonly<
  Record<
    Exclude<GuardName, 'peak' | 'unresolved' | 'unresolved-schedule' | 'unprotected'>,
    (one: ScheduleDiff) => boolean
  >
> = {
  'fires-now': ({ merge }) => merge.firesNow !== undefined,
  cancels: ({ merge }) => merge.cancels.length > 0,
  prunes: ({ merge }) => merge.prunes.length > 0,
  invalid: ({ broken }) => broken.some(isError),
  'never-fires': ({ neverFires }) => neverFires,
  stops: stopsFiring,
};

/** Guards that objects other than schedules can trip. */
const REFERENT_TRIPS: Readonly<Partial<Record<GuardName, (one: ReferentDiff) => boolean>>> = {
  prunes: ({ prunes }) => prunes.length > 0,
  invalid: ({ broken }) => broken.some(isError),
};

export function isAcknowledged(
  { key, acknowledged }: Pick<ScheduleDiff, 'key' | 'acknowledged'>,
  name: GuardName,
  flags: readonly Acknowledgement[],
): boolean {
  if (acknowledged.includes(name)) return true;
  return flags.some(
    (flag) =>
      flag.name === name &&
      (flag.object === undefined || (flag.object === key.name && flag.namespace === key.namespace)),
  );
}

function unprotectedBy(
  guard: Guard,
  { coverage = [] }: Diff,
  flags: readonly Acknowledgement[],
): Tripped | undefined {
  const keys = coverage
    .filter((one) => isLoss(one) && !isAcknowledged({ key: one.key, acknowledged: [] }, guard.name, flags))
    .map(({ key }) => key);
  return keys.length > 0 ? { guard, schedules: keys } : undefined;
}

function trippedBy(guard: Guard, comparison: Diff, flags: readonly Acknowledgement[]): Tripped | undefined {
  const isWaived = flags.some(({ name, object }) => name === guard.name && object === undefined);
  if (guard.name === 'peak') {
    const starts = comparison.peaks[0]?.after?.starts ?? 0;
    const allowed = Math.max(guard.above, comparison.peaks[0]?.before?.starts ?? 0);
    return starts > allowed && !isWaived ? { guard, schedules: [] } : undefined;
  }
  if (guard.name === 'unresolved' || guard.name === 'unresolved-schedule') {
    const open = comparison.unresolved.filter(
      ({ object: key, touchesSchedule }) =>
        (touchesSchedule || guard.name === 'unresolved') &&
        (key === undefined || !isAcknowledged({ key, acknowledged: [] }, guard.name, flags)),
    );
    return open.length > 0 && !isWaived
      ? { guard, schedules: open.flatMap(({ object }) => object ?? []) }
      : undefined;
  }
  if (guard.name === 'unprotected') return unprotectedBy(guard, comparison, flags);
  const trips = REFERENT_TRIPS[guard.name];
  const referents = comparison.referents
    .filter((one) => trips?.(one) === true)
    .map(({ key }) => ({ key, acknowledged: [] }));
  const schedules = [...comparison.schedules.filter(TRIPS[guard.name]), ...referents]
    .filter((one) => !isAcknowledged(one, guard.name, flags))
    .map(({ key }) => key)
    .sort(compareKeys);
  // An error without an object also trips the guard.
  const isLoose = guard.name === 'invalid' && comparison.broken.some(isError) && !isWaived;
  return schedules.length > 0 || isLoose ? { guard, schedules } : undefined;
}

export function trippedGuards(
  guards: readonly Guard[],
  comparison: Diff,
  acknowledgements: readonly Acknowledgement[],
): readonly Tripped[] {
  return guards.flatMap((guard) => trippedBy(guard, comparison, acknowledgements) ?? []);
}
