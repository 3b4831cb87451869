/** Creates the RestoreJob of `restore`, and waits for it. */

import { awaitObjects, type WaitHooks } from '#app/health/status/wait.ts';
import { assertNoConflictingOrder } from '#app/schedules/order-conflicts.ts';
import { lookUp } from '#app/session/load/list.ts';
import type { Session } from '#app/session/load/session.ts';
import { MinutehandError, notice, rejected } from '#app/session/result.ts';
import { isMarkedDeleting } from '#backups/api/backup-status.ts';
import {
  NEEDS_RESTORE_POLICY,
  RESTORE_POLICY,
  usesCozystackStrategy,
  wasFailedByOtherController,
} from '#backups/api/cozystack.ts';
import { BACKUP_FINALIZERS, matchingFinalizers } from '#backups/api/finalizers.ts';
import { BACKUP, BACKUP_CLASS, JOB_DRIVER_GROUP, RESTORE_JOB } from '#backups/api/resources.ts';
import { isOpenOrder } from '#backups/restore/open-restores.ts';
import type { RestorePoint } from '#backups/restore/restore-point.ts';
import type { KubeObject } from '#core/object/object.ts';
import { isLive } from './live.ts';
import type { RestoreOptions, RestoreRequest } from './request.ts';

export async function assertMayStart(
  { store }: Session,
  { job, backup }: RestoreRequest,
  { despiteRunning }: RestoreOptions,
): Promise<void> {
  if (!despiteRunning) await assertNoConflictingOrder(store, job, [backup]);
}

/** During a question or a backup, retention may have deleted the Backup, or other work may have started. */
export async function assertMayStillStart(
  session: Session,
  request: RestoreRequest,
  options: RestoreOptions,
): Promise<void> {
  if (session.ports.isStopped()) throw rejected('the command was interrupted');
  const { key } = request.backup;
  const read = await lookUp(session, { type: BACKUP, ...key });
  if (read.state === 'missing' || (read.state === 'found' && isMarkedDeleting(read.object)))
    throw rejected(`Backup ${key.name} has just been deleted; run the command again`);
  await assertMayStart(session, request, options);
}

export async function createRestoreJob({ store, options }: Session, { job }: RestoreRequest): Promise<void> {
  const written = options.dryRun === 'client' ? undefined : await store.create(RESTORE_JOB, job);
  if (written?.ok !== false) return;
  const { kind, message } = written.failure;
  const fix = kind === 'exists' ? '; choose another name with `name`' : '';
  const code = kind === 'transient' ? 'Unavailable' : 'Rejected';
  throw new MinutehandError(code, `the RestoreJob was not created: ${message.replace(/\.$/, '')}${fix}`);
}

/** Cozystack's controller fails a RestoreJob within about a second. */
const COZYSTACK_SECONDS = 3;

/** Cozystack's controller adds a finalizer to every Backup. Manifests show only its strategies. */
async function mayCozystackFail({ store }: Session, { strategy, object }: RestorePoint): Promise<boolean> {
  if (strategy.group !== JOB_DRIVER_GROUP) return false;
  if (matchingFinalizers(object, BACKUP_FINALIZERS).length > 0) return true;
  const classes = await store.list(BACKUP_CLASS);
  return classes.state === 'read' && classes.objects.some((one) => usesCozystackStrategy(one.object));
}

/**
 * Returns the RestoreJob once it has finished or the time is up. On Cozystack it always waits briefly, because only the
 * outcome shows a tenant whether the admission policy is installed.
 */
export async function awaitRestore(
  session: Session,
  { backup, job: created }: RestoreRequest,
  waitSeconds: number | undefined,
  shouldEnd: WaitHooks['shouldEnd'],
): Promise<KubeObject> {
  const isAtRisk = await mayCozystackFail(session, backup);
  if (!isLive(session)) {
    if (isAtRisk) session.notices.push(notice(`${NEEDS_RESTORE_POLICY}: ${RESTORE_POLICY.fix}`));
    return created;
  }
  const seconds = Math.max(waitSeconds ?? 0, isAtRisk ? COZYSTACK_SECONDS : 0);
  const waiting = { ...session, options: { ...session.options, waitSeconds } };
  const [job = created] = await awaitObjects(waiting, RESTORE_JOB, [created], seconds, isOpenOrder, {
    shouldEnd,
  });
  if (isAtRisk && wasFailedByOtherController(job))
    throw new MinutehandError(
      'Rejected',
      `Cozystack failed RestoreJob ${job.metadata.name}, and nothing was restored: ${NEEDS_RESTORE_POLICY}`,
      [],
      [`fix: ${RESTORE_POLICY.fix}; then run this command again`],
    );
  return waitSeconds ? job : created;
}
