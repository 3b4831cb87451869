/** Backs up the target of a restore, so that the restore can be undone. */

import { awaitObjects } from '#app/health/status/wait.ts';
import { lookUp, objectsIn } from '#app/session/load/list.ts';
import type { Session } from '#app/session/load/session.ts';
import { notice, rejected } from '#app/session/result.ts';
import { resolveBackupClass } from '#backups/api/backup-class.ts';
import { orderPhase } from '#backups/api/order-phase.ts';
import {
  annotatedParameters,
  type Parameters,
  parameterAnnotations,
  recordedParameters,
} from '#backups/api/parameters.ts';
import { isOfSameApplication } from '#backups/api/plan-backups.ts';
import { isQueueReason, NO_DATABASE, readyReasonOf } from '#backups/api/ready-reasons.ts';
import { applicationIn } from '#backups/api/reference.ts';
import { BACKUP, BACKUP_CLASS, BACKUP_JOB, PLAN } from '#backups/api/resources.ts';
import { isOpenOrder } from '#backups/restore/open-restores.ts';
import { type RestorePoint, restorePointOf } from '#backups/restore/restore-point.ts';
import { undoName } from '#backups/restore/undo-backup.ts';
import { locationParameters, undoScope, unselectedDatabases } from '#backups/restore/undo-scope.ts';
import { preconditionOf } from '#core/model/change.ts';
import { sameValue } from '#core/object/canonical.ts';
import { compareText, keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { controllerReference } from '#core/object/owner.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { textAt, textMember } from '#core/object/value-at.ts';
import { runAnnotations } from '#core/run/marks.ts';
import { listed } from '#core/text/plural.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { HOUR } from '#core/time/units.ts';
import type { Undo } from './document.ts';
import { chosenAnnotation, type RestoreOptions, type RestoreRequest } from './request.ts';

const DEFAULT_WAIT_SECONDS = HOUR;

function isOfTarget(object: KubeObject, { backup, target }: RestoreRequest): boolean {
  const { namespace = '', deletionTimestamp } = object.metadata;
  return namespace === backup.key.namespace && !deletionTimestamp && sameValue(applicationIn(object), target);
}

/** The Backup's Plan if it is of the target, or else the Plan of the target's claim, or else all Plans of the target. Returns the reason if they are unknown. */
async function plansOfTarget(
  { store }: Session,
  request: RestoreRequest,
): Promise<readonly KubeObject[] | string> {
  const { backup, files } = request;
  const listing = await store.list(PLAN, { namespaces: [backup.key.namespace] });
  if (listing.state === 'unreadable') return `plans could not be read: ${listing.reason}`;
  const plans = objectsIn(listing)
    .filter((one) => isOfTarget(one, request))
    .sort((a, b) => compareText(a.metadata.name, b.metadata.name));
  const hasClaim = (plan: KubeObject): boolean =>
    files !== undefined && annotatedParameters(plan)['dataClaim'] === files.claim;
  const own = plans.find(({ metadata }) => metadata.name === backup.plan) ?? plans.find(hasClaim);
  return own ? [own] : plans;
}

/** Finds the Plan that takes the undo Backup. Returns the reason if there is none. */
export async function findTargetPlan(
  session: Session,
  request: RestoreRequest,
): Promise<KubeObject | string> {
  const { kind, name } = request.target;
  const plans = await plansOfTarget(session, request);
  if (typeof plans === 'string') return plans;
  return plans[0] ?? `${kind} ${name} has no Plan, so it cannot be backed up first`;
}

/** Whether the targets are backed up by default. Plans that cannot be read may exist, so they count. */
export async function backsUpByDefault(
  session: Session,
  requests: readonly RestoreRequest[],
): Promise<boolean> {
  if (session.ref.kind !== 'cluster') return false;
  for (const request of requests) {
    const plans = await plansOfTarget(session, request);
    if (typeof plans === 'string' || plans.length > 0) return true;
  }
  for (const { target } of requests)
    session.notices.push(
      notice(`${target.kind} ${target.name} has no Plan, so no undo Backup is taken`, 'warning'),
    );
  return false;
}

/** Without its Plan, a Backup is restored to the place that it has recorded. */
function parametersOf(
  { backup, files }: RestoreRequest,
  plan: KubeObject,
  overrides: Parameters = {},
): Parameters {
  const isOwnPlan = plan.metadata.name === backup.plan && isOfSameApplication(plan, backup.object);
  const usesRecord = plan.metadata.name !== backup.plan && isOfSameApplication(plan, backup.object);
  return {
    ...(usesRecord && locationParameters(recordedParameters(backup.object))),
    ...overrides,
    ...(!isOwnPlan && files?.location),
  };
}

const LAST_UNDO_TIMES = new WeakMap<Session['store'], Map<string, Instant>>();

/** The time in the name of an undo Backup. One command can take several with one Plan. */
function nextUndoTime({ store, now }: Session, plan: KubeObject): Instant {
  const times = LAST_UNDO_TIMES.getOrInsertComputed(store, () => new Map());
  const id = keyId(keyOf(plan));
  const time = instant(Math.max(now, (times.get(id) ?? 0) + 1));
  times.set(id, time);
  return time;
}

function undoJob(
  plan: KubeObject,
  { backup, target }: RestoreRequest,
  parameters: Parameters,
  now: Instant,
  chosen: readonly RestoreRequest[],
): KubeObject {
  const { name } = plan.metadata;
  return {
    apiVersion: apiVersionOf(BACKUP_JOB),
    kind: BACKUP_JOB.kind,
    metadata: {
      name: undoName(name, now),
      namespace: backup.key.namespace,
      annotations: {
        ...runAnnotations(plan, undefined),
        ...parameterAnnotations(locationParameters(parameters)),
        ...chosenAnnotation(chosen),
      },
      // The Plan does not control it, so that its result neither raises nor ends an alert.
      ownerReferences: [{ ...controllerReference(plan), controller: false }],
    },
    spec: {
      planRef: { name },
      applicationRef: { ...target },
      backupClassName: textMember(plan.spec, 'backupClassName') ?? '',
    },
  };
}

/** `pod Succeeded` would read as the end of the restore. */
function beforeRestore(phase: string): string {
  return phase.replace('pod Succeeded', 'backed up, but nothing is restored yet');
}

/** Shows the progress even if the user does not wait for the restore. */
function awaitBackupJobs(
  session: Session,
  jobs: readonly KubeObject[],
  waitSeconds: number | undefined,
): Promise<readonly KubeObject[]> {
  const options = { ...session.options, waitSeconds: waitSeconds || DEFAULT_WAIT_SECONDS };
  return awaitObjects({ ...session, options }, BACKUP_JOB, jobs, options.waitSeconds, isOpenOrder, {
    reword: beforeRestore,
  });
}

/** A slot may have come during an earlier step, and its backup would block the next one. */
export async function awaitOtherBackups(
  session: Session,
  request: RestoreRequest,
  waitSeconds: number | undefined,
): Promise<void> {
  const listing = await session.store.list(BACKUP_JOB, {
    namespaces: [request.backup.key.namespace],
    reduce: (page) => page.filter(isOpenOrder),
  });
  const others = objectsIn(listing).filter(
    (one) => isOfTarget(one, request) && !isQueueReason(readyReasonOf(one)),
  );
  if (others.length > 0) await awaitBackupJobs(session, others, waitSeconds);
}

/** Throws unless the BackupJob has left a Ready Backup. */
async function backupOf(session: Session, job: KubeObject): Promise<RestorePoint> {
  const { name, namespace } = keyOf(job);
  if (orderPhase(job) === 'failed')
    throw rejected(`BackupJob ${name} failed: ${textMember(job.status, 'message') ?? 'it gives no cause'}`);
  const read = await lookUp(session, {
    type: BACKUP,
    namespace,
    name: textAt(job.status, 'backupRef', 'name') ?? name,
  });
  const backup = read.state === 'found' ? restorePointOf(read.object) : undefined;
  if (backup?.phase !== 'Ready') throw rejected(`BackupJob ${name} succeeded, but no Ready Backup was found`);
  return backup;
}

function describeUndo(
  { notices }: Session,
  source: RestorePoint,
  undo: RestorePoint,
  parameters: Parameters,
): Undo {
  const { name } = undo.key;
  const { restores, lacking, excluded } = undoScope(source, undo, parameters);
  if (excluded.length > 0)
    throw rejected(`Backup ${name} leaves out ${listed(excluded)}, which the restore would overwrite`);
  const { missing = [], stale = [] } = undo.contents ?? {};
  for (const gap of [...missing, ...stale]) notices.push(notice(`Backup ${name}: ${gap}`, 'warning'));
  return { state: 'taken', backup: name, restores, lacking };
}

/** The parameter `databases` with which the Plan has looked for data. Throws if that is unknown. */
async function selectionOf(
  session: Session,
  { backup, target }: RestoreRequest,
  plan: KubeObject,
): Promise<string | undefined> {
  const annotated = annotatedParameters(plan)['databases'];
  if (annotated !== undefined) return annotated;
  const name = textMember(plan.spec, 'backupClassName') ?? '';
  const read = await lookUp(session, { type: BACKUP_CLASS, namespace: '', name });
  const entry = read.state === 'found' ? resolveBackupClass(read, target) : undefined;
  if (entry?.state !== 'matched')
    throw rejected(
      `BackupClass ${name} could not be read, so the server may have databases that it leaves out`,
    );
  return entry.parameters['databases'] ?? recordedParameters(backup.object)['databases'];
}

/** A backup that has found no database proves nothing about those that it has not looked for. */
async function assertNothingIsOverlooked(
  session: Session,
  request: RestoreRequest,
  plan: KubeObject,
  parameters: Parameters,
): Promise<void> {
  const { name } = plan.metadata;
  const unselected = unselectedDatabases(
    request.backup,
    await selectionOf(session, request, plan),
    parameters,
  );
  if (unselected.length > 0)
    throw rejected(
      `Plan ${name} leaves out ${listed(unselected)}, which the restore would overwrite if the server has it`,
    );
}

/** Takes the undo Backup, and throws if the restore could not be undone with it. */
export async function backUpTarget(
  session: Session,
  request: RestoreRequest,
  plan: KubeObject,
  options: RestoreOptions,
  chosen: readonly RestoreRequest[] = [request],
): Promise<{ undo: Undo; backup?: RestorePoint }> {
  const { store } = session;
  const parameters = parametersOf(request, plan, options.parameters);
  const created = undoJob(plan, request, parameters, nextUndoTime(session, plan), chosen);
  const written = options.dryRun === 'client' ? undefined : await store.create(BACKUP_JOB, created);
  if (written?.ok === false) throw rejected(`the BackupJob was not created: ${written.failure.message}`);
  if (options.dryRun !== undefined) return { undo: { state: 'planned' } };

  const [job = created] = await awaitBackupJobs(session, [created], options.waitSeconds);
  if (isOpenOrder(job)) return { undo: { state: 'unfinished', backup: job.metadata.name } };
  const isEmpty = readyReasonOf(job) === NO_DATABASE;
  // Its failed Job would otherwise stay for days, and raise the cluster's own alerts.
  if (isEmpty) await store.delete(BACKUP_JOB, keyOf(job), preconditionOf(job));
  if (isEmpty) await assertNothingIsOverlooked(session, request, plan, parameters);
  const backup = isEmpty ? undefined : await backupOf(session, job);
  if (backup === undefined) return { undo: { state: 'not-needed' } };
  return { undo: describeUndo(session, request.backup, backup, parameters), backup };
}
