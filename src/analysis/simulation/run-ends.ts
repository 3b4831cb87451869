import type { ScheduleKind } from '#core/kind/kind.ts';
import { typeId } from '#core/model/observed.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { readTimeValue, timeOf } from '#core/object/time-field.ts';
import type { Reconciliation } from '#core/reconcile/reconcile.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { kindsByRun } from './cluster.ts';
import { durationOf } from './duration.ts';
import { joinPool } from './pools.ts';
import { type SimState, type SimulatedSchedule, scheduleRunEnd, wakeWatchers } from './state.ts';

/** Returns the end of a run that is active at the start. If it is already overdue, its duration starts again. */
function endOfKnown(run: KubeObject, seconds: number, from: Instant): Instant {
  const created = timeOf(readTimeValue(run.metadata.creationTimestamp));
  const end = created === undefined ? undefined : instant(created + seconds);
  return end === undefined || end <= from ? instant(from + seconds) : end;
}

function linesOfRuns(
  lines: SimState['schedules'],
  entries: Reconciliation['entries'],
): ReadonlyMap<KubeObject, SimulatedSchedule> {
  const owners = new Map<KubeObject, SimulatedSchedule>();
  for (const [id, entry] of entries) {
    const line = lines.get(id);
    if (line && entry.decision) for (const { object } of entry.runs) owners.set(object, line);
  }
  return owners;
}

function isRunning({ phaseOf }: ScheduleKind, run: KubeObject): boolean {
  const phase = phaseOf(run);
  return phase === 'pending' || phase === 'running';
}

/** Schedules the end of each initially active run. A run with an unknown phase never ends. */
export function scheduleInitialRunEnds(sim: SimState, entries: Reconciliation['entries']): void {
  const { input, cluster: world, schedules: lines, orders } = sim;
  const owners = linesOfRuns(lines, entries);
  const played = new Set<string>();
  for (const order of input.played?.orders ?? []) {
    const { type, object } = order;
    const run = world.run(typeId(type), keyId(keyOf(object)));
    if (run === undefined) continue;
    played.add(keyId(keyOf(run)));
    orders?.add({ ...order, object: run }, owners.get(run), input.from);
  }
  for (const [type, kind] of kindsByRun(input.kinds)) {
    const active = [...world.runs(type)].filter(
      (run) => isRunning(kind, run) && !played.has(keyId(keyOf(run))),
    );
    for (const run of active) {
      const line = owners.get(run);
      const { seconds } = line?.duration ?? durationOf(kind, [], input.durations);
      if (joinPool(sim, { kind, run, line, seconds })) continue;
      const at = endOfKnown(run, Math.max(1, seconds), input.from);
      scheduleRunEnd(sim, { type, id: keyId(keyOf(run)), uid: run.metadata.uid, at, line });
    }
  }
}

/** Finishes the runs that end by this tick. Call it before deciding the tick. */
export function finishDueRuns(sim: SimState, tick: Instant): void {
  const { cluster: world, endings, input } = sim;
  const due = (endings.get(tick) ?? []).sort((a, b) => a.at - b.at);
  endings.delete(tick);
  for (const { type, id, uid, at, line } of due) {
    const run = world.run(type, id);
    if (run === undefined || run.metadata.uid !== uid) continue;
    const isStopped = run.metadata.deletionTimestamp !== undefined;
    wakeWatchers(sim, world.end(run, type, at, input.end), tick);
    if (!isStopped) line?.recorder.ended(at, input.end === 'succeeded');
  }
}
