import type { Entry } from '#core/decide/settle.ts';
import { asDecidedEntry } from '#core/forecast/entries.ts';
import type { RetentionForecast, ScheduleKind, Settings } from '#core/kind/kind.ts';
import { typeId } from '#core/model/observed.ts';
import type { Referents } from '#core/model/referents.ts';
import type { Verdict } from '#core/model/verdict.ts';
import { keyId } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { type Reconciliation, reconcile } from '#core/reconcile/reconcile.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import type { Zone } from '#core/time/zone.ts';
import { newSimulatedCluster } from './cluster.ts';
import { mayHaveLostSlotsToPool, withLostSlots } from './dropped-runs.ts';
import { type Durations, durationOf, medianJobDuration, type RunDuration } from './duration.ts';
import { dropCompletedRuns } from './forget-completed.ts';
import type { OrderSummary } from './orders/order-recorder.ts';
import { newOrderSimulator } from './orders/orders.ts';
import { recordRemainingWaits, startQueued } from './pools.ts';
import { finishDueRuns, scheduleInitialRunEnds } from './run-ends.ts';
import { newSlotRecorder, type SlotOutcomeSummary } from './slot-recorder.ts';
import {
  addToSetMap,
  type SimState,
  type SimulatedSchedule,
  type SimulationInput,
  watchKey,
} from './state.ts';
import type { QueuedRuns } from './tally.ts';
import { dueSlotsOf, nextWakeTime } from './wake.ts';
import { everyMinuteTicks, newWakeQueue } from './wake-queue.ts';
import { applyScheduleChanges } from './write-schedule.ts';

export interface ScheduleSimulation {
  readonly type: ResourceType;
  readonly key: ObjectKey;
  readonly zone: Zone | undefined;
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

/** Manages every kind and disables retention, which does not affect slots. */
function simulatedSettings(settings: Settings, kinds: readonly ScheduleKind[]): Settings {
  const writers = Object.fromEntries(kinds.map(({ id }) => [id, 'manage'] as const));
  return { ...settings, writers: { ...settings.writers, ...writers }, retention: {} };
}

function decideTick(
  { input, cluster: world }: Pick<SimState, 'input' | 'cluster'>,
  now: Instant,
  ids?: ReadonlySet<string>,
): Reconciliation {
  return reconcile({ ...world.read(ids), settings: input.settings, now });
}

function lookAhead(sim: SimState, id: string, entry: Entry, tick: Instant): void {
  const { agenda, waiting, input, tickAt } = sim;
  const type = typeId(entry.kind.run);
  const isWaiting = entry.decision.state !== 'suspended' && dueSlotsOf(entry.decision) !== undefined;
  if (isWaiting) addToSetMap(waiting, type, id);
  else waiting.get(type)?.delete(id);
  agenda.wake(id, tickAt(nextWakeTime(entry, input.settings.graceSeconds, tick)));
}

function runTick(sim: SimState, tick: Instant, ids?: ReadonlySet<string>): void {
  const { schedules: lines, agenda, tickAt } = sim;
  const reconciliation = decideTick(sim, tick, ids);
  const { schedules, diagnostics } = reconciliation.changeSet;
  // Deferred changes are retried in the next tick, and the diagnostic does not identify their schedule.
  const isShort = diagnostics.some(({ code }) => code === 'BudgetExhausted');
  for (const schedule of schedules) {
    const id = keyId(schedule.key);
    const entry = reconciliation.entries.get(id);
    const line = lines.get(id);
    if (entry?.decision === undefined || line === undefined) continue;
    const { decision } = entry;
    line.recorder.record(tick, entry, schedule);
    if ('timing' in decision) line.zone = decision.timing?.zone;
    const wrote = applyScheduleChanges(sim, reconciliation, schedule, tick);
    const isLeftOver = isShort || decision.state === 'deferred';
    if (!isLeftOver) dropCompletedRuns(sim, entry);
    if (wrote || isLeftOver) agenda.wake(id, tickAt(instant(tick + 1)));
    else lookAhead(sim, id, entry, tick);
  }
}

function initialSchedules(
  { changeSet, entries }: Reconciliation,
  durations: Durations,
  referents: Referents,
): ReadonlyMap<string, SimulatedSchedule> {
  return new Map(
    changeSet.schedules.map((changes) => {
      const id = keyId(changes.key);
      const entry = asDecidedEntry(entries.get(id));
      const queue = entry?.kind.lifecycle.queue;
      const duration =
        entry &&
        durationOf(
          entry.kind,
          entry.runs,
          durations,
          (run) => queue?.poolOf(run, referents) && queue.startedAt(run),
        );
      return [
        id,
        {
          changes,
          recorder: newSlotRecorder(),
          schedule: entry?.schedule,
          duration,
          queued: new Map(),
          zone: undefined,
        },
      ];
    }),
  );
}

function initialState(input: SimulationInput, beginning: Instant, tickAt: SimState['tickAt']): SimState {
  const world = newSimulatedCluster(input.observed, input.kinds, input.played?.driver.orders);
  const first = decideTick({ input, cluster: world }, beginning);
  const open: Omit<SimState, 'orders'> = {
    input,
    cluster: world,
    agenda: newWakeQueue(),
    schedules: initialSchedules(first, input.durations, world.referents),
    watchers: new Map(),
    waiting: new Map(),
    endings: new Map(),
    pools: new Map(),
    tickAt,
  };
  const { played } = input;
  const sim: SimState = {
    ...open,
    orders: played === undefined ? undefined : newOrderSimulator(open, played),
  };
  for (const [id, { kind, schedule, decision }] of first.entries) {
    if (decision === undefined) continue;
    for (const key of schedule.ownKeys) addToSetMap(sim.watchers, watchKey(typeId(kind.run), key), id);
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

/** Like `simulate`, but yields after each evaluated tick for progress reporting. */
export function* simulateStepwise(given: SimulationInput): Generator<Instant, Simulation> {
  const { from, until, kinds } = given;
  const input = { ...given, settings: simulatedSettings(given.settings, kinds) };
  const grid = everyMinuteTicks(input.tickOffsetSeconds);
  const beginning = grid.tickAt(from);
  const sim = initialState(input, beginning, grid.tickAt);
  const { orders } = sim;
  let decidedTicks = 0;
  for (let tick = beginning; tick < until; tick = grid.after(tick)) {
    finishDueRuns(sim, tick);
    startQueued(sim, tick);
    orders?.finishPods(tick);
    const ids = sim.agenda.take(tick);
    const isFirst = tick === beginning;
    if (isFirst || ids.size > 0) runTick(sim, tick, isFirst ? undefined : ids);
    // Runs that this tick creates or deletes are seen by the next one.
    const isDriven = orders?.decide(tick) === true;
    if (!isFirst && ids.size === 0 && !isDriven) continue;
    decidedTicks += 1;
    yield tick;
  }
  recordRemainingWaits(sim);
  const accounts = orders?.close(until) ?? [];
  const bySchedule = Map.groupBy(accounts, ({ schedule }) => schedule && keyId(schedule));
  const schedules = [...sim.schedules].map(([id, line]) =>
    withRetention(concluded(line, bySchedule.get(id) ?? [], until), line, input),
  );
  const unlimited = schedules.some(mayHaveLostSlotsToPool)
    ? simulate({ ...given, ignoresPools: true }).schedules
    : [];
  return {
    from,
    until,
    decidedTicks,
    schedules: withLostSlots(schedules, unlimited),
    orders: accounts,
  };
}

/** Replaces the assumed duration with the measured one for managed Jobs. */
function measured(
  line: SimulatedSchedule,
  orders: readonly OrderSummary[],
): Pick<ScheduleSimulation, 'duration' | 'byParts'> {
  const byParts = orders.length > 0;
  const took = orders.flatMap(({ made, endedAt }) =>
    made === undefined || endedAt === undefined ? [] : [endedAt - made],
  );
  const recorded = line.duration?.from === 'history' ? line.duration : undefined;
  const duration = byParts ? (medianJobDuration(took) ?? recorded) : line.duration;
  return { ...(duration === undefined ? {} : { duration }), ...(byParts ? { byParts } : {}) };
}

function concluded(
  line: SimulatedSchedule,
  orders: readonly OrderSummary[],
  until: Instant,
): ScheduleSimulation {
  const { changes, recorder: ledger, zone } = line;
  const { type, key, verdict } = changes;
  const isIdle = line.duration === undefined || verdict.code === 'invalid' || verdict.code === 'deleting';
  return {
    type,
    key,
    zone,
    ...measured(line, orders),
    account: ledger.close(until),
    queued: [...line.queued.values()].sort((a, b) => b.longestSeconds - a.longestSeconds),
    ...(isIdle ? { idle: verdict } : {}),
  };
}

function withRetention(
  result: ScheduleSimulation,
  { schedule }: SimulatedSchedule,
  { end, until }: SimulationInput,
): ScheduleSimulation {
  if (schedule?.forecastRetention === undefined) return result;
  const ends = result.account.started.map(({ at }) => instant(at + (result.duration?.seconds ?? 0)));
  return {
    ...result,
    retention: schedule.forecastRetention(end === 'succeeded' ? ends.filter((at) => at < until) : []),
  };
}
