import { isOfSameApplication, knownBackupsOf, planNameOf, readyBackups } from '#backups/api/plan-backups.ts';
import { claimStateAfter } from '#backups/data-loss/claim-state.ts';
import { comparedBackups } from '#backups/data-loss/data-losses.ts';
import { floorsAfter } from '#backups/data-loss/floors.ts';
import { copiesAfter } from '#backups/data-loss/rescue-copies.ts';
import { pastRestores } from '#backups/restore/past-restores.ts';
import type { Referents } from '#core/model/referents.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { Instant } from '#core/time/instant.ts';

/** The floors that the Backup of this BackupJob stores. Undefined if there are none. */
export function nextFloors(
  backupJob: KubeObject,
  referents: Referents,
  now: Instant,
): readonly string[] | undefined {
  const { name, namespace = '' } = backupJob.metadata;
  const plan = planNameOf(backupJob);
  if (plan === undefined) return undefined;
  // An interrupted tick may have created this Backup already.
  const known = knownBackupsOf(referents, namespace, plan).filter(({ metadata }) => metadata.name !== name);
  const all = readyBackups(known, referents, now);
  const own = all.filter(({ object }) => isOfSameApplication(object, backupJob));
  const previous = comparedBackups(own)[0] ?? comparedBackups(all)[0];
  if (previous === undefined) return undefined;
  const restores = pastRestores(own, referents).filter((one) => !one.hasFailed && !one.isOfOtherData);
  const floors = [
    ...floorsAfter(previous, restores, all),
    ...copiesAfter(previous, all),
    ...claimStateAfter(previous, restores, all),
  ];
  return floors.length > 0 ? floors : undefined;
}
