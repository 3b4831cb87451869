import { describe, expect, test } from 'vitest';
import type { Run, RunPhase } from '#core/run/phase.ts';
import { instant } from '#core/time/instant.ts';
import {
  countSlotResults,
  isResultCounted,
  type RecordedSlotResults,
} from '#schedules/snapshot-schedule/judge.ts';

/**
 * `3f` is a failed run of slot 3. Other letters: s succeeded, r running, p pending, u unknown, i inert, x
 * terminating.
 */
function runsOf(text: string): readonly Run[] {
  const phases: Readonly<Record<string, RunPhase>> = {
    f: 'failed',
    s: 'succeeded',
    r: 'running',
    p: 'pending',
    u: 'unknown',
    i: 'inert',
    x: 'running',
  };
  return text
    .split(' ')
    .filter((word) => word !== '')
    .map((word, index): Run => {
      const slot = instant(Number.parseInt(word, 10));
      return {
        object: { apiVersion: 'v1', kind: 'Snapshot', metadata: { name: `run-${word}-${index}` } },
        phase: phases[word.at(-1) ?? ''] ?? 'unknown',
        phaseText: '',
        terminating: word.endsWith('x'),
        manual: false,
        slot,
      };
    });
}

const FRESH: RecordedSlotResults = { success: undefined, failure: undefined, failures: 0 };

function shown({ success, failure, failures }: RecordedSlotResults): string {
  return `last success ${success ?? '-'}, last failure ${failure ?? '-'}, ${failures} in a row`;
}

function record(success: number, failure: number, failures: number): RecordedSlotResults {
  return {
    success: success === 0 ? undefined : instant(success),
    failure: failure === 0 ? undefined : instant(failure),
    failures,
  };
}

describe('the last success, last failure and failure count of a SnapshotSchedule', () => {
  test.each([
    ['are empty without runs', '', FRESH, 'last success -, last failure -, 0 in a row'],
    ['record a success', '1s', FRESH, 'last success 1, last failure -, 0 in a row'],
    ['record a failure', '1f', FRESH, 'last success -, last failure 1, 1 in a row'],
    ['count three consecutive failures', '1f 2f 3f', FRESH, 'last success -, last failure 3, 3 in a row'],
    [
      'count only the failures after a success',
      '1f 2s 3f',
      FRESH,
      'last success 2, last failure 3, 1 in a row',
    ],
    [
      'reset the count after a success',
      '1f 2f 3s',
      record(0, 2, 2),
      'last success 3, last failure 2, 0 in a row',
    ],
    [
      'do not count a recorded failure again',
      '1f 2f',
      record(0, 2, 2),
      'last success -, last failure 2, 2 in a row',
    ],
    ['are kept after the runs are pruned', '', record(1, 3, 2), 'last success 1, last failure 3, 2 in a row'],
    [
      'do not recount failures if only their count was recorded',
      '1f 2f',
      record(0, 0, 2),
      'last success -, last failure 2, 2 in a row',
    ],
    [
      'add failures beyond the recorded count',
      '1f 2f 3f',
      record(0, 0, 2),
      'last success -, last failure 3, 3 in a row',
    ],
    [
      'treat a slot with one failed run as failed',
      '1s 1f 1s',
      FRESH,
      'last success -, last failure 1, 1 in a row',
    ],
    ['ignore a slot with a running run', '1s 1r', FRESH, 'last success -, last failure -, 0 in a row'],
    ['ignore an inert run next to a success', '1s 1i', FRESH, 'last success 1, last failure -, 0 in a row'],
    [
      'ignore a terminating run next to a success',
      '1s 1x',
      FRESH,
      'last success 1, last failure -, 0 in a row',
    ],
    ['ignore a slot with only an inert run', '1i', FRESH, 'last success -, last failure -, 0 in a row'],
    [
      'defer a failure while an earlier slot is running',
      '1r 2f',
      FRESH,
      'last success -, last failure -, 0 in a row',
    ],
    [
      'count both failures once the earlier slot fails',
      '1f 2f',
      FRESH,
      'last success -, last failure 2, 2 in a row',
    ],
    [
      'count the failure once the earlier slot succeeds',
      '1s 2f',
      FRESH,
      'last success 1, last failure 2, 1 in a row',
    ],
    [
      'defer three failures while an earlier slot is running',
      '1r 2f 3f 4f',
      FRESH,
      'last success -, last failure -, 0 in a row',
    ],
    [
      'count four failures although an earlier slot is running',
      '1r 2f 3f 4f 5f',
      FRESH,
      'last success -, last failure 5, 4 in a row',
    ],
    [
      'ignore the late failure of a slot that was passed over',
      '1f 5f',
      record(0, 5, 4),
      'last success -, last failure 5, 4 in a row',
    ],
    [
      'record a newer success although an earlier slot is running',
      '1r 2f 3s',
      FRESH,
      'last success 3, last failure -, 0 in a row',
    ],
    [
      'ignore a failure before the recorded success',
      '1f',
      record(2, 0, 0),
      'last success 2, last failure -, 0 in a row',
    ],
    [
      'ignore a success before the recorded success',
      '1s',
      record(2, 3, 1),
      'last success 2, last failure 3, 1 in a row',
    ],
    [
      'keep a slot failed after its failed run is pruned',
      '1s',
      record(0, 1, 1),
      'last success -, last failure 1, 1 in a row',
    ],
    [
      'defer a failure while an earlier slot has an unknown phase',
      '1u 2f',
      FRESH,
      'last success -, last failure -, 0 in a row',
    ],
  ])('%s (runs: %s)', (_name, runs, before, wanted) => {
    expect(shown(countSlotResults(runsOf(runs), before, undefined))).toBe(wanted);
  });

  test('a partly created slot can count as a failure, but not yet as a success', () => {
    expect(shown(countSlotResults(runsOf('1s'), FRESH, instant(1)))).toBe(
      'last success -, last failure -, 0 in a row',
    );
    expect(shown(countSlotResults(runsOf('1s 1f'), FRESH, instant(1)))).toBe(
      'last success -, last failure 1, 1 in a row',
    );
  });

  test('a deferred failure is not marked as judged, which protects it from pruning', () => {
    const runs = runsOf('1r 2f');
    const judged = (judgement: RecordedSlotResults): readonly boolean[] =>
      runs.map((run) => isResultCounted(run, judgement));
    expect(judged(countSlotResults(runs, FRESH, undefined))).toEqual([false, false]);
    expect(judged(record(0, 2, 1))).toEqual([true, true]);
  });
});
