/** The library's `restore` of one Backup. */

import { type Call, prepareStore, type Session } from '#app/session/load/session.ts';
import { notice, rejected, type UseCaseResult } from '#app/session/result.ts';
import type { KubeObject } from '#core/object/object.ts';
import { type Restored, restoreApplications } from './application.ts';
import { backsUpByDefault } from './backup-first.ts';
import { prepareParts } from './prepare.ts';
import { checkRestoreOptions, type RestoreOptions, withRestoreSession } from './request.ts';
import { selectBackups } from './select.ts';
import { isPlanned, planUndo, type Restore } from './steps.ts';

const WITHOUT_UNDO = 'to restore without an undo Backup, set `backupFirst` to false';

/** The error replaces the notice that `restoreMany` would give. */
function refusalOf({ notices }: Session, { row, error }: Restore): Error {
  notices.splice(0, Infinity, ...notices.filter(({ severity }) => severity !== 'error'));
  if (row.undo?.state === 'failed') return rejected(`${row.message}; ${WITHOUT_UNDO}`);
  return error ?? rejected(row.message ?? 'nothing was restored');
}

function resultOf(session: Session, { parts, workloads }: Restored): UseCaseResult<KubeObject> {
  const part = parts[0] as Restore;
  const { row, job } = part;
  if (row.undo?.state === 'taken')
    session.notices.push(notice(`the undo Backup ${row.undo.backup} has the previous data`));
  const stopped = workloads.filter(({ state }) => state === 'stopped');
  for (const { kind, name, message } of stopped)
    session.notices.push(
      notice(
        `${kind} ${name} stays stopped, because ${message}; minutehand status shows how to go on`,
        'warning',
      ),
    );
  if (job === undefined || part.error) throw refusalOf(session, part);
  const isAmiss = row.isUnfinished || row.state === 'failed' || stopped.length > 0;
  return { status: isAmiss ? 'partial' : 'complete', diagnostics: [], document: () => job };
}

/** Creates a RestoreJob for a Backup that is Ready. Only the library calls this. */
export async function restore(
  call: Call<RestoreOptions>,
  backupName: string,
): Promise<UseCaseResult<KubeObject>> {
  const { options } = call;
  checkRestoreOptions(call);
  return withRestoreSession(call, async (session): Promise<UseCaseResult<KubeObject>> => {
    const { notices } = session;
    const subjects = { plans: [], backups: [backupName] };
    const { parts } = await prepareParts(
      session,
      await selectBackups(session, subjects, {}),
      subjects,
      options,
    );
    const checked = parts[0] as Restore;
    if (!isPlanned(checked)) throw refusalOf(session, checked);
    if (options.dryRun !== 'client') await prepareStore(session);
    const backsUp = options.backupFirst ?? (await backsUpByDefault(session, [checked.request]));
    if (options.waitSeconds !== undefined)
      notices.push(notice(`the restore overwrites ${checked.request.overwrites}`));
    const restored = await restoreApplications(
      session,
      [backsUp ? await planUndo(session, checked) : checked],
      options,
    );
    return resultOf(session, restored);
  });
}
