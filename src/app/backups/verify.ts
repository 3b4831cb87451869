/** The use case of `verify`: requests a restore test, and waits for it. */

import { assertCanWait, awaitObjects, type WaitOptions } from '#app/health/status/wait.ts';
import { type Call, prepareStore, type Session, withSession } from '#app/session/load/session.ts';
import type { Optional, WriteOptions } from '#app/session/options.ts';
import { invalidOptions, rejected, type UseCaseResult } from '#app/session/result.ts';
import { checkContextNamespace } from '#app/tick/select/context-namespace.ts';
import { kindAndName, matchesType } from '#app/tick/select/object-ref.ts';
import {
  ACTIVE_LABEL,
  VERIFY_PARAMETERS_ANNOTATION,
  VERIFY_REQUEST_ANNOTATION,
} from '#backups/api/annotations.ts';
import type { Parameters } from '#backups/api/parameters.ts';
import { backupsOfPlan } from '#backups/api/plan-backups.ts';
import { planSettings } from '#backups/api/plan-settings.ts';
import { BACKUP, JOB_BACKUP_STRATEGY, JOB_DRIVER_GROUP, PLAN } from '#backups/api/resources.ts';
import { type RestorePoint, restorePointOf, toRestorePointDocument } from '#backups/restore/restore-point.ts';
import { withoutUndo } from '#backups/restore/undo-backup.ts';
import { testParameters } from '#backups/restore-test/verification.ts';
import { settingsFor } from '#core/kind/settings-for.ts';
import { preconditionOf } from '#core/model/change.ts';
import { isError } from '#core/model/diagnostic.ts';
import { observedOf, referentsOf } from '#core/model/referents.ts';
import { canonicalJson, isObject, sameValue } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { shell } from '#core/text/shell-quote.ts';
import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
import {
  assertOverridable,
  findReadyBackup,
  type OverrideOptions,
  warnIfDriverIsDisabled,
} from './find-backup.ts';
import { findPlan } from './find-plan.ts';

export type VerifyOptions = WriteOptions & WaitOptions & Optional<OverrideOptions>;

export interface VerifyResult extends UseCaseResult<object> {
  readonly backup: RestorePoint;
}

/** Rejects a Backup that cannot be tested. If the user cannot read the strategy, the check is left to the tick. */
async function assertTestable({ store }: Session, { key, strategy }: RestorePoint): Promise<void> {
  if (strategy.group !== JOB_DRIVER_GROUP)
    throw rejected(
      `${key.name} belongs to the driver ${strategy.group}: only Backups of the Job driver can be tested`,
    );
  const read = await store.get(JOB_BACKUP_STRATEGY, { ...strategy, namespace: '' });
  if (read.state === 'found' && !(isObject(read.object.spec) && read.object.spec.verifyTemplate))
    throw rejected(
      `JobBackupStrategy ${strategy.name} has no spec.verifyTemplate: add one, and apply the current CRDs first`,
    );
}

/** Rejects a Plan with a misspelled verification setting, because the test would skip its check and pass. */
async function assertCheckIsKnown({ store, settings }: Session, { key, plan }: RestorePoint): Promise<void> {
  const read = plan ? await store.get(PLAN, { ...key, kind: PLAN.kind, name: plan }) : undefined;
  if (read?.state !== 'found') return;
  const typo = planSettings(read.object, settingsFor(settings, read.object)).findings.find(({ path }) =>
    /verif|check/i.test(`${path.at(-1)}`),
  );
  if (typo) throw rejected(`Plan ${plan}: ${typo.what}; ${typo.fix}`);
}

async function request(
  session: Session,
  backup: RestorePoint,
  at: Instant,
  parameters: Parameters,
): Promise<void> {
  const { store } = session;
  const { key } = backup;
  await prepareStore(session);
  const notRequested = (problem: string) => rejected(`the restore test was not requested: ${problem}`);
  const read = await store.get(BACKUP, key);
  if (read.state === 'failed') throw notRequested(read.message);
  if (read.state === 'missing') throw notRequested(`${BACKUP.kind} ${key.name} does not exist`);
  const requestedAt = formatInstant(at);
  const annotations = {
    [VERIFY_REQUEST_ANNOTATION]: requestedAt,
    ...(Object.keys(parameters).length > 0 && {
      [VERIFY_PARAMETERS_ANNOTATION]: canonicalJson({ requestedAt, parameters }),
    }),
  };
  const labels = { [ACTIVE_LABEL]: 'true' };
  const written = await store.annotate(BACKUP, key, preconditionOf(read.object), annotations, labels);
  if (!written.ok) throw notRequested(written.failure.message);
}

async function awaitResult(
  session: Session,
  requested: RestorePoint,
  seconds: number,
): Promise<RestorePoint> {
  const pointOf = (object: KubeObject): RestorePoint =>
    object === requested.object ? requested : restorePointOf(object);
  const isOpen = (object: KubeObject): boolean => pointOf(object).verifyingSince !== undefined;
  const { object } = requested;
  const [latest = object] = await awaitObjects(session, BACKUP, [object], seconds, isOpen);
  return pointOf(latest);
}

async function findNewestBackup(session: Session, planName: string): Promise<RestorePoint> {
  const { plan, backups } = await findPlan(session, planName);
  const observed = observedOf(backups.map((object) => ({ object })));
  const ready = backupsOfPlan(plan, referentsOf(observed), session.now) ?? [];
  const [newest] = withoutUndo(ready);
  if (newest !== undefined) return newest;
  const run = shell`minutehand run plan/${planName} -n ${plan.metadata.namespace}`;
  throw rejected(`Plan ${planName} has no Ready Backup of the Job driver: take one with ${run}`);
}

/** The name of a Backup, or a Plan whose newest Backup is meant. */
type TestSubject = string | { readonly plan: string };

/** Parses `plan/NAME`, `backup/NAME` or the name of a Backup. */
export function parseTestSubject(text: string): TestSubject {
  const [kind, name] = kindAndName(text.includes('/') ? text : `backup/${text}`);
  if (matchesType(kind, PLAN)) return { plan: name };
  if (matchesType(kind, BACKUP)) return name;
  throw invalidOptions(`"${text}" cannot be tested: use plan/NAME or backup/NAME`);
}

async function findSubject(session: Session, subject: TestSubject): Promise<RestorePoint> {
  if (typeof subject !== 'string') return findNewestBackup(session, subject.plan);
  const backup = await findReadyBackup(session, subject);
  checkContextNamespace(session, [backup.key]);
  return backup;
}

/** Requests a restore test of a Backup, unless one is in progress. The next tick starts it. */
export async function verifyBackup(call: Call<VerifyOptions>, subject: TestSubject): Promise<VerifyResult> {
  const { waitSeconds, dryRun, parameters = {} } = call.options;
  assertCanWait(call);
  return withSession({ ...call, needsInstallation: true }, async (session): Promise<VerifyResult> => {
    const found = await findSubject(session, subject);
    const { name } = found.key;
    await assertTestable(session, found);
    await assertCheckIsKnown(session, found);
    await assertOverridable(session, found, parameters);
    if (found.verifyingSince && !sameValue(testParameters(found.object, found.verifyingSince), parameters))
      throw rejected(`a test of ${name} with other parameters is in progress: wait for its result`);
    await warnIfDriverIsDisabled(session, found);
    const at =
      found.verifyingSince ?? instant(Math.max(session.now, (found.verification?.requestedAt ?? 0) + 1));
    if (dryRun !== 'client') await request(session, found, at, parameters);
    const backup = await awaitResult(session, { ...found, verifyingSince: at }, waitSeconds ?? 0);
    const hasPassed = backup.verification?.result === 'Passed' && backup.verification.requestedAt >= at;
    return {
      status: waitSeconds === undefined || hasPassed ? 'complete' : 'partial',
      diagnostics: session.input.diagnostics.filter(isError),
      backup,
      document: () => ({ formatVersion: 1, ...toRestorePointDocument(backup) }),
    };
  });
}
