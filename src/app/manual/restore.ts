import { dnsSubdomainProblem } from '#api/metadata.ts';
import { objectsIn } from '#app/load/list.ts';
import { type Call, prepareStore, type Session, withSession } from '#app/load/session.ts';
import type { Optional } from '#app/options.ts';
import { type ApplicationRef, parseApplicationRef, warnOutsideContext } from '#app/query/object-ref.ts';
import {
  didYouMean,
  invalidOptions,
  MinutehandError,
  type Notice,
  notice,
  rejected,
  type UseCaseResult,
} from '#app/result.ts';
import { lossText } from '#backups/artifact-state.ts';
import { lacksDatabase } from '#backups/contents.ts';
import {
  NEEDS_RESTORE_POLICY,
  RESTORE_POLICY,
  usesCozystackStrategy,
  wasFailedByOtherController,
} from '#backups/cozystack.ts';
import { BACKUP_FINALIZERS, matchingFinalizers } from '#backups/finalizers.ts';
import { hasReplacedRestore } from '#backups/formats.ts';
import { MAX_RESTORE_JOB_NAME } from '#backups/name-limits.ts';
import { isOpenOrder } from '#backups/open-restores.ts';
import { orderPhase } from '#backups/order-phase.ts';
import { type Parameters, recordedParameters } from '#backups/parameters.ts';
import { type Application, referenceText } from '#backups/reference.ts';
import { BACKUP_CLASS, JOB_DRIVER_GROUP, RESTORE_JOB } from '#backups/resources.ts';
import type { RestorePoint } from '#backups/restore-point.ts';
import { capacityOf } from '#backups/target/capacity.ts';
import { engineOf } from '#backups/target/engine.ts';
import { CLAIM } from '#core/kind/backup-rules.ts';
import type { LiveObject, LiveReference } from '#core/kind/driver.ts';
import { isError } from '#core/model/diagnostic.ts';
import { MANUAL_ANNOTATION } from '#core/object/annotations.ts';
import { truncateWithHash } from '#core/object/label-value.ts';
import type { KubeObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { apiVersionOf, groupOf } from '#core/object/resource.ts';
import { listed } from '#core/text/plural.ts';
import type { Instant } from '#core/time/instant.ts';
import {
  assertOverridable,
  findReadyBackup,
  type OverrideOptions,
  warnIfDriverIsDisabled,
} from './find-backup.ts';
import { assertNoConflictingOrder, restoreTargetOf } from './order-conflicts.ts';
import type { RunOptions } from './run.ts';
import { announceNotices, assertCanWait, awaitObjects, type WaitOptions } from './wait.ts';

export type RestoreOptions = RunOptions &
  WaitOptions &
  Optional<
    OverrideOptions & {
      /** The application to overwrite, as `KIND/NAME` or `KIND.GROUP/NAME`. Default: the Backup's application. */
      target: string;
      /** The name of the RestoreJob. Default: derived from the Backup's name and the time. */
      name: string;
    }
  >;

export interface RestoreResult extends UseCaseResult<KubeObject> {
  readonly target: Application | undefined;
}

function nameProblem(name: string | undefined): string | undefined {
  if (name === undefined) return undefined;
  if (name.length > MAX_RESTORE_JOB_NAME)
    return `it has ${name.length} characters, at most ${MAX_RESTORE_JOB_NAME} are allowed`;
  return dnsSubdomainProblem(name);
}

/** Two requests in the same second get the same name, and so restore once. */
function defaultName(backup: string, now: Instant): string {
  const suffix = `-restore-${now}`;
  return truncateWithHash(backup, MAX_RESTORE_JOB_NAME - suffix.length) + suffix;
}

function restoreJob(
  { key }: RestorePoint,
  target: ApplicationRef | undefined,
  options: RestoreOptions,
  now: Instant,
): KubeObject {
  const { namespace, name } = key;
  const { parameters = {} } = options;
  const targetApplicationRef =
    target && omitUndefined({ apiGroup: target.group, kind: target.kind, name: target.name });
  return {
    apiVersion: apiVersionOf(RESTORE_JOB),
    kind: RESTORE_JOB.kind,
    metadata: {
      name: options.name ?? defaultName(name, now),
      namespace,
      annotations: { [MANUAL_ANNOTATION]: 'true' },
    },
    spec: {
      backupRef: { name },
      ...(Object.keys(parameters).length > 0 && { options: { parameters } }),
      ...(targetApplicationRef && { targetApplicationRef }),
    },
  };
}

function isSameType({ application }: RestorePoint, { kind, group }: ApplicationRef): boolean {
  const isOfGroup = group === undefined || group === application.group;
  return isOfGroup && kind.toLowerCase() === application.kind.toLowerCase();
}

function otherType({ application, key }: RestorePoint, { kind, group }: ApplicationRef): string {
  const intended = group === undefined ? kind : `${kind} of ${group}`;
  const taken = `${application.kind} of ${application.group}`;
  const fix = 'to restore across kinds, create the RestoreJob from a manifest';
  return `\`target\` is a ${intended}, but Backup ${key.name} contains a ${taken}; ${fix}`;
}

/** Suggests a similar application from the manifests. */
function suggestion({ input }: Session, { group, kind, namespace, name }: LiveReference): string {
  const names = input.objects.flatMap(({ object: { apiVersion, kind: other, metadata } }) =>
    groupOf(apiVersion) === group && other === kind && metadata.namespace === namespace
      ? [metadata.name]
      : [],
  );
  return didYouMean(name, names);
}

/** Describes why the application may not exist. Undefined if it does. */
function existenceProblem(found: LiveObject, reference: LiveReference, session: Session): string | undefined {
  const { group, kind, namespace, name } = reference;
  const shown = `${referenceText({ apiGroup: group, kind, name })} in namespace ${namespace}`;
  switch (found.state) {
    case 'found':
      return found.object.metadata.deletionTimestamp === undefined ? undefined : `${shown} is being deleted`;
    case 'missing':
      return session.origin === 'cluster'
        ? `${shown} does not exist`
        : `${shown} was not found in the manifests${suggestion(session, reference)}`;
    case 'unserved':
      return `${shown} cannot exist: the cluster does not serve this kind`;
    case 'failed':
      return `cannot check whether ${shown} exists: ${found.reason}`;
  }
}

/** Warns before a shipped class restores into a server whose volume has no known size. */
async function warnOfUnknownCapacity(
  { store, notices }: Session,
  { object, key: { namespace }, strategy }: RestorePoint,
  found: LiveObject,
  overrides: Parameters,
): Promise<void> {
  if (found.state !== 'found') return;
  const application = found.object;
  const parameters = { ...recordedParameters(object), ...overrides };
  const { engine, isShipped } = engineOf(strategy.name, parameters, 'restore');
  if (parameters['capacity'] || !isShipped || engine === 'sqlite') return;
  const listing = await store.listLabelled({ type: CLAIM, namespace, labels: {} });
  if (capacityOf(application, objectsIn(listing)).data !== undefined) return;
  const what = `the capacity of ${application.kind} ${application.metadata.name} is unknown, so the restore may fill its volume unless its login can measure the free space`;
  notices.unshift(notice(`${what}; to have the room checked, pass --parameter capacity=SIZE`, 'warning'));
}

/**
 * Checks the restore target. An explicit target that is missing from a cluster is an error. Otherwise it is a
 * warning, because manifests may be incomplete and the original application may be about to be recreated.
 */
async function checkRestoreTarget(
  session: Session,
  backup: RestorePoint,
  typed: ApplicationRef | undefined,
  overrides: Parameters = {},
): Promise<ApplicationRef | undefined> {
  const { application, key } = backup;
  // Backups from other drivers may not record their application.
  const isKnown = application.kind !== '';
  if (typed === undefined && !isKnown)
    throw rejected(`${key.name} does not record its application: specify \`target\` KIND/NAME`);
  if (typed !== undefined && isKnown && !isSameType(backup, typed)) throw rejected(otherType(backup, typed));
  const target =
    typed === undefined ? undefined : { ...typed, ...(isKnown ? { kind: application.kind } : {}) };
  const reference = {
    group: target?.group ?? application.group,
    kind: target?.kind ?? application.kind,
    namespace: key.namespace,
    name: target?.name ?? application.name,
  };
  const found = await session.store.find(reference);
  await warnOfUnknownCapacity(session, backup, found, overrides);
  const problem = existenceProblem(found, reference, session);
  if (problem === undefined) return target;
  const isCertain = found.state === 'unserved' || (found.state === 'missing' && session.origin === 'cluster');
  if (typed !== undefined && isCertain) throw rejected(`\`target\`: ${problem}`);
  session.notices.push(notice(problem, 'warning'));
  return target;
}

/** Warnings about a Backup that the user should see before it overwrites the target. */
function noticesAbout(backup: RestorePoint, database: string | undefined): readonly Notice[] {
  const { key, verification, warnings, contents } = backup;
  const notes = hasReplacedRestore(recordedParameters(backup.object)) ? undefined : backup.notes;
  const loss = lossText(backup);
  return [
    loss && notice(`${key.name} is lost: ${loss}`, 'warning'),
    verification?.result === 'Failed' &&
      notice(`${key.name} failed its restore test: ${verification.message}`, 'warning'),
    warnings && notice(`${key.name} was taken with a warning: ${warnings}`, 'warning'),
    database &&
      lacksDatabase(database, contents) &&
      notice(`${key.name} does not list the database ${database}; check its spelling`, 'warning'),
    contents?.databases && notice(`${key.name} holds ${listed(contents.databases, 20)}`),
    notes && notice(notes),
  ].filter((one) => typeof one === 'object');
}

/** Asks a person before a restore into a namespace that only the search for the Backup has chosen. */
async function confirmNamespace(
  session: Session,
  { key }: RestorePoint,
  target: Application | undefined,
): Promise<void> {
  const { ports, options, store, ref } = session;
  const isChosen = key.namespace === (options.namespace ?? store.contextNamespace ?? 'default');
  if (isChosen || options.allNamespaces || options.dryRun || ref.kind !== 'cluster' || !ports.confirm) return;
  announceNotices(session);
  const question = `Overwrite ${target ? referenceText(target) : 'the application'} in namespace ${key.namespace} with Backup ${key.name}?`;
  if (!(await ports.confirm(question)))
    throw rejected('nothing was restored; choose the namespace with `namespace`');
}

async function createRestoreJob({ store, options }: Session, job: KubeObject): Promise<void> {
  const written = options.dryRun === 'client' ? undefined : await store.create(RESTORE_JOB, job);
  if (written?.ok !== false) return;
  const { kind, message } = written.failure;
  const fix = kind === 'exists' ? '; choose another name with `name`' : '';
  throw rejected(`the RestoreJob was not created: ${message.replace(/\.$/, '')}${fix}`);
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
async function awaitRestore(
  session: Session,
  backup: RestorePoint,
  created: KubeObject,
  { waitSeconds = 0, dryRun }: RestoreOptions,
): Promise<KubeObject> {
  const isAtRisk = await mayCozystackFail(session, backup);
  if (session.origin !== 'cluster' || dryRun !== undefined) {
    if (isAtRisk) session.notices.push(notice(`${NEEDS_RESTORE_POLICY}: ${RESTORE_POLICY.fix}`));
    return created;
  }
  const seconds = Math.max(waitSeconds, isAtRisk ? COZYSTACK_SECONDS : 0);
  const [job = created] = await awaitObjects(session, RESTORE_JOB, [created], seconds, isOpenOrder);
  if (isAtRisk && wasFailedByOtherController(job))
    throw new MinutehandError(
      'Rejected',
      `Cozystack failed RestoreJob ${job.metadata.name}, and nothing was restored: ${NEEDS_RESTORE_POLICY}`,
      [],
      [`fix: ${RESTORE_POLICY.fix}; then run this command again`],
    );
  return waitSeconds > 0 ? job : created;
}

/** Creates a RestoreJob for a Backup that is Ready. */
export async function restore(call: Call<RestoreOptions>, backupName: string): Promise<RestoreResult> {
  const { options } = call;
  const target = parseApplicationRef('target', options.target);
  const problem = nameProblem(options.name);
  if (problem !== undefined) throw invalidOptions(`\`name\`: ${problem}`);
  const isAwaited = options.waitSeconds !== undefined;
  assertCanWait(call);
  let diagnostics: RestoreResult['diagnostics'] = [];
  return withSession({ ...call, needsInstallation: true }, async (session): Promise<RestoreResult> => {
    diagnostics = session.input.diagnostics.filter(isError);
    const { store, now } = session;
    const backup = await findReadyBackup(session, backupName);
    warnOutsideContext(session, backup.key);
    await warnIfDriverIsDisabled(session, backup);
    await assertOverridable(session, backup, options.parameters ?? {});
    session.notices.push(...noticesAbout(backup, options.parameters?.['database']));
    const checked = await checkRestoreTarget(session, backup, target, options.parameters);
    const job = restoreJob(backup, checked, options, now);
    const overwritten = restoreTargetOf(job, [backup]);
    await confirmNamespace(session, backup, overwritten);
    if (options.dryRun !== 'client') await prepareStore(session);
    if (!options.despiteRunning) await assertNoConflictingOrder(store, job, [backup]);
    if (isAwaited) announceNotices(session);
    await createRestoreJob(session, job);
    const latest = await awaitRestore(session, backup, job, options);
    const status = isAwaited && orderPhase(latest) !== 'succeeded' ? 'partial' : 'complete';
    return { status, diagnostics, target: overwritten, document: () => latest };
  }).catch((error: unknown) => {
    // A broken manifest may be the reason why the Backup or the target was not found.
    if (error instanceof MinutehandError && !error.diagnostics.some(isError))
      error.diagnostics.push(...diagnostics);
    throw error;
  });
}
