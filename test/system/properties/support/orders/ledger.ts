import { conditionOf } from '#core/object/condition.ts';
import type { KubeObject } from '#core/object/object.ts';
import { controllerUid } from '#test/system/properties/support/cluster.ts';
import { isTerminating, member } from '#test/system/properties/support/expected.ts';
import type { Write } from '#test/system/properties/support/faulty-store.ts';
import { assertInvariant, type TickRecord } from '#test/system/properties/support/ledger.ts';
import { type ClusterSettings, isOrder } from './cluster.ts';
import {
  classOfOrder,
  isOver,
  isRecorded,
  jobEnd,
  type OrderState,
  ownJob,
  phaseOf,
  sourceOf,
  takenBy,
} from './expected.ts';
import { jobNameOf } from './perform.ts';
import { lostPhase } from './recovery.ts';

/** A tick's record with only the writes for orders. */
export interface OrderRecord extends TickRecord {
  readonly authors: ClusterSettings;
  /** The settings when the tick ended. Another client can edit them during the tick. */
  readonly authorsAfter: ClusterSettings;
}

interface Started {
  readonly job: string;
  /** True once a status records the Job. A second Job is then never allowed. */
  told: boolean;
}

/** The strategy and bucket from which a Job was built. */
interface Pinned {
  readonly strategy: unknown;
  readonly bucket: unknown;
}

/** The state that the invariant checks keep across a history. */
export interface OrderLedger {
  /** By the uid of the order. */
  readonly started: Map<string, Started[]>;
  /** By the uid of the Job. */
  readonly pinned: Map<string, Pinned>;
  /** The number of Backups created. */
  backups: number;
  /** Orders that ended, by phase. */
  readonly ended: Map<string, number>;
}

export function newOrderLedger(): OrderLedger {
  return { started: new Map(), pinned: new Map(), backups: 0, ended: new Map() };
}

const PINNED = 'minutehand.dev/pinned-strategy';
const OWNER_MARK = 'minutehand.dev/owner-uid';

/** Whether a write belongs to an order rather than a schedule. */
export function isForOrder({ verb, key, object, live }: Write): boolean {
  if (key.kind === 'Backup' || key.kind === 'RestoreJob') return verb !== 'delete';
  if (key.kind === 'BackupJob') return verb !== 'create' && verb !== 'delete';
  const owner = (object ?? live)?.metadata.ownerReferences?.find(({ controller }) => controller === true);
  return key.kind === 'Job' && (owner?.kind === 'BackupJob' || owner?.kind === 'RestoreJob');
}

/** The order as the tick read it. A BackupJob that the tick has created is first seen by the write that starts it. */
function orderWith({ before, writes }: OrderRecord, uid: string | undefined): KubeObject | undefined {
  const read = before.find((one) => isOrder(one) && one.metadata.uid === uid);
  return read ?? writes.find(({ live }) => live?.kind === 'BackupJob' && live.metadata.uid === uid)?.live;
}

export function sceneOf({ before, authors, now }: OrderRecord, order: KubeObject): OrderState {
  return { order, authors, objects: before, now };
}

function pinnedOf(job: KubeObject): Pinned {
  const text = job.metadata.annotations?.[PINNED] ?? '{}';
  const pinned: unknown = JSON.parse(text);
  return {
    strategy: member(member(pinned, 'strategyRef'), 'name'),
    bucket: member(member(pinned, 'parameters'), 'bucket'),
  };
}

function samePinned(a: Pinned, b: Pinned): boolean {
  return a.strategy === b.strategy && a.bucket === b.bucket;
}

/**
 * The strategies and buckets that the tick can have read in the class or Backup. A tick can read the class of a
 * BackupJob after it has created that BackupJob, and so see an edit that was made during the tick.
 */
function allowedFor(record: OrderRecord, scene: OrderState): readonly Pinned[] {
  const { order } = scene;
  if (order.kind !== 'BackupJob') {
    const backup = sourceOf(scene);
    return backup === undefined ? [] : [takenBy(backup)];
  }
  const isNew = !record.before.includes(order);
  const versions = isNew ? [record.authors, record.authorsAfter] : [record.authors];
  return versions.flatMap((authors) => classOfOrder({ order, authors }) ?? []);
}

/** A second Job is allowed only if the first is gone and no status recorded it. */
function checkJob(record: OrderRecord, ledger: OrderLedger, job: KubeObject): void {
  const { name } = job.metadata;
  const uid = controllerUid(job) ?? '';
  const order = orderWith(record, uid);
  if (order === undefined) throw new Error(`Job ${name} was started for no order`);
  assertInvariant(name === jobNameOf(order), `Job ${name} is not named after its order`);
  assertInvariant(!isTerminating(order), `Job ${name} was started for an order that is being deleted`);
  assertInvariant(!isOver(order), `Job ${name} was started for an order that is over`);
  const scene = sceneOf(record, order);
  const pinned = pinnedOf(job);
  assertInvariant(
    allowedFor(record, scene).some((allowed) => samePinned(allowed, pinned)),
    `Job ${name} was made from something else`,
  );
  assertInvariant(ownJob(scene) === undefined, `Job ${name} was started beside itself`);
  const earlier = ledger.started.get(uid) ?? [];
  for (const { job: other, told } of earlier) {
    assertInvariant(!told, `Job ${name} was started a second time`);
    assertInvariant(
      !record.before.some(({ metadata }) => metadata.uid === other),
      `Job ${name} was started twice`,
    );
  }
  const made = record.after.find(
    ({ kind, metadata }) =>
      kind === 'Job' && metadata.name === name && metadata.namespace === job.metadata.namespace,
  );
  const job_ = made?.metadata.uid ?? 'gone';
  ledger.started.set(uid, [...earlier, { job: job_, told: false }]);
  ledger.pinned.set(job_, pinned);
}

/** Checks that a Backup records what actually ran, and outlives its order. */
function checkBackup(record: OrderRecord, ledger: OrderLedger, backup: KubeObject): void {
  const { name, annotations, ownerReferences, labels } = backup.metadata;
  const order = orderWith(record, annotations?.[OWNER_MARK]);
  if (order === undefined) throw new Error(`Backup ${name} is of no order`);
  assertInvariant(name === order.metadata.name, `Backup ${name} is not named after its order`);
  assertInvariant(ownerReferences === undefined, `Backup ${name} has an owner`);
  assertInvariant(!isOver(order), `Backup ${name} is of an order that is over`);
  const job = ownJob(sceneOf(record, order));
  if (job === undefined || jobEnd(job) !== 'Complete')
    throw new Error(`Backup ${name} was recorded before its Job was done`);
  const done = member(job.status, 'completionTime');
  assertInvariant(member(backup.spec, 'takenAt') === done, `Backup ${name} does not say when it was taken`);
  const plan = member(member(order.spec, 'planRef'), 'name');
  assertInvariant(labels?.['backups.cozystack.io/plan'] === plan, `Backup ${name} is of another Plan`);
  const pinned = ledger.pinned.get(job.metadata.uid ?? '');
  // Nothing is known about a Job that another client created first.
  if (pinned !== undefined)
    assertInvariant(samePinned(pinned, takenBy(backup)), `Backup ${name} does not tell what ran`);
  ledger.backups += 1;
}

function checkPhase(record: OrderRecord, ledger: OrderLedger, write: Write): void {
  const { key, live, fields, uid } = write;
  const order = orderWith(record, uid);
  if (order === undefined || live === undefined) throw new Error(`${key.name} was written unseen`);
  assertInvariant(!isOver(live), `${key.kind} ${key.name} was over and was written`);
  const phase = member(fields, 'phase');
  const told = String(member(fields, 'message') ?? '');
  if (phase === 'Pending')
    assertInvariant(phaseOf(live) !== 'Running', `${key.kind} ${key.name} went back to Pending`);
  if (phase === 'Succeeded' && lostPhase(order) !== phase) checkSuccess(record, order);
  if (phase === 'Failed') assertInvariant(told !== '', `${key.kind} ${key.name} failed without a word`);
  if (conditionOf(fields, 'Ready')?.reason === 'Superseded')
    assertInvariant(ownJob(sceneOf(record, order)) === undefined, `${key.name} was superseded with a Job`);
  else if (phase === 'Succeeded' || phase === 'Failed') {
    assertInvariant(member(fields, 'completedAt') !== undefined, `${key.name} ended at no time`);
    ledger.ended.set(phase, (ledger.ended.get(phase) ?? 0) + 1);
  }
  const isReported = isRecorded({ ...order, status: { ...(fields ?? {}) } });
  for (const one of ledger.started.get(uid ?? '') ?? []) if (isReported) one.told = true;
}

function checkSuccess(record: OrderRecord, order: KubeObject): void {
  const { name, uid, namespace } = order.metadata;
  const job = ownJob(sceneOf(record, order));
  assertInvariant(job !== undefined && jobEnd(job) === 'Complete', `${name} succeeded without its Job`);
  if (order.kind !== 'BackupJob') return;
  const made = [...record.writes].some(
    ({ verb, result, key }) => verb === 'create' && result === 'done' && key.name === name,
  );
  const there = [...record.before, ...record.after].some(
    ({ kind, metadata }) =>
      kind === 'Backup' &&
      metadata.name === name &&
      metadata.namespace === namespace &&
      metadata.annotations?.[OWNER_MARK] === uid,
  );
  assertInvariant(made || there, `${name} succeeded without a restore point`);
}

function checkRelease(record: OrderRecord, { key, live }: Write): void {
  assertInvariant(
    live !== undefined && isTerminating(live),
    `${key.name} was freed though nobody deletes it`,
  );
  const left = record.before.find(({ metadata }) => metadata.uid === live?.metadata.uid);
  const others = (left?.metadata.finalizers ?? []).filter((one) => one === 'example.org/hold');
  const after = record.after.find(({ metadata }) => metadata.uid === live?.metadata.uid);
  assertInvariant(
    others.length === 0 || after !== undefined,
    `${key.name} was freed of somebody else's finalizer`,
  );
}

/** A Job may be deleted only after it has ended, and its order has the result or is gone. */
function checkDeletedJobs(record: OrderRecord): void {
  for (const { verb, result, key, live } of record.writes) {
    if (verb !== 'delete' || result !== 'done') continue;
    const order = orderWith(record, controllerUid(live));
    assertInvariant(
      ['Complete', 'Failed'].includes(jobEnd(live)),
      `Job ${key.name} was deleted while it ran`,
    );
    assertInvariant(
      order === undefined || isOver(order),
      `Job ${key.name} was deleted before its result was recorded`,
    );
  }
}

/** Marks Jobs as unrecorded if their order has lost its status. */
function forget(record: OrderRecord, ledger: OrderLedger): void {
  for (const order of record.before.filter(isOrder)) {
    if (phaseOf(order) !== undefined) continue;
    for (const one of ledger.started.get(order.metadata.uid ?? '') ?? []) one.told = false;
  }
}

/** Checks the invariants that hold for every write for an order, even with faults. */
export function checkOrderWrites(record: OrderRecord, ledger: OrderLedger): void {
  forget(record, ledger);
  checkDeletedJobs(record);
  for (const write of record.writes) {
    const { verb, key, object, result } = write;
    if (result !== 'done') continue;
    if (verb === 'create' && object !== undefined && key.kind === 'Job') checkJob(record, ledger, object);
    if (verb === 'create' && object !== undefined && key.kind === 'Backup')
      checkBackup(record, ledger, object);
    if (verb === 'apply' && key.kind !== 'Backup') checkPhase(record, ledger, write);
    if (verb === 'release') checkRelease(record, write);
  }
}
