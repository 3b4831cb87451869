import type { JsonObject } from '#core/object/object.ts';
import {
  backup,
  backupJob,
  controlledBy,
  creates,
  defrag,
  defragPolicy,
  deletes,
  dryRun,
  event,
  job,
  managedPod,
  PLAIN_ACCOUNT,
  type RuleCase,
  snapshot,
  snapshotSchedule,
  suspendedCronJob,
  updates,
  writesStatus,
} from './rule-case.ts';

const ETCD = 'etcd-operator.cozystack.io/v1alpha2';
const KOPIUR = 'kopiur.home-operations.com/v1alpha1';
const SLOT = 'minutehand.dev/slot';
const OWNER = 'minutehand.dev/owner-uid';
const MARKS = { [SLOT]: '2026-01-01T03:00:00Z', [OWNER]: 'a' };
const OURS = { annotations: MARKS };
const PRUNED_BY = 'kopiur.home-operations.com/pruned-by';

function marked(reason: string): JsonObject {
  return { annotations: { ...MARKS, [PRUNED_BY]: reason } };
}

const SPEC_CASES: readonly RuleCase[] = [
  {
    name: 'an EtcdDefragPolicy name longer than 52 characters',
    file: 'admission/etcd-defrag-policies.yaml',
    says: 'the name has more than 52 characters, so the names of its runs would be too long; shorten the name',
    offline: 'shorten the name',
    accepted: creates(defragPolicy({}, { name: 'p'.repeat(52) })),
    refused: creates(defragPolicy({}, { name: 'p'.repeat(53) })),
  },
  {
    name: 'a jitter above 24h',
    file: 'admission/snapshot-schedules.yaml',
    says: 'exceeds the 24h maximum; use 24h or less',
    offline: 'jitter of 25h exceeds the 24h maximum',
    accepted: creates(snapshotSchedule({ jitter: '24h' })),
    refused: creates(snapshotSchedule({ jitter: '25h' })),
  },
  {
    name: 'a fractional jitter above 24h',
    file: 'admission/snapshot-schedules.yaml',
    says: 'jitter of 24.5h exceeds the 24h maximum; use 24h or less',
    offline: 'jitter of 24h30m exceeds the 24h maximum',
    accepted: creates(snapshotSchedule({ jitter: '86400000ms' })),
    refused: creates(snapshotSchedule({ jitter: '24.5h' })),
  },
  {
    name: 'an update that raises jitter above 24h',
    file: 'admission/snapshot-schedules.yaml',
    says: 'jitter of 1440m1s exceeds the 24h maximum; use 24h or less',
    accepted: updates(snapshotSchedule({}), snapshotSchedule({ jitter: '86400' })),
    refused: updates(snapshotSchedule({}), snapshotSchedule({ jitter: '1440m1s' })),
  },
  {
    name: 'a negative deadline',
    file: 'admission/snapshot-schedules.yaml',
    says: 'a negative startingDeadlineSeconds skips every run; use 0 or more, or remove it for no deadline',
    offline: 'use 0 or more, or remove it for no deadline',
    accepted: creates(snapshotSchedule({ startingDeadlineSeconds: 0 })),
    refused: creates(snapshotSchedule({ startingDeadlineSeconds: -1 })),
  },
  {
    name: 'a policyRef to another namespace',
    file: 'admission/snapshot-schedules.yaml',
    says: 'policyRef.namespace must be the namespace of the schedule; remove it',
    offline: "which differs from the schedule's namespace remove it",
    accepted: creates(snapshotSchedule({}, { policyRef: { name: 'pg', namespace: 'rules' } })),
    refused: creates(snapshotSchedule({}, { policyRef: { name: 'pg', namespace: 'other' } })),
  },
  {
    name: 'a SnapshotSchedule that fires more than once an hour',
    file: 'admission/snapshot-schedules-often.yaml',
    says: 'the schedule fires more than once an hour, and each firing leaves a Snapshot; name one minute, such as H',
    offline: 'fires 4 times an hour',
    onlyWarned: true,
    accepted: creates(snapshotSchedule({ cron: 'H * * * *' })),
    refused: creates(snapshotSchedule({ cron: '*/15 * * * *' })),
  },
];

const SLOT_FIXED = `${SLOT} is immutable; revert the change, or delete the run`;
const OWNER_FIXED = `${OWNER} is immutable; revert the change, or delete the run`;
const MORE = { ...MARKS, 'example.com/note': 'mine' };
const LATER = { ...MARKS, [SLOT]: '2026-01-02T03:00:00Z' };

const MARK_CASES: readonly RuleCase[] = [
  {
    name: 'changing the slot annotation of an EtcdDefrag',
    file: 'admission/run-marks.yaml',
    says: SLOT_FIXED,
    accepted: updates(defrag({ metadata: OURS }), defrag({ metadata: { annotations: MORE } })),
    refused: updates(defrag({ metadata: OURS }), defrag({ metadata: { annotations: LATER } })),
  },
  {
    name: 'removing the slot annotation from a Snapshot',
    file: 'admission/run-marks.yaml',
    says: SLOT_FIXED,
    accepted: updates(snapshot({ metadata: OURS }), snapshot({ metadata: marked('retention') })),
    refused: updates(snapshot({ metadata: OURS }), snapshot({ metadata: { annotations: { [OWNER]: 'a' } } })),
  },
  {
    name: 'adding a slot annotation to an existing Job',
    file: 'admission/run-marks.yaml',
    says: SLOT_FIXED,
    accepted: updates(job({}), job({ annotations: { 'example.com/note': 'mine' } })),
    refused: updates(job({}), job({ annotations: { [SLOT]: '2026-01-01T03:00:00Z' } })),
  },
  {
    name: 'changing the owner-uid annotation of a Snapshot',
    file: 'admission/run-marks.yaml',
    says: OWNER_FIXED,
    accepted: updates(snapshot({ metadata: OURS }), snapshot({ metadata: { ...OURS, labels: { a: 'b' } } })),
    refused: updates(
      snapshot({ metadata: OURS }),
      snapshot({ metadata: { annotations: { ...MARKS, [OWNER]: 'b' } } }),
    ),
  },
];

const DRY_ONLY =
  'the account minutehand-plan is limited to dry runs; use dryRun=All, or the account minutehand-reconcile';

const SLOT_DONE = { lastScheduleTime: '2026-01-01T03:00:00Z' };

const PLAN_CASES: readonly RuleCase[] = [
  {
    name: 'a run that the plan account creates',
    file: 'admission/plan-account.yaml',
    says: DRY_ONLY,
    accepted: dryRun(creates(defrag({ metadata: OURS }), 'minutehand-plan')),
    refused: creates(defrag({ metadata: OURS }), 'minutehand-plan'),
  },
  {
    name: 'an event that the plan account creates',
    file: 'admission/plan-account.yaml',
    says: DRY_ONLY,
    accepted: dryRun(creates(event(), 'minutehand-plan')),
    refused: creates(event(), 'minutehand-plan'),
  },
  {
    name: 'a Snapshot that the plan account deletes',
    file: 'admission/plan-account.yaml',
    says: DRY_ONLY,
    accepted: dryRun(deletes(snapshot({}), 'minutehand-plan')),
    refused: deletes(snapshot({}), 'minutehand-plan'),
  },
  {
    name: 'a status that the plan account writes',
    file: 'admission/plan-account.yaml',
    says: DRY_ONLY,
    accepted: dryRun(writesStatus(defragPolicy({}), SLOT_DONE, 'minutehand-plan')),
    refused: writesStatus(defragPolicy({}), SLOT_DONE, 'minutehand-plan'),
  },
];

const OF_POLICY = { ...OURS, ...controlledBy(ETCD, 'EtcdDefragPolicy') };
const OF_CRON_JOB = { ...OURS, ...controlledBy('batch/v1', 'CronJob') };
const OF_SNAPSHOT = controlledBy(KOPIUR, 'Snapshot');
const UNMARKED =
  'a run must have slot and owner annotations; set minutehand.dev/slot and minutehand.dev/owner-uid';
const ANNOTATIONS_ONLY = 'only the annotations of a run may change; use another account for the rest';
const FINISHED_ONLY =
  'only finished runs of an EtcdDefragPolicy may be deleted; wait for it to finish, or use another account';
const REASON_NEEDED =
  'deleting a Snapshot needs a reason, and an unfinished one may only be replaced; set kopiur.home-operations.com/pruned-by, or use another account';
const ITS_JOBS_ONLY =
  'only Jobs of a CronJob, Snapshot or Backup, finished Jobs of a backup or restore, and finished managed Jobs with a time to live may be deleted; use another account';
const TRACKED = { finalizers: ['batch.kubernetes.io/job-tracking'] };

function as(row: Pick<RuleCase, 'name' | 'says' | 'accepted' | 'refused'>): RuleCase {
  return { ...row, file: 'admission/reconcile-account.yaml' };
}

const ACCOUNT = 'minutehand-reconcile';

const UNRECORDED = { annotations: { ...MARKS, 'minutehand.dev/unrecorded': 'ttl=30' } };
const UNRECORDED_ONLY =
  'only a run that was created with minutehand.dev/unrecorded may change; use another account';

const RECONCILE_CASES: readonly RuleCase[] = [
  as({
    name: 'a change to a recorded Job',
    says: UNRECORDED_ONLY,
    accepted: updates(
      defrag({ metadata: UNRECORDED }),
      defrag({ metadata: OURS, spec: { ttlSecondsAfterFinished: 30 } }),
      ACCOUNT,
    ),
    refused: updates(job(OURS), job(UNRECORDED), ACCOUNT),
  }),
  as({
    name: 'marking a recorded Snapshot as unrecorded',
    says: UNRECORDED_ONLY,
    accepted: updates(
      snapshot({ metadata: UNRECORDED }),
      snapshot({ metadata: { ...OURS, labels: { a: 'b' } } }),
      ACCOUNT,
    ),
    refused: updates(snapshot({ metadata: OURS }), snapshot({ metadata: UNRECORDED }), ACCOUNT),
  }),
  as({
    name: 'creating a run without the slot and owner annotations',
    says: UNMARKED,
    accepted: creates(defrag({ metadata: OURS }), ACCOUNT),
    refused: creates(defrag({}), ACCOUNT),
  }),
  as({
    name: 'deleting an unfinished BackupJob',
    says: 'only finished BackupJobs and RestoreJobs may be deleted; wait for it to finish, or use another account',
    accepted: deletes({ ...backupJob({}), status: { phase: 'Failed' } }, ACCOUNT),
    refused: deletes(backupJob({}), ACCOUNT),
  }),
  as({
    name: 'deleting a Backup that has not expired',
    says: 'only expired Backups of the Job driver may be deleted; use another account',
    accepted: deletes(
      backup({}, { annotations: { 'minutehand.dev/deleting': '2026-01-02T03:00:00Z' } }),
      ACCOUNT,
    ),
    refused: deletes(backup({}), ACCOUNT),
  }),
  as({
    name: 'creating a Job without a controller',
    says: 'a Job must belong to a CronJob, Backup, BackupJob or RestoreJob; set that as its controller',
    accepted: creates(job(OF_CRON_JOB), ACCOUNT),
    refused: creates(job(OURS), ACCOUNT),
  }),
  as({
    name: 'changing the spec of a run',
    says: ANNOTATIONS_ONLY,
    accepted: updates(snapshot({ metadata: OURS }), snapshot({ metadata: marked('replaced-run') }), ACCOUNT),
    refused: updates(
      snapshot({ metadata: OURS }),
      snapshot({ metadata: OURS, spec: { pin: true } }),
      ACCOUNT,
    ),
  }),
  as({
    name: 'changing the labels of a run',
    says: ANNOTATIONS_ONLY,
    accepted: updates(snapshot({ metadata: marked('replaced-run') }), snapshot({ metadata: OURS }), ACCOUNT),
    refused: updates(
      snapshot({ metadata: OURS }),
      snapshot({ metadata: { ...OURS, labels: { a: 'b' } } }),
      ACCOUNT,
    ),
  }),
  as({
    name: 'deleting an unfinished EtcdDefrag',
    says: FINISHED_ONLY,
    accepted: deletes(defrag({ metadata: OF_POLICY, status: { phase: 'Complete' } }), ACCOUNT),
    refused: deletes(defrag({ metadata: OF_POLICY, status: { phase: 'Running' } }), ACCOUNT),
  }),
  as({
    name: 'deleting an EtcdDefrag that no policy owns',
    says: FINISHED_ONLY,
    accepted: deletes(defrag({ metadata: OF_POLICY, status: { phase: 'Failed' } }), ACCOUNT),
    refused: deletes(defrag({ metadata: OURS, status: { phase: 'Failed' } }), ACCOUNT),
  }),
  as({
    name: 'deleting a Snapshot without a reason annotation',
    says: REASON_NEEDED,
    accepted: deletes(snapshot({ metadata: marked('retention'), status: { phase: 'Succeeded' } }), ACCOUNT),
    refused: deletes(snapshot({ metadata: OURS, status: { phase: 'Succeeded' } }), ACCOUNT),
  }),
  as({
    name: 'pruning a running Snapshot as history',
    says: REASON_NEEDED,
    accepted: deletes(snapshot({ metadata: marked('replaced-run'), status: { phase: 'Running' } }), ACCOUNT),
    refused: deletes(snapshot({ metadata: marked('failed-history'), status: { phase: 'Running' } }), ACCOUNT),
  }),
  as({
    name: 'replacing a Snapshot in an unknown phase',
    says: REASON_NEEDED,
    accepted: deletes(snapshot({ metadata: marked('replaced-run') }), ACCOUNT),
    refused: deletes(snapshot({ metadata: marked('replaced-run'), status: { phase: 'Warming' } }), ACCOUNT),
  }),
  as({
    name: 'deleting a Job that has no owner',
    says: ITS_JOBS_ONLY,
    accepted: deletes(job(OF_SNAPSHOT), ACCOUNT),
    refused: deletes(job(OURS), ACCOUNT),
  }),
  as({
    name: 'deleting an unfinished managed Job',
    says: ITS_JOBS_ONLY,
    accepted: deletes(job(OF_SNAPSHOT), ACCOUNT),
    refused: deletes(job({}, { managedBy: 'minutehand.dev/job', ttlSecondsAfterFinished: 5 }), ACCOUNT),
  }),
];

const POD_FILE = 'admission/managed-job-pods.yaml';

const POD_CASES: readonly RuleCase[] = [
  {
    name: 'creating a pod that does not belong to a managed Job',
    file: POD_FILE,
    says: 'only pods of Jobs that minutehand manages may be created, changed or deleted; set minutehand.dev/managed-job and minutehand.dev/owner-uid, or use another account',
    accepted: creates(managedPod(), ACCOUNT),
    refused: creates(managedPod({ labels: {} }), ACCOUNT),
  },
  {
    name: 'deleting a pod of another controller',
    file: POD_FILE,
    says: 'the controller of the pod must be the Job in minutehand.dev/owner-uid; set both to the same uid',
    accepted: deletes(managedPod(), ACCOUNT),
    refused: deletes(managedPod(controlledBy('apps/v1', 'ReplicaSet')), ACCOUNT),
  },
  {
    name: 'changing the labels of a managed pod',
    file: POD_FILE,
    says: 'only the finalizers of a managed pod may change; use another account for the rest',
    accepted: updates(managedPod(TRACKED), managedPod(), ACCOUNT),
    refused: updates(
      managedPod(),
      managedPod({ labels: { 'minutehand.dev/managed-job': 'true', a: 'b' } }),
      ACCOUNT,
    ),
  },
];

const HANDED_OVER = suspendedCronJob({ 'minutehand.dev/scheduler': 'minutehand' });
const ANCHOR = { lastScheduleTime: '2026-01-01T03:00:00Z' };

function resumes(before: Record<string, string>, after = before) {
  const [given, { spec, ...edited }] = [before, after].map(suspendedCronJob);
  return updates(given, { ...edited, spec: { ...spec, suspend: false } });
}

const SCHEDULER = { 'minutehand.dev/scheduler': 'minutehand' };

const HANDOVER_CASES: readonly RuleCase[] = [
  ...[
    ['cron', '0 3 * * *', resumes({ ...SCHEDULER, 'minutehand.dev/cron': '0 3 * * *' }, {})],
    ['except', '2027-12-25', resumes({ ...SCHEDULER, 'minutehand.dev/except': '' })],
    ['after', 'extract', resumes({ 'minutehand.dev/after': 'extract' })],
  ].map(([key, value, accepted]) => ({
    name: `resuming a handed-over CronJob that has ${key}`,
    file: 'admission/hand-back.yaml',
    says: 'Kubernetes would ignore minutehand.dev/cron, except and after; use minutehand resume, or remove these annotations to hand the CronJob back',
    accepted,
    refused: resumes({ ...SCHEDULER, [`minutehand.dev/${key}`]: value }),
  })),
  {
    name: "deleting a CronJob's Job without a role for CronJobs",
    file: 'admission/cron-job-deletes.yaml',
    says: 'the account does not schedule CronJobs in this namespace; use another account',
    accepted: deletes(job(OF_CRON_JOB), ACCOUNT),
    refused: deletes(job(OF_CRON_JOB), PLAIN_ACCOUNT),
  },
  {
    name: 'deleting a running Job of the CronJob controller',
    file: 'admission/handover.yaml',
    says: 'Minutehand did not start this unfinished Job; wait for it to finish, or use another account',
    accepted: deletes(job(OF_CRON_JOB), ACCOUNT),
    refused: deletes(job(controlledBy('batch/v1', 'CronJob')), ACCOUNT),
  },
  {
    name: 'writing the status of a CronJob that is not handed over',
    file: 'admission/handover.yaml',
    says: 'the CronJob is not handed over; set spec.suspend and minutehand.dev/scheduler',
    accepted: writesStatus(HANDED_OVER, ANCHOR, ACCOUNT),
    refused: writesStatus(suspendedCronJob({}), ANCHOR, ACCOUNT),
  },
  {
    name: 'changing an annotation in a status write of a CronJob',
    file: 'admission/handover.yaml',
    says: 'the annotations of a CronJob must not change; use another account',
    accepted: {
      verb: 'status',
      given: HANDED_OVER,
      status: ANCHOR,
      metadata: { annotations: { 'minutehand.dev/next-slot': 'none' } },
      as: ACCOUNT,
    },
    refused: {
      verb: 'status',
      given: HANDED_OVER,
      status: ANCHOR,
      metadata: { annotations: { 'minutehand.dev/suspend': 'true' } },
      as: ACCOUNT,
    },
  },
];

/** Cases for the policies in `policies/admission`. */
export const ADMISSION_CASES: readonly RuleCase[] = [
  ...SPEC_CASES,
  ...MARK_CASES,
  ...HANDOVER_CASES,
  ...PLAN_CASES,
  ...POD_CASES,
  ...RECONCILE_CASES,
];
