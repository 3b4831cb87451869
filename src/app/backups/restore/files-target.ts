/** Checks the claim that a restore of files would overwrite, before its undo Backup is taken. */

import { lookUp, objectsIn } from '#app/session/load/list.ts';
import type { Session } from '#app/session/load/session.ts';
import { MinutehandError, notice } from '#app/session/result.ts';
import { resolveBackupClass } from '#backups/api/backup-class.ts';
import { annotatedParameters, type Parameters, recordedParameters } from '#backups/api/parameters.ts';
import { isOfSameApplication } from '#backups/api/plan-backups.ts';
import { type Application, applicationIn } from '#backups/api/reference.ts';
import { BACKUP_CLASS } from '#backups/api/resources.ts';
import { filesProblem, withFilesLocation } from '#backups/files/claim.ts';
import { whyInUse } from '#backups/files/claim-users.ts';
import type { RestorePoint } from '#backups/restore/restore-point.ts';
import { asFilesBackup, shippedFormat } from '#backups/storage/formats.ts';
import { sameValue } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { textMember } from '#core/object/value-at.ts';
import { POD } from '#kubernetes/api/resources.ts';

interface FilesRequest {
  readonly backup: RestorePoint;
  readonly plan: KubeObject | undefined;
  readonly target: Application;
  readonly overrides: Parameters;
}

/** The application is running, or its claim is not clear. */
export class FilesNotReady extends MinutehandError {}

async function isRestoredAsFiles(session: Session, { backup, plan }: FilesRequest): Promise<boolean> {
  const recorded = recordedParameters(backup.object);
  if (!recorded['dump']) return shippedFormat(recorded, 'restore') === 'files';
  const name = textMember(plan?.spec, 'backupClassName') ?? 'files';
  const read = await lookUp(session, { type: BACKUP_CLASS, namespace: '', name });
  const entry = read.state === 'found' ? resolveBackupClass(read, applicationIn(backup.object)) : undefined;
  const classes = entry?.state === 'matched' ? [entry.parameters] : [];
  return shippedFormat(asFilesBackup(recorded, classes), 'restore') === 'files';
}

/** As in a tick, the Plan of today describes only the Backup's own application. */
function statedParameters({ backup, plan, target, overrides }: FilesRequest): Parameters {
  if (!sameValue(target, applicationIn(backup.object))) return overrides;
  const hasPlan = plan && isOfSameApplication(plan, backup.object);
  return { ...(hasPlan ? annotatedParameters(plan) : recordedParameters(backup.object)), ...overrides };
}

/**
 * Throws if the application is running. Returns the parameters that aim an undo Backup at what the restore replaces,
 * whatever the target's own Plan selects. Undefined for another class, or if the application is unknown.
 */
export async function checkFilesTarget(
  session: Session,
  request: FilesRequest,
): Promise<Parameters | undefined> {
  if (!(await isRestoredAsFiles(session, request))) return undefined;
  const { store, origin, options, notices } = session;
  const { apiGroup: group, kind, name } = request.target;
  const { namespace } = request.backup.key;
  const found = await store.find({ group, kind, namespace, name });
  if (found.state !== 'found') return undefined;
  const parameters = withFilesLocation(statedParameters(request), found.object);
  const { dataClaim = '', path = '.', exclude = '' } = parameters;
  const pods = objectsIn(await store.listLabelled({ type: POD, namespace, labels: {} }));
  const problem = filesProblem(parameters, found.object) ?? whyInUse(found.object, dataClaim, pods);
  // A RestoreJob that is written to Git waits for the application to stop.
  if (problem !== undefined && origin === 'cluster' && options.dryRun === undefined)
    throw new FilesNotReady('Rejected', problem);
  if (problem !== undefined) notices.push(notice(problem, 'warning'));
  return { dataClaim, path, exclude };
}
