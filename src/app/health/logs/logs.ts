/**
 * Implements `minutehand logs` and the library's `showLogs`. It finds the named CronJob or Plan and its latest run,
 * says which run that is, and lets run-log.ts print the log. If there is no log, the result has the reason.
 *
 * A CronJob's run is a Job. A Plan's run is a BackupJob, which has a Job that does the work.
 */

import { announceNotices } from '#app/health/status/wait.ts';
import { listType, objectsIn } from '#app/session/load/list.ts';
import type { Call, Session } from '#app/session/load/session.ts';
import type { CommonOptions } from '#app/session/options.ts';
import type { Registry } from '#app/session/ports.ts';
import { invalidOptions, notice, type UseCaseResult } from '#app/session/result.ts';
import {
  type FoundSchedule,
  findStoredSchedule,
  kindsFor,
  scheduleOnlyTickOptions,
} from '#app/tick/select/find-schedule.ts';
import { kindAndName, matchesType, type ObjectRef } from '#app/tick/select/object-ref.ts';
import type { EvaluateOptions } from '#app/tick/tick.ts';
import { withEvaluation } from '#app/tick/with-evaluation.ts';
import { createdAt } from '#core/decide/stuck-run.ts';
import type { ScheduleKind } from '#core/kind/kind.ts';
import { workloadName } from '#core/kind/workload.ts';
import { SLOT_ANNOTATION } from '#core/object/annotations.ts';
import { keyOf, keyText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import { isChangedRun } from '#core/run/changed-run.ts';
import { belongsTo } from '#core/run/ownership.ts';
import { shell } from '#core/text/shell-quote.ts';
import { formatInstant, type Instant, parseInstant } from '#core/time/instant.ts';
import { distanceText } from '#core/time/span-text.ts';
import { oldestFirst } from '#kubernetes/pods/pod-logs.ts';
import type { LogLine, LogOptions } from './log-printer.ts';
import { whyUnread } from './read-run.ts';
import { showRunLog } from './run-log.ts';

export type LogsOptions = CommonOptions & LogOptions;

export interface LogsDocument {
  readonly formatVersion: 1;
  readonly namespace: string;
  /** The name of the latest run's Job, if there is a run. */
  readonly job?: string;
  /** Empty if the caller has passed `onLines`, which then gets the lines. */
  readonly lines: readonly LogLine[];
  /** Why there is no log. */
  readonly reason?: string;
}

type Outcome = Pick<LogsDocument, 'job' | 'reason'>;

type LatestRun = { readonly run: KubeObject } | { readonly whyNone: string };

/** A run's creation time comes from the API server's clock, which may be this far behind the scheduler's. */
const CLOCK_SKEW_SECONDS = 30;

/** Returns undefined unless `text` is the `KIND/NAME` of a kind that has logs. */
function parseLogsRef({ kinds }: Registry, text: string): ObjectRef | undefined {
  const [word, name] = kindAndName(text);
  const kind = kinds.find(({ hasLogs, resource }) => hasLogs && matchesType(word, resource));
  return kind && { types: [kind.resource], name };
}

function lastSlotOf({ status }: KubeObject): Instant | undefined {
  return timeOf(readTime(status, 'lastScheduleTime'));
}

function hasEverRun(schedule: KubeObject): boolean {
  const lastSuccess = timeOf(readTime(schedule.status, 'lastSuccessfulTime'));
  return lastSlotOf(schedule) !== undefined || lastSuccess !== undefined;
}

/** Returns the latest run, including manual and changed ones, or why there is none. */
async function findLatestRun(session: Session, { kind, source }: FoundSchedule): Promise<LatestRun> {
  const { namespace = '', uid } = source.object.metadata;
  // A run belongs to the schedule if its owner reference or Minutehand's mark has the schedule's uid.
  const isOwn = (run: KubeObject): boolean =>
    run.metadata.namespace === namespace && belongsTo(run, uid, 'controllerOrMark');
  const listing = await listType(session, kind.run, {
    namespaces: [namespace],
    // The store adds no diagnostic for an incomplete list, because `whyUnread` reports it below.
    optional: true,
    // The runs' managedFields are not needed.
    records: 'none',
    // Drops the other schedules' runs from each page, to save memory.
    reduce: (page) => page.filter(isOwn),
  });
  const readProblem = whyUnread(listing, namespace);
  if (readProblem !== undefined) return { whyNone: `its ${kind.run.kind}s cannot be read: ${readProblem}` };
  // A store may ignore `reduce`, so `isOwn` is applied again.
  // An inert run is neither active nor a result, such as a BackupJob that was superseded by another.
  const runs = objectsIn(listing).filter((run) => isOwn(run) && kind.phaseOf(run) !== 'inert');
  const latest = oldestFirst(runs).at(-1);
  if (latest !== undefined) return { run: latest };
  if (session.ref.kind !== 'cluster') return { whyNone: `the input has none of its ${kind.run.kind}s` };
  if (!hasEverRun(source.object)) return { whyNone: 'no run was found' };
  return { whyNone: `its ${kind.run.kind}s were deleted, for example by a history limit or a time to live` };
}

/** Describes a run by its name, its age and its result. */
function runText(kind: ScheduleKind, run: KubeObject, now: Instant): string {
  const created = createdAt(run);
  const phase = kind.phaseOf(run);
  const job = workloadName(kind, run);
  const parts = [keyText(keyOf(run))];
  if (job !== run.metadata.name) parts.push(`with the Job ${job}`);
  if (isChangedRun(run)) parts.push('with changed variables or arguments');
  if (created !== undefined) parts.push(`created ${distanceText(created - now)}`);
  parts.push(phase === 'succeeded' || phase === 'failed' ? phase : 'unfinished');
  return parts.join(', ');
}

/**
 * Warns if the run of the schedule's last slot is gone. History limits are separate for each result, so the failed Job of
 * 02:00 can remain after the successful Job of 03:00 was deleted.
 */
function olderRunWarning(schedule: KubeObject, run: KubeObject): string | undefined {
  const lastSlot = lastSlotOf(schedule);
  const created = createdAt(run);
  if (lastSlot === undefined || created === undefined) return undefined;
  const runSlot = parseInstant(run.metadata.annotations?.[SLOT_ANNOTATION] ?? '');
  const isRunOfLastSlot = runSlot !== undefined && runSlot >= lastSlot;
  // A Job created at 02:59:50 may be that of 03:00, if the clocks differ.
  const wasCreatedInTimeForLastSlot = created + CLOCK_SKEW_SECONDS >= lastSlot;
  if (isRunOfLastSlot || wasCreatedInTimeForLastSlot) return undefined;
  return `the run of the later slot ${formatInstant(lastSlot)} is gone, so this is an older one`;
}

async function showLatestRun(session: Session, found: FoundSchedule, options: LogOptions): Promise<Outcome> {
  const { kind, source } = found;
  const { notices } = session;
  const latest = await findLatestRun(session, found);
  if ('whyNone' in latest) {
    notices.push(notice(`${keyText(keyOf(source.object))} has no log: ${latest.whyNone}`));
    return { reason: latest.whyNone };
  }
  const { run } = latest;
  const job = workloadName(kind, run);
  notices.push(notice(`the latest run is ${runText(kind, run, session.now)}`));
  const warning = olderRunWarning(source.object, run);
  if (warning !== undefined) notices.push(notice(warning, 'warning'));
  if (session.ref.kind !== 'cluster') {
    const command = shell`kubectl logs -n ${keyOf(run).namespace} job/${job}`;
    const reason = `only a cluster has logs; to see this one: ${command}`;
    notices.push(notice(reason));
    return { job, reason };
  }
  // Prints the notices now, so that they come before the log.
  announceNotices(session);
  const { reason } = await showRunLog(session, kind, run, options);
  return omitUndefined({ job, reason });
}

/**
 * The schedule is found through an evaluation: a tick that reads and decides, but writes nothing. This limits it to
 * the kinds that the name needs, without drivers, events or retention.
 */
async function narrowToSchedule(session: Session, ref: ObjectRef): Promise<[Session, EvaluateOptions]> {
  return [session, { ...kindsFor(session, ref), ...scheduleOnlyTickOptions(session), reading: 'needed' }];
}

/**
 * `name` is `KIND/NAME`, such as cronjob/nightly. It throws if the schedule is not found, but not if it has no log.
 */
export async function showLogs(call: Call<LogsOptions>, name: string): Promise<UseCaseResult<LogsDocument>> {
  const ref = parseLogsRef(call.ports, name);
  if (ref === undefined) throw invalidOptions('logs takes cronjob/NAME or plan/NAME');
  const { tail } = call.options;
  if (tail !== undefined && !Number.isSafeInteger(tail))
    throw invalidOptions('`tail` must be a whole number');
  return withEvaluation(
    // With --repo, `focus` selects the target that has a schedule of this name.
    { ...call, focus: ref.name, onlyReads: true },
    async (evaluation) => {
      const found = findStoredSchedule(evaluation, ref);
      const lines: LogLine[] = [];
      const collectLines = (batch: readonly LogLine[]) => lines.push(...batch);
      const { onLines = collectLines } = call.options;
      const outcome = await showLatestRun(evaluation, found, { ...call.options, onLines });
      const { namespace } = found.changes.key;
      return {
        status: 'complete',
        diagnostics: [],
        document: (): LogsDocument => ({ formatVersion: 1, namespace, ...outcome, lines }),
      };
    },
    (session) => narrowToSchedule(session, ref),
  );
}
