import { deadlineWarnings, shortTtlWarnings } from '#core/checks/spec-warnings.ts';
import { type Anchor, anchorOf } from '#core/kind/anchor.ts';
import type { Finding, OpenContext, Opened, Schedule, ScheduleKind, Settings } from '#core/kind/kind.ts';
import { minuteRunName } from '#core/kind/run-fields.ts';
import type { TimingSource } from '#core/model/timing-source.ts';
import { DST_ANNOTATION } from '#core/object/annotations.ts';
import { isObject } from '#core/object/canonical.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { controlledRunLookup } from '#core/object/owner.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import { controlledOrChangedKeys } from '#core/run/changed-run.ts';
import { manualName } from '#core/run/manual-name.ts';
import { singleRunPlan } from '#core/run/plan.ts';
import { DIALECTS, type DstRule, isDstRule } from '#core/slot/dialect.ts';
import { CRON_JOB_TIMER } from '#kubernetes/api/cron-job-timer.ts';
import { hostNameSuffixLength } from '#kubernetes/api/job-name.ts';
import { jobPhase } from '#kubernetes/api/job-phase.ts';
import { managerWarnings } from '#kubernetes/api/managed-by.ts';
import { nameWarnings } from '#kubernetes/api/metadata-findings.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { runsMinutehand } from '#kubernetes/api/tick-cron-job.ts';
import { zodFindings } from '#kubernetes/api/zod-findings.ts';
import { changeRun } from './change-run.ts';
import { forecastWarnings } from './estimate.ts';
import {
  cronJobAdvice,
  cronJobMistakes,
  dstFindings,
  isTooLongForJobName,
  MAX_RUN_NAME,
  misplacedKeyFindings,
  nameFindings,
  templateFindings,
} from './findings.ts';
import { CRON_JOB } from './resources.ts';
import { buildManualRun, buildRun, lifecycle, readChangedRun, readRun } from './runs.ts';
import { CronJobBody, CronJobSpec, DEFAULTS, TimingFields } from './schema.ts';
import { computeCronJobStatus, moveAnchor, STATUS_FIELDS } from './status.ts';

const ID = 'cron-job';
function jobSpecOf({ jobTemplate }: JsonObject): JsonObject {
  return isObject(jobTemplate) && isObject(jobTemplate.spec) ? jobTemplate.spec : {};
}

function warnings(spec: JsonObject, parsed: CronJobSpec, settings: Settings): Finding[] {
  const template = jobSpecOf(spec);
  const path = ['spec', 'jobTemplate', 'spec', 'ttlSecondsAfterFinished'];
  return [
    // The grace period does not apply in observe mode, because the built-in controller has none.
    ...deadlineWarnings(parsed.startingDeadlineSeconds, isManaged(settings) ? settings.graceSeconds : 0),
    ...shortTtlWarnings(template.ttlSecondsAfterFinished, path),
    ...managerWarnings(template, path.slice(0, -1)),
  ];
}

function isManaged(settings: Settings): boolean {
  return settings.writers[ID] === 'manage';
}

/** The API server treats null values and an empty concurrencyPolicy as absent. */
function specOf(object: KubeObject): JsonObject {
  const spec = isObject(object.spec) ? object.spec : {};
  const kept = Object.entries(spec).filter(
    ([key, value]) => value !== null && !(key === 'concurrencyPolicy' && value === ''),
  );
  return kept.length === Object.keys(spec).length ? spec : Object.fromEntries(kept);
}

/** A missing or non-object spec gets one finding, not one per required field. */
function noSpec(object: KubeObject, anchor: Anchor): Finding[] {
  const { spec } = object;
  const body = spec === undefined || spec === null ? {} : { spec };
  const issues = CronJobBody.safeParse(body).error?.issues ?? [];
  return [...zodFindings(issues, body, []), ...anchor.findings];
}

/** The built-in controller has only the clean rule, so the annotation counts only if Minutehand starts the runs. */
function dstRuleOf({ metadata }: KubeObject, { settings, handedOver }: OpenContext): DstRule {
  const chosen = isManaged(settings) ? metadata.annotations?.[DST_ANNOTATION] : undefined;
  if (isDstRule(chosen)) return chosen;
  return handedOver ? 'safe' : (settings.dst ?? 'clean');
}

/** `timeZone` defaults to the configured zone, then UTC. `@every` counts from the anchor. */
function timingOf(
  object: KubeObject,
  spec: TimingFields,
  anchor: Anchor,
  context: OpenContext,
): TimingSource {
  const { settings } = context;
  return {
    expression: spec.schedule,
    expressionPath: ['spec', 'schedule'],
    dialect: DIALECTS.kubernetes,
    zone: spec.timeZone ?? settings.defaultTimeZone,
    zonePath: ['spec', 'timeZone'],
    dst: dstRuleOf(object, context),
    readsDstAnnotation: isManaged(settings),
    every: anchor.at,
    allowStoredPrefix: true,
  };
}

function openCronJob(object: KubeObject, context: OpenContext): Opened {
  const { settings, now } = context;
  const spec = specOf(object);
  const anchor = anchorOf(object, now);
  if (!isObject(object.spec)) return { state: 'invalid', findings: noSpec(object, anchor) };
  const { name } = object.metadata;
  const parsed = CronJobSpec.safeParse(spec);
  const template = templateFindings(spec, name);
  const findings = [...nameFindings(name), ...template, ...anchor.findings];
  // The API server rejects a missing template, but the schedule can still be previewed.
  const isBroken = spec.jobTemplate !== undefined && template.length > 0;
  if (!parsed.success || isTooLongForJobName(name) || isBroken || anchor.unreadable) {
    findings.unshift(...zodFindings(parsed.error?.issues ?? [], spec, ['spec']));
    const fields = TimingFields.safeParse(spec).data;
    return {
      state: 'invalid',
      findings,
      ...(fields && { timing: timingOf(object, fields, anchor, context) }),
    };
  }
  findings.push(...nameWarnings(name), ...dstFindings(object), ...warnings(spec, parsed.data, settings));
  findings.push(...misplacedKeyFindings(object));
  return { state: 'open', schedule: scheduleOf(object, parsed.data, { ...anchor, findings }, context) };
}

function scheduleOf(object: KubeObject, spec: CronJobSpec, anchor: Anchor, context: OpenContext): Schedule {
  const deadline = spec.startingDeadlineSeconds;
  const { ttlSecondsAfterFinished: ttl, completions } = jobSpecOf(specOf(object));
  const seconds = deadline === undefined ? undefined : Math.max(deadline, context.settings.graceSeconds);
  return {
    object,
    suspended: spec.suspend === true,
    concurrency: spec.concurrencyPolicy ?? 'Allow',
    timing: timingOf(object, spec, anchor, context),
    anchor: anchor.at,
    anchorFrom: anchor.from,
    resumed: false,
    history: [
      {
        phases: ['succeeded'],
        limit: spec.successfulJobsHistoryLimit ?? DEFAULTS.successfulJobsHistoryLimit,
      },
      { phases: ['failed'], limit: spec.failedJobsHistoryLimit ?? DEFAULTS.failedJobsHistoryLimit },
    ],
    ttlSeconds: typeof ttl === 'number' ? ttl : undefined,
    findings: anchor.findings,
    misconfiguration: () =>
      completions === 0
        ? 'spec.jobTemplate.spec.completions is 0, so its Jobs succeed without a pod'
        : misplacedKeyFindings(object)[0]?.what,
    readRun: (job) => readRun(job, object),
    lanes: () => [],
    absent: () => [],
    recordedFailures: undefined,
    recordedSuccess: timeOf(readTime(object.status, 'lastSuccessfulTime')),
    judged: () => () => true,
    isRunName: (name, slot) => name === minuteRunName(object.metadata.name, slot),
    planRuns: (slot) =>
      singleRunPlan(minuteRunName(object.metadata.name, slot), () => buildRun(object, slot)),
    manualRuns: (at) => {
      const reserved = hostNameSuffixLength(jobSpecOf(specOf(object)));
      const name = manualName(object.metadata.name, at, MAX_RUN_NAME - reserved);
      return singleRunPlan(name, () => buildManualRun(object, name));
    },
    settle: (input) => computeCronJobStatus(object, input, { anchor: anchor.at, now: input.now, seconds }),
    foretell: (decision, now) => forecastWarnings(decision, { anchor: anchor.at, now, seconds: deadline }),
    moveAnchor,
    ...controlledRunLookup(object),
    readManualRun: (job) => readChangedRun(job, object),
    ...(deadline === undefined ? {} : { deadlineSeconds: deadline }),
  };
}

export const cronJob: ScheduleKind = {
  id: ID,
  resource: CRON_JOB,
  run: JOB,
  jobSuffix: '',
  hasLogs: true,
  changeRun,
  // The OpenAPI schema lists the fields.
  knownFields: {},
  advice: cronJobAdvice,
  mistakes: cronJobMistakes,
  defaults: {
    '/spec/suspend': false,
    '/spec/concurrencyPolicy': 'Allow',
    '/spec/successfulJobsHistoryLimit': DEFAULTS.successfulJobsHistoryLimit,
    '/spec/failedJobsHistoryLimit': DEFAULTS.failedJobsHistoryLimit,
  },
  rules: {
    suspendedSlots: 'owed',
    heldSlots: 'kept',
    exactlyOnDeadline: 'expired',
    expiredBacklog: 'superseded',
    prunes: 'always',
    // The built-in controller checks the time zone before `suspend`, and the schedule after it.
    suspendHides: ['InvalidSchedule', 'UnsupportedSchedule'],
    writer: 'observe',
    otherWriter: 'the built-in CronJob controller',
    executor: 'the Job controller',
    otherWriterTimer: CRON_JOB_TIMER,
    catchUpPrevention: 'a short spec.startingDeadlineSeconds',
    maxRunName: MAX_RUN_NAME,
    statusFields: STATUS_FIELDS,
    hasCalendars: true,
    handover: {
      slotField: 'lastScheduleTime',
      nativeFields: [],
      sharedFields: ['active', 'lastSuccessfulTime'],
      activeField: 'active',
      keepsNativeRuns: true,
    },
    ownedBy: 'controller',
    terminatingRuns: 'hold',
    replaces: 'any',
    deleteMarks: {},
  },
  suspension: { field: ['suspend'] },
  isAlwaysObserved: runsMinutehand,
  referents: [],
  isSameTarget: () => true,
  mayPrune: (job) => ['succeeded', 'failed'].includes(jobPhase(job)),
  runKeys: controlledOrChangedKeys,
  phaseOf: jobPhase,
  successFilter: { path: ['status', 'successful'], value: '1' },
  lifecycle,
  open: openCronJob,
};
