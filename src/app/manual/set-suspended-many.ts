import type { Call } from '#app/load/session.ts';
import type { Optional, WriteOptions } from '#app/options.ts';
import { findEachSchedule, storedSchedule } from '#app/query/find-schedule.ts';
import { matchesRef, parseScheduleKind, parseScheduleRef } from '#app/query/object-ref.ts';
import { invalidOptions, MinutehandError, type Notice, notice, type UseCaseResult } from '#app/result.ts';
import type { Evaluation } from '#app/tick/tick.ts';
import { withEvaluation } from '#app/tick/with-evaluation.ts';
import { toObjectDocument } from '#core/change/change-document.ts';
import type { ScheduleChanges } from '#core/change/change-set.ts';
import type { ObjectDocument } from '#core/change/schema-parts.ts';
import type { ScheduleKind } from '#core/kind/kind.ts';
import { isError } from '#core/model/diagnostic.ts';
import { allObjects, listingOf } from '#core/model/observed.ts';
import { keyId, keyOf, keyText } from '#core/object/key.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { isOwnCronJob, sendsSummary } from '#kubernetes/api/tick-cron-job.ts';
import { type SuspendDocument, type SuspendResult, suspensionChanger } from './set-suspended.ts';

/** A list of `KIND/NAME`s, or all schedules that the option `selector` selects. */
export type SuspendSubjects = readonly string[] | { readonly all: true; readonly kind?: string | undefined };

export type SuspendManyOptions = WriteOptions &
  Optional<{
    /** Selects without needing a `selector`, and leaves out Minutehand's own CronJobs. */
    all: boolean;
  }>;

export interface SuspendManyDocument {
  readonly formatVersion: 1;
  readonly schedules: readonly SuspendDocument[];
  /** The schedules that could not be changed. */
  readonly failed: readonly (ObjectDocument & { readonly message: string })[];
}

export interface SuspendManyResult extends UseCaseResult<SuspendManyDocument> {
  readonly results: readonly SuspendResult[];
}

interface Failure {
  readonly schedule: ScheduleChanges;
  readonly message: string;
}

type ScheduleFinder = (evaluation: Evaluation) => readonly ScheduleChanges[];

function checkSelection({ ref, options }: Call<SuspendManyOptions>): void {
  if (!options.selector && !options.all)
    throw invalidOptions('specify KIND/NAME, or select schedules with `selector`');
  // kubectl would keep to the context's namespace, and Minutehand's other commands would not.
  if (ref.kind === 'cluster' && options.namespace === undefined && !options.allNamespaces)
    throw invalidOptions(`\`${options.all ? 'all' : 'selector'}\` needs \`namespace\` or \`allNamespaces\``);
}

function scheduleFinder(call: Call<SuspendManyOptions>, which: SuspendSubjects): ScheduleFinder {
  const { ports, options } = call;
  if (!('all' in which)) {
    if (options.all) throw invalidOptions('`all` cannot be used with names');
    const refs = which.map((name) => parseScheduleRef(ports, name));
    return (evaluation) => findEachSchedule(evaluation, refs);
  }
  checkSelection(call);
  const types = which.kind === undefined ? undefined : parseScheduleKind(ports, which.kind);
  return (evaluation) => {
    const { changeSet, diagnostics } = evaluation;
    const matching = changeSet.schedules.filter(({ key }) => !types || matchesRef(key, { types, name: '' }));
    const found = options.all ? withoutOwnCronJobs(evaluation, matching) : matching;
    if (found.length > 0) return found;
    const message = options.selector ? 'no schedule matches `selector`' : 'there is no schedule to suspend';
    throw new MinutehandError('NotFound', message, diagnostics.filter(isError));
  };
}

/** Without ticks, restores, health checks and the schedules of other namespaces would stop too. */
function withoutOwnCronJobs(
  evaluation: Evaluation,
  schedules: readonly ScheduleChanges[],
): readonly ScheduleChanges[] {
  const own = allObjects(evaluation.tick.observed).filter(
    ({ object }) => isOwnCronJob(object) || sendsSummary(object),
  );
  const ids = new Set(own.map(({ object }) => keyId(keyOf(object))));
  const isOwn = ({ key }: ScheduleChanges): boolean => ids.has(keyId(key));
  for (const { key } of schedules.filter(isOwn))
    evaluation.notices.push(notice(`${keyText(key)} was left out, because it belongs to Minutehand`));
  return schedules.filter((schedule) => !isOwn(schedule));
}

function isAboutOneSchedule(error: unknown): error is MinutehandError {
  return error instanceof MinutehandError && (error.code === 'Blocked' || error.code === 'Rejected');
}

/** A schedule that was suspended before a maintenance window is usually meant to stay so. */
function earlierSuspensionNotices(results: readonly SuspendResult[]): readonly Notice[] {
  const earlier = results.filter(({ document }) => document().outcome === 'unchanged');
  if (earlier.length === 0 || earlier.length === results.length) return [];
  const names = earlier.map(({ schedule }) => keyText(schedule.changes.key)).join(', ');
  const message = `resume with the same selection also resumes the schedules that were already suspended: ${names}`;
  return [notice(message, 'warning')];
}

async function changeEach(
  evaluation: Evaluation,
  schedules: readonly ScheduleChanges[],
  change: ReturnType<typeof suspensionChanger>,
): Promise<{ readonly results: readonly SuspendResult[]; readonly failures: readonly Failure[] }> {
  const results: SuspendResult[] = [];
  const failures: Failure[] = [];
  for (const schedule of schedules) {
    try {
      results.push(await change(storedSchedule(evaluation, schedule)));
    } catch (error) {
      if (!isAboutOneSchedule(error)) throw error;
      failures.push({ schedule, message: [error.message, ...error.details].join('; ') });
    }
  }
  return { results, failures };
}

/** Whether a schedule that the selector would match may not have been read. */
function mayHaveMissedSchedules({ tick, input }: Evaluation): boolean {
  const isIncomplete = ({ resource }: ScheduleKind): boolean => {
    const listing = listingOf(tick.observed, resource);
    return listing.state === 'unreadable' || (listing.state === 'read' && Boolean(listing.incomplete?.size));
  };
  return input.failedReads || tick.kinds.some(isIncomplete);
}

/** Suspends or resumes several schedules. If a name is unknown, nothing is written. A failure stops no other write. */
export async function setSuspendedMany(
  call: Call<SuspendManyOptions>,
  which: SuspendSubjects,
  suspended: boolean,
): Promise<SuspendManyResult> {
  const findSchedules = scheduleFinder(call, which);
  const names = 'all' in which ? [] : which;
  return withEvaluation({ ...call, names }, async (evaluation): Promise<SuspendManyResult> => {
    const change = suspensionChanger(evaluation, suspended);
    const { results, failures } = await changeEach(evaluation, findSchedules(evaluation), change);
    const hasFailure = failures.length > 0 || results.some(({ status }) => status !== 'complete');
    const isIncomplete = 'all' in which && mayHaveMissedSchedules(evaluation);
    return {
      results,
      status: hasFailure || isIncomplete ? 'partial' : 'complete',
      diagnostics: isIncomplete ? evaluation.diagnostics.filter(isError) : [],
      notices: [
        ...failures.map(({ schedule, message }) => notice(`${keyText(schedule.key)}: ${message}`, 'error')),
        ...(suspended && !call.options.all ? earlierSuspensionNotices(results) : []),
      ],
      document: () => ({
        formatVersion: 1,
        schedules: results.map(({ document }) => document()),
        failed: failures.map(({ schedule: { type, key }, message }) => ({
          ...toObjectDocument(apiVersionOf(type), key),
          message,
        })),
      }),
    };
  });
}
