/** Finds the schedules that no tick will start, before they miss a slot. */

import type { Entry } from '#core/decide/settle.ts';
import { isHandedOver } from '#core/kind/handover.ts';
import { textMember } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { memberAt, valueAt } from '#core/object/value-at.ts';
import { JOB_NAME_LABEL } from '#core/run/phase.ts';
import { configKeyOf } from '#core/text/field-of.ts';
import { formatInstant, type Instant, parseInstant } from '#core/time/instant.ts';
import { type Diagnosis, isUnhealthy, type ScheduleHealth, STATE_BY_REASON } from './health.ts';

/** In seconds, as in the alert MinutehandTickNotSucceeding. */
const MAX_TICK_AGE = 300;
/** The exit code of a tick that started the runs that it could, and failed in part. */
const PARTIAL_EXIT_CODE = 3;

export interface ChartPermissions {
  /** The configuration keys of the kinds whose handed-over schedules the ticks may run. */
  readonly handover: readonly string[];
  /** Empty if the ticks may create Jobs in every namespace. */
  readonly workloadNamespaces: readonly string[];
}

/** How Minutehand is installed in the cluster. */
export interface Installation {
  /** The CronJobs that run ticks. */
  readonly cronJobs: readonly KubeObject[];
  /** The pods of the CronJobs that have no recent success. */
  readonly pods: readonly KubeObject[];
  /** Whether CronJobs were read in all namespaces. */
  readonly isComplete: boolean;
  readonly chart: ChartPermissions | undefined;
  /** A user who passes a configuration may run the ticks outside the cluster. */
  readonly hasConfig: boolean;
  readonly isSelected: (schedule: KubeObject) => boolean;
}

export interface CheckedHealth extends ScheduleHealth {
  /** Why no tick starts the schedule. */
  readonly unscheduled?: string;
}

type Problem = Diagnosis &
  Pick<CheckedHealth, 'unscheduled'> & { readonly cronJob?: 'missing' | 'suspended' };

function whyLeftOut(
  { kind, schedule: { object } }: Entry,
  { chart, isSelected }: Installation,
): string | undefined {
  const [field, { namespace = '' }] = [configKeyOf(kind.id), object.metadata];
  if (!isSelected(object)) return 'the configured namespaces or selector exclude it, so ticks ignore it';
  if (chart?.handover.includes(field) === false)
    return `ticks may not start its runs; add ${field} to the chart's value handover`;
  const { workloadNamespaces = [] } = chart ?? {};
  return kind.run.kind === 'Job' && workloadNamespaces.length > 0 && !workloadNamespaces.includes(namespace)
    ? `ticks may not create its Jobs; add ${namespace} to the chart's value workloadNamespaces`
    : undefined;
}

function stopped(state: string): Problem {
  const message = `Minutehand's CronJob ${state}, so no tick is running, unless you start ticks in another way`;
  return { reason: 'NoScheduler', message, unscheduled: message };
}

function isRecent(time: string | undefined, now: Instant): boolean {
  return now - (parseInstant(time ?? '') ?? -Infinity) <= MAX_TICK_AGE;
}

export function hasRecentSuccess({ status }: KubeObject, now: Instant): boolean {
  return isRecent(textMember(status, 'lastSuccessfulTime'), now);
}

function isRecentPartialTick(
  { metadata, status = null }: KubeObject,
  cronJob: KubeObject,
  now: Instant,
): boolean {
  const ended = valueAt(status, ['containerStatuses', 0, 'state', 'terminated']);
  return (
    metadata.namespace === cronJob.metadata.namespace &&
    metadata.labels?.[JOB_NAME_LABEL]?.replace(/-\d+$/, '') === cronJob.metadata.name &&
    memberAt(ended, 'exitCode') === PARTIAL_EXIT_CODE &&
    isRecent(textMember(ended, 'finishedAt'), now)
  );
}

/** Checks that one of Minutehand's own CronJobs is running ticks. */
function tickProblem(cronJob: KubeObject, { pods }: Installation, now: Instant): Problem | undefined {
  const { spec = {}, status } = cronJob;
  if (valueAt(spec, ['suspend']) === true) return { ...stopped('is suspended'), cronJob: 'suspended' };
  const args = valueAt(spec, ['jobTemplate', 'spec', 'template', 'spec', 'containers', 0, 'args']);
  if (Array.isArray(args) && (args[0] === 'plan' || args.some((arg) => `${arg}`.startsWith('--dry-run'))))
    return stopped('only previews changes');
  const last = parseInstant(textMember(status, 'lastSuccessfulTime') ?? '');
  if (hasRecentSuccess(cronJob, now) || pods.some((pod) => isRecentPartialTick(pod, cronJob, now)))
    return undefined;
  const since = last === undefined ? 'yet' : `since ${formatInstant(last)}`;
  const message = `no tick has succeeded ${since}, so the next run may not start; check the log of the ticks`;
  return { reason: 'NoScheduler', message };
}

function schedulerProblem(entry: Entry, installation: Installation, now: Instant): Problem | undefined {
  const { cronJobs, isComplete, hasConfig } = installation;
  const problems = cronJobs.map((cronJob) => tickProblem(cronJob, installation, now));
  const problem: Problem | undefined =
    isComplete && !problems.includes(undefined)
      ? (problems[0] ?? { ...stopped('is not installed'), cronJob: 'missing' })
      : undefined;
  // Without a handover or an installation, another scheduler may run it.
  if (!isHandedOver(entry.kind, entry.schedule.object))
    return problem?.cronJob === 'missing' || (problem?.cronJob === 'suspended' && hasConfig)
      ? undefined
      : problem;
  // Another installation may select the schedule.
  const message = cronJobs.length > 1 ? undefined : whyLeftOut(entry, installation);
  if (message !== undefined) return { reason: 'Misconfigured', message, unscheduled: message };
  return problem?.cronJob === 'missing' && hasConfig ? undefined : problem;
}

/** Adds a problem to a schedule's health if no tick will start its next run, however its earlier runs ended. */
export function withSchedulerProblem(
  row: ScheduleHealth,
  entry: Entry,
  installation: Installation,
  now: Instant,
): CheckedHealth {
  const problem = schedulerProblem(entry, installation, now);
  if (problem === undefined) return row;
  const { reason, message, unscheduled } = problem;
  const checked = { ...row, ...(unscheduled && { unscheduled }) };
  if (row.state === 'suspended') return checked;
  if (isUnhealthy(row.state)) return { ...checked, message: `${row.message}; ${message}` };
  return { ...checked, reason, message, state: STATE_BY_REASON[reason] };
}
