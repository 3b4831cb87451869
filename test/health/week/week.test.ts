import { describe, expect, test } from 'vitest';
import { DIALECTS } from '#core/slot/dialect.ts';
import { compileTiming } from '#core/slot/timing.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import type { SlotRecord } from '#health/history/records.ts';
import { plainBody, slackRequest } from '#health/render/notify/chat.ts';
import { weekReport } from '#health/render/week/week-text.ts';
import { weekBefore } from '#health/week/period.ts';
import type { ScheduleWeek } from '#health/week/schedule-week.ts';
import { noCounts, tallyWeek } from '#health/week/tally.ts';
import { judgeWeek, type Monitor } from '#health/week/week.ts';
import { causeText } from '#kubernetes/pods/cause.ts';
import { parseCause } from '#kubernetes/pods/parse-cause.ts';

/** A time in June 2026. The week is from Monday the 8th to Sunday the 14th. */
const june = (day: number, hour = 3): Instant => instant(Date.UTC(2026, 5, day, hour) / 1000);
const NOW = june(15, 8);

function record(outcome: SlotRecord['outcome'], day: number, more: Partial<SlotRecord> = {}): SlotRecord {
  return { outcome, slot: june(day), last: june(day), count: 1, ...more };
}

function tally(
  expression: string,
  records: readonly SlotRecord[],
  since = june(1),
  createdAt = june(1),
  stops = [],
) {
  const series = {
    name: '',
    records,
    since,
    through: NOW,
    next: undefined,
    success: undefined,
    totals: undefined,
  };
  const { timing } = compileTiming({ expression, dialect: DIALECTS.plan, zone: 'UTC' });
  return tallyWeek([{ ...series, timing }], weekBefore(NOW), createdAt, stops);
}

describe('the counts of a week', () => {
  const DAILY = '0 3 * * *';
  test.each<[string, string, SlotRecord[], object]>([
    ['runs at both edges', DAILY, [7, 8, 14, 15].map((day) => record('succeeded', day)), { succeeded: 2 }],
    [
      'missed weekdays from Thursday to Tuesday',
      '0 3 * * 1-5',
      [record('missed', 4, { last: june(9), count: 4 })],
      { missed: 2, lost: 2 },
    ],
    [
      'a suspension that spans the week',
      DAILY,
      [record('skipped', 2, { last: june(15), count: 14 })],
      { skipped: 7 },
    ],
    [
      'daily slots of an expression that was edited since',
      '0 * * * *',
      [record('skipped', 5, { last: june(10), count: 6 })],
      { skipped: 3 },
    ],
    [
      'manual runs',
      DAILY,
      [record('failed', 9, { isManual: true }), record('succeeded', 10, { isManual: true })],
      { manual: 2, manualFailed: 1 },
    ],
    [
      'a follower behind a failed predecessor',
      DAILY,
      [record('skipped', 9, { cause: 'CronJob dump had not succeeded' })],
      { skipped: 1, lost: 1 },
    ],
    [
      'a slot behind a member that has kept its group for too long',
      DAILY,
      [record('skipped', 9, { cause: 'CronJob dump had the concurrency group db for too long' })],
      { skipped: 1, lost: 1 },
    ],
    [
      'a slot behind its own run',
      DAILY,
      [record('skipped', 9, { cause: 'an earlier run was still active' })],
      { skipped: 1 },
    ],
  ])('%s', (_, expression, records, counts) => {
    expect(tally(expression, records).counts).toEqual({ ...noCounts(), ...counts });
  });

  test.each([
    ['a history that starts in mid-week is partial', DAILY, june(11), june(1), june(11)],
    ['a schedule that was created in mid-week is whole', DAILY, june(11), june(10, 12), undefined],
    ['a history that starts before the only slot is whole', '0 3 * * 5', june(11), june(1), undefined],
    ['a history that starts after the week is partial', DAILY, june(15), june(1), june(15)],
    ['a schedule that was created after the week is whole', DAILY, june(15), june(15, 1), undefined],
  ])('%s', (_, expression, since, createdAt, recordedSince) => {
    expect(tally(expression, [], since, createdAt).recordedSince).toBe(recordedSince);
  });

  test.each([
    [
      'missed slots that reach beyond it',
      record('missed', 9, { last: june(9, 12), count: 10 }),
      { skipped: 5, missed: 5, lost: 5 },
    ],
    ['an unknown slot', record('unknown', 9), { skipped: 1 }],
    [
      'a run that has met its deadline',
      record('failed', 9, { cause: 'DeadlineExceeded: too long' }),
      { skipped: 1 },
    ],
    [
      'a run with its own error',
      record('failed', 9, { cause: 'container main exited with 1' }),
      { failed: 1 },
    ],
    [
      'a run that has waited for its end',
      record('succeeded', 9, { seconds: 15_000, cause: 'its run was stuck: x' }),
      { succeeded: 1 },
    ],
    [
      'a run that was stuck long after it',
      record('succeeded', 9, { seconds: 50_000, cause: 'its run was stuck: x' }),
      { succeeded: 1, stuck: 1 },
    ],
  ])('a routine stop until 07:00 with %s gives the expected counts', (_title, one, counts) => {
    const stops = [{ from: june(8, 19), to: june(9, 7) }];
    expect(tally('0 * * * *', [one], june(1), june(1), stops).counts).toEqual({ ...noCounts(), ...counts });
  });

  test('causes are distinct and newest first, without log lines and logs commands', () => {
    const logTail = { id: '', lines: ['row of alice'] };
    const records = [
      record('failed', 9, { cause: 'pod dump-29932020-x7k2p timed out' }),
      record('failed', 10, { cause: 'disk full; see kubectl logs -n shop dump-2 -c main', logTail }),
      record('failed', 11, { cause: 'pod dump-29932025-q2m8z timed out' }),
    ];
    expect(tally(DAILY, records).causes.failed.map(causeText)).toEqual([
      'pod dump-29932025-q2m8z timed out',
      'disk full',
    ]);
  });
});

function schedule(name: string, more: Partial<ScheduleWeek> = {}, counts = {}): ScheduleWeek {
  return {
    key: { group: '', kind: more.tests ? 'Plan' : 'CronJob', namespace: 'shop', name },
    labels: {},
    health: 'healthy',
    problem: undefined,
    isMuted: false,
    pause: undefined,
    coverage: 'whole',
    recordedSince: undefined,
    tests: undefined,
    incidents: [],
    causes: { failed: [], lost: [], skipped: [] },
    counts: { ...noCounts(), succeeded: 7, ...counts },
    ...more,
  };
}

const MONITOR: Monitor = { now: NOW, lastTick: instant(NOW - 60), isReadInFull: true, gaps: [], stops: [] };

test.each<[string, ScheduleWeek[], Partial<Monitor>, string]>([
  ['only successes', [schedule('a')], {}, 'good'],
  ['a failed manual run', [schedule('a', {}, { manual: 1, manualFailed: 1 })], {}, 'good'],
  ['a kind without outcomes', [schedule('a'), schedule('b', { coverage: 'unrecorded' })], {}, 'good'],
  ['no schedules', [], {}, 'idle'],
  ['no schedules and no tick', [], { lastTick: 'none' }, 'incomplete'],
  ['a last tick an hour ago', [schedule('a')], { lastTick: june(15, 7) }, 'incomplete'],
  ['an unreadable Lease', [schedule('a')], { lastTick: 'unreadable' }, 'incomplete'],
  ['a gap in the ticks', [schedule('a')], { gaps: [{ from: june(9), to: june(10) }] }, 'incomplete'],
  ['a routine stop', [schedule('a')], { stops: [{ from: june(9), to: june(10) }] }, 'good'],
  ['a stuck run', [schedule('a', {}, { stuck: 1 })], {}, 'problems'],
  ['an unreadable list', [schedule('a')], { isReadInFull: false }, 'incomplete'],
  ['a partial history', [schedule('a', { coverage: 'partial' })], {}, 'incomplete'],
  ['a stale history', [schedule('a', { coverage: 'stale' })], {}, 'incomplete'],
  ['a missing history', [schedule('a', { coverage: 'missing' })], {}, 'incomplete'],
  ['a muted failure', [schedule('a', { isMuted: true }, { failed: 1 })], {}, 'problems'],
  ['a failed restore test', [schedule('a', { tests: { newest: undefined, failed: 1 } })], {}, 'problems'],
])('a week with %s has the expected verdict', (_, schedules, monitor, verdict) => {
  expect(judgeWeek(schedules, { ...MONITOR, ...monitor }).verdict).toBe(verdict);
});

function notification(schedules: readonly ScheduleWeek[], monitor = {}) {
  const report = weekReport(judgeWeek(schedules, { ...MONITOR, ...monitor }));
  return { now: NOW, report, events: [], untracked: 0, wasTruncated: false };
}

/** A schedule with one incident, which began at this time and ended three hours later. */
function incident(name: string, first: number, harm: object, cause = 'timeout', more = {}): ScheduleWeek {
  const times = { first, last: first + 7200, recoveredAt: first + 10_800 };
  return schedule(
    name,
    { incidents: [{ failed: 0, lost: 0, stuck: 0, ...harm, ...times, cause: parseCause(cause) }], ...more },
    { missed: harm.lost ?? 0, ...harm },
  );
}

const many = (length: number, make) => Array.from({ length }, (_, index) => make(`job-${index}`, index));
const newest = { backup: 'db-0614', result: 'Passed', completedAt: june(14) } as const;
const broken = (name: string, cause?: string) =>
  schedule(name, { health: 'stuck', problem: { message: 'its pod is pending', cause: parseCause(cause) } });

test('a failure after which its schedule was suspended has not ended', () => {
  const { incidents, ...rest } = incident('parked', june(9), { failed: 1 }, 'timeout', {
    health: 'suspended',
  });
  const unrecovered = { ...rest, incidents: incidents.map((one) => ({ ...one, recoveredAt: undefined })) };
  const text = plainBody(notification([unrecovered])).join('\n');
  expect(text).toContain('Suspended after a failure: CronJob shop/parked (1 run)');
  expect(text).not.toContain('have ended');
});

test('a summary has what is broken now, lost slots, outages, ended failures, backups and gaps in the history', () => {
  const lines = plainBody(
    notification([
      incident('noisy', june(8), { failed: 7 }, 'timeout', { isMuted: true }),
      incident('often', june(9), { failed: 2 }),
      incident('mail', june(10), { lost: 3 }, 'an earlier run was stuck'),
      ...many(4, (name, index) =>
        incident(name, june(11, 10) + 600 * index, { failed: 3 }, 'no route to db'),
      ),
      broken('late'),
      schedule('db', { tests: { newest, failed: 1 } }),
      schedule('cache', { tests: { newest: undefined, failed: 0 }, pause: 'frozen' }),
      schedule('new', { coverage: 'partial', recordedSince: june(11) }),
    ]),
  );
  expect(lines).toEqual([
    '11 schedules: 77 runs succeeded, 21 failed, 3 slots lost.',
    'Last successful tick: 2026-06-15T07:59:00Z.',
    'The history of 1 schedule does not cover the whole week.',
    'CronJob shop/late: stuck now, 7 succeeded\n    Now: its pod is pending',
    'CronJob shop/mail: 3 slots lost, last on 2026-06-10\n    Cause: an earlier run was stuck',
    'Outage on 2026-06-11 from 10:00 to 12:30: 12 runs failed in 4 schedules\n    CronJob shop/job-0, CronJob shop/job-1, CronJob shop/job-2 and 1 more\n    Cause: no route to db',
    'Failures that have ended: CronJob shop/often (2 runs), CronJob shop/noisy (muted) (7 runs)',
    'Plan shop/db: db-0614 passed its restore test on 2026-06-14; 1 restore test failed in the week',
    'Frozen: Plan shop/cache',
    'Without a restore test: Plan shop/cache',
    'Incomplete history: CronJob shop/new (from 2026-06-11)',
    "For a schedule's runs and causes, run minutehand explain KIND/NAME -n NAMESPACE --history.",
  ]);
});

const NEW = { coverage: 'partial', recordedSince: june(11) };

test.each([
  [
    'an open problem',
    [broken('a'), incident('b', june(9), { failed: 1 })],
    {},
    '1 schedule needs attention now',
  ],
  [
    'only ended failures',
    [incident('b', june(9), { failed: 1 })],
    {},
    '1 schedule had problems, and none is open',
  ],
  ['a gap', [schedule('a')], { gaps: [{ from: june(9), to: june(10) }] }, 'nothing was watched for 1 d'],
  ['an installation', [schedule('a', NEW)], { installedAt: june(11) }, 'watched only since 2026-06-11'],
  [
    'an installation and a later history',
    [schedule('a', NEW)],
    { installedAt: june(9) },
    'the record is incomplete',
  ],
])('a week with %s has its own headline', (_title, schedules, monitor, headline) => {
  expect(notification(schedules, monitor).report.headline).toBe(`2026-06-08 to 2026-06-14 UTC, ${headline}`);
});

test.each([
  ['two jobs that fail together', many(2, (name) => incident(name, june(9), { failed: 1 }))],
  [
    'three failures in every hour',
    many(500, (name, index) => incident(name, june(8) + 1200 * index, { failed: 1 })),
  ],
  [
    'three jobs that lose slots for their own causes',
    many(3, (name, index) => incident(name, june(9), { lost: 1 }, 'abc'[index])),
  ],
])('%s are no outage', (_title, schedules) => {
  const lines = plainBody(notification(schedules));
  expect(lines.join()).not.toMatch(/outage/i);
  expect(lines.length).toBeLessThanOrEqual(6);
});

test.each([
  ['ended failures', (name, index) => incident(name, june(8) + 1200 * index, { failed: 1 })],
  [
    'outages',
    (name, index) => incident(name, june(8) + (index % 14) * 43_200, { failed: 1 }, 'x'.repeat(200)),
  ],
  ['lost slots', (name, index) => incident(name, june(8) + 1200 * index, { lost: 1 })],
  ['open problems', (name) => broken(name)],
  ['suspended CronJobs', (name) => schedule(name, { pause: 'suspended' })],
])('400 schedules with %s leave room for restore tests and a paused Plan', (_title, make) => {
  const plans = [...'abcdefgh'].map((name) => schedule(name, { tests: { newest, failed: 0 } }));
  const paused = schedule('old', { tests: { newest, failed: 0 }, pause: 'suspended' });
  const text = plainBody(notification([...many(400, make), ...plans, paused]), 2000).join('\n');
  expect(text.match(/passed its restore test/g)).toHaveLength(9);
  expect(text).toContain('Suspended: Plan shop/old');
});

test('a cause is masked and cannot mention a channel, and 3,000 of them fit into 2,000 characters', () => {
  const cause = `<!channel> \`x\` postgres://app:hunter2secret@db/shop ${'&'.repeat(100)}`;
  const schedules = many(3000, (name) => ({ ...broken(name, cause), pause: 'suspended' }));
  const { text } = JSON.parse(
    String(slackRequest(notification(schedules), 'https://chat.example/hook').body),
  );
  expect(text).toContain("&lt;\u200b!channel&gt; 'x' postgres://app:");
  expect(text).not.toContain('hunter2secret');
  expect(text).toMatch(/Not shown: 2,99\d with problems, [\d,]+ suspended\./);
  expect(text.length).toBeLessThanOrEqual(2000);
});
