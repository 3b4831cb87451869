import type { Finding, OpenContext, Opened, Schedule, ScheduleKind } from '#core/kind/kind.ts';
import { writerOf } from '#core/kind/writer.ts';
import { isObject, sameValue } from '#core/object/canonical.ts';
import { withoutNulls } from '#core/object/nulls.ts';
import type { KubeObject } from '#core/object/object.ts';
import { readTimeValue, type TimeField, timeOf } from '#core/object/time-field.ts';
import { memberAt } from '#core/object/value-at.ts';
import { type Instant, instant, later } from '#core/time/instant.ts';
import { invalidField } from '#kubernetes/api/issue.ts';
import { jobPhase } from '#kubernetes/api/job-phase.ts';
import { readLabelSelector } from '#kubernetes/api/label-selector.ts';
import { nameWarnings } from '#kubernetes/api/metadata-findings.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { parseSpec } from '#kubernetes/api/zod-findings.ts';
import { lacksAddedJitter } from './added-jitter.ts';
import { SNAPSHOT_RULES } from './backups.ts';
import { FAILED_CREATE, wasSuspended } from './conditions.ts';
import { planSnapshots } from './fan-out.ts';
import { isResultCounted } from './judge.ts';
import { lanesOf } from './lanes.ts';
import { lifecycle } from './lifecycle.ts';
import { slotTimestamp } from './names.ts';
import {
  isPrunableFailure,
  moverJobName,
  ownKeys,
  phaseOf,
  policyKey,
  policyOf,
  readManualRun,
  readOther,
  readRun,
  runKeys,
} from './observe.ts';
import {
  changedPinSetting,
  hasNeverScheduled,
  instantOf,
  type ResolvedSchedule,
  type SlotField,
  slotField,
} from './pin.ts';
import { REFERENTS } from './referents.ts';
import { KIND_ID, PRUNED_BY, SCHEDULE, SCHEDULE_LABEL, SNAPSHOT } from './resources.ts';
import { isRetentionCandidate, retainedBy, retention } from './retention.ts';
import { admissionFindings, readableOf, specFindings } from './rules.ts';
import { DEFAULTS, Deletion, PolicyRef, ScheduleSpec, ScheduleTimingSpec } from './schema.ts';
import { computeSnapshotScheduleStatus } from './settle.ts';
import { moveAnchor, recordedFailures, STATUS_FIELDS, updatedSlotResults } from './status.ts';
import {
  absentPolicies,
  isSuspended,
  missingTargets,
  type Targets,
  targetPoliciesOf,
  unmatchedSelector,
} from './targets.ts';
import { effectiveTiming, readableTiming, timingOf } from './timing.ts';

function invalidTime(path: readonly string[], field: TimeField | undefined, why: string): Finding[] {
  if (field?.state !== 'garbage') return [];
  const what = `${path.join('.')} is ${field.shown}, which is not an RFC 3339 time`;
  const fix = 'use a time such as 2026-11-29T03:00:00Z, or remove the field';
  return [{ code: 'InvalidTimestamp', severity: 'error', path, what, why, fix }];
}

/** Reports an invalid pin or creation time. Neither starts a run. */
function timeFindings({ metadata }: KubeObject, pin: SlotField | undefined): Finding[] {
  const created = readTimeValue(metadata.creationTimestamp);
  const why = 'the next slot is recomputed, and past slots do not run';
  return [
    ...invalidTime(['status', 'nextSchedule', 'at'], pin?.at, why),
    ...invalidTime(['metadata', 'creationTimestamp'], created, 'the creation time is unknown'),
  ];
}

/** Rejects a non-object status. Treating it as empty would lose the record of handled slots. */
function invalidStatus({ status }: KubeObject): Finding[] {
  if (isObject(status ?? {})) return [];
  const what = `status is ${JSON.stringify(status).slice(0, 60)}, which is not an object`;
  const fix = 'restore the status, or remove it if the schedule never ran';
  const why = 'the last handled slot is unknown, so a slot could run twice';
  return [{ ...invalidField(['status'], what, fix), why }];
}

function openSchedule(object: KubeObject, context: OpenContext): Opened {
  const { spec, findings: problems } = parseSpec(ScheduleSpec, object);
  const pin = slotField(object.status, 'nextSchedule');
  const fields = spec ?? readableOf(withoutNulls(object.spec ?? {}));
  const errors = [...problems, ...(fields ? specFindings(fields, object.metadata.namespace) : [])];
  const admission = fields ? admissionFindings(fields, context.settings) : [];
  const status = invalidStatus(object);
  const findings = [...errors, ...admission, ...status, ...timeFindings(object, pin)];
  if (spec === undefined || errors.length + status.length > 0)
    return { state: 'invalid', findings, ...readableTiming(object.spec) };
  findings.push(...nameWarnings(object.metadata.name));
  return { state: 'open', schedule: scheduleOf(object, spec, pin, { context, findings }) };
}

/** The point from which slots are due: the creation time, the pin or now. */
type DueFrom = Pick<Schedule, 'anchor' | 'anchorFrom' | 'pin'> & { readonly repins: boolean };

function dueFromOf(
  object: KubeObject,
  spec: ScheduleSpec,
  pin: SlotField | undefined,
  stale: boolean,
  now: Instant,
): DueFrom {
  const { runOnCreate = false, suspend = false } = spec.schedule;
  const created = timeOf(readTimeValue(object.metadata.creationTimestamp));
  if (runOnCreate && !suspend && created !== undefined && hasNeverScheduled(object)) {
    // The runOnCreate run ignores the deadline and the schedule's own runs. It absorbs slots that fall due
    // meanwhile.
    const first = { at: created, alone: true, besideOwn: true } as const;
    return { anchor: instant(created - 1), anchorFrom: 'creation', pin: first, repins: false };
  }
  const at = instantOf(pin);
  const last = instantOf(slotField(object.status, 'lastSchedule'));
  if (at === undefined || stale) return { anchor: later(now, last), anchorFrom: 'now', repins: true };
  // If the pin has no recorded expression, only the pinned slot can be due.
  const alone = pin?.cron === undefined;
  return { anchor: later(instant(at - 1), last), anchorFrom: 'pin', pin: { at, alone }, repins: false };
}

/** Returns the names of the active target policies. Their runs from other schedules hold this schedule's slots. */
function policyNames(targets: Targets): readonly string[] {
  if (targets.form === 'unknown') return [];
  return targets.targets.filter((target) => !isSuspended(target)).map(({ name }) => name);
}

/** Returns the setting that invalidates the pin. Kopiur keeps its pin when a jitter is added. */
function pinVoidedBy(
  object: KubeObject,
  pin: SlotField,
  { cron, effective }: Pick<ResolvedSchedule, 'cron' | 'effective'>,
  { now, settings, handedOver }: OpenContext,
): ResolvedSchedule['voidedBy'] {
  const changed = changedPinSetting(pin, cron, effective);
  if (changed !== undefined) return changed;
  const { uid, name } = object.metadata;
  if (!lacksAddedJitter(pin, timingOf(cron, effective, uid ?? name, undefined), now)) return undefined;
  const isOurs = handedOver === true || writerOf(snapshotSchedule, object, settings).state === 'ours';
  return isOurs ? 'jitter' : undefined;
}

function scheduleOf(
  object: KubeObject,
  spec: ScheduleSpec,
  pin: SlotField | undefined,
  { context, findings }: { readonly context: OpenContext; readonly findings: readonly Finding[] },
): Schedule {
  const { now, referents } = context;
  const { name, namespace, uid } = object.metadata;
  const { cron, timezone, jitter, suspend = false, startingDeadlineSeconds } = spec.schedule;
  const aim = spec.policyRef ? { policy: spec.policyRef.name } : readLabelSelector(spec.policySelector, []);
  const targets = targetPoliciesOf(referents, namespace ?? '', aim);
  const recorded = { timezone: pin?.timezone, jitter: pin?.jitter };
  const effective = effectiveTiming({ timezone, jitter, recorded }, referents, targets);
  const voidedBy = pin && pinVoidedBy(object, pin, { cron, effective }, context);
  const { repins, ...debt } = dueFromOf(object, spec, pin, voidedBy !== undefined, now);
  const onCreate = debt.anchorFrom === 'creation';
  const deadline = onCreate ? undefined : startingDeadlineSeconds;
  const policies = (): readonly string[] => policyNames(targets);
  let policySet: ReadonlySet<string> | undefined;
  const reading: ResolvedSchedule = {
    schedule: object,
    cron,
    suspended: suspend,
    handedOver: context.handedOver === true,
    deadlineSeconds: deadline,
    effective,
    debt,
    repins,
    voidedBy,
    missing: missingTargets(targets),
    unmatched: unmatchedSelector(targets),
    targetsKnown: targets.form !== 'unknown',
    single: spec.policyRef !== undefined,
  };
  return {
    object,
    suspended: suspend,
    concurrency: spec.schedule.concurrencyPolicy ?? DEFAULTS.concurrencyPolicy,
    // Compute a new pin only from base slots in the future, so that jitter cannot repeat a past slot.
    timing: timingOf(
      cron,
      effective,
      uid ?? name,
      repins ? later(debt.anchor, pin?.basesAfter) : onCreate ? now : pin?.basesAfter,
    ),
    resumed: !suspend && !repins && !onCreate && wasSuspended(object),
    history: [{ phases: ['failed'], limit: spec.failedJobsHistoryLimit ?? DEFAULTS.failedJobsHistoryLimit }],
    lanes: (run) => lanesOf(targets, run),
    absent: () => absentPolicies(object, targets, referents),
    recordedFailures: recordedFailures(object),
    recordedSuccess: instantOf(slotField(object.status, 'lastSuccessfulSchedule')),
    findings,
    ownKeys: ownKeys(object),
    otherKeys: () => policies().map((policy) => policyKey(namespace, policy)),
    retainedBy: () => retainedBy(targets),
    readRun: (run) => readRun(run, object),
    readOther: (run) => {
      policySet ??= new Set(policies());
      return readOther(run, object, policySet);
    },
    readManualRun: (run) => readManualRun(run, object),
    judged: (runs) => {
      const judgement = updatedSlotResults(object, runs);
      return (run) => isResultCounted(run, judgement);
    },
    isRunName: (run, slot) => run.includes(slotTimestamp(slot)),
    planRuns: (slot) => planSnapshots(object, targets, referents, { slot }),
    manualRuns: (at) => planSnapshots(object, targets, referents, { slot: at, byHand: true }),
    settle: (input) => computeSnapshotScheduleStatus(input, reading),
    foretell: () => [],
    moveAnchor: (fresh, settled) => moveAnchor(fresh, settled, reading, now),
    ...debt,
    ...(deadline === undefined ? {} : { deadlineSeconds: deadline }),
  };
}

export const snapshotSchedule: ScheduleKind = {
  id: KIND_ID,
  resource: SCHEDULE,
  run: SNAPSHOT,
  completed: {
    field: { path: ['status', 'phase'], value: 'Succeeded' },
    awaited: ({ object, recordedSuccess }, namesAt) => {
      const last = instantOf(slotField(object.status, 'lastSchedule'));
      return last === undefined || last === recordedSuccess ? [] : namesAt(last);
    },
  },
  referents: REFERENTS,
  jobSuffix: '',
  workload: { resource: JOB, phaseOf: jobPhase, recordedName: moverJobName },
  retention,
  knownFields: {
    spec: Object.keys(ScheduleSpec.shape),
    'spec.policyRef': Object.keys(PolicyRef.shape),
    'spec.policySelector': ['matchLabels', 'matchExpressions'],
    'spec.schedule': Object.keys(ScheduleTimingSpec.shape),
    'spec.deletion': Object.keys(Deletion.shape),
  },
  defaults: {
    '/spec/schedule/suspend': false,
    '/spec/schedule/runOnCreate': false,
    '/spec/schedule/concurrencyPolicy': DEFAULTS.concurrencyPolicy,
    '/spec/failedJobsHistoryLimit': DEFAULTS.failedJobsHistoryLimit,
  },
  rules: {
    suspendedSlots: 'consumed',
    heldSlots: 'kept',
    exactlyOnDeadline: 'wanted',
    expiredBacklog: 'skipped',
    // An invalid or terminating schedule does not prune.
    prunes: 'whileValid',
    suspendHides: [],
    writer: 'manage',
    failedCreateReason: FAILED_CREATE,
    otherWriter: 'the kopiur operator',
    maxRunName: 63,
    statusFields: STATUS_FIELDS,
    handover: {
      slotField: 'nextSchedule',
      nativeFields: ['conditions'],
      sharedFields: ['observedGeneration'],
      historyLabel: SCHEDULE_LABEL,
    },
    // Snapshots have no owner reference, so that they survive the deletion of the schedule.
    ownedBy: 'controllerOrMark',
    terminatingRuns: 'ignored',
    replaces: 'earlierSlots',
    specToKeepData: { deletionPolicy: 'Retain' },
    deleteMarks: {
      Replaced: { [PRUNED_BY]: 'replaced-run' },
      HistoryLimit: { [PRUNED_BY]: 'failed-history' },
      Retention: { [PRUNED_BY]: 'retention' },
    },
  },
  suspension: { field: ['schedule', 'suspend'] },
  isSameTarget: (existing, wanted) =>
    policyOf(existing) === policyOf(wanted) &&
    ['source', 'repository'].every((field) =>
      sameValue(memberAt(existing.spec, field) ?? null, memberAt(wanted.spec, field) ?? null),
    ),
  mayPrune: (run, reason) => (reason === 'Retention' ? isRetentionCandidate(run) : isPrunableFailure(run)),
  runKeys,
  phaseOf,
  lifecycle,
  backups: SNAPSHOT_RULES,
  open: openSchedule,
};
