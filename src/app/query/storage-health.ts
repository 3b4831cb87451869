import { inventoryOf } from '#analysis/coverage/inventory.ts';
import {
  type Diagnosis,
  type ScheduleHealth,
  STATE_BY_REASON,
  withProblem,
} from '#analysis/health/health.ts';
import { listTypes } from '#app/tick/staged-read.ts';
import { excerpt } from '#core/decide/pod-cause.ts';
import type { AnyEntry, EntryList } from '#core/forecast/entries.ts';
import type { Inventory } from '#core/kind/backup-rules.ts';
import type { Observed } from '#core/model/observed.ts';
import { keyId } from '#core/object/key.ts';
import type { Store } from '#store/port.ts';

function outageOf({ kind, schedule }: AnyEntry, inventory: Inventory): Diagnosis | undefined {
  const references = kind.backups?.storageTypes ? kind.backups.references(schedule.object, inventory) : [];
  const { what, outage } = references.find((one) => one.outage !== undefined) ?? {};
  return outage === undefined
    ? undefined
    : { reason: 'StorageCheckFailed', message: `${what} is unavailable`, cause: excerpt(outage) };
}

/** Reads the storage locations of the backup schedules, and adds their outages to the rows. */
export async function withStorageProblems(
  store: Store,
  { entries }: EntryList,
  rows: readonly ScheduleHealth[],
): Promise<{ readonly rows: readonly ScheduleHealth[]; readonly observed: Observed }> {
  const entryOf = ({ key, state }: ScheduleHealth) =>
    state === 'suspended' ? undefined : entries.get(keyId(key));
  const users = rows.filter((row) => entryOf(row)?.kind.backups?.storageTypes);
  if (users.length === 0) return { rows, observed: new Map() };
  const namespaces = [...new Set(users.map(({ key }) => key.namespace))];
  const types = users.flatMap((row) => entryOf(row)?.kind.backups?.storageTypes ?? []);
  const observed = await listTypes(store, types, () => ({ optional: true, records: 'none', namespaces }));
  // Only the targets that were found count, so a list that is limited to some namespaces is enough.
  const inventory = inventoryOf({
    observed,
    data: [],
    isLive: false,
    dataTypes: [],
    charts: [],
    dependencies: [],
  });
  const judge = (row: ScheduleHealth): ScheduleHealth => {
    const entry = entryOf(row);
    const problem = entry && outageOf(entry, inventory);
    if (problem === undefined) return row;
    const merged = withProblem(row, problem);
    const cause = [...new Set([merged.cause, problem.cause])].join('; ');
    return { ...row, ...merged, cause, state: STATE_BY_REASON[merged.reason] };
  };
  return { rows: rows.map(judge), observed };
}
