import { type Call, prepareStore, type Session } from '#app/load/session.ts';
import { warnOutsideContext } from '#app/query/object-ref.ts';
import { notice, rejected, type UseCaseResult } from '#app/result.ts';
import { orderPhase } from '#backups/api/order-phase.ts';
import { referenceText } from '#backups/api/reference.ts';
import type { KubeObject } from '#core/object/object.ts';
import { findReadyBackup } from './find-backup.ts';
import {
  checkRestoreOptions,
  prepareRestore,
  type RestoreOptions,
  type RestoreRequest,
  withRestoreSession,
} from './restore/request.ts';
import { assertMayStart, awaitRestore, createRestoreJob } from './restore/submit.ts';
import { announceNotices } from './wait.ts';

export type RestoreResult = UseCaseResult<KubeObject> & Pick<RestoreRequest, 'overwrites'>;

/** Asks a person before a restore into a namespace that only the search for the Backup has chosen. */
async function confirmNamespace(
  session: Session,
  { backup: { key }, target }: RestoreRequest,
): Promise<void> {
  const { ports, options, store, ref } = session;
  const isChosen = key.namespace === (options.namespace ?? store.contextNamespace ?? 'default');
  if (isChosen || options.allNamespaces || options.dryRun || ref.kind !== 'cluster' || !ports.confirm) return;
  announceNotices(session);
  const question = `Overwrite ${referenceText(target)} in namespace ${key.namespace} with Backup ${key.name}?`;
  if (!(await ports.confirm(question)))
    throw rejected('nothing was restored; choose the namespace with `namespace`');
}

/** Creates a RestoreJob for a Backup that is Ready. */
export async function restore(call: Call<RestoreOptions>, backupName: string): Promise<RestoreResult> {
  const { options } = call;
  const isAwaited = options.waitSeconds !== undefined;
  checkRestoreOptions(call);
  return withRestoreSession(call, async (session): Promise<RestoreResult> => {
    const backup = await findReadyBackup(session, backupName);
    warnOutsideContext(session, backup.key);
    const request = await prepareRestore(session, backup, options);
    await confirmNamespace(session, request);
    if (options.dryRun !== 'client') await prepareStore(session);
    await assertMayStart(session, request, options);
    if (isAwaited) {
      session.notices.push(notice(`the restore overwrites ${request.overwrites}`));
      announceNotices(session);
    }
    await createRestoreJob(session, request);
    const latest = await awaitRestore(session, request, options);
    const status = isAwaited && orderPhase(latest) !== 'succeeded' ? 'partial' : 'complete';
    return { status, diagnostics: [], overwrites: request.overwrites, document: () => latest };
  });
}
