import type { TickRecord } from '#analysis/telemetry/tick-record.ts';
import type { NotifyRequest, NotifyResult } from '#app/notify/notify.ts';
import { healthAfterTick } from '#app/query/status.ts';
import { type Diagnostic, isError } from '#core/model/diagnostic.ts';
import type { Store } from '#store/port.ts';
import type { TickResult } from './report.ts';

type AfterRequest = Pick<NotifyRequest, 'session' | 'ports' | 'shard' | 'elapsedMs'> & {
  /** Set if notifications are configured. */
  readonly lease: NotifyRequest['lease'] | undefined;
};
type Health = Awaited<ReturnType<typeof healthAfterTick>>;

/** Time reserved for sending notifications, up to half of `budgets.healthTime`. */
const RESERVED_MS = 4000;

const OUT_OF_TIME: Diagnostic = {
  code: 'BudgetExhausted',
  severity: 'warning',
  what: 'health was not read, because budgets.healthTime is used up',
  fix: 'if this repeats, give the tick more CPU or time, or use shards',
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

/** Reads health and sends notifications. The tick has started its runs and released its Lease by then. */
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
  let read: Health = { health: [], complete: false, warnings: [OUT_OF_TIME] };
  const readHealth = async (): Promise<Health> => {
    const work = () => healthAfterTick({ ...session, store: { ...session.store, list } }, shard);
    read = await within(readingMs(), work, read);
    // A manifest that cannot be parsed hides its schedules without an unreadable list.
    if (applied.failedReads) read = { ...read, complete: false };
    return read;
  };
  let notified: NotifyResult | undefined;
  if (lease === undefined) await readHealth();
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
      diagnostics: [...applied.diagnostics, ...read.warnings, ...diagnostics],
    },
    facts: { health: read.health, healthComplete: read.complete, ...(sinks && { notifications: sinks }) },
  };
}
