import { readyMessageOf } from '#backups/api/order-message.ts';
import { applicationIn } from '#backups/api/reference.ts';
import { openRestoresInto } from '#backups/restore/open-restores.ts';
import type { OpenContext } from '#core/kind/kind.ts';
import type { BackupProblem } from '#core/kind/restore-evidence.ts';
import { objectsIfRead } from '#core/model/observed.ts';
import type { KubeObject } from '#core/object/object.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';

/** A pod may wait this long for a new node or for its volume. */
const START_SECONDS = 900;

/** Reports a restore whose pod does not start. No deadline ends it, and it holds the Plan's backups. */
export function stalledRestore(plan: KubeObject, { referents, now }: OpenContext): BackupProblem | undefined {
  const open = openRestoresInto(referents, plan.metadata.namespace ?? '', applicationIn(plan));
  for (const restore of objectsIfRead(open)) {
    const { metadata, status } = restore;
    const since = timeOf(readTime(status, 'startedAt')) ?? now;
    const { cause } = readyMessageOf(restore);
    if (cause === undefined || now - since <= START_SECONDS) continue;
    const message = `RestoreJob ${metadata.name} has no running pod and holds the backups; fix the cause or delete it`;
    return { reason: 'PodCannotStart', message, since, cause };
  }
  return undefined;
}
