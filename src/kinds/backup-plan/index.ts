import { nameWarnings } from '#api/metadata-findings.ts';
import { zodFindings } from '#api/zod-findings.ts';
import { absentBackupReferents } from '#backups/absent.ts';
import { MAX_BACKUP_JOB_NAME, MAX_PLAN_NAME } from '#backups/name-limits.ts';
import { restoreBlocker } from '#backups/open-restores.ts';
import { PLAN_DEFAULTS, PLAN_KIND_ID, type PlanSettings, planSettings } from '#backups/plan-settings.ts';
import { APPLICATION_GROUP, applicationOf, TypedReference } from '#backups/reference.ts';
import {
  BACKUP,
  BACKUP_CLASS,
  BACKUP_JOB,
  JOB_BACKUP_STRATEGY,
  PLAN,
  RESTORE_JOB,
} from '#backups/resources.ts';
import { type Anchor, anchorOf } from '#core/kind/anchor.ts';
import type { Finding, OpenContext, Opened, Schedule, ScheduleKind } from '#core/kind/kind.ts';
import { LAST_SCHEDULE_ANNOTATION, SUSPEND_ANNOTATION } from '#core/object/annotations.ts';
import { isObject, textMember } from '#core/object/canonical.ts';
import { withoutNulls } from '#core/object/nulls.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { controlledRunLookup, controllerKeys } from '#core/object/owner.ts';
import { manualName } from '#core/run/manual-name.ts';
import { singleRunPlan } from '#core/run/plan.ts';
import { instant, parseInstant } from '#core/time/instant.ts';
import { PLAN_BACKUP_RULES } from './backups.ts';
import { buildRun, runName } from './build.ts';
import { forecastRetention, historyPoolsOf, prunableRunFilter } from './cleanup.ts';
import {
  COZYSTACK,
  COZYSTACK_WINDOW_SECONDS,
  cozystackTiming,
  droppedSlotNotes,
  IGNORED_SUSPENSION,
  isAlsoScheduled,
  withOtherScheduler,
} from './cozystack.ts';
import { lifecycle } from './lifecycle.ts';
import { phaseOf, readRun } from './observe.ts';
import { restoreEvidence } from './restore-evidence.ts';
import { RESULT_ANNOTATIONS, recordedResults } from './results.ts';
import { PlanSchedule, PlanSpec } from './schema.ts';
import { computePlanStatus, moveAnchor, STATUS_FIELDS } from './status.ts';
import { timingOf } from './timing.ts';

/** The look-back window for a Plan whose creation time is unknown. */
const UNKNOWN_AGE_SECONDS = 300;

function nameFindings(name: string): Finding[] {
  if (name.length <= MAX_PLAN_NAME) return [];
  return [
    {
      code: 'NameTooLong',
      severity: 'error',
      path: ['metadata', 'name'],
      what: `metadata.name has ${name.length} characters, at most ${MAX_PLAN_NAME} are allowed`,
      why: 'the names of its Jobs add 16 characters and must not exceed 63',
      fix: `shorten the name by ${name.length - MAX_PLAN_NAME}`,
    },
  ];
}

/** Lets the schedule be checked even if other fields are invalid. */
function readableTiming(spec: Json): Pick<Extract<Opened, { readonly state: 'invalid' }>, 'timing'> {
  const schedule = isObject(spec) ? spec.schedule : undefined;
  const parsed = PlanSchedule.safeParse(schedule);
  return parsed.success && textMember(schedule, 'cron') !== undefined
    ? { timing: timingOf(parsed.data) }
    : {};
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

function openPlan(object: KubeObject, context: OpenContext): Opened {
  const spec = withoutNulls(object.spec ?? {});
  const parsed = PlanSpec.safeParse(spec);
  const anchor = planAnchor(object, context);
  const names = nameFindings(object.metadata.name);
  const own = planSettings(object, context.settings);
  if (!parsed.success) {
    const findings = [
      ...names,
      ...zodFindings(parsed.error.issues, spec, ['spec']),
      ...own.findings,
      ...anchor.findings,
    ];
    return { state: 'invalid', findings, ...readableTiming(spec) };
  }
  if (names.length > 0 || anchor.unreadable || (own.isInvalid && !isObserved(context)))
    return {
      state: 'invalid',
      findings: [...names, ...own.findings, ...anchor.findings],
      timing: timingOf(parsed.data.schedule),
    };
  const findings = [...own.findings, ...anchor.findings, ...nameWarnings(object.metadata.name)];
  return {
    state: 'open',
    schedule: scheduleOf(object, { spec: parsed.data, own }, { ...anchor, findings }, context),
  };
}

function scheduleOf(
  object: KubeObject,
  { spec, own }: { readonly spec: PlanSpec; readonly own: PlanSettings },
  anchor: Anchor,
  context: OpenContext,
): Schedule {
  const { referents } = context;
  const { deadline } = own;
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
    concurrency: (isOwn && own.concurrencyPolicy) || 'Allow',
    timing: isOwn ? timingOf(spec.schedule) : cozystackTiming(spec.schedule),
    anchor: anchor.at,
    anchorFrom: anchor.from,
    resumed: false,
    history: historyPoolsOf(own),
    recordedSuccess: results.success,
    recordedFailures: results.failures,
    ...(own.retention && {
      forecastRetention: (successes) => forecastRetention(object, spec, context, successes),
    }),
    findings: isPaused && ignoresPause ? [...anchor.findings, IGNORED_SUSPENSION] : anchor.findings,
    lanes: () => [
      { group: BACKUP_CLASS.group, kind: BACKUP_CLASS.kind, namespace: '', name: spec.backupClassName },
    ],
    absent: () => absentBackupReferents(spec, namespace, referents),
    restoreEvidence: (inquiry) => restoreEvidence(object, own, context, inquiry),
    readRun: (run) => readRun(run, object),
    judged: () => (historyPoolsOf(own).length === 0 ? () => true : prunableRunFilter(referents, namespace)),
    isRunName: (run, slot) => run === runName(name, slot),
    blocker: () =>
      isOwn ? restoreBlocker(referents, namespace, applicationOf(spec.applicationRef)) : undefined,
    planRuns: (slot) => {
      const run = runName(name, slot);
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
  completed: {
    field: { path: ['status', 'phase'], value: 'Succeeded' },
    awaited: ({ object, anchor, recordedSuccess = 0 }) =>
      recordedSuccess > anchor ? [] : [runName(object.metadata.name, anchor)],
  },
  deadlineSection: 'plan',
  settings: PLAN_DEFAULTS,
  knownFields: {
    spec: Object.keys(PlanSpec.shape),
    'spec.applicationRef': Object.keys(TypedReference.shape),
    'spec.schedule': Object.keys(PlanSchedule.shape),
  },
  defaults: { '/spec/applicationRef/apiGroup': APPLICATION_GROUP, '/spec/schedule/type': 'cron' },
  rules: {
    suspendedSlots: 'consumed',
    heldSlots: 'kept',
    exactlyOnDeadline: 'wanted',
    expiredBacklog: 'superseded',
    prunes: 'always',
    suspendHides: [],
    writer: 'manage',
    otherWriter: COZYSTACK,
    otherWriterDeadlineSeconds: COZYSTACK_WINDOW_SECONDS,
    maxRunName: MAX_BACKUP_JOB_NAME,
    statusFields: STATUS_FIELDS,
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
  lifecycle,
  backups: PLAN_BACKUP_RULES,
  open: openPlan,
};
