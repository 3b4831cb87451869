/** Finds *twins*: schedules whose results differ only in the names of their runs. One simulation serves them all. */

import { dueWindowOfEntry, timingOf } from '#core/decide/entry-timing.ts';
import { keepsNextSlot } from '#core/decide/next-slot-change.ts';
import type { Entry } from '#core/decide/settle.ts';
import { settingsFor } from '#core/kind/settings-for.ts';
import { typeId } from '#core/model/observed.ts';
import type { KubeObject } from '#core/object/object.ts';
import { isFinished } from '#core/run/phase.ts';
import { enumerateSlots } from '#core/slot/search.ts';
import { linesOf, type Timing } from '#core/slot/timing.ts';
import { instant } from '#core/time/instant.ts';
import { MINUTE, TICK_SECONDS } from '#core/time/units.ts';
import type { LinkedSchedule } from './links.ts';
import type { SlotOutcomeSummary } from './slot-recorder.ts';
import type { SimState, SimulationInput } from './state.ts';
import type { MissedSlots } from './tally.ts';

type Start = Pick<SimState, 'input' | 'cluster' | 'schedules'>;

function unlinked(all: readonly LinkedSchedule[]): readonly LinkedSchedule[] {
  const predecessors = new Set(all.map(({ predecessorId }) => predecessorId));
  const users = Map.groupBy(
    all.flatMap(({ shared }) => [...new Set(shared)]),
    (thing) => thing,
  );
  return all.filter(
    ({ id, shared, mayWaitForOthers }) =>
      !mayWaitForOthers && !predecessors.has(id) && shared.every((thing) => users.get(thing)?.length === 1),
  );
}

/** The latest time in the names of the existing runs, whoever owns them, by namespace and the name before that time. */
function latestNamedTimes(runs: readonly KubeObject[]): ReadonlyMap<string, number> {
  const times = new Map<string, number>();
  for (const { metadata } of runs) {
    const [, name, minutes] = /^(.*)-(\d+)$/.exec(metadata.name) ?? [];
    const id = `${metadata.namespace}/${name}`;
    if (name !== undefined) times.set(id, Math.max(times.get(id) ?? 0, Number(minutes) * MINUTE));
  }
  return times;
}

/** Whether no existing run can hold a slot, or have the name of a slot's run. */
function hasOnlyPastRuns({ schedule, runs }: Entry, named: ReadonlyMap<string, number>): boolean {
  const { anchor, object } = schedule;
  return (
    (named.get(`${object.metadata.namespace}/${object.metadata.name}`) ?? 0) <= anchor &&
    runs.every((run) => isFinished(run) && !run.terminating && (run.slot ?? anchor) <= anchor)
  );
}

/** The shortest time between two slots of the period. */
function shortestGap(timing: Timing, { from, until }: SimulationInput): number {
  const slots = enumerateSlots(timing, instant(from - 1), until, Number.POSITIVE_INFINITY);
  return slots.reduce(
    (least, slot, index) => Math.min(least, (slots[index + 1] ?? Infinity) - slot),
    Infinity,
  );
}

/** Everything that decides the outcome of the schedule's slots. Undefined if that also depends on other objects. */
function shapeOf(
  { id, entry }: LinkedSchedule,
  { input, schedules }: Start,
  gaps: Map<string, number>,
): string | undefined {
  const { kind, schedule, decision } = entry;
  const timing = timingOf(decision);
  if (timing === undefined || timing.spread !== undefined || schedule.lanes().length > 0) return undefined;
  // Two slots in one minute have the same name.
  if (kind.backups !== undefined || (timing.kind === 'every' && timing.period < MINUTE)) return undefined;
  const slots = JSON.stringify([
    // `resolved` has the values that `H` takes for this name. Messages quote the exclusions as they are written.
    [
      timing.resolved,
      timing.zone.name,
      linesOf(timing).map(({ safe }) => safe),
      schedule.timing.calendar?.except,
    ],
    // A simulation has no edits, so the next-slot record matters only for the first due slot.
    [schedule.anchor, schedule.pin, dueWindowOfEntry(entry, timing).first, decision.state],
  ]);
  const { seconds = 0 } = schedules.get(id)?.duration ?? {};
  const { graceSeconds } = settingsFor(input.settings, schedule.object);
  const { concurrency, deadlineSeconds } = schedule;
  // If each run starts in time and ends before the next slot, the policy and the deadline never apply.
  const isOnTime =
    decision.state === 'waiting' &&
    graceSeconds >= TICK_SECONDS &&
    (deadlineSeconds ?? 0) >= 0 &&
    gaps.getOrInsertComputed(slots, () => shortestGap(timing, input)) > seconds + TICK_SECONDS;
  const { runs } = schedule.planRuns(input.from, timing);
  const phases = runs.map(({ build }) => kind.phaseOf(kind.lifecycle.begun(build(), input.from)));
  return JSON.stringify([
    kind.id,
    slots,
    seconds,
    graceSeconds,
    phases,
    isOnTime || [concurrency, deadlineSeconds],
  ]);
}

/**
 * Maps each schedule that need not be simulated to the twin that is, by `keyId`.
 * @param all schedules that the budgets never hold back
 */
export function findTwins(all: readonly LinkedSchedule[], start: Start): ReadonlyMap<string, string> {
  const named = new Map<string, ReadonlyMap<string, number>>();
  const gaps = new Map<string, number>();
  const firstOfShape = new Map<string, string>();
  const twins = new Map<string, string>();
  // A twin without a next-slot record is cheaper to simulate.
  const cost = ({ entry }: LinkedSchedule): number => Number(keepsNextSlot(entry));
  for (const one of unlinked(all).toSorted((a, b) => cost(a) - cost(b))) {
    const times = named.getOrInsertComputed(typeId(one.entry.kind.run), (type) =>
      latestNamedTimes(start.cluster.runs(type)),
    );
    const shape = hasOnlyPastRuns(one.entry, times) ? shapeOf(one, start, gaps) : undefined;
    const first = shape === undefined ? one.id : firstOfShape.getOrInsert(shape, one.id);
    if (first !== one.id) twins.set(one.id, first);
  }
  return twins;
}

/** Gives the outcomes of the schedule `from` to its twin `to`. A run's name begins with that of its schedule. */
export function renameRuns(account: SlotOutcomeSummary, from: string, to: string): SlotOutcomeSummary {
  const renamed = (slots: MissedSlots): MissedSlots =>
    slots.runs ? { ...slots, runs: slots.runs.map((run) => to + run.slice(from.length)) } : slots;
  return {
    ...account,
    missed: account.missed.map(renamed),
    pending: account.pending && renamed(account.pending),
  };
}
