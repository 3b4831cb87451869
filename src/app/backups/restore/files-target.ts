/** Checks the claim that a restore of files would overwrite, before its undo Backup is taken. */

import { hasGaps, lookUp, objectsIn } from '#app/session/load/list.ts';
import type { Session } from '#app/session/load/session.ts';
import { MinutehandError, notice } from '#app/session/result.ts';
import { resolveBackupClass } from '#backups/api/backup-class.ts';
import { annotatedParameters, type Parameters, recordedParameters } from '#backups/api/parameters.ts';
import { isOfSameApplication } from '#backups/api/plan-backups.ts';
import { type Application, applicationIn } from '#backups/api/reference.ts';
import { BACKUP_CLASS } from '#backups/api/resources.ts';
import {
  antiAffinityOf,
  antiAffinityProblem,
  isOfOneNode,
  namesItsNode,
} from '#backups/files/anti-affinity.ts';
import { filesProblem, withFilesLocation } from '#backups/files/claim.ts';
import { withTargetClaim } from '#backups/files/target-claim.ts';
import type { RestorePoint } from '#backups/restore/restore-point.ts';
import { asFilesBackup, shippedFormat } from '#backups/storage/formats.ts';
import type { LiveObject } from '#core/kind/driver.ts';
import { sameValue } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { CLAIM } from '#core/object/resource.ts';
import { textMember } from '#core/object/value-at.ts';
import { isLive } from './live.ts';

export interface FilesRequest {
  readonly backup: RestorePoint;
  readonly plan: KubeObject | undefined;
  readonly target: Application;
  readonly overrides: Parameters;
  /** The Backup's own application, if the target is another one. */
  readonly original: LiveObject | undefined;
}

/** The application cannot be stopped, or its claim is not clear. */
export class FilesNotReady extends MinutehandError {}

export async function isRestoredAsFiles(
  session: Session,
  backup: RestorePoint,
  plan: KubeObject | undefined,
): Promise<boolean> {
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

/** The claim that a restore of files overwrites. */
export interface FilesTarget {
  readonly application: KubeObject;
  readonly claim: string;
  /** The parameters that aim an undo Backup at what the restore replaces, whatever the target's own Plan selects. */
  readonly location: Parameters;
  readonly antiAffinity: string;
  /** The scheduler starts no pod of the application during the restore. */
  readonly isGuarded: boolean;
  /** If the cluster rejects the usual anti-affinity, that of one node is enough for the claim. */
  readonly mayGuardOneNode: boolean;
}

/** Manifests need not declare a claim, and a StatefulSet's is in none. */
async function readClaims(
  { store, origin }: Session,
  namespace: string,
): Promise<readonly KubeObject[] | undefined> {
  const listing =
    origin === 'cluster' ? await store.listLabelled({ type: CLAIM, namespace, labels: {} }) : undefined;
  return listing?.state === 'read' && !hasGaps(listing) ? objectsIn(listing) : undefined;
}

/** Throws if the claim is not clear, or does not exist. Undefined if the application is unknown. */
export async function checkFilesTarget(
  session: Session,
  request: FilesRequest,
): Promise<FilesTarget | undefined> {
  const { store, notices } = session;
  const { backup, plan, target, original } = request;
  const { namespace } = backup.key;
  const found = await store.find({ group: target.apiGroup, kind: target.kind, namespace, name: target.name });
  if (found.state !== 'found') return undefined;
  const application = found.object;
  const stated = statedParameters(request);
  const chosen = sameValue(target, applicationIn(backup.object))
    ? stated
    : withTargetClaim(stated, application, { backup: backup.object, plan }, original);
  const parameters = withFilesLocation(typeof chosen === 'string' ? stated : chosen, application);
  const { dataClaim = '', path = '.', exclude = '' } = parameters;
  const claims = await readClaims(session, namespace);
  const problem =
    typeof chosen === 'string'
      ? chosen
      : (filesProblem(parameters, application, claims) ?? antiAffinityProblem(parameters));
  if (problem !== undefined && isLive(session)) throw new FilesNotReady('Rejected', problem);
  if (problem !== undefined) notices.push(notice(problem, 'warning'));
  const antiAffinity = antiAffinityOf(parameters);
  const claim = claims?.find(({ metadata }) => metadata.name === dataClaim);
  return {
    application,
    claim: dataClaim,
    location: { dataClaim, path, exclude },
    antiAffinity,
    isGuarded: antiAffinity === 'cluster' && !namesItsNode(application),
    mayGuardOneNode: antiAffinity === 'cluster' && isOfOneNode(claim),
  };
}
