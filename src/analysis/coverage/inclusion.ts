import { type BackupRules, type BackupSource, CLAIM, type Inventory } from '#core/kind/backup-rules.ts';
import type { KubeObject } from '#core/object/object.ts';

/** Adds to each claim the last success that included it, if the cluster has any record of the schedule's runs. */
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
    const { kind, namespace, name } = source.key;
    const claim = kind === CLAIM.kind ? inventory.find(CLAIM, namespace, name) : undefined;
    return claim && source.doubt === undefined
      ? { ...source, includedAt: newestFirst.find(({ includes }) => includes(claim))?.at ?? null }
      : source;
  });
}
