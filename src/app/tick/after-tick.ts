import type { TickRecord } from '#analysis/telemetry/tick-record.ts';
import type { LeaseName } from '#app/config/parsers.ts';
import { openHistory, type StoredHistory } from '#app/history/open-history.ts';
import { saveHistory } from '#app/history/save-history.ts';
import { copyHistory } from '#app/history/tenant-history.ts';
import type { NotifyRequest, NotifyResult } from '#app/notify/notify.ts';
import { type Diagnostic, isError } from '#core/model/diagnostic.ts';
import type { Store } from '#store/port.ts';
import { healthAfterTick, type TickHealth } from './health-after-tick.ts';
import type { TickResult } from './report.ts';

type AfterRequest = Pick<NotifyRequest, 'session' | 'ports' | 'shard' | 'elapsedMs'> & {
  /** The run history and the notification state are named after it. */
  readonly lease: LeaseName | undefined;
  readonly notifies: boolean;
};

/** Time reserved for sending notifications and storing the history, up to half of `budgets.healthTime`. */
const RESERVED_MS = 4000;

const OUT_OF_TIME: Diagnostic = {
  code: 'BudgetExhausted',
  severity: 'warning',
  what: 'health was not read, because budgets.healthTime is used up',
  fix: 'if this repeats, give the tick more CPU or time, or use shards',
};

const NO_LEASE: Diagnostic = {
  code: 'HistoryUnavailable',
  severity: 'note',
  what: 'no run history is kept, because it is stored next to the Lease of the ticks',
  fix: 'set lease: NAMESPACE/NAME in the configuration',
};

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

/** Roles of earlier releases do not allow the history, so a missing permission is only a note. */
function historyProblem(what: string, { namespace, name }: LeaseName): Diagnostic {
  const code = 'HistoryUnavailable';
  if (!/forbidden/.test(what)) return { code, severity: 'warning', what };
  const fix = `allow this account to list Leases in ${namespace}, and to get and patch ${name}-history-0 to -31; the Helm chart does that`;
  return { code, severity: 'note', what, fix };
}

async function record(
  { session, shard }: AfterRequest,
  history: StoredHistory,
  { updates }: TickHealth,
): Promise<readonly Diagnostic[]> {
  const failure = history.pages && (await saveHistory(session.store, history, updates, shard));
  const { problem } = history;
  // Shards would overwrite each other's copies, so the first one writes them all.
  const copies = session.config.telemetry?.tenantHistory && !shard?.index && !problem;
  const uncopied = copies && (await copyHistory(session, history, updates));
  const problems = [
    ...(problem ? [`${problem.message}; health is judged by the objects that exist`] : []),
    ...(failure ? [`the run history could not be stored: ${failure.message}`] : []),
  ].map((what) => historyProblem(what, history.lease));
  const what = `the run history could not be copied for tenants: ${uncopied}`;
  return uncopied ? [...problems, { code: 'HistoryUnavailable', severity: 'warning', what }] : problems;
}

/**
 * Reads health, stores the run history and sends notifications. The tick has started its runs and released its Lease
 * by then.
 */
export async function afterTick(
  request: AfterRequest,
  applied: TickResult,
): Promise<{ result: TickResult; facts: Pick<TickRecord, 'health' | 'healthComplete' | 'notifications'> }> {
  const { session, shard, lease, elapsedMs } = request;
  const { healthTimeMs = Number.POSITIVE_INFINITY } = session.config;
  const leftMs = (): number => healthTimeMs - elapsedMs();
  const readingMs = (): number => leftMs() - (lease ? Math.min(RESERVED_MS, healthTimeMs / 2) : 0);
  const list: Store['list'] = (type, narrowing) =>
    session.store.list(type, { isCancelled: () => readingMs() <= 0, ...narrowing });
  let read: TickHealth = { health: [], complete: false, warnings: [OUT_OF_TIME], updates: new Map() };
  let recording: Promise<readonly Diagnostic[]> = Promise.resolve(lease ? [] : [NO_LEASE]);
  const readHealth = async (): Promise<TickHealth> => {
    const half = readingMs() / 2;
    let history: StoredHistory | undefined;
    const work = async (): Promise<TickHealth> => {
      history = lease && (await openHistory(session.store, lease));
      const reader = { ...session, history, store: { ...session.store, list } };
      return healthAfterTick(reader, shard, applied, () => readingMs() < half);
    };
    read = await within(readingMs(), work, read);
    const late = {
      ...OUT_OF_TIME,
      what: 'the run history was not stored, because budgets.healthTime is used up',
    };
    const [opened, health] = [history, read];
    if (opened) recording = within(leftMs(), () => record(request, opened, health), [late]);
    // It is awaited after the notifications, which must not wait for it.
    recording.catch(() => undefined);
    return read;
  };
  let notified: NotifyResult | undefined;
  if (lease === undefined || !request.notifies) await readHealth();
  else {
    const { notify } = await import('#app/notify/notify.ts');
    const what = 'notifications were not finished, because budgets.healthTime is used up';
    const late = { diagnostics: [{ ...OUT_OF_TIME, severity: 'error', what }], sinks: [] } as const;
    const work = () => notify({ ...request, lease, outcome: applied.outcome, readHealth, leftMs });
    notified = await within(leftMs(), work, late);
  }
  const { diagnostics = [], sinks } = notified ?? {};
  return {
    result: {
      ...applied,
      status: applied.status === 'complete' && diagnostics.some(isError) ? 'partial' : applied.status,
      diagnostics: [...applied.diagnostics, ...read.warnings, ...(await recording), ...diagnostics],
    },
    facts: { health: read.health, healthComplete: read.complete, ...(sinks && { notifications: sinks }) },
  };
}
