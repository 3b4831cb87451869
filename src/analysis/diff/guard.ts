import { isLoss } from '#analysis/coverage/changes.ts';
import { isError } from '#core/model/diagnostic.ts';
import type { Verdict } from '#core/model/verdict.ts';
import { compareKeys } from '#core/object/key.ts';
import {
  type Diff,
  type Guard,
  type GuardName,
  type GuardPreset,
  RECOMMENDED_GUARDS,
  type ReferentDiff,
  type ScheduleDiff,
  type Tripped,
} from './diff.ts';
import { addsUnsetVariable, isLikelyMistake } from './likely-mistakes.ts';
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

/** Whether a schedule that ran before gets a run outside its cadence. */
export function hasExtraRun({ merge: { firesNow }, before }: ScheduleDiff): boolean {
  return (
    (firesNow !== undefined && firesNow.cause !== 'added' && nextSlotOfVerdict(before) !== undefined) ||
    firesNow?.cause === 'unsuspended'
  );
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
  'extra-run': hasExtraRun,
  'likely-mistake': ({ broken }) => broken.some(isLikelyMistake),
};

/** Guards that objects other than schedules can trip. */
const REFERENT_TRIPS: Readonly<Partial<Record<GuardName, (one: ReferentDiff) => boolean>>> = {
  prunes: ({ prunes }) => prunes.length > 0,
  invalid: ({ broken }) => broken.some(isError),
  'likely-mistake': ({ broken }) => broken.some(isLikelyMistake),
};

export function isAcknowledged(
  { key, acknowledged }: Pick<ScheduleDiff, 'key' | 'acknowledged'>,
  name: GuardName,
  flags: readonly Acknowledgement[],
): boolean {
  // Every extra run also matches `fires-now`, which users may have acknowledged already.
  const names: readonly string[] = name === 'extra-run' ? [name, 'fires-now'] : [name];
  if (acknowledged.some((word) => names.includes(word))) return true;
  return flags.some(
    (flag) =>
      names.includes(flag.name) &&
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
  const unset = comparison.unresolved
    .filter((one) => guard.name === 'likely-mistake' && addsUnsetVariable(one))
    .flatMap(({ object }) => (object ? { key: object, acknowledged: [] } : []));
  const schedules = [...comparison.schedules.filter(TRIPS[guard.name]), ...referents, ...unset]
    .filter((one) => !isAcknowledged(one, guard.name, flags))
    .map(({ key }) => key)
    .sort(compareKeys);
  // An error without an object also trips the guard.
  const isLoose = guard.name === 'invalid' && comparison.broken.some(isError) && !isWaived;
  return schedules.length > 0 || isLoose ? { guard, schedules } : undefined;
}

/** Replaces the preset with its guards, and removes duplicates. */
export function expandGuards(chosen: readonly (Guard | GuardPreset)[]): readonly Guard[] {
  const guards = chosen.flatMap((one): readonly Guard[] =>
    one.name === 'recommended' ? RECOMMENDED_GUARDS.map((name) => ({ name })) : [one],
  );
  return [
    ...new Map(guards.map((guard) => [guard.name === 'peak' ? guard.above : guard.name, guard])).values(),
  ];
}

export function trippedGuards(
  guards: readonly Guard[],
  comparison: Diff,
  acknowledgements: readonly Acknowledgement[],
): readonly Tripped[] {
  return guards.flatMap((guard) => trippedBy(guard, comparison, acknowledgements) ?? []);
}
