/** Selects the schedules for `run`, `suspend`, `resume` and `mute`, and collects the results. */

import type { Call } from '#app/session/load/session.ts';
import type { Optional, WriteOptions } from '#app/session/options.ts';
import { invalidOptions, MinutehandError, notice, type UseCaseResult } from '#app/session/result.ts';
import { findEachSchedule } from '#app/tick/select/find-schedule.ts';
import {
  matchesRef,
  type Nameable,
  parseScheduleKind,
  parseScheduleRef,
} from '#app/tick/select/object-ref.ts';
import type { Evaluation } from '#app/tick/tick.ts';
import { toObjectDocument } from '#core/change/change-document.ts';
import type { ScheduleChanges } from '#core/change/change-set.ts';
import type { ObjectDocument } from '#core/change/schema-parts.ts';
import type { ScheduleKind } from '#core/kind/kind.ts';
import { isError } from '#core/model/diagnostic.ts';
import { allObjects, listingOf } from '#core/model/observed.ts';
import { keyId, keyOf, keyText } from '#core/object/key.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { isOwnCronJob, sendsSummary } from '#kubernetes/api/tick-cron-job.ts';

/** A list of `KIND/NAME`s, or all schedules that the option `selector` selects. */
export type Subjects = readonly string[] | { readonly all: true; readonly kind?: string | undefined };

export type ManyOptions = WriteOptions &
  Optional<{
    /** Selects without needing a `selector`, and leaves out Minutehand's own CronJobs. */
    all: boolean;
  }>;

export interface ManyDocument<Document> {
  readonly formatVersion: 1;
  readonly schedules: readonly Document[];
  /** The schedules that could not be changed. */
  readonly failed: readonly (ObjectDocument & { readonly message: string })[];
}

interface Failure {
  readonly schedule: ScheduleChanges;
  readonly message: string;
}

type ScheduleFinder = (evaluation: Evaluation) => readonly ScheduleChanges[];

export function checkSubjects({ ref, options }: Call<ManyOptions>, which: Subjects): void {
  if (!('all' in which)) {
    if (options.all) throw invalidOptions('`all` cannot be used with names');
    return;
  }
  if (!options.selector && !options.all)
    throw invalidOptions('specify KIND/NAME, or select schedules with `selector`');
  // kubectl would keep to the context's namespace, and Minutehand's other commands would not.
  if (ref.kind === 'cluster' && options.namespace === undefined && !options.allNamespaces)
    throw invalidOptions(`\`${options.all ? 'all' : 'selector'}\` needs \`namespace\` or \`allNamespaces\``);
}

export function scheduleFinder(
  registry: Nameable,
  options: ManyOptions,
  which: Subjects,
  verb: string,
): ScheduleFinder {
  if (!('all' in which)) {
    const refs = which.map((name) => parseScheduleRef(registry, name));
    return (evaluation) => findEachSchedule(evaluation, refs);
  }
  const types = which.kind === undefined ? undefined : parseScheduleKind(registry, which.kind);
  return (evaluation) => {
    const { changeSet, diagnostics } = evaluation;
    const matching = changeSet.schedules.filter(({ key }) => !types || matchesRef(key, { types, name: '' }));
    const found = options.all ? withoutOwnCronJobs(evaluation, matching) : matching;
    if (found.length > 0) return found;
    const message = options.selector ? 'no schedule matches `selector`' : `there is no schedule to ${verb}`;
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

export async function changeEach<Result>(
  schedules: readonly ScheduleChanges[],
  change: (schedule: ScheduleChanges) => Promise<Result>,
): Promise<{ readonly results: readonly Result[]; readonly failures: readonly Failure[] }> {
  const results: Result[] = [];
  const failures: Failure[] = [];
  for (const schedule of schedules) {
    try {
      results.push(await change(schedule));
    } catch (error) {
      if (!isAboutOneSchedule(error)) throw error;
      failures.push({ schedule, message: [error.message, ...error.details].join('; ') });
    }
  }
  return { results, failures };
}

/** Whether a schedule that the selector would match may not have been read. */
export function mayHaveMissedSchedules({ tick, input }: Evaluation): boolean {
  const isIncomplete = ({ resource }: ScheduleKind): boolean => {
    const listing = listingOf(tick.observed, resource);
    return listing.state === 'unreadable' || (listing.state === 'read' && Boolean(listing.incomplete?.size));
  };
  return input.failedReads || tick.kinds.some(isIncomplete);
}

export function manyResult<Document>(
  evaluation: Evaluation,
  which: Subjects,
  schedules: readonly Document[],
  failures: readonly Failure[],
): UseCaseResult<ManyDocument<Document>> {
  const isIncomplete = 'all' in which && mayHaveMissedSchedules(evaluation);
  const failed = failures.map(({ schedule: { type, key }, message }) => ({
    ...toObjectDocument(apiVersionOf(type), key),
    message,
  }));
  return {
    status: failures.length > 0 || isIncomplete ? 'partial' : 'complete',
    diagnostics: isIncomplete ? evaluation.diagnostics.filter(isError) : [],
    notices: failures.map(({ schedule, message }) => notice(`${keyText(schedule.key)}: ${message}`, 'error')),
    document: () => ({ formatVersion: 1, schedules, failed }),
  };
}
