/** Finds what a schedule shares with others. Only that lets one schedule change the result of another. */

import { timingOf } from '#core/decide/entry-timing.ts';
import type { Entry } from '#core/decide/settle.ts';
import { typeId } from '#core/model/observed.ts';
import type { Referents } from '#core/model/referents.ts';
import { groupIdOf } from '#core/object/group.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import { isFinished } from '#core/run/phase.ts';
import type { SimulationInput } from './state.ts';

export interface LinkedSchedule {
  readonly id: string;
  readonly entry: Entry;
  readonly runsPerSlot: number;
  /** Its group, pools, limited lanes, run keys and run names. Schedules with a common one can block each other. */
  readonly shared: readonly string[];
  readonly predecessorId: string | undefined;
  /** A slot or a run can wait for something other than the schedule's own runs and the budgets of the whole tick. */
  readonly mayWaitForOthers: boolean;
  readonly hasManagedJobs: boolean;
}

/** @param entry the schedule's decision in the first tick */
export function linksOf(entry: Entry, input: SimulationInput, referents: Referents): LinkedSchedule {
  const { kind, schedule, decision, predecessor } = entry;
  const { settings, from, played } = input;
  const timing = timingOf(decision);
  const planned = timing === undefined ? [] : schedule.planRuns(from, timing).runs;
  const existing = entry.runs.map(({ object }) => object);
  const unfinished = entry.runs.filter((run) => !isFinished(run)).map(({ object }) => object);
  const built = planned.map(({ build }) => build());
  const active = [...unfinished, ...built];
  const group = groupIdOf(schedule.object);
  const pools = active.flatMap((run) => kind.lifecycle.queue?.poolOf(run, referents, settings)?.key ?? []);
  const lanes = settings.maxCreatesPerLane === undefined ? [] : schedule.lanes();
  const limits = [
    ...(group === undefined ? [] : [`group ${group}`]),
    ...pools.map((key) => `pool ${keyId(key)}`),
    ...lanes.map((key) => `lane ${keyId(key)}`),
  ];
  const otherKeys = schedule.otherKeys();
  const activeKeys = active.flatMap((run) => kind.runKeys(kind.lifecycle.begun(run, from)));
  const runKeys = [...schedule.ownKeys, ...otherKeys, ...activeKeys];
  const names = [...existing, ...built].map((run) => `name ${keyId(keyOf(run))}`);
  return {
    id: keyId(keyOf(schedule.object)),
    entry,
    runsPerSlot: planned.length,
    shared: [...limits, ...runKeys.map((key) => `key ${typeId(kind.run)} ${key}`), ...names],
    predecessorId: predecessor?.member && keyId(keyOf(predecessor.member.object)),
    mayWaitForOthers: limits.length + otherKeys.length > 0 || predecessor !== undefined,
    hasManagedJobs: [...existing, ...built].some((run) => played?.play.isPlayed(run) === true),
  };
}
