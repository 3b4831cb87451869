/** The library's `restore` of one Backup. */

import { findReadyBackup } from '#app/backups/find-backup.ts';
import { type Call, prepareStore, type Session } from '#app/session/load/session.ts';
import { MinutehandError, notice, rejected, type UseCaseResult } from '#app/session/result.ts';
import { checkContextNamespace } from '#app/tick/select/context-namespace.ts';
import { orderPhase } from '#backups/api/order-phase.ts';
import type { KubeObject } from '#core/object/object.ts';
import { backsUpByDefault, backUpTarget, findTargetPlan } from './backup-first.ts';
import {
  checkRestoreOptions,
  prepareRestore,
  type RestoreOptions,
  type RestoreRequest,
  withRestoreSession,
} from './request.ts';
import { assertMayStart, assertMayStillStart, awaitRestore, createRestoreJob } from './submit.ts';

const WITHOUT_UNDO = 'to restore without an undo Backup, set `backupFirst` to false';

/** Takes the undo Backup, and names it in a notice. Throws if the restore could not be undone. */
async function backUpFirst(
  session: Session,
  request: RestoreRequest,
  options: RestoreOptions,
): Promise<void> {
  try {
    const plan = await findTargetPlan(session, request);
    if (typeof plan === 'string') throw rejected(plan);
    const { undo } = await backUpTarget(session, request, plan, options);
    if (undo.backup) session.notices.push(notice(`the undo Backup ${undo.backup} has the previous data`));
  } catch (error) {
    throw error instanceof MinutehandError ? rejected(`${error.message}; ${WITHOUT_UNDO}`) : error;
  }
  await assertMayStillStart(session, request, options);
}

/** Creates a RestoreJob for a Backup that is Ready. Only the library calls this. */
export async function restore(
  call: Call<RestoreOptions>,
  backupName: string,
): Promise<UseCaseResult<KubeObject>> {
  const { options } = call;
  const isAwaited = options.waitSeconds !== undefined;
  checkRestoreOptions(call);
  return withRestoreSession(call, async (session): Promise<UseCaseResult<KubeObject>> => {
    const backup = await findReadyBackup(session, backupName);
    checkContextNamespace(session, [backup.key]);
    const request = await prepareRestore(session, backup, options);
    if (options.dryRun !== 'client') await prepareStore(session);
    await assertMayStart(session, request, options);
    if (options.backupFirst ?? (await backsUpByDefault(session, [request])))
      await backUpFirst(session, request, options);
    if (isAwaited) session.notices.push(notice(`the restore overwrites ${request.overwrites}`));
    await createRestoreJob(session, request);
    const latest = await awaitRestore(session, request, options);
    const status = isAwaited && orderPhase(latest) !== 'succeeded' ? 'partial' : 'complete';
    return { status, diagnostics: [], document: () => latest };
  });
}
