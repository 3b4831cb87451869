/** The use case of `run`, for several schedules. */

import { assertCanWait, type WaitOptions } from '#app/health/status/wait.ts';
import type { Call } from '#app/session/load/session.ts';
import { MinutehandError, notice, type UseCaseResult } from '#app/session/result.ts';
import { findEachSchedule, findSchedule, storedSchedule } from '#app/tick/select/find-schedule.ts';
import { type ObjectRef, parseScheduleRef } from '#app/tick/select/object-ref.ts';
import type { Evaluation } from '#app/tick/tick.ts';
import { withEvaluation } from '#app/tick/with-evaluation.ts';
import { toMaskedJson } from '#core/change/change-document.ts';
import { newMask } from '#core/mask/mask.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { keyId } from '#core/object/key.ts';
import type { Json } from '#core/object/object.ts';
import { assertSeparateGroups } from './group-conflicts.ts';
import { findStartable, lockForWriting, type RunOptions, type RunResult, runEntry } from './run.ts';

/** The document is a List of the created objects. */
export interface RunManyResult extends UseCaseResult<Json> {
  readonly results: readonly RunResult[];
}

async function attempt(
  evaluation: Evaluation,
  ref: ObjectRef,
  options: RunOptions & WaitOptions,
): Promise<RunResult | MinutehandError> {
  try {
    return await runEntry(evaluation, findStartable(evaluation, ref), options);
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
  names: readonly string[],
): Promise<RunManyResult> {
  assertCanWait(call);
  const named = names.map((name) => parseScheduleRef(call.ports, name));
  return withEvaluation({ ...call, names, startsRuns: true }, async (unlocked): Promise<RunManyResult> => {
    const schedules = findEachSchedule(unlocked, named).map((one) => storedSchedule(unlocked, one));
    if (!call.options.despiteRunning) assertSeparateGroups(schedules.map(({ source }) => source.object));
    const refs = distinctBy(named, (ref) => keyId(findSchedule(unlocked, ref).key));
    const evaluation = await lockForWriting(unlocked);
    const outcomes = await Promise.all(refs.map((ref) => attempt(evaluation, ref, call.options)));
    const results = outcomes.filter((one): one is RunResult => !(one instanceof MinutehandError));
    const isComplete = results.filter(({ status }) => status === 'complete').length === refs.length;
    const otherwise = results.length === 0 ? 'failed' : 'partial';
    const mask = newMask();
    const items = results.flatMap(({ created }) => created.map((object) => toMaskedJson(object, mask)));
    return {
      status: isComplete ? 'complete' : otherwise,
      diagnostics: outcomes.flatMap(({ diagnostics }) => diagnostics),
      results,
      document: () => ({ apiVersion: 'v1', kind: 'List', items }),
    };
  });
}
