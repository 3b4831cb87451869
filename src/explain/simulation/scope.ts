/** Chooses the schedules that a simulation has to decide, and how often. */

import type { Entry } from '#core/decide/settle.ts';
import { isFinished } from '#core/run/phase.ts';
import { mayExceedMaxCreates } from './create-peak.ts';
import { type LinkedSchedule, linksOf } from './links.ts';
import type { SimState, SimulationScope } from './state.ts';
import { findTwins } from './twins.ts';

type Start = Pick<SimState, 'input' | 'cluster' | 'schedules' | 'tickAt'>;

/** Adds the schedules that these wait for or share something with, directly or through others. */
function connectedTo(ids: ReadonlySet<string>, all: readonly LinkedSchedule[]): readonly LinkedSchedule[] {
  const byId = new Map(all.map((one) => [one.id, one]));
  const pairs = all.flatMap(({ id, shared }) => shared.map((thing) => ({ id, thing })));
  const users = Map.groupBy(pairs, ({ thing }) => thing);
  const found = new Set(ids);
  // The loop also visits the ids that it adds.
  for (const id of found) {
    const { shared = [], predecessorId } = byId.get(id) ?? {};
    if (predecessorId !== undefined) found.add(predecessorId);
    for (const thing of shared) {
      for (const user of users.get(thing) ?? []) found.add(user.id);
      users.delete(thing);
    }
  }
  return all.filter(({ id }) => found.has(id));
}

/** Replacements come before pruning in the budget of deletes, so only other replacements can delay one. */
function mayDelayReplacement(
  own: readonly LinkedSchedule[],
  all: readonly LinkedSchedule[],
  maxDeletes: number,
): boolean {
  const replaces = ({ entry }: LinkedSchedule): boolean => entry.schedule.concurrency === 'Replace';
  const victimsOf = ({ entry, runsPerSlot }: LinkedSchedule): number => {
    const runs = runsPerSlot + entry.runs.filter((run) => !isFinished(run)).length;
    return entry.kind.workload === undefined ? runs : 2 * runs;
  };
  return (
    own.some(replaces) && all.filter(replaces).reduce((sum, one) => sum + victimsOf(one), 0) > maxDeletes
  );
}

/** The result has the time at which a managed Job is deleted, and a follower reads its predecessor's latest run. */
function showsPruning(schedules: readonly LinkedSchedule[]): boolean {
  const predecessors = new Set(schedules.map(({ predecessorId }) => predecessorId));
  const prunesLatestRun = ({ schedule }: Entry): boolean =>
    schedule.ttlSeconds !== undefined || schedule.history.some(({ limit }) => limit === 0);
  return schedules.some(
    ({ id, entry, hasManagedJobs }) => hasManagedJobs || (predecessors.has(id) && prunesLatestRun(entry)),
  );
}

/** Whether the results of these schedules can depend on those that they have no link to. */
function dependsOnAll(own: readonly LinkedSchedule[], all: readonly LinkedSchedule[], start: Start): boolean {
  const { maxDeletes } = start.input.settings;
  return (
    // Runs are numbered across all schedules, and the names of pods follow from those numbers.
    own.some(({ hasManagedJobs }) => hasManagedJobs) ||
    (maxDeletes !== undefined && (showsPruning(own) || mayDelayReplacement(own, all, maxDeletes))) ||
    (own.length > 0 && mayExceedMaxCreates(all, start))
  );
}

function schedulesToDecide(all: readonly LinkedSchedule[], start: Start) {
  const { wanted } = start.input;
  const own = wanted === undefined ? all : connectedTo(wanted, all);
  if (dependsOnAll(own, all, start)) return { decided: all, twins: new Map<string, string>() };
  const twins = findTwins(own, start);
  return { decided: own.filter(({ id }) => !twins.has(id)), twins };
}

/** @param entries the decisions of the first tick */
export function scopeOf(entries: readonly Entry[], start: Start): SimulationScope {
  const { input, cluster } = start;
  const all = entries.map((entry) => linksOf(entry, input, cluster.referents));
  const { decided, twins } = schedulesToDecide(all, start);
  const tracksPruning = input.settings.maxDeletes !== undefined && showsPruning(decided);
  const predecessors = new Set(decided.map(({ predecessorId }) => predecessorId));
  const isWatched = ({ id, entry, hasManagedJobs }: LinkedSchedule): boolean =>
    tracksPruning || hasManagedJobs || entry.predecessor !== undefined || predecessors.has(id);
  return {
    ids: new Set(decided.map(({ id }) => id)),
    watched: new Set(decided.filter(isWatched).map(({ id }) => id)),
    tracksPruning,
    twins,
  };
}
