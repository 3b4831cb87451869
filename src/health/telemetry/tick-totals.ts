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

function tableOf<Row extends string, Column extends string>(
  cells: readonly (readonly [Row, Column])[],
): Table<Row, Column> {
  const table = new Map<Row, Map<Column, number>>();
  for (const [row, column] of cells) {
    const counts = table.get(row) ?? new Map<Column, number>();
    table.set(row, counts.set(column, (counts.get(column) ?? 0) + 1));
  }
  return table;
}

/** Returns each schedule's kind and its verdict after apply. */
export function finalVerdicts({ changeSet, report }: Pick<TickOutcome, 'changeSet' | 'report'>) {
  const after = new Map(report.schedules.map(({ schedule, verdict }) => [keyId(schedule.key), verdict]));
  return changeSet.schedules.map(({ key, verdict }) => ({
    kind: key.kind,
    verdict: after.get(keyId(key)) ?? verdict,
  }));
}

export function verdictTable(verdicts: ReturnType<typeof finalVerdicts>): Table<string, Verdict['code']> {
  return tableOf(verdicts.map(({ kind, verdict }) => [kind, verdict.code]));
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
  const all = [...report.schedules, ...report.retention, ...report.works].flatMap(({ applied }) => applied);
  return tableOf(all.map(({ change, state }) => [change.verb, state]));
}

/**
 * Counts orders by their state after apply. Failed orders stay `failed`. Completed orders that a tick need
 * not read are excluded.
 */
export function orderTable({ works, report }: TickOutcome): Table<string, OrderState> {
  const after = new Map(report.works.map(({ work, state }) => [keyId(work.key), state]));
  const counted = [...works].filter(([, planned]) => !isCompletedOrder(planned));
  return tableOf(
    counted.map(([id, { work }]) => [
      work.source.object.kind,
      countedState(work, after.get(id) ?? work.state),
    ]),
  );
}
