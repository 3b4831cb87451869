import { dnsSubdomainProblem } from '#api/metadata.ts';
import { prepareStore, type Session, type StoreRef, withSession } from '#app/load/session.ts';
import type { Optional } from '#app/options.ts';
import type { Ports } from '#app/ports.ts';
import { type ApplicationRef, parseApplicationRef } from '#app/query/application-ref.ts';
import { warnOutsideContext } from '#app/query/context-namespace.ts';
import { invalidOptions, MinutehandError, type Notice, notice, type UseCaseResult } from '#app/result.ts';
import { lossText } from '#backups/artifact-state.ts';
import { lacksDatabase } from '#backups/contents.ts';
import { MAX_RESTORE_JOB_NAME } from '#backups/name-limits.ts';
import { orderPhase } from '#backups/order-phase.ts';
import { type Application, referenceText } from '#backups/reference.ts';
import { RESTORE_JOB } from '#backups/resources.ts';
import type { RestorePoint } from '#backups/restore-point.ts';
import { isError } from '#core/model/diagnostic.ts';
import { MANUAL_ANNOTATION } from '#core/object/annotations.ts';
import { truncateWithHash } from '#core/object/label-value.ts';
import type { KubeObject } from '#core/object/object.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { listed } from '#core/text/plural.ts';
import type { Instant } from '#core/time/instant.ts';
import { findReadyBackup, warnIfDriverIsDisabled } from './find-backup.ts';
import { assertNoConflictingOrder, restoreTargetOf } from './order-conflicts.ts';
import { assertOverridable, type OverrideOptions } from './overrides.ts';
import { awaitRestore } from './restore-result.ts';
import { checkRestoreTarget } from './restore-target.ts';
import type { RunOptions } from './run.ts';
import { announceNotices, assertCanWait, type WaitOptions } from './wait.ts';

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
      ...(target === undefined
        ? {}
        : {
            targetApplicationRef: {
              ...(target.group === undefined ? {} : { apiGroup: target.group }),
              kind: target.kind,
              name: target.name,
            },
          }),
    },
  };
}

/** Warnings about a Backup that the user should see before it overwrites the target. */
function noticesAbout(backup: RestorePoint, database: string | undefined): readonly Notice[] {
  const { key, verification, warnings, notes, contents } = backup;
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
    throw new MinutehandError('Rejected', 'nothing was restored; choose the namespace with `namespace`');
}

async function createRestoreJob({ store, options }: Session, job: KubeObject): Promise<void> {
  const written = options.dryRun === 'client' ? undefined : await store.create(RESTORE_JOB, job);
  if (written?.ok === false) {
    const { kind, message } = written.failure;
    const fix = kind === 'exists' ? '; choose another name with `name`' : '';
    throw new MinutehandError(
      'Rejected',
      `the RestoreJob was not created: ${message.replace(/\.$/, '')}${fix}`,
    );
  }
}

/** Creates a RestoreJob for a Backup that is Ready. */
export async function restore(
  ports: Ports,
  ref: StoreRef,
  backupName: string,
  options: RestoreOptions,
): Promise<RestoreResult> {
  const target = parseApplicationRef('target', options.target);
  const problem = nameProblem(options.name);
  if (problem !== undefined) throw invalidOptions(`\`name\`: ${problem}`);
  const isAwaited = options.waitSeconds !== undefined;
  assertCanWait(ref, options);
  let diagnostics: RestoreResult['diagnostics'] = [];
  return withSession({ ports, ref, options }, async (session): Promise<RestoreResult> => {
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
