import type { KubeObject } from '#core/object/object.ts';
import { controllerUid } from '#test/system/properties/support/cluster.ts';
import { isTerminating, member, secondsOf } from '#test/system/properties/support/expected.ts';
import type { ClusterSettings } from './cluster.ts';
import type { ClassDraft } from './objects.ts';
import { jobOf } from './perform.ts';
import { isRestoring, lostPhase } from './recovery.ts';

/** One order as a tick finds it. */
export interface OrderState {
  readonly order: KubeObject;
  readonly authors: ClusterSettings;
  readonly objects: readonly KubeObject[];
  readonly now: number;
}

/** The expected result of a fault-free tick for one order, computed independently of the code under test. */
export interface OrderOutcome {
  /** The state that the tick reports. */
  readonly state: string;
  /** The phase afterwards. If absent, the order must be unchanged. */
  readonly phase?: string;
  readonly reason?: string;
  readonly starts?: true;
  readonly keeps?: true;
}

/** Seconds that an order waits for a missing dependency. */
const PATIENCE = 1800;
const OWNER_MARK = 'minutehand.dev/owner-uid';
const CLEANUP = 'backups.cozystack.io/cleanup';

const STATES: readonly unknown[] = [undefined, '', 'Pending', 'Running'];

export function phaseOf({ status }: KubeObject): unknown {
  return member(status, 'phase');
}

export function isOver(order: KubeObject): boolean {
  return phaseOf(order) === 'Succeeded' || phaseOf(order) === 'Failed';
}

function conditionsOf({ status }: KubeObject): readonly unknown[] {
  const conditions = member(status, 'conditions');
  return Array.isArray(conditions) ? conditions : [];
}

export function readyReason(order: KubeObject): unknown {
  const ready = conditionsOf(order).find((one) => member(one, 'type') === 'Ready');
  return member(ready, 'reason');
}

/** Whether the status records that a Job was created. */
export function isRecorded(order: KubeObject): boolean {
  return ['JobCreated', 'JobSuspended', 'BackupCreateRejected'].includes(String(readyReason(order)));
}

export function jobEnd(job: KubeObject): 'Complete' | 'Failed' | undefined {
  const types = conditionsOf(job).map((one) => member(one, 'type'));
  return types.includes('Complete') ? 'Complete' : types.includes('Failed') ? 'Failed' : undefined;
}

export function ownJob({ order, objects }: Pick<OrderState, 'order' | 'objects'>): KubeObject | undefined {
  const job = jobOf(objects, order);
  return job !== undefined && controllerUid(job) === order.metadata.uid ? job : undefined;
}

function backupNamed({ order, objects }: OrderState, name: unknown): KubeObject | undefined {
  return objects.find(
    ({ kind, metadata }) =>
      kind === 'Backup' && metadata.name === name && metadata.namespace === order.metadata.namespace,
  );
}

/** Classifies the Backup that has the order's name. */
function recordOf(scene: OrderState): 'none' | 'own' | 'leaving' | 'taken' {
  const { name, uid } = scene.order.metadata;
  const backup = backupNamed(scene, name);
  if (backup === undefined) return 'none';
  if (isTerminating(backup)) return 'leaving';
  return backup.metadata.annotations?.[OWNER_MARK] === uid ? 'own' : 'taken';
}

function ends(
  scene: OrderState,
  phase: 'Succeeded' | 'Failed',
  more: Pick<OrderOutcome, 'keeps'> = {},
): OrderOutcome {
  const sort = scene.order.kind === 'BackupJob' ? 'Backup' : 'Restore';
  const reason = `${sort}${phase === 'Succeeded' ? 'Completed' : 'Failed'}`;
  return { state: phase.toLowerCase(), phase, reason, ...more };
}

/** A started order waits 30 minutes for a missing dependency. */
function waits(scene: OrderState, reason: string): OrderOutcome {
  const since = secondsOf(member(scene.order.status, 'startedAt')) ?? scene.now;
  if (scene.now > since + PATIENCE) return ends(scene, 'Failed');
  return { state: 'waiting', phase: 'Running', reason };
}

/** An order that has not started waits indefinitely, or for 30 minutes from `since`. */
function pends(scene: OrderState, reason: string, since?: number): OrderOutcome {
  if (secondsOf(member(scene.order.status, 'startedAt')) !== undefined) return waits(scene, reason);
  if (since !== undefined && scene.now > since + PATIENCE) return ends(scene, 'Failed');
  return { state: 'pending', phase: 'Pending', reason };
}

function ofOwnJob(scene: OrderState, job: KubeObject): OrderOutcome {
  const end = jobEnd(job);
  if (end === 'Failed') return ends(scene, 'Failed');
  if (end === undefined) return { state: 'running', phase: 'Running', reason: 'JobCreated' };
  if (scene.order.kind === 'RestoreJob') return ends(scene, 'Succeeded');
  const record = recordOf(scene);
  switch (record) {
    case 'none':
      return ends(scene, 'Succeeded', { keeps: true });
    case 'own':
      return ends(scene, 'Succeeded');
    case 'taken':
      return ends(scene, 'Failed');
    case 'leaving':
      return { state: 'waiting' };
  }
}

/** The outcome once the class or Backup has been resolved. */
function starts(scene: OrderState, strategy: unknown, bucket: unknown): OrderOutcome {
  const { order, objects, authors } = scene;
  const job = jobOf(objects, order);
  if (job !== undefined) return isTerminating(job) ? waits(scene, 'NameConflict') : ends(scene, 'Failed');
  const record = order.kind === 'BackupJob' ? recordOf(scene) : 'none';
  if (record === 'taken') return ends(scene, 'Failed');
  if (record === 'leaving') return waits(scene, 'NameConflict');
  if (!authors.strategies.has(String(strategy))) return waits(scene, 'StrategyNotReady');
  if (!authors.applications.has(order.metadata.namespace ?? '')) return waits(scene, 'ApplicationNotReady');
  // The strategy's template needs the bucket.
  if (bucket === undefined) return ends(scene, 'Failed');
  return { state: 'started', phase: 'Running', reason: 'JobCreated', starts: true };
}

function ofClass(scene: OrderState): OrderOutcome {
  const draft = classOfOrder(scene);
  switch (draft?.binding) {
    case undefined:
      return pends(scene, 'BackupClassNotFound');
    case 'incomplete':
      return pends(scene, 'StrategyRefIncomplete');
    case 'foreign':
      return { state: 'foreign' };
    case 'none':
      return ends(scene, 'Failed');
    case 'ours':
      return stopped(scene) ?? starts(scene, draft?.strategy, draft?.bucket);
  }
}

export function classOfOrder({
  order,
  authors,
}: Pick<OrderState, 'order' | 'authors'>): ClassDraft | undefined {
  return authors.classes.get(String(member(order.spec, 'backupClassName')));
}

const PARAMETER = 'jobdriver.backups.cozystack.io/parameter/bucket';

/** The strategy and bucket that a Backup records. */
export function takenBy(backup: KubeObject): Pick<ClassDraft, 'bucket'> & { readonly strategy: unknown } {
  const bucket = member(member(backup.spec, 'driverMetadata'), PARAMETER);
  const strategy = member(member(backup.spec, 'strategyRef'), 'name');
  return { strategy, bucket: typeof bucket === 'string' ? bucket : undefined };
}

export function sourceOf(scene: OrderState): KubeObject | undefined {
  return backupNamed(scene, member(member(scene.order.spec, 'backupRef'), 'name'));
}

function ofBackup(scene: OrderState): OrderOutcome {
  const backup = sourceOf(scene);
  const phase = backup === undefined ? undefined : (phaseOf(backup) ?? 'Ready');
  if (phase === 'Failed') return ends(scene, 'Failed');
  if (backup === undefined || isTerminating(backup) || phase !== 'Ready')
    return pends(scene, 'BackupNotReady', secondsOf(scene.order.metadata.creationTimestamp));
  const isBackingUp = scene.objects.some((order) => {
    if (order.kind !== 'BackupJob' || order.metadata.namespace !== backup.metadata.namespace || isOver(order))
      return false;
    const job = ownJob({ ...scene, order });
    return job !== undefined && jobEnd(job) === undefined;
  });
  if (isBackingUp) return pends(scene, 'BackupInProgress');
  const { strategy, bucket } = takenBy(backup);
  return starts(scene, strategy, bucket);
}

/** Only the cleanup finalizer is removed, and only if the Job or Backup shows that the order is ours. */
function leaves(scene: OrderState): OrderOutcome {
  const { order } = scene;
  const carries = (order.metadata.finalizers ?? []).includes(CLEANUP);
  const isOurs = ownJob(scene) !== undefined || sourceOf(scene) !== undefined;
  return { state: order.kind === 'RestoreJob' && carries && isOurs ? 'releasing' : 'deleting' };
}

export function expectedOutcome(scene: OrderState): OrderOutcome {
  const { order } = scene;
  if (isTerminating(order)) return leaves(scene);
  if (isOver(order)) return { state: 'finished' };
  if (!STATES.includes(phaseOf(order))) return { state: 'invalid' };
  const own = ownJob(scene);
  if (own !== undefined) return ofOwnJob(scene, own);
  const earlier = ofEarlierRun(scene);
  if (earlier !== undefined) return earlier;
  // A Job that vanished is not started again.
  if (jobOf(scene.objects, order) === undefined && isRecorded(order)) return ends(scene, 'Failed');
  return order.kind === 'BackupJob' ? ofClass(scene) : ofBackup(scene);
}

/** A BackupJob does not start during a restore, or if an earlier Plan of the same name created it. */
function stopped(scene: OrderState): OrderOutcome | undefined {
  const { order, objects } = scene;
  const { name, namespace, annotations = {} } = order.metadata;
  const planName = member(member(order.spec, 'planRef'), 'name');
  const plan = objects.find(
    ({ kind, metadata }) => kind === 'Plan' && metadata.namespace === namespace && metadata.name === planName,
  );
  if (plan !== undefined && annotations[OWNER_MARK] && annotations[OWNER_MARK] !== plan.metadata.uid) {
    const backup = backupNamed(scene, name);
    return backup && phaseOf(backup) !== 'Failed'
      ? { ...ends(scene, 'Succeeded'), state: 'finished' }
      : ends(scene, 'Failed');
  }
  return annotations['minutehand.dev/slot'] && isRestoring(objects, namespace)
    ? pends(scene, 'RestoreInProgress')
    : undefined;
}

/** A finished order gets its result back, and a restore that may have run waits. */
function ofEarlierRun(scene: OrderState): OrderOutcome | undefined {
  const { order } = scene;
  const { name, uid } = order.metadata;
  const lost = lostPhase(order);
  if (lost === 'Succeeded' || lost === 'Failed') return { ...ends(scene, lost), state: 'finished' };
  const held = (reason: string, applies: boolean) =>
    applies || readyReason(order) === reason ? { state: 'pending', phase: 'Pending', reason } : undefined;
  const user = sourceOf(scene)?.metadata.annotations?.[`minutehand.dev/restore.${name}`] ?? uid;
  return held('RestoreInDoubt', lost !== undefined) ?? held('RestoreAlreadyRequested', user !== uid);
}
