import {
  NEEDS_RESTORE_POLICY,
  RESTORE_POLICY,
  usesCozystackStrategy,
  wasFailedByOtherController,
} from '#api/backups/cozystack.ts';
import { BACKUP_FINALIZERS, matchingFinalizers } from '#api/backups/finalizers.ts';
import { isOpenOrder } from '#api/backups/open-restores.ts';
import { BACKUP_CLASS, JOB_DRIVER_GROUP, RESTORE_JOB } from '#api/backups/resources.ts';
import type { RestorePoint } from '#api/backups/restore-point.ts';
import type { Session } from '#app/load/session.ts';
import { MinutehandError, notice } from '#app/result.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';

const POLL_MS = 1000;
/** Cozystack's controller fails a RestoreJob within about a second. */
const COZYSTACK_SECONDS = 3;

/** Cozystack's controller adds a finalizer to every Backup. Manifests show only its strategies. */
async function mayCozystackFail({ store }: Session, { strategy, object }: RestorePoint): Promise<boolean> {
  if (strategy.group !== JOB_DRIVER_GROUP) return false;
  if (matchingFinalizers(object, BACKUP_FINALIZERS).length > 0) return true;
  const classes = await store.list(BACKUP_CLASS);
  return classes.state === 'read' && classes.objects.some((one) => usesCozystackStrategy(one.object));
}

async function poll({ store, ports }: Session, created: KubeObject, seconds: number): Promise<KubeObject> {
  let job = created;
  for (let left = seconds * 1000; left > 0 && isOpenOrder(job) && !ports.isStopped(); left -= POLL_MS) {
    await new Promise((resolve) => setTimeout(resolve, Math.min(left, POLL_MS)));
    const read = await store.get(RESTORE_JOB, keyOf(job));
    if (read.state === 'missing')
      throw new MinutehandError(
        'NotFound',
        `RestoreJob ${job.metadata.name} was deleted before its result was read`,
      );
    if (read.state === 'found') job = read.object;
  }
  return job;
}

/**
 * Returns the RestoreJob once it has finished or the time is up. On Cozystack it always waits briefly, because only the
 * outcome shows a tenant whether the admission policy is installed.
 */
export async function awaitRestore(
  session: Session,
  backup: RestorePoint,
  created: KubeObject,
  { waitSeconds = 0, dryRun }: { readonly waitSeconds?: number | undefined; readonly dryRun?: unknown },
): Promise<KubeObject> {
  const isAtRisk = await mayCozystackFail(session, backup);
  if (session.origin !== 'cluster' || dryRun !== undefined) {
    if (isAtRisk) session.notices.push(notice(`${NEEDS_RESTORE_POLICY}: ${RESTORE_POLICY.fix}`));
    return created;
  }
  const job = await poll(session, created, Math.max(waitSeconds, isAtRisk ? COZYSTACK_SECONDS : 0));
  if (isAtRisk && wasFailedByOtherController(job))
    throw new MinutehandError(
      'Rejected',
      `Cozystack failed RestoreJob ${job.metadata.name}, and nothing was restored: ${NEEDS_RESTORE_POLICY}`,
      [],
      [`fix: ${RESTORE_POLICY.fix}; then run this command again`],
    );
  return waitSeconds > 0 ? job : created;
}
