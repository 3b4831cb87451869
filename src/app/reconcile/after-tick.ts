/** What `reconcile` does after its writes: health, the run history and alerts. */

import type { NotifyRequest, NotifyResult } from '#app/health/notify/notify.ts';
import type { LeaseName } from '#app/session/config/parsers.ts';
import { openHistory, type StoredHistory } from '#app/session/history/open-history.ts';
import type { Isolation } from '#app/tick/apply/slow-namespaces.ts';
import type { TickResult } from '#app/tick/tick-result.ts';
import { type Diagnostic, isError } from '#core/model/diagnostic.ts';
import { lazy } from '#core/object/lazy.ts';
import type { TickRecord } from '#health/telemetry/tick-record.ts';
import { healthAfterTick, type TickHealth } from './health-after-tick.ts';
import { writeConditions } from './health-conditions.ts';
import { storeHistory } from './store-history.ts';

type AfterRequest = Pick<
  NotifyRequest,
  'session' | 'ports' | 'shard' | 'elapsedMs' | 'toleratesNamespaceOutage'
> & {
  /** The run history and the notification state are named after it. */
  readonly lease: LeaseName | undefined;
  readonly notifies: boolean;
  readonly isolation: Isolation;
};

interface AfterResult {
  readonly result: TickResult;
  readonly facts: Pick<TickRecord, 'health' | 'healthComplete' | 'notifications'>;
}

/** The time that is left of `budgets.healthTime`. */
interface Budget {
  readonly leftMs: () => number;
  /** The part of it that reading may use. */
  readonly readingMs: () => number;
  /** Notifications get their reserve even if the tick has used it up, so that chats can hear of that. */
  readonly notifyingMs: () => number;
}

/** The health, and the writes that it has started. Notifications must not wait for those. */
interface HealthStep {
  readonly reading: TickHealth;
  readonly storingHistory: Promise<readonly Diagnostic[]>;
  readonly writingConditions: Promise<readonly Diagnostic[]>;
}

/** Time reserved for sending notifications and storing the history, up to half of `budgets.healthTime`. */
const RESERVED_MS = 4000;

const NO_LEASE: Diagnostic = {
  code: 'HistoryUnavailable',
  severity: 'note',
  what: 'no run history is kept, because it is stored next to the Lease of the ticks',
  fix: 'set lease: NAMESPACE/NAME in the configuration',
};

/**
 * Reads health, stores the run history and sends notifications. The tick has started its runs and released its Lease
 * by then.
 */
export async function afterTick(request: AfterRequest, applied: TickResult): Promise<AfterResult> {
  const budget = healthBudget(request);
  // Notifications read their own state before they ask for the health, so this step runs on first use.
  const health = lazy(() => readAndStoreHealth(request, applied, budget));
  const notified = await sendNotifications(request, applied, budget, health);
  const { reading, storingHistory, writingConditions } = await health();

  const { diagnostics: ofNotifications = [], sinks } = notified ?? {};
  const diagnostics = [
    ...applied.diagnostics,
    ...reading.warnings,
    ...(await storingHistory),
    ...(await writingConditions),
    ...ofNotifications,
  ];
  const status = applied.status === 'complete' && ofNotifications.some(isError) ? 'partial' : applied.status;
  const facts = { health: reading.health, healthComplete: reading.complete };
  return {
    result: { ...applied, status, diagnostics },
    facts: { ...facts, ...(sinks && { notifications: sinks }) },
  };
}

function healthBudget({ session, lease, elapsedMs }: AfterRequest): Budget {
  const { healthTimeMs = Number.POSITIVE_INFINITY } = session.config;
  const reservedMs = lease ? Math.min(RESERVED_MS, healthTimeMs / 2) : 0;
  const leftMs = (): number => healthTimeMs - elapsedMs();
  const extraMs = Math.max(0, reservedMs - leftMs());
  return { leftMs, readingMs: () => leftMs() - reservedMs, notifyingMs: () => leftMs() + extraMs };
}

function outOfTime(unfinished: string, severity: Diagnostic['severity'] = 'warning'): Diagnostic {
  return {
    code: 'BudgetExhausted',
    severity,
    what: `${unfinished}, because budgets.healthTime is used up`,
    fix: 'if this repeats, give the tick more CPU or time, or use shards',
  };
}

/** Returns `late` if the task takes longer than `ms`. Its requests are cancelled when the store closes. */
function within<T>(ms: number, work: () => Promise<T>, late: T): Promise<T> {
  if (ms === Number.POSITIVE_INFINITY) return work();
  if (ms <= 0) return Promise.resolve(late);
  let timer: ReturnType<typeof setTimeout>;
  const limit = new Promise<T>((resolve) => {
    timer = setTimeout(resolve, ms, late);
  });
  return Promise.race([work(), limit]).finally(() => clearTimeout(timer));
}

/** Starts a write that is awaited only after the notifications. Until then, its failure must not end the process. */
function inBackground<T>(writing: Promise<T>): Promise<T> {
  writing.catch(() => undefined);
  return writing;
}

/** Returns the run history too, if it was opened in time. */
async function readHealthInTime(
  { session, shard, lease }: AfterRequest,
  applied: TickResult,
  { readingMs }: Budget,
): Promise<{ reading: TickHealth; history: StoredHistory | undefined }> {
  const halfMs = readingMs() / 2;
  const isShortOfTime = (): boolean => readingMs() < halfMs;
  const reads = { isCancelled: () => readingMs() <= 0, known: applied.keptSchedules?.() };
  let history: StoredHistory | undefined;
  async function read(): Promise<TickHealth> {
    history = lease && (await openHistory(session.store, lease));
    const withHistory = { ...session, history, reads };
    return healthAfterTick({ session: withHistory, shard, applied, readingMs, isShortOfTime });
  }
  const warnings = [outOfTime('health was not read')];
  const reading = await within(readingMs(), read, {
    health: [],
    complete: false,
    warnings,
    updates: new Map(),
  });
  return { reading, history };
}

async function readAndStoreHealth(
  request: AfterRequest,
  applied: TickResult,
  budget: Budget,
): Promise<HealthStep> {
  const { session, shard, lease, isolation } = request;
  const { reading, history } = await readHealthInTime(request, applied, budget);
  const { updates, conditions = [] } = reading;

  const unstored = [outOfTime('the run history was not stored')];
  const storing = history
    ? within(budget.leftMs(), () => storeHistory(session, shard, history, updates), unstored)
    : Promise.resolve(lease ? [] : [NO_LEASE]);
  // A later tick writes the conditions for which no time is left.
  const writing = within(budget.leftMs(), () => writeConditions(session, conditions, isolation), []);
  return { reading, storingHistory: inBackground(storing), writingConditions: inBackground(writing) };
}

/** Returns undefined if this tick sends none. */
async function sendNotifications(
  request: AfterRequest,
  { outcome, lag }: TickResult,
  { notifyingMs: leftMs, readingMs }: Budget,
  health: () => Promise<HealthStep>,
): Promise<NotifyResult | undefined> {
  const { lease, notifies } = request;
  if (lease === undefined || !notifies) return undefined;
  const { notify } = await import('#app/health/notify/notify.ts');
  async function readHealth(): Promise<TickHealth> {
    const { reading } = await health();
    const { inspect, health: rows } = reading;
    // The stored causes are good enough if the time for reading is over.
    return {
      ...reading,
      ...(inspect && { inspect: (ids) => within(readingMs(), () => inspect(ids), rows) }),
    };
  }
  const late = { diagnostics: [outOfTime('notifications were not finished', 'error')], sinks: [] };
  return within(leftMs(), () => notify({ ...request, lease, outcome, lag, readHealth, leftMs }), late);
}
