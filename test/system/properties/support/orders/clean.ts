import type { ChangeSet } from '#core/change/change-set.ts';
import { sameValue } from '#core/object/canonical.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { controllerUid } from '#test/system/properties/support/cluster.ts';
import { isTerminating, member } from '#test/system/properties/support/expected.ts';
import { assertInvariant } from '#test/system/properties/support/ledger.ts';
import { isBackup, isOrder } from './cluster.ts';
import { expectedOutcome, type OrderOutcome, phaseOf, readyReason } from './expected.ts';
import { type OrderRecord, sceneOf } from './ledger.ts';

/** A tick reports orders in these states only if it writes something for them. */
const SILENT: readonly string[] = ['finished', 'foreign', 'deleting'];

const CLEANUP = 'backups.cozystack.io/cleanup';

function madeFor({ writes }: OrderRecord, order: KubeObject, kind: string): number {
  const { name, namespace, uid } = order.metadata;
  return writes.filter(
    ({ verb, result, key, object }) =>
      verb === 'create' &&
      result === 'done' &&
      key.kind === kind &&
      key.namespace === namespace &&
      (kind === 'Backup' ? key.name === name : object !== undefined && controllerUid(object) === uid),
  ).length;
}

function checkStatus(
  record: OrderRecord,
  { after, order }: { readonly after: KubeObject; readonly order: KubeObject },
  { state, phase, reason }: OrderOutcome,
  told: string,
): void {
  assertInvariant(
    phaseOf(after) === phase,
    `${told}: phase ${String(phaseOf(after))} where ${phase} is right`,
  );
  const given = readyReason(after);
  assertInvariant(given === reason, `${told}: ${String(given)} where ${reason} is right`);
  if (phase !== 'Succeeded' || order.kind !== 'BackupJob') return;
  const backup = member(member(after.status, 'backupRef'), 'name');
  assertInvariant(backup === order.metadata.name, `${told}: it points to Backup ${String(backup)}`);
  if (state !== 'finished') checkRestorePoint(record, order, told);
}

const SUPERSEDED: OrderOutcome = { state: 'finished', phase: 'Failed', reason: 'Superseded' };

/** Whether another BackupJob of the same Plan has a Job that was created at or after this one's slot. */
function isServedByAnother(record: OrderRecord, order: KubeObject): boolean {
  const slot = order.metadata.annotations?.['minutehand.dev/slot'];
  const hasLaterJob = ({ metadata: { uid } }: KubeObject): boolean =>
    record.before.some((job) => controllerUid(job) === uid && job.metadata.creationTimestamp >= slot);
  return record.before
    .filter((one) => one !== order && slot !== undefined && controllerUid(one) === controllerUid(order))
    .some((one) => madeFor(record, one, 'Job') === 1 || hasLaterJob(one));
}

/** The model does not choose which of a Plan's waiting BackupJobs takes the dump. */
function outcomeOf(record: OrderRecord, order: KubeObject): OrderOutcome {
  const expected = expectedOutcome(sceneOf(record, order));
  const hasGivenWay = expected.starts && madeFor(record, order, 'Job') === 0;
  return hasGivenWay && isServedByAnother(record, order) ? SUPERSEDED : expected;
}

function checkOrder(record: OrderRecord, works: ChangeSet['works'], order: KubeObject): void {
  const { kind, metadata } = order;
  const told = `${kind} ${metadata.namespace}/${metadata.name}`;
  const fate = outcomeOf(record, order);
  const work = works.find(({ key }) => keyId(key) === keyId(keyOf(order)));
  // A finished RestoreJob without a record gets one.
  if (
    kind === 'RestoreJob' &&
    fate.state === 'finished' &&
    work?.changes.every(({ verb }) => verb === 'annotate')
  )
    return;
  const said = SILENT.includes(fate.state) && fate.phase === undefined ? undefined : fate.state;
  assertInvariant(work?.state === said, `${told}: ${work?.state} where ${fate.state} is right`);
  const after = record.after.find((one) => isOrder(one) && one.metadata.uid === metadata.uid);
  if (fate.state === 'releasing') {
    const left = after?.metadata.finalizers ?? [];
    assertInvariant(!left.includes(CLEANUP), `${told}: it was not freed`);
    return;
  }
  if (after === undefined) throw new Error(`${told} is gone`);
  if (fate.phase === undefined) assertInvariant(after === order, `${told}: it was touched`);
  else checkStatus(record, { after, order }, fate, told);
  const jobs = madeFor(record, order, 'Job');
  assertInvariant(jobs === (fate.starts === true ? 1 : 0), `${told}: ${jobs} Jobs were started`);
  const backups = madeFor(record, order, 'Backup');
  assertInvariant(backups === (fate.keeps === true ? 1 : 0), `${told}: ${backups} Backups were recorded`);
}

/** Checks that Backups are unchanged, except that a terminating one loses its finalizer. */
function checkBackups(record: OrderRecord): void {
  for (const backup of record.before.filter(isBackup)) {
    const { name, uid } = backup.metadata;
    const after = record.after.find((one) => isBackup(one) && one.metadata.uid === uid);
    const waits = isTerminating(backup) && (backup.metadata.finalizers ?? []).includes(CLEANUP);
    if (waits)
      assertInvariant(!(after?.metadata.finalizers ?? []).includes(CLEANUP), `Backup ${name} was not freed`);
    else
      assertInvariant(
        sameValue([after?.spec, after?.status], [backup.spec, backup.status]) ||
          phaseOf(backup) === undefined,
        `Backup ${name} was touched`,
      );
  }
}

/** Checks that a succeeded BackupJob refers to a restorable Backup, unless another client damaged it. */
function checkRestorePoint(record: OrderRecord, order: KubeObject, told: string): void {
  const { name, namespace } = order.metadata;
  const backup = record.after.find(
    (one) => isBackup(one) && one.metadata.name === name && one.metadata.namespace === namespace,
  );
  const phase = backup === undefined ? undefined : phaseOf(backup);
  assertInvariant(phase === 'Ready' || phase === 'Failed', `${told}: its Backup is ${String(phase)}`);
}

/** Checks that a fault-free tick starts, tracks and finishes every order as the model expects. */
export function checkOrders(record: OrderRecord, { works }: Pick<ChangeSet, 'works'>): void {
  for (const order of record.before.filter(isOrder)) checkOrder(record, works, order);
  checkBackups(record);
}

/** Checks that only new orders, and those that waited for a Backup from this tick, are left for the next tick. */
export function checkOrdersIdle(record: OrderRecord, { works }: Pick<ChangeSet, 'works'>): void {
  const known = new Set(record.before.filter(isOrder).map(({ metadata }) => metadata.uid));
  const isMoved = record.writes.some(({ key }) => key.kind === 'Backup' || key.kind === 'RestoreJob');
  // If this tick starts a backup, a waiting restore reports it one tick later.
  const started = record.writes.filter(({ verb, key }) => verb === 'create' && key.kind === 'Job');
  const seesNewBackup = ({ key, reason }: ChangeSet['works'][number]): boolean =>
    reason === 'BackupInProgress' && started.some((write) => write.key.namespace === key.namespace);
  const left = works
    .filter((work) => !seesNewBackup(work))
    .find(({ uid, key, changes }) => changes.length > 0 && known.has(uid) && !(isMoved && isOrder(key)));
  assertInvariant(left === undefined, `an idle tick would ${left?.changes[0]?.verb} for ${left?.key.name}`);
}
