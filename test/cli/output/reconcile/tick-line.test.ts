import { describe, expect, test } from 'vitest';
import { tickLine } from '#cli/output/reconcile/tick-line.ts';
import { tickTimingText } from '#cli/output/reconcile/tick-text.ts';
import type { OrderState } from '#core/kind/driver.ts';
import { lagOf } from '#core/model/lag.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { PlannedOrder } from '#core/reconcile/orders.ts';
import { instant } from '#core/time/instant.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { CRON_JOB } from '#schedules/cron-job/resources.ts';
import { MANAGED_JOBS } from '#schedules/managed-job/index.ts';
import { RECORD } from '#test/health/render/metrics/record.ts';

const OPTIONS = { version: '1.2.3', dryRun: false, told: { error: 0, warning: 1, note: 2 } };

describe('the summary log line of a tick', () => {
  test('has the lag, durations, counts and requests', () => {
    expect(tickLine({ ...RECORD, shard: { index: 1, count: 3 } }, OPTIONS)).toEqual({
      level: 'info',
      msg: 'tick done in 160 ms; 0 schedules; no changes',
      type: 'tick',
      version: '1.2.3',
      now: '2026-06-10T03:00:10Z',
      exitCode: 0,
      completed: true,
      shard: { index: 1, count: 3 },
      lag: {
        lastCompleted: '2026-06-10T02:57:01Z',
        missedMinutes: 2,
        missed: { first: '2026-06-10T02:58:00Z', last: '2026-06-10T02:59:00Z' },
        secondsBack: 0,
        seconds: 189,
      },
      durationMs: { read: 120, decide: 7, apply: 30, total: 160 },
      schedules: { total: 0, verdicts: {} },
      changes: { total: 0, outcomes: {}, verbs: {} },
      requests: {
        total: 15,
        verbs: { GET: 10, POST: 3, PATCH: 2 },
        answers: { '2xx': 10, '4xx': 1, '429': 2, '5xx': 1, none: 1 },
        retries: 3,
        throttled: 2,
      },
      diagnostics: { error: 0, warning: 1, note: 2 },
    });
  });

  test('omits fields that are unknown', () => {
    const { durations } = RECORD;
    expect(tickLine({ exitCode: 64, durations }, { ...OPTIONS, dryRun: true })).toEqual({
      level: 'error',
      msg: 'tick failed in 160 ms',
      type: 'tick',
      version: '1.2.3',
      exitCode: 64,
      completed: false,
      dryRun: true,
      durationMs: durations,
      diagnostics: OPTIONS.told,
    });
    const first = { ...RECORD, lag: lagOf(undefined, instant(1_781_060_410)) };
    expect(tickLine(first, OPTIONS).lag).toEqual({ missedMinutes: 0, secondsBack: 0 });
  });

  test('counts unfinished and failed jobs in its message', () => {
    const { outcome } = RECORD;
    if (outcome === undefined) throw new Error('the record has no outcome');
    const order = (name: string, state: OrderState): readonly [string, PlannedOrder] => {
      const object = { apiVersion: 'batch/v1', kind: 'Job', metadata: { name, namespace: 'a', uid: name } };
      const work = { type: JOB, source: { object }, state, facts: [], steps: [], events: [], findings: [] };
      return [keyId(keyOf(object)), { driver: MANAGED_JOBS, work }];
    };
    const states = ['running', 'failed', 'suspended', 'running', 'finished', 'foreign'] as const;
    const works = new Map(states.map((state, index) => order(`job-${index}`, state)));
    const line = tickLine({ ...RECORD, outcome: { ...outcome, works } }, OPTIONS);
    expect(line.orders?.total).toBe(6);
    // The message omits finished and foreign jobs, since there may be thousands.
    expect(line.msg).toBe(
      'tick done in 160 ms; 0 schedules; 4 jobs: 1 failed, 1 suspended, 2 running; no changes',
    );
  });

  test.each([
    [0, 'info'],
    [3, 'warn'],
    [1, 'error'],
    [4, 'error'],
    [64, 'error'],
  ])('for exit code %i has the level %s', (exitCode, level) => {
    expect(tickLine({ ...RECORD, exitCode }, OPTIONS).level).toBe(level);
  });
});

test('text output ends with a timing line after a tick with changes', () => {
  const { outcome } = RECORD;
  if (outcome === undefined) throw new Error('the record has no outcome');
  const key = { group: CRON_JOB.group, kind: CRON_JOB.kind, namespace: 'a', name: 'b' };
  const verdict = { code: 'fired' } as const;
  const schedule = { type: CRON_JOB, key, uid: 'u', resourceVersion: '1', verdict, changes: [] };
  const report = { ...outcome.report, schedules: [{ schedule, verdict, applied: [] }] };
  expect(tickTimingText({ ...RECORD, outcome: { ...outcome, report } })).toBe(
    'Took 0.16 s: read 0.12 s, decide 0.01 s, apply 0.03 s; 15 requests, 3 retried, 2 throttled.\n',
  );
});

test('text output has no timing line after a tick without changes or requests', () => {
  expect(tickTimingText(RECORD)).toBe(undefined);
  expect(tickTimingText({ exitCode: 1, durations: RECORD.durations })).toBe(undefined);
});
