import type { BackupRules, BackupSource, Inventory } from '#core/kind/backup-rules.ts';
import { typeId } from '#core/model/observed.ts';
import type { KubeObject } from '#core/object/object.ts';

/** Adds to each source the last success that included it, if the cluster has any record of the schedule's runs. */
export function withInclusion(
  sources: readonly BackupSource[],
  { records }: BackupRules,
  schedule: KubeObject,
  inventory: Inventory,
): readonly BackupSource[] {
  if (records === undefined || !inventory.isLive) return sources;
  const newestFirst = inventory
    .list(records.type, schedule.metadata.namespace ?? '')
    .map((record) => records.read(record, schedule, inventory))
    .filter((record) => record !== undefined)
    .sort((a, b) => b.at - a.at);
  if (newestFirst.length === 0) return sources;
  return sources.map((source) => {
    const type = inventory.dataTypes.find((one) => typeId(one) === typeId(source.key));
    const data = type && inventory.find(type, source.key.namespace, source.key.name);
    return data && source.doubt === undefined
      ? { ...source, includedAt: newestFirst.find(({ includes }) => includes(data))?.at ?? null }
      : source;
  });
}
