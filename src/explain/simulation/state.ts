import type { ScheduleChanges } from '#core/change/change-set.ts';
import type { Driver, OrderPlan } from '#core/kind/driver.ts';
import type { Schedule, ScheduleKind, Settings } from '#core/kind/kind.ts';
import type { Observed } from '#core/model/observed.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { ConcurrencyPool, RunEnd } from '#core/run/lifecycle.ts';
import type { PartPlay } from '#core/run/pod-simulator.ts';
import type { Instant } from '#core/time/instant.ts';
import type { Zone } from '#core/time/zone.ts';
import type { RunChange, SimulatedCluster } from './cluster.ts';
import type { Durations, RunDuration } from './duration.ts';
import type { OrderSummary } from './orders/order-recorder.ts';
import type { PodResultRules } from './orders/pod-results.ts';
import type { SlotRecorder } from './slot-recorder.ts';
import type { QueuedRuns } from './tally.ts';
import type { WakeQueue } from './wake-queue.ts';

export interface SimulationInput {
  readonly observed: Observed;
  readonly kinds: readonly ScheduleKind[];
  readonly settings: Settings;
  /** The simulation covers [from, until). */
  readonly from: Instant;
  readonly until: Instant;
  /** The second of the minute at which ticks start. */
  readonly tickOffsetSeconds: number;
  readonly durations: Durations;
  /** The outcome of every run. */
  readonly end: RunEnd;
  /** Managed Jobs, both standalone and created by schedules. */
  readonly played?: SimulatedOrders;
  /** Starts every run at once, regardless of concurrency limits. */
  readonly ignoresPools?: true;
  /** The `keyId`s of the schedules to report. Default: all. */
  readonly wanted?: ReadonlySet<string> | undefined;
}

export interface SimulationScope {
  /** The wanted schedules, and those that can affect them, without the twins. */
  readonly ids: ReadonlySet<string>;
  /** The schedules that take the result of another one, with its `keyId`. */
  readonly twins: ReadonlyMap<string, string>;
  /** The schedules whose status and history matter between their slots. */
  readonly watched: ReadonlySet<string>;
  /** The result depends on how the schedules share the budget of deletes. */
  readonly tracksPruning: boolean;
}

export interface SimulatedSchedule {
  /** The changes planned in the first tick. */
  readonly changes: ScheduleChanges;
  readonly recorder: SlotRecorder;
  readonly schedule: Schedule | undefined;
  readonly duration: RunDuration | undefined;
  /** By the pool's `keyId`. */
  readonly queued: Map<string, QueuedRuns>;
  zone: Zone | undefined;
}

export interface RunLaunch {
  readonly kind: ScheduleKind;
  readonly run: KubeObject;
  readonly line: SimulatedSchedule | undefined;
  readonly seconds: number;
}

/** The restore tests of one schedule. */
interface SimulatedTest {
  readonly run: RunLaunch;
  dueAt: Instant | undefined;
  isQueued: boolean;
  endsAt: number;
}

/** The runs that occupy a pool or wait for it. Entries stay until they are found to be finished or deleted. */
export interface PoolState {
  readonly pool: ConcurrencyPool;
  active: RunLaunch[];
  readonly queued: (RunLaunch & { readonly since: Instant; readonly test?: SimulatedTest })[];
  readonly tests: Map<SimulatedSchedule, SimulatedTest>;
  /** When each schedule's last waiting run started. */
  readonly lastAdmitted: Map<SimulatedSchedule | undefined, Instant>;
}

export interface SimState {
  readonly input: SimulationInput;
  readonly cluster: SimulatedCluster;
  readonly agenda: WakeQueue;
  readonly schedules: ReadonlyMap<string, SimulatedSchedule>;
  readonly scope: SimulationScope;
  /** Schedules that are not evaluated before their next slot, whatever their runs do. */
  readonly resting: Set<string>;
  /** Schedule ids by run type and run key. */
  readonly watchers: Map<string, Map<string, Set<string>>>;
  /** Schedules with a waiting slot, by run type. Any run of that type can affect them. */
  readonly waiting: Map<string, Set<string>>;
  /** Keyed by the first tick that sees them. */
  readonly endings: Map<Instant, Set<RunLaunch & { readonly at: Instant }>>;
  /** By the pool's `keyId`. */
  readonly pools: Map<string, PoolState>;
  /** The first tick at or after an instant. */
  readonly tickAt: (at: Instant) => Instant;
  /** The first tick that sees what this tick writes. */
  readonly tickAfter: (tick: Instant) => Instant;
  readonly orders: OrderSimulator | undefined;
}

/** Schedules an evaluation of every schedule that watches the run. */
export function wakeWatchers(sim: Omit<SimState, 'orders'>, { type, keys }: RunChange, tick: Instant): void {
  const wake = (id: string): void => {
    if (!sim.resting.has(id)) sim.agenda.wake(id, tick);
  };
  for (const key of keys) sim.watchers.get(type)?.get(key)?.forEach(wake);
  sim.waiting.get(type)?.forEach(wake);
}

export interface OrderToSimulate {
  readonly type: ResourceType;
  readonly object: KubeObject;
  /** Set if the order is already finished. */
  readonly over?: OrderPlan;
}

/** Orders whose pods are simulated. */
export interface SimulatedOrders {
  readonly driver: Driver;
  readonly play: PartPlay;
  /** The orders that exist at the start. */
  readonly orders: readonly OrderToSimulate[];
  readonly parts: readonly KubeObject[];
  readonly ends: PodResultRules;
}

/** The simulation of managed Jobs and their pods. */
export interface OrderSimulator {
  /** Whether the run is a simulated order, which ends with its pods. */
  readonly simulates: (run: KubeObject) => boolean;
  /** Adds an initial or newly created order. A new order is first seen by the next tick. */
  readonly add: (order: OrderToSimulate, line: SimulatedSchedule | undefined, at: Instant) => void;
  /** Schedules an evaluation of a changed order. */
  readonly wake: (id: string, tick: Instant) => void;
  /** Finishes the pods that end by this tick. Call it before `decide`. */
  readonly finishPods: (tick: Instant) => void;
  /** Reconciles the orders that are due in this tick, and returns whether there were any. */
  readonly decide: (tick: Instant) => boolean;
  readonly close: (until: Instant) => readonly OrderSummary[];
}
