import { CRON_JOB_TIMER } from '#api/cron-job-timer.ts';
import { hostNameSuffixLength } from '#api/job-name.ts';
import { jobPhase } from '#api/job-phase.ts';
import { managerWarnings } from '#api/managed-by.ts';
import { nameWarnings } from '#api/metadata-findings.ts';
import { JOB } from '#api/resources.ts';
import { zodFindings } from '#api/zod-findings.ts';
import { deadlineWarnings, shortTtlWarnings } from '#core/checks/spec-warnings.ts';
import { type Anchor, anchorOf } from '#core/kind/anchor.ts';
import type { Finding, OpenContext, Opened, Schedule, ScheduleKind, Settings } from '#core/kind/kind.ts';
import type { TimingSource } from '#core/model/timing-source.ts';
import { DST_ANNOTATION } from '#core/object/annotations.ts';
import { isObject } from '#core/object/canonical.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { controlledRunLookup, controllerKeys } from '#core/object/owner.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import { manualName } from '#core/run/manual-name.ts';
import { singleRunPlan } from '#core/run/plan.ts';
import { cronJobAdvice } from './advice.ts';
import { buildManualRun, buildRun, runName } from './build.ts';
import { forecastWarnings } from './estimate.ts';
import { isTooLongForJobName, MAX_RUN_NAME, nameFindings, templateFindings } from './findings.ts';
import { lifecycle } from './lifecycle.ts';
import { readRun } from './observe.ts';
import { CRON_JOB } from './resources.ts';
import { CronJobBody, CronJobSpec, DEFAULTS } from './schema.ts';
import { computeCronJobStatus, moveAnchor, STATUS_FIELDS } from './status.ts';
import { timingOf } from './timing.ts';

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

type TimingFields = Pick<CronJobSpec, 'schedule' | 'timeZone'>;

/** Lets the schedule be checked even if other fields are invalid. */
function timingFields({ schedule, timeZone }: JsonObject): TimingFields | undefined {
  if (typeof schedule !== 'string' || schedule === '') return undefined;
  if (timeZone === undefined) return { schedule };
  return typeof timeZone === 'string' ? { schedule, timeZone } : undefined;
}

/** Reports an unknown value of the DST annotation, which would otherwise go unnoticed until the next clock change. */
function dstFindings(object: KubeObject): Finding[] {
  const value = object.metadata.annotations?.[DST_ANNOTATION];
  if (value === undefined || value === 'safe') return [];
  const what = `the annotation ${DST_ANNOTATION} is ${JSON.stringify(value.slice(0, 40))}, which has no effect`;
  return [
    {
      code: 'InvalidField',
      severity: 'warning',
      path: ['metadata', 'annotations', DST_ANNOTATION],
      what,
      fix: 'set it to safe or remove it',
    },
  ];
}

function openCronJob(object: KubeObject, { settings, now }: OpenContext): Opened {
  const spec = specOf(object);
  const anchor = anchorOf(object, now);
  if (!isObject(object.spec)) return { state: 'invalid', findings: noSpec(object, anchor) };
  const parsed = CronJobSpec.safeParse(spec);
  const names = nameFindings(object.metadata.name);
  const template = templateFindings(spec, object.metadata.name);
  const errors = [...names, ...template.findings, ...anchor.findings];
  const readable = (timing: TimingFields): TimingSource =>
    timingOf(object, timing, anchor.at, { settings, managed: isManaged(settings) });
  if (!parsed.success) {
    const findings = [...zodFindings(parsed.error.issues, spec, ['spec']), ...errors];
    const timing = timingFields(spec);
    return { state: 'invalid', findings, ...(timing === undefined ? {} : { timing: readable(timing) }) };
  }
  if (isTooLongForJobName(object.metadata.name) || template.blocking || anchor.unreadable) {
    return { state: 'invalid', findings: errors, timing: readable(parsed.data) };
  }
  const findings = [
    ...errors,
    ...nameWarnings(object.metadata.name),
    ...dstFindings(object),
    ...warnings(spec, parsed.data, settings),
  ];
  return { state: 'open', schedule: scheduleOf(object, parsed.data, { anchor, settings, findings }) };
}

interface ScheduleContext {
  readonly anchor: Anchor;
  readonly settings: Settings;
  readonly findings: readonly Finding[];
}

function scheduleOf(object: KubeObject, spec: CronJobSpec, context: ScheduleContext): Schedule {
  const { anchor, settings } = context;
  const deadline = spec.startingDeadlineSeconds;
  const managed = isManaged(settings);
  const { ttlSecondsAfterFinished: ttl, completions } = jobSpecOf(specOf(object));
  const seconds = deadline === undefined ? undefined : Math.max(deadline, settings.graceSeconds);
  return {
    object,
    suspended: spec.suspend === true,
    concurrency: spec.concurrencyPolicy ?? 'Allow',
    timing: timingOf(object, spec, anchor.at, { settings, managed }),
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
    findings: context.findings,
    misconfiguration: () =>
      completions === 0
        ? 'spec.jobTemplate.spec.completions is 0, so its Jobs succeed without a pod'
        : undefined,
    readRun: (job) => readRun(job, object),
    lanes: () => [],
    absent: () => [],
    recordedFailures: undefined,
    recordedSuccess: timeOf(readTime(object.status, 'lastSuccessfulTime')),
    judged: () => () => true,
    isRunName: (name, slot) => name === runName(object.metadata.name, slot),
    planRuns: (slot) => singleRunPlan(runName(object.metadata.name, slot), () => buildRun(object, slot)),
    manualRuns: (at) => {
      const reserved = hostNameSuffixLength(jobSpecOf(specOf(object)));
      const name = manualName(object.metadata.name, at, MAX_RUN_NAME - reserved);
      return singleRunPlan(name, () => buildManualRun(object, name));
    },
    settle: (input) => computeCronJobStatus(object, input, { anchor: anchor.at, now: input.now, seconds }),
    foretell: (decision, now) => forecastWarnings(decision, { anchor: anchor.at, now, seconds: deadline }),
    moveAnchor,
    ...controlledRunLookup(object),
    ...(deadline === undefined ? {} : { deadlineSeconds: deadline }),
  };
}

export const cronJob: ScheduleKind = {
  id: ID,
  resource: CRON_JOB,
  run: JOB,
  jobSuffix: '',
  // The OpenAPI schema lists the fields.
  knownFields: {},
  advice: cronJobAdvice,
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
    otherWriterTimer: CRON_JOB_TIMER,
    catchUpPrevention: 'a short spec.startingDeadlineSeconds',
    maxRunName: MAX_RUN_NAME,
    statusFields: STATUS_FIELDS,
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
  referents: [],
  isSameTarget: () => true,
  mayPrune: (job) => ['succeeded', 'failed'].includes(jobPhase(job)),
  runKeys: controllerKeys,
  phaseOf: jobPhase,
  successFilter: { path: ['status', 'successful'], value: '1' },
  lifecycle,
  open: openCronJob,
};
