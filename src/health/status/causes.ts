import type { LogTail } from '#core/model/container-log.ts';
import { isObject } from '#core/object/canonical.ts';
import { conditionOf } from '#core/object/condition.ts';
import type { KubeObject } from '#core/object/object.ts';
import { memberAt, textMember } from '#core/object/value-at.ts';
import type { Run } from '#core/run/phase.ts';
import type { Instant } from '#core/time/instant.ts';
import { type Cause, causeText, hasPart, joinCauses, logsIn } from '#kubernetes/pods/cause.ts';
import { hasStandardMessage } from '#kubernetes/pods/limit-causes.ts';
import { parseCause } from '#kubernetes/pods/parse-cause.ts';
import {
  eventText,
  eventTime,
  excerpt,
  jobCause,
  type PodCause,
  reasonText,
  warningsAbout,
} from '#kubernetes/pods/pod-cause.ts';
import type { Diagnosis, Evidence } from './health.ts';
import type { RunSeries } from './run-series.ts';

export type CauseAndLogs = Pick<Diagnosis, 'cause' | 'logs' | 'logTail' | 'isFromHistory'>;
export type InspectedCause = PodCause & Pick<Diagnosis, 'logTail'>;

/** Event reasons that are never a cause. Healthy CronJobs can have the first three, and Minutehand emits RunStuck. */
const IGNORED_REASONS: readonly unknown[] = [
  'UnexpectedJob',
  'TooManyMissedTimes',
  'UnsupportedSchedule',
  'RunStuck',
];

/** The Job driver's `Ready` is false while all is well. Only what follows this opening is a cause. */
const JOB_PROGRESS = /^Job(Created|Starting): Job \S+ (was|is being) created(, but has no ready pod: |$)/;

/** Reads the error from the status of a Job, BackupJob, RestoreJob, Snapshot or EtcdDefrag. */
export function statusMessage({ status }: KubeObject): string {
  const text = textMember(memberAt(status, 'failure'), 'message') ?? textMember(status, 'message');
  if (text) return excerpt(text);
  const conditions = [memberAt(status, 'conditions') ?? []].flat().filter(isObject);
  const raised = ['Failed', 'FailureTarget', 'Suspended'].map((type) => conditionOf(status, type));
  // These conditions are false in the normal case.
  const quiet = [...raised, ...['Reconciling', 'Stalled'].map((type) => conditionOf(status, type))];
  const problem =
    raised.find((one) => one?.['status'] === 'True') ??
    conditions.findLast((one) => one['status'] === 'False' && !quiet.includes(one));
  return reasonText(problem).replace(JOB_PROGRESS, '');
}

function namespaceOf({ metadata }: KubeObject): string {
  return metadata.namespace ?? '';
}

/** Asks for a log only if the history lacks it. The log of an earlier attempt is better than none. */
export function logTailOf(
  { failedLog }: PodCause,
  { recordedLog }: Run,
  evidence: Evidence,
): LogTail | undefined {
  if (failedLog === undefined) return undefined;
  if (failedLog.id === recordedLog?.id) return recordedLog;
  const read = evidence.logTail?.(failedLog);
  if (read?.lines.length === 0 && recordedLog) return { ...recordedLog, id: read.id };
  return read ?? recordedLog;
}

export function podsOfRun(
  series: RunSeries,
  run: Run,
  evidence: Evidence,
): readonly KubeObject[] | undefined {
  const selector = series.podsOf(run);
  if (selector === undefined) return undefined;
  const namespace = selector.namespace ?? namespaceOf(run.object);
  const { kind } = run.object;
  const { uid } = run.object.metadata;
  return evidence
    .pods(namespace, selector)
    ?.filter(({ metadata }) => kind !== 'Job' || (metadata.ownerReferences?.[0]?.uid ?? uid) === uid);
}

/** Finds a run's pods and diagnoses them. `pods` is undefined if the kind has none or they could not be read. */
export function inspectRun(
  series: RunSeries,
  run: Run,
  evidence: Evidence,
): { readonly pods?: readonly KubeObject[] | undefined; readonly cause?: InspectedCause | undefined } {
  const selector = series.podsOf(run);
  if (selector === undefined) return {};
  const pods = podsOfRun(series, run, evidence);
  const events = evidence.warnings(selector.namespace ?? namespaceOf(run.object));
  const causes = selector.values.flatMap((value) => {
    const own = (pods ?? []).filter(({ metadata }) => metadata.labels?.[selector.label] === value);
    return jobCause(value, own, events) ?? [];
  });
  const cause = causes.find(({ state }) => state !== 'lingering') ?? causes[0];
  return { pods, cause: cause && { ...cause, logTail: logTailOf(cause, run, evidence) } };
}

/** The cause in the run's own status. */
export function statusCause(series: RunSeries, run: Run): Cause | undefined {
  return parseCause(series.messageOf(run));
}

/** Whether a driver has copied the cause of a recorded failure from its pods. They are large, and add only the log. */
function isExplainedByStatus(series: RunSeries, run: Run, evidence: Evidence): boolean {
  const needsLog = evidence.logTail !== undefined && run.recordedLog === undefined;
  return run.recorded !== undefined && !needsLog && logsIn(statusCause(series, run)) !== undefined;
}

/** The history shortens a long message, and may cut its remedy. The run's own copy is then better. */
function isRecordOf({ recorded }: Run, message: string): boolean {
  const pieces = recorded?.cause?.split('…');
  return pieces?.every((piece) => message.includes(piece)) ?? false;
}

/** Combines the run's status message with its pods' cause. Falls back to its latest Warning event. */
export function explainRun(series: RunSeries, run: Run, evidence: Evidence): CauseAndLogs {
  const recorded = parseCause(run.recorded?.cause);
  if (run.recorded?.isGone) return { cause: recorded, logTail: run.recordedLog };
  if (isExplainedByStatus(series, run, evidence))
    return { cause: statusCause(series, run), logTail: run.recordedLog };
  const inspected = inspectRun(series, run, evidence);
  // The recorded exit of a container says more than the events of its deleted pod.
  const hasExit = run.recordedLog !== undefined || hasPart(recorded, 'exit');
  const prefersRecord = inspected.pods?.length === 0 && hasExit;
  const cause = prefersRecord ? undefined : inspected.cause;
  if (cause === undefined && isRecordOf(run, series.messageOf(run)))
    return { cause: statusCause(series, run), logTail: run.recordedLog };
  const logTail = cause?.logTail ?? run.recordedLog;
  return { cause: combinedCause(series, run, cause, evidence), logs: cause?.logs, logTail };
}

/** The Job controller's standard sentence, and any advice after it, say less than the cause of a pod. */
function withoutStandardMessage(cause: Cause | undefined): Cause | undefined {
  const standard = cause?.find(hasStandardMessage);
  if (cause === undefined || standard?.kind !== 'job') return cause;
  return [...cause.slice(0, cause.indexOf(standard)), { ...standard, detail: undefined }];
}

function combinedCause(
  series: RunSeries,
  run: Run,
  found: PodCause | undefined,
  evidence: Evidence,
): Cause | undefined {
  // The history has the cause from the time when the pods existed.
  const ofPods = found?.cause ?? parseCause(run.recorded?.cause);
  const own = ofPods ? withoutStandardMessage(statusCause(series, run)) : statusCause(series, run);
  // An operator's message may only count the failed Jobs, whose events have the reason.
  const warning = () =>
    own && run.object.kind === 'Job' ? undefined : nearestWarning(series, run, evidence, !own);
  const added = ofPods ?? warning();
  const ownText = causeText(own) ?? '';
  if (ownText.includes(causeText(added) ?? '')) return own;
  const isInRecord = found === undefined && run.recorded?.cause?.startsWith(ownText.slice(0, 100));
  return isInRecord ? added : joinCauses(own, added);
}

/** The latest Warning event of the run's Jobs, or else of the run itself. */
export function nearestWarning(
  series: RunSeries,
  run: Run,
  evidence: Evidence,
  includesRun = true,
): Cause | undefined {
  const { object } = run;
  const { values: jobs = [], namespace = namespaceOf(object) } = series.podsOf(run) ?? {};
  const beside = { ...object, metadata: { ...object.metadata, namespace } };
  // A run without an object shares its names with earlier runs.
  const after = object === series.object ? (run.slot ?? 0) - 1 : 0;
  const isOfJob = (name: string, kind: string): boolean => kind === 'Job' && jobs.includes(name);
  const ofJobs = jobs.length === 0 ? undefined : latestWarning(beside, evidence, after, isOfJob);
  return ofJobs ?? (includesRun ? latestWarning(object, evidence, after) : undefined);
}

/** @param isAbout selects other objects in the namespace instead of this one */
export function latestWarning(
  object: KubeObject,
  evidence: Evidence,
  after = 0,
  isAbout = (name: string, kind: string) => name === object.metadata.name && kind === object.kind,
): Cause | undefined {
  const event = warningsAbout(evidence.warnings(namespaceOf(object)), isAbout).find(
    (one) => !IGNORED_REASONS.includes(one['reason']) && (eventTime(one) ?? Infinity) > after,
  );
  return event && parseCause(eventText(event));
}

/** The latest warning about a CronJob's Jobs and their pods. Events outlast both by an hour. */
export function deletedJobWarning(
  cronJob: KubeObject,
  evidence: Evidence,
  after: Instant | undefined,
): Cause | undefined {
  const prefix = `${cronJob.metadata.name}-`;
  const events = warningsAbout(
    evidence.warnings(namespaceOf(cronJob)),
    (name) => name.startsWith(prefix) && /^\d{8,}(-\w{5})?$/.test(name.slice(prefix.length)),
  ).filter((one) => (eventTime(one) ?? Infinity) > (after ?? 0));
  const latestByKind = Map.groupBy(events, ({ regarding }) => (isObject(regarding) ? regarding['kind'] : ''));
  return joinCauses(...[...latestByKind.values()].map(([event]) => event && parseCause(eventText(event))));
}
