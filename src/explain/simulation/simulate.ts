import type { ScheduleChanges } from '#core/change/change-set.ts';
import type { Entry } from '#core/decide/settle.ts';
import { decidedEntries, decidedEntry } from '#core/forecast/entries.ts';
import type { ScheduleKind, Settings } from '#core/kind/kind.ts';
import type { RetentionForecast } from '#core/kind/schedule-backups.ts';
import { typeId } from '#core/model/observed.ts';
import type { Referents } from '#core/model/referents.ts';
import type { Verdict } from '#core/model/verdict.ts';
import { keyId } from '#core/object/key.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { reconcile } from '#core/reconcile/reconcile.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { TICK_SECONDS } from '#core/time/units.ts';
import type { Zone } from '#core/time/zone.ts';
import { newSimulatedCluster } from './cluster.ts';
import { mayHaveLostSlotsToPool, withLostSlots } from './dropped-runs.ts';
import { durationOf, measuredDuration, type RunDuration } from './duration.ts';
import { findObservedMembers } from './observed-members.ts';
import type { OrderSummary } from './orders/order-recorder.ts';
import { newOrderSimulator } from './orders/orders.ts';
import { finishDueRuns, recordRemainingWaits, scheduleInitialRunEnds, startQueued } from './runs.ts';
import { scopeOf } from './scope.ts';
import { newSlotRecorder, type SlotOutcomeSummary } from './slot-recorder.ts';
import type { SimState, SimulatedSchedule, SimulationInput } from './state.ts';
import type { QueuedRuns } from './tally.ts';
import { runTick } from './tick.ts';
import { renameRuns } from './twins.ts';
import { addToSetMap, newWakeQueue } from './wake-queue.ts';

export interface ScheduleSimulation {
  readonly type: ResourceType;
  readonly key: ObjectKey;
  readonly zone?: Zone;
  /** Omitted if the schedule could not be decided, or if none of its managed Jobs finished. */
  readonly duration?: RunDuration;
  /** Its runs are managed Jobs, which end with their pods. */
  readonly byParts?: true;
  readonly account: SlotOutcomeSummary;
  /** The pools for which its runs waited, longest wait first. */
  readonly queued: readonly QueuedRuns[];
  /** Slots that expired only because runs waited for a pool. */
  readonly droppedByLimit?: number;
  readonly retention?: RetentionForecast;
  /** The first verdict of a schedule that never starts a run. */
  readonly idle?: Verdict;
}

export interface Simulation {
  readonly from: Instant;
  readonly until: Instant;
  /** The number of evaluated ticks. The others could not change anything. */
  readonly decidedTicks: number;
  readonly schedules: readonly ScheduleSimulation[];
  /** In the order in which they were seen. */
  readonly orders: readonly OrderSummary[];
}

/** Manages every kind and disables retention and events, which do not affect slots. */
function simulatedSettings(settings: Settings, kinds: readonly ScheduleKind[]): Settings {
  const writers = Object.fromEntries(kinds.map(({ id }) => [id, 'manage'] as const));
  const managed = (one: Settings): Settings => ({
    ...one,
    writers: { ...one.writers, ...writers },
    retention: {},
    events: 'off',
  });
  const { byObject, ...shared } = settings;
  if (byObject === undefined) return managed(shared);
  return { ...managed(shared), byObject: (object) => managed(byObject(object) ?? shared) };
}

function initialSchedule(
  changes: ScheduleChanges,
  entry: Entry | undefined,
  { durations, settings }: SimulationInput,
  referents: Referents,
): SimulatedSchedule {
  const queue = entry?.kind.lifecycle.queue;
  const startOf = (run: KubeObject) => queue?.poolOf(run, referents, settings) && queue.startedAt(run);
  const duration = entry && durationOf(entry.kind, entry.runs, durations, startOf);
  const recorder = newSlotRecorder();
  return { changes, recorder, schedule: entry?.schedule, duration, queued: new Map(), zone: undefined };
}

function initialState(input: SimulationInput, realSettings: Settings): SimState {
  const { tickOffsetSeconds: offset, settings, played } = input;
  const tickAt = (at: number): Instant =>
    instant(Math.ceil((at - offset) / TICK_SECONDS) * TICK_SECONDS + offset);
  const cluster = newSimulatedCluster(input.observed, input.kinds, realSettings, played?.driver.orders);
  const first = reconcile(cluster.read({ settings, now: tickAt(input.from) }));
  const schedules = new Map(
    first.changeSet.schedules.map((changes) => [
      keyId(changes.key),
      initialSchedule(changes, decidedEntry(first, changes.key), input, cluster.referents),
    ]),
  );
  const open: Omit<SimState, 'orders'> = {
    input,
    cluster,
    agenda: newWakeQueue(),
    schedules,
    scope: scopeOf(decidedEntries(first), { input, cluster, schedules, tickAt }),
    resting: new Set(),
    watchers: new Map(),
    waiting: new Map(),
    endings: new Map(),
    pools: new Map(),
    tickAt,
    tickAfter: (tick) => tickAt(tick + 1),
  };
  const sim = { ...open, orders: played && newOrderSimulator(open, played) };
  for (const [id, { kind, schedule, decision }] of first.entries) {
    if (decision === undefined || !sim.scope.ids.has(id)) continue;
    const watchers = sim.watchers.getOrInsertComputed(typeId(kind.run), () => new Map());
    for (const key of schedule.ownKeys) addToSetMap(watchers, key, id);
  }
  scheduleInitialRunEnds(sim, first.entries);
  return sim;
}

/**
 * Runs the real decision logic over a period, assuming that every write succeeds. It skips the ticks and
 * schedules in which nothing can change.
 */
export function simulate(given: SimulationInput): Simulation {
  const steps = simulateStepwise(given);
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

/** Other controllers start their runs before the tick of the same minute, so those runs already hold their groups. */
function decideDue(
  sim: SimState,
  tick: Instant,
  ids: ReadonlySet<string>,
  observedMembers: ReadonlySet<string>,
): void {
  if (ids.size === 0) return;
  const earlier = new Set([...observedMembers].filter((id) => ids.has(id)));
  if (earlier.size > 0) runTick(sim, tick, earlier);
  runTick(sim, tick, ids);
}

/** Like `simulate`, but yields after each evaluated tick for progress reporting. */
export function* simulateStepwise(given: SimulationInput): Generator<Instant, Simulation> {
  const { from, until, kinds } = given;
  const input = { ...given, settings: simulatedSettings(given.settings, kinds) };
  const sim = initialState(input, given.settings);
  const observedMembers = findObservedMembers(given);
  for (const id of observedMembers) sim.cluster.exemptFromGroup(id);
  const beginning = sim.tickAt(from);
  const { orders } = sim;
  let decidedTicks = 0;
  for (let tick = beginning; tick < until; tick = sim.tickAfter(tick)) {
    finishDueRuns(sim, tick);
    startQueued(sim, tick);
    orders?.finishPods(tick);
    const ids = sim.agenda.take(tick);
    const isFirst = tick === beginning;
    decideDue(sim, tick, isFirst ? sim.scope.ids : ids, observedMembers);
    // Runs that this tick creates or deletes are seen by the next one.
    const isDriven = orders?.decide(tick) === true;
    if (!isFirst && ids.size === 0 && !isDriven) continue;
    decidedTicks += 1;
    yield tick;
  }
  recordRemainingWaits(sim);
  const accounts = orders?.close(until) ?? [];
  const bySchedule = Map.groupBy(accounts, ({ schedule }) => schedule && keyId(schedule));
  const outcomeOf = closeRecorders(sim);
  const schedules = [...sim.schedules]
    .filter(([id]) => given.wanted?.has(id) !== false)
    .map(([id, line]) => concluded(line, outcomeOf(id, line), bySchedule.get(id) ?? [], input));
  const unlimited = schedules.some(mayHaveLostSlotsToPool)
    ? simulate({ ...given, ignoresPools: true }).schedules
    : [];
  return { from, until, decidedTicks, schedules: withLostSlots(schedules, unlimited), orders: accounts };
}

type Outcome = Pick<ScheduleSimulation, 'account'> & Pick<SimulatedSchedule, 'zone'>;

/** Returns a function that gives what was recorded for a schedule, or for its twin. */
function closeRecorders({
  schedules,
  scope,
  input,
}: SimState): (id: string, line: SimulatedSchedule) => Outcome {
  const accounts = new Map<SimulatedSchedule, SlotOutcomeSummary>();
  return (id, line) => {
    const simulated = schedules.get(scope.twins.get(id) ?? id) ?? line;
    const account = accounts.getOrInsertComputed(simulated, ({ recorder }) => recorder.close(input.until));
    const [from, to] = [simulated.changes.key.name, line.changes.key.name];
    return { zone: simulated.zone, account: simulated === line ? account : renameRuns(account, from, to) };
  };
}

function concluded(
  line: SimulatedSchedule,
  { zone, account }: Outcome,
  orders: readonly OrderSummary[],
  { end, until }: SimulationInput,
): ScheduleSimulation {
  const { type, key, verdict } = line.changes;
  const isIdle = line.duration === undefined || verdict.code === 'invalid' || verdict.code === 'deleting';
  const byParts = orders.length > 0 || undefined;
  const duration = byParts ? measuredDuration(orders, line.duration) : line.duration;
  const ends = account.started.map(({ at }) => instant(at + (duration?.seconds ?? 0)));
  return omitUndefined({
    type,
    key,
    zone,
    duration,
    byParts,
    account,
    queued: [...line.queued.values()].sort((a, b) => b.longestSeconds - a.longestSeconds),
    idle: isIdle ? verdict : undefined,
    retention: line.schedule?.backups?.forecastRetention?.(
      end === 'succeeded' ? ends.filter((at) => at < until) : [],
    ),
  });
}
