import { mayAwaitStaging, storageJudge } from '#analysis/coverage/storage-problems.ts';
import type { HealthInput } from '#analysis/health/assess.ts';
import type { ScheduleHealth } from '#analysis/health/health.ts';
import { listTypes } from '#app/tick/staged-read.ts';
import { type Observed, typeId } from '#core/model/observed.ts';
import { keyId } from '#core/object/key.ts';
import type { Store } from '#store/port.ts';

/** With more namespaces than this, one cluster-wide list is cheaper. */
const MAX_NAMESPACES = 8;

/** Reads the storage of the backup schedules, and adds its problems to the rows. Also returns the new lists. */
export async function withStorageProblems(
  store: Store,
  { entries, observed = new Map(), changeSet: { now }, isExcerpt = false }: HealthInput,
  rows: readonly ScheduleHealth[],
): Promise<{ readonly rows: readonly ScheduleHealth[]; readonly observed: Observed }> {
  const entryOf = ({ key, state }: ScheduleHealth) =>
    state === 'suspended' ? undefined : entries.get(keyId(key));
  const wanted = rows.flatMap((row) => {
    const { types = [], staging } = entryOf(row)?.kind.backups?.storage ?? {};
    return [...types, ...(staging && mayAwaitStaging(row) ? [staging.type] : [])]
      .filter((type) => !observed.has(typeId(type)))
      .map((type) => ({ type, namespace: row.key.namespace }));
  });
  const listed = await listTypes(
    store,
    wanted.map(({ type }) => type),
    (type) => {
      const namespaces = [...new Set(wanted.flatMap((one) => (one.type === type ? one.namespace : [])))];
      return { optional: true, records: 'none', ...(namespaces.length <= MAX_NAMESPACES && { namespaces }) };
    },
  );
  const judge = storageJudge({ observed: new Map([...observed, ...listed]), now, isExcerpt });
  return {
    rows: rows.map((row) => {
      const entry = entryOf(row);
      return entry ? judge(row, entry) : row;
    }),
    observed: listed,
  };
}
