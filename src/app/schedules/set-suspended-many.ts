/** The use cases of `suspend` and `resume`, for several schedules. */

import type { Call } from '#app/session/load/session.ts';
import { type Notice, notice, type UseCaseResult } from '#app/session/result.ts';
import { storedSchedule } from '#app/tick/select/find-schedule.ts';
import { withEvaluation } from '#app/tick/with-evaluation.ts';
import { keyText } from '#core/object/key.ts';
import {
  changeEach,
  checkSubjects,
  type ManyDocument,
  type ManyOptions,
  manyResult,
  type Subjects,
  scheduleFinder,
} from './select-schedules.ts';
import { type SuspendDocument, type SuspendResult, suspensionChanger } from './set-suspended.ts';

export interface SuspendManyResult extends UseCaseResult<ManyDocument<SuspendDocument>> {
  readonly results: readonly SuspendResult[];
}

/** A schedule that was suspended before a maintenance window is usually meant to stay so. */
function earlierSuspensionNotices(results: readonly SuspendResult[]): readonly Notice[] {
  const earlier = results.filter(({ document }) => document().outcome === 'unchanged');
  if (earlier.length === 0 || earlier.length === results.length) return [];
  const names = earlier.map(({ schedule }) => keyText(schedule.changes.key)).join(', ');
  const message = `resume with the same selection also resumes the schedules that were already suspended: ${names}`;
  return [notice(message, 'warning')];
}

/** Suspends or resumes several schedules. If a name is unknown, nothing is written. A failure stops no other write. */
export async function setSuspendedMany(
  call: Call<ManyOptions>,
  which: Subjects,
  suspended: boolean,
): Promise<SuspendManyResult> {
  checkSubjects(call, which);
  const findSchedules = scheduleFinder(call.ports, call.options, which, 'suspend');
  const names = 'all' in which ? [] : which;
  return withEvaluation({ ...call, names }, async (evaluation): Promise<SuspendManyResult> => {
    const change = suspensionChanger(evaluation, suspended);
    const { results, failures } = await changeEach(findSchedules(evaluation), (one) =>
      change(storedSchedule(evaluation, one)),
    );
    const whole = manyResult(
      evaluation,
      which,
      results.map(({ document }) => document()),
      failures,
    );
    const isRefused = results.some(({ status }) => status !== 'complete');
    return {
      ...whole,
      results,
      status: isRefused ? 'partial' : whole.status,
      notices: [
        ...(whole.notices ?? []),
        ...(suspended && !call.options.all ? earlierSuspensionNotices(results) : []),
      ],
    };
  });
}
