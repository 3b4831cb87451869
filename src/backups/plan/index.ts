import { BACKFILL_ANNOTATION } from '#backups/api/annotations.ts';
import { absentBackupReferents } from '#backups/api/backup-class.ts';
import { MAX_BACKUP_JOB_NAME, MAX_PLAN_NAME } from '#backups/api/name-limits.ts';
import { knownBackupsOf } from '#backups/api/plan-backups.ts';
import { PLAN_DEFAULTS, PLAN_KIND_ID, type PlanSettings, planSettings } from '#backups/api/plan-settings.ts';
import { APPLICATION_GROUP, applicationOf, TypedReference } from '#backups/api/reference.ts';
import {
  BACKUP,
  BACKUP_CLASS,
  BACKUP_JOB,
  JOB_BACKUP_STRATEGY,
  PLAN,
  RESTORE_JOB,
} from '#backups/api/resources.ts';
import { restoreBlocker } from '#backups/restore/open-restores.ts';
import { verificationOf } from '#backups/restore-test/verification.ts';
import { type Anchor, anchorOf } from '#core/kind/anchor.ts';
import type { Finding, OpenContext, Opened, Schedule, ScheduleKind } from '#core/kind/kind.ts';
import { minuteRunName } from '#core/kind/run-fields.ts';
import { writerOf } from '#core/kind/writer.ts';
import type { TimingSource } from '#core/model/timing-source.ts';
import { LAST_SCHEDULE_ANNOTATION, SUSPEND_ANNOTATION } from '#core/object/annotations.ts';
import { withoutNulls } from '#core/object/nulls.ts';
import type { KubeObject } from '#core/object/object.ts';
import { controlledRunLookup, controllerKeys } from '#core/object/owner.ts';
import { memberAt } from '#core/object/value-at.ts';
import { phaseLifecycle } from '#core/run/lifecycle.ts';
import { manualName } from '#core/run/manual-name.ts';
import { singleRunPlan } from '#core/run/plan.ts';
import { firstAfter } from '#core/slot/search.ts';
import { instant, parseInstant } from '#core/time/instant.ts';
import { longNameFindings, nameWarnings } from '#kubernetes/api/metadata-findings.ts';
import { parseSpec } from '#kubernetes/api/zod-findings.ts';
import { PLAN_BACKUP_RULES } from './backups.ts';
import { forecastRetention, historyPoolsOf, prunableRunFilter } from './cleanup.ts';
import {
  asObservedNameWarning,
  COZYSTACK,
  COZYSTACK_WINDOW_SECONDS,
  cozystackTiming,
  droppedSlotNotes,
  IGNORED_SUSPENSION,
  isAlsoScheduled,
  withOtherScheduler,
} from './cozystack.ts';
import { cronJobFieldFix, withScheduleFix } from './hints.ts';
import { BACKUP_QUEUE } from './queue.ts';
import { restoreEvidence } from './restore-evidence.ts';
import { buildRun, phaseOf, readRun } from './runs.ts';
import { managedTiming, PlanSchedule, PlanSpec, timingOf } from './schema.ts';
import {
  computePlanStatus,
  FAILED_CREATE,
  moveAnchor,
  RESULT_ANNOTATIONS,
  recordedResults,
  STATUS_FIELDS,
} from './status.ts';

/** The look-back window for a Plan whose creation time is unknown. */
const UNKNOWN_AGE_SECONDS = 300;

/** Lets the schedule be checked even if other fields are invalid. */
function readableTiming({ spec = {} }: KubeObject): { readonly timing?: TimingSource } {
  const schedule = PlanSchedule.safeParse(memberAt(withoutNulls(spec), 'schedule')).data;
  return schedule?.cron === undefined ? {} : { timing: timingOf(schedule) };
}

/** The later of the creation time and the last recorded slot. An assumed creation time counts as unknown. */
function planAnchor(object: KubeObject, { now, assumedCreation }: OpenContext): Anchor {
  const anchor = anchorOf(object, now, LAST_SCHEDULE_ANNOTATION);
  const { creationTimestamp } = object.metadata;
  if (assumedCreation === true || creationTimestamp === undefined) {
    return anchor.from === 'creation'
      ? { ...anchor, at: instant(anchor.at - UNKNOWN_AGE_SECONDS), from: 'assumed' }
      : anchor;
  }
  const created = parseInstant(creationTimestamp);
  return created !== undefined && created > anchor.at ? { ...anchor, at: created, from: 'creation' } : anchor;
}

/** Cozystack schedules an observed Plan, and ignores the settings that decide when a backup starts. */
function isObserved({ settings }: OpenContext): boolean {
  return settings.writers[PLAN_KIND_ID] === 'observe';
}

/** Unlike `isObserved`, this is also true if another controller has written the status. */
function hasOtherWriter(object: KubeObject, { settings }: OpenContext): boolean {
  return writerOf(backupPlan, object, settings).state === 'observed';
}

/** Checks the name's length, which is limited by the names of Minutehand's Jobs. */
function nameLengthFindings(object: KubeObject, context: OpenContext): readonly Finding[] {
  const why = 'the names of its Jobs add 16 characters and must not exceed 63';
  const findings = longNameFindings(object.metadata.name, MAX_PLAN_NAME, why);
  return findings.length > 0 && hasOtherWriter(object, context)
    ? findings.map(asObservedNameWarning)
    : findings;
}

function openPlan(object: KubeObject, context: OpenContext): Opened {
  const { spec, findings: problems } = parseSpec(PlanSpec, object);
  const anchor = planAnchor(object, context);
  const names = nameLengthFindings(object, context);
  const own = planSettings(object, context.settings);
  const explained = problems.map((one) => withScheduleFix(one, object));
  const findings = [...names, ...explained, ...own.findings, ...anchor.findings];
  if (spec === undefined) return { state: 'invalid', findings, ...readableTiming(object) };
  const isTooLong = names.some(({ severity }) => severity === 'error');
  if (isTooLong || anchor.unreadable || (own.isInvalid && !isObserved(context)))
    return { state: 'invalid', findings, timing: timingOf(spec.schedule) };
  findings.push(...nameWarnings(object.metadata.name));
  return { state: 'open', schedule: scheduleOf(object, { spec, own }, { ...anchor, findings }, context) };
}

function planTiming(
  object: KubeObject,
  spec: PlanSpec,
  own: PlanSettings,
  context: OpenContext,
): TimingSource {
  if (isObserved(context)) return cozystackTiming(spec.schedule);
  // Cozystack's controller has no safe rule for clock changes.
  return hasOtherWriter(object, context) ? timingOf(spec.schedule) : managedTiming(spec.schedule, own.dst);
}

function scheduleOf(
  object: KubeObject,
  { spec, own }: { readonly spec: PlanSpec; readonly own: PlanSettings },
  anchor: Anchor,
  context: OpenContext,
): Schedule {
  const { referents } = context;
  const { deadline, verify } = own;
  const { name, namespace = '' } = object.metadata;
  const results = recordedResults(object);
  const isOwn = !isObserved(context);
  const isPaused = own.suspend === 'true';
  const ignoresPause = !isOwn || isAlsoScheduled(object);
  return {
    object,
    suspended: isOwn && isPaused,
    ...(ignoresPause && { ignoredSuspension: IGNORED_SUSPENSION }),
    ...(!isOwn && { minSpacingSeconds: COZYSTACK_WINDOW_SECONDS }),
    concurrency: (isOwn ? own.concurrencyPolicy : spec.concurrencyPolicy) ?? 'Allow',
    timing: planTiming(object, spec, own, context),
    anchor: anchor.at,
    anchorFrom: anchor.from,
    resumed: false,
    history: historyPoolsOf(own),
    recordedSuccess: results.success,
    recordedFailures: results.failures,
    findings: isPaused && ignoresPause ? [...anchor.findings, IGNORED_SUSPENSION] : anchor.findings,
    lanes: () => [
      { group: BACKUP_CLASS.group, kind: BACKUP_CLASS.kind, namespace: '', name: spec.backupClassName },
    ],
    absent: () => absentBackupReferents(spec, namespace, referents),
    backups: {
      restoreEvidence: (inquiry) => restoreEvidence(object, own, context, inquiry),
      restoreTests: () =>
        knownBackupsOf(referents, namespace, name).flatMap((one) => verificationOf(one).verification ?? []),
      ...(own.retention && {
        forecastRetention: (successes) => forecastRetention(object, spec, context, successes),
      }),
      ...(verify && {
        nextRestoreTest: (last) => (verify === 'each' ? undefined : firstAfter(verify, last)),
      }),
    },
    readRun: (run) => readRun(run, object),
    judged: () => (historyPoolsOf(own).length === 0 ? () => true : prunableRunFilter(referents, namespace)),
    isRunName: (run, slot) => run === minuteRunName(name, slot),
    blocker: () =>
      isOwn ? restoreBlocker(referents, namespace, applicationOf(spec.applicationRef)) : undefined,
    planRuns: (slot) => {
      const run = minuteRunName(name, slot);
      return singleRunPlan(run, () => buildRun(object, spec, { name: run, slot }));
    },
    manualRuns: (at) => {
      const run = manualName(name, at, MAX_BACKUP_JOB_NAME);
      return singleRunPlan(run, () => buildRun(object, spec, { name: run, slot: undefined }));
    },
    settle: (input) => withOtherScheduler(object, input, computePlanStatus(object, input)),
    foretell: droppedSlotNotes,
    moveAnchor,
    ...controlledRunLookup(object),
    ...(deadline === undefined ? {} : { deadlineSeconds: deadline }),
  };
}

export const backupPlan: ScheduleKind = {
  id: PLAN_KIND_ID,
  resource: PLAN,
  run: BACKUP_JOB,
  jobSuffix: '-backup',
  hasLogs: true,
  completed: {
    field: { path: ['status', 'phase'], value: 'Succeeded' },
    awaited: ({ object, anchor, recordedSuccess = 0 }) =>
      recordedSuccess > anchor ? [] : [minuteRunName(object.metadata.name, anchor)],
  },
  deadlineSection: 'plan',
  settings: PLAN_DEFAULTS,
  unknownFieldFix: cronJobFieldFix,
  knownFields: {
    spec: Object.keys(PlanSpec.shape),
    'spec.applicationRef': Object.keys(TypedReference.shape),
    'spec.schedule': Object.keys(PlanSchedule.shape),
  },
  defaults: {
    '/spec/applicationRef/apiGroup': APPLICATION_GROUP,
    '/spec/schedule/type': 'cron',
    '/spec/concurrencyPolicy': 'Allow',
  },
  rules: {
    suspendedSlots: 'consumed',
    heldSlots: 'kept',
    exactlyOnDeadline: 'wanted',
    expiredBacklog: 'superseded',
    prunes: 'always',
    suspendHides: [],
    writer: 'manage',
    failedCreateReason: FAILED_CREATE,
    otherWriter: COZYSTACK,
    executor: "the driver of its BackupClass, in Cozystack or in Minutehand's ticks",
    otherWriterDeadlineSeconds: COZYSTACK_WINDOW_SECONDS,
    maxRunName: MAX_BACKUP_JOB_NAME,
    backfillAnnotation: BACKFILL_ANNOTATION,
    statusFields: STATUS_FIELDS,
    hasCalendars: true,
    hasHealthCondition: true,
    anchorAnnotation: { field: 'lastScheduleTime', annotation: LAST_SCHEDULE_ANNOTATION },
    statusAnnotations: RESULT_ANNOTATIONS,
    ownedBy: 'controller',
    terminatingRuns: 'ignored',
    replaces: 'any',
    deleteMarks: {},
  },
  suspension: { field: undefined, annotation: SUSPEND_ANNOTATION },
  referents: [],
  healthTypes: [BACKUP_CLASS, JOB_BACKUP_STRATEGY, RESTORE_JOB, BACKUP],
  isSameTarget: () => true,
  mayPrune: () => false,
  runKeys: controllerKeys,
  phaseOf,
  lifecycle: { ...phaseLifecycle('Succeeded'), queue: BACKUP_QUEUE },
  backups: PLAN_BACKUP_RULES,
  open: openPlan,
};
