/** The use case of `run`, for several schedules. */

import { assertCanWait, type WaitOptions } from '#app/health/status/wait.ts';
import type { Call } from '#app/session/load/session.ts';
import { MinutehandError, notice, type UseCaseResult } from '#app/session/result.ts';
import { storedSchedule } from '#app/tick/select/find-schedule.ts';
import type { Evaluation } from '#app/tick/tick.ts';
import { withEvaluation } from '#app/tick/with-evaluation.ts';
import { toMaskedJson } from '#core/change/change-document.ts';
import type { ScheduleChanges } from '#core/change/change-set.ts';
import { newMask } from '#core/mask/mask.ts';
import { isError } from '#core/model/diagnostic.ts';
import type { Json } from '#core/object/object.ts';
import { assertSeparateGroups } from './group-conflicts.ts';
import { lockForWriting, type RunOptions, type RunResult, runEntry, startableEntry } from './run.ts';
import { checkSubjects, mayHaveMissedSchedules, type Subjects, scheduleFinder } from './select-schedules.ts';

/** The document is a List of the created objects. */
export interface RunManyResult extends UseCaseResult<Json> {
  readonly results: readonly RunResult[];
}

async function attempt(
  evaluation: Evaluation,
  schedule: ScheduleChanges,
  options: RunOptions & WaitOptions,
): Promise<RunResult | MinutehandError> {
  try {
    return await runEntry(evaluation, startableEntry(evaluation, schedule), options);
  } catch (error) {
    if (!(error instanceof MinutehandError)) throw error;
    if (error.summary) evaluation.notices.push(notice([error.summary, ...error.details].join('; '), 'error'));
    return error;
  }
}

/**
 * Runs the schedules at the same time. An unknown name starts nothing, and neither do two members of one concurrency
 * group. Any other error lets the others run.
 */
export async function runSchedules(
  call: Call<RunOptions & WaitOptions>,
  which: Subjects,
): Promise<RunManyResult> {
  assertCanWait(call);
  checkSubjects(call, which);
  const findSchedules = scheduleFinder(call.ports, call.options, which, 'run');
  const names = 'all' in which ? [] : which;
  return withEvaluation({ ...call, names, startsRuns: true }, async (unlocked): Promise<RunManyResult> => {
    const stored = findSchedules(unlocked).map((one) => storedSchedule(unlocked, one));
    if (!call.options.despiteRunning) assertSeparateGroups(stored.map(({ source }) => source.object));
    const evaluation = await lockForWriting(unlocked);
    const schedules = findSchedules(evaluation);
    const outcomes = await Promise.all(schedules.map((one) => attempt(evaluation, one, call.options)));
    const results = outcomes.filter((one): one is RunResult => !(one instanceof MinutehandError));
    const isSelectionPartial = 'all' in which && mayHaveMissedSchedules(evaluation);
    const isComplete =
      !isSelectionPartial &&
      results.filter(({ status }) => status === 'complete').length === schedules.length;
    const otherwise = results.length === 0 ? 'failed' : 'partial';
    const mask = newMask();
    const items = results.flatMap(({ created }) => created.map((object) => toMaskedJson(object, mask)));
    return {
      status: isComplete ? 'complete' : otherwise,
      diagnostics: [
        ...outcomes.flatMap(({ diagnostics }) => diagnostics),
        ...(isSelectionPartial ? evaluation.diagnostics.filter(isError) : []),
      ],
      results,
      document: () => ({ apiVersion: 'v1', kind: 'List', items }),
    };
  });
}
