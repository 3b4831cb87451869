import type { AppliedChange } from '#core/change/applied.ts';
import type { OrderState } from '#core/kind/driver.ts';
import type { Verdict } from '#core/model/verdict.ts';
import { keyId } from '#core/object/key.ts';
import { isCompletedOrder } from '#core/read-plan/completed-orders.ts';
import { countedState } from '#core/reconcile/orders.ts';
import type { TickOutcome } from './tick-record.ts';

type Verb = AppliedChange['change']['verb'];
type Outcome = AppliedChange['state'];

// A Record makes the compiler check that no verb is missing.
const VERBS: Readonly<Record<Verb, true>> = {
  create: true,
  delete: true,
  annotate: true,
  apply: true,
  release: true,
  event: true,
};
export const CHANGE_VERBS = Object.keys(VERBS) as readonly Verb[];

export type Table<Row extends string, Column extends string> = ReadonlyMap<Row, ReadonlyMap<Column, number>>;

function add<Row extends string, Column extends string>(
  table: Map<Row, Map<Column, number>>,
  row: Row,
  column: Column,
): void {
  const counts = table.get(row) ?? new Map<Column, number>();
  counts.set(column, (counts.get(column) ?? 0) + 1);
  table.set(row, counts);
}

/** Returns each schedule's kind and its verdict after apply. */
export function finalVerdicts({ changeSet, report }: Pick<TickOutcome, 'changeSet' | 'report'>): readonly {
  readonly kind: string;
  readonly verdict: Verdict;
}[] {
  const after = new Map(report.schedules.map(({ schedule, verdict }) => [keyId(schedule.key), verdict]));
  return changeSet.schedules.map(({ key, verdict }) => ({
    kind: key.kind,
    verdict: after.get(keyId(key)) ?? verdict,
  }));
}

export function verdictTable(verdicts: ReturnType<typeof finalVerdicts>): Table<string, Verdict['code']> {
  const table = new Map<string, Map<Verdict['code'], number>>();
  for (const { kind, verdict } of verdicts) add(table, kind, verdict.code);
  return table;
}

/** Counts the expired slots by kind. */
export function countExpiredSlots(verdicts: ReturnType<typeof finalVerdicts>): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const { kind, verdict } of verdicts) {
    const slots = (verdict.code === 'expired' ? 1 : 0) + (verdict.expired?.count ?? 0);
    counts.set(kind, (counts.get(kind) ?? 0) + slots);
  }
  return counts;
}

export function changeTable({ report }: Pick<TickOutcome, 'report'>): Table<Verb, Outcome> {
  const table = new Map<Verb, Map<Outcome, number>>();
  for (const { applied } of [...report.schedules, ...report.retention, ...report.works]) {
    for (const { change, state } of applied) add(table, change.verb, state);
  }
  return table;
}

/**
 * Counts orders by their state after apply. Failed orders stay `failed`. Completed orders that a tick need
 * not read are excluded.
 */
export function orderTable({
  works,
  report,
}: Pick<TickOutcome, 'works' | 'report'>): Table<string, OrderState> {
  const after = new Map(report.works.map(({ work, state }) => [keyId(work.key), state]));
  const table = new Map<string, Map<OrderState, number>>();
  for (const [id, planned] of works) {
    if (isCompletedOrder(planned)) continue;
    const { work } = planned;
    add(table, work.source.object.kind, countedState(work, after.get(id) ?? work.state));
  }
  return table;
}
