import { typeId } from '#core/model/observed.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { ConcurrencyPool } from '#core/run/lifecycle.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import {
  type PoolState,
  type RunLaunch,
  type SimState,
  type SimulatedSchedule,
  scheduleRunEnd,
  wakeWatchers,
} from './state.ts';

function stateOf(
  { pools, cluster: world, input }: SimState,
  { kind, run }: RunLaunch,
): PoolState | undefined {
  const pool = input.ignoresPools ? undefined : kind.lifecycle.queue?.poolOf(run, world.referents);
  if (pool === undefined) return undefined;
  const state = pools.get(keyId(pool.key)) ?? { pool, active: [], queued: [] };
  pools.set(keyId(pool.key), state);
  return state;
}

/** Returns the current state of the run, unless it is finished or deleted. */
function unfinished({ cluster: world }: SimState, { kind, run }: RunLaunch): KubeObject | undefined {
  const current = world.run(typeId(kind.run), keyId(keyOf(run)));
  if (current === undefined || current.metadata.uid !== run.metadata.uid) return undefined;
  return ['pending', 'running'].includes(kind.phaseOf(current)) ? current : undefined;
}

function hasCapacity(sim: SimState, state: PoolState): boolean {
  state.active = state.active.filter((one) => unfinished(sim, one) !== undefined);
  return state.active.length < state.pool.limit;
}

function begin(sim: SimState, { kind, run, line, seconds }: RunLaunch, tick: Instant): void {
  const type = typeId(kind.run);
  wakeWatchers(sim, sim.cluster.begin(run, type, tick), sim.tickAt(instant(tick + 1)));
  const at = instant(tick + Math.max(1, seconds));
  scheduleRunEnd(sim, { type, id: keyId(keyOf(run)), uid: run.metadata.uid, at, line });
}

function recordWait(line: SimulatedSchedule | undefined, pool: ConcurrencyPool, seconds: number): void {
  const known = line?.queued.get(keyId(pool.key)) ?? { runs: 0, longestSeconds: 0 };
  const longestSeconds = Math.max(known.longestSeconds, seconds);
  line?.queued.set(keyId(pool.key), { pool, runs: known.runs + 1, longestSeconds });
}

/** Starts a run and schedules its end, or queues it if its pool is full. */
export function launchRun(sim: SimState, one: RunLaunch, tick: Instant): void {
  const state = stateOf(sim, one);
  if (state === undefined || hasCapacity(sim, state)) {
    if (state !== undefined) state.active = [...state.active, one];
    begin(sim, one, tick);
    return;
  }
  const { kind, run } = one;
  state.queued.push({ ...one, since: tick });
  const changes = sim.cluster.replace(typeId(kind.run), run, kind.lifecycle.queue?.parked(run) ?? run);
  wakeWatchers(sim, changes, sim.tickAt(instant(tick + 1)));
}

/** Adds a run that exists at the start. @returns whether it waits for its pool */
export function joinPool(sim: SimState, one: RunLaunch): boolean {
  const state = stateOf(sim, one);
  if (state === undefined) return false;
  const waits = one.kind.phaseOf(one.run) === 'pending';
  if (waits) state.queued.push({ ...one, since: sim.input.from });
  else state.active = [...state.active, one];
  return waits;
}

/** Starts waiting runs, oldest first. Kopiur has no fixed order: each waiting run retries within a minute. */
export function startQueued(sim: SimState, tick: Instant): void {
  for (const state of sim.pools.values()) {
    for (let next = state.queued[0]; next !== undefined && hasCapacity(sim, state); next = state.queued[0]) {
      state.queued.shift();
      const run = unfinished(sim, next);
      if (run === undefined) continue;
      state.active = [...state.active, next];
      if (tick - next.since >= 60) recordWait(next.line, state.pool, tick - next.since);
      begin(sim, { ...next, run }, tick);
    }
  }
}

/** Records the waits that last until the end of the simulation. */
export function recordRemainingWaits({ pools, input }: SimState): void {
  for (const { pool, queued } of pools.values())
    for (const { line, since } of queued) recordWait(line, pool, input.until - since);
}
