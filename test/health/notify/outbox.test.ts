import { describe, expect, test } from 'vitest';
import { lagOf, withGaps } from '#core/model/lag.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import type { View } from '#health/notify/alerts.ts';
import { toHealthObservations } from '#health/notify/observation.ts';
import { planOutbox, type SinkPolicy, type SinkState } from '#health/notify/outbox.ts';
import { shareSpace } from '#health/notify/shares.ts';
import { type ScheduleHealth, STATE_BY_REASON } from '#health/status/health.ts';
import { plainCause } from '#kubernetes/pods/cause.ts';
import { CRON_JOB } from '#schedules/cron-job/resources.ts';

const START = 1_800_000_000;
const WEBHOOK: SinkPolicy = { repeats: false, remindSeconds: 86_400 };
const ALERTMANAGER: SinkPolicy = { ...WEBHOOK, repeats: true };

function row(
  reason: string,
  { name = 'a', namespace = 'shop', mute = 'false', team = 'ours' } = {},
): ScheduleHealth {
  const known = reason as ScheduleHealth['reason'];
  return {
    type: CRON_JOB,
    key: { group: 'batch', kind: 'CronJob', namespace, name },
    state: STATE_BY_REASON[known],
    reason: known,
    message: 'a message',
    cause: plainCause('a cause'),
    next: undefined,
    metadata: { name, labels: { team }, annotations: { 'minutehand.dev/mute': mute } },
  };
}

/** Returns a function that runs a tick for one sink at the given minute. */
function sink(policy = WEBHOOK, bytes = 100_000, settings = {}) {
  let state: SinkState = { alerts: [] };
  return (minute: number, rows: readonly ScheduleHealth[], { isDown = false, isWhole = true } = {}) => {
    const now = instant(START + minute * 60);
    const view: View = {
      now,
      observations: toHealthObservations(rows, new Map(), now),
      isRouted: ({ labels }) => labels['team'] === 'ours',
      covers: () => isWhole,
      bytes,
      alertAfter: 0,
      ...settings,
    };
    const { unsent, sent, message } = planOutbox(state, view, policy, isWhole);
    state = isDown ? unsent : sent;
    return { state, message: isDown ? undefined : message };
  };
}

const ROWS: Readonly<Record<string, readonly ScheduleHealth[]>> = {
  gone: [],
  unread: [],
  muted: [row('RunFailed', { mute: 'true' })],
  mutedTo10: [row('RunFailed', { mute: formatInstant(instant(START + 600)) })],
  mistyped: [row('RunFailed', { mute: 'yes' })],
  theirs: [row('RunFailed', { team: 'theirs' })],
};

/** A step is `[MINUTE:]REASON`, with `!` if the sink is down. Returns each step's event, or `-`. */
function play(steps: string, policy = WEBHOOK): string {
  const tick = sink(policy);
  let minute = -1;
  const results = steps.split(' ').map((step) => {
    const [, at, word = '', down] = /^(?:(\d+):)?(\w+)(!)?$/.exec(step) ?? [];
    minute = at === undefined ? minute + 1 : Number(at);
    const { message } = tick(minute, ROWS[word] ?? [row(word)], {
      isDown: !!down,
      isWhole: word !== 'unread',
    });
    const words = message?.events.map(
      (one) => one.status + (one.missed ? '+missed' : '') + (one.flapping ? '~' : ''),
    );
    return words?.join() ?? '-';
  });
  return results.join(' ');
}

test.each([
  ['a schedule that never breaks', 'NoOutcome Succeeded Suspended Unreadable gone', '- - - - -'],
  ['a failure and a recovery', 'RunFailed RunFailed Succeeded Succeeded', 'firing - recovered -'],
  ['a change of reason', 'RunPending RunFailed SlotNotStarted Invalid', 'firing - - -'],
  ['unknown health', 'RunFailed Unreadable NoOutcome RunFailed Succeeded', 'firing - - - recovered'],
  ['a kind without outcomes', 'Invalid NotRecorded NotRecorded', 'firing unknown -'],
  ['an incomplete read', 'RunFailed unread RunFailed unread gone gone', 'firing - - - deleted -'],
  ['a deletion in progress', 'RunFailed Deleting gone', 'firing deleted -'],
  ['a suspension', 'RunFailed Suspended Suspended RunFailed', 'firing suspended - firing'],
  ['a mute', 'muted RunFailed muted muted Succeeded', '- firing muted - -'],
  ['a mute that expires', 'mutedTo10 9:mutedTo10 mutedTo10', '- - firing'],
  ['an invalid mute', 'mistyped', 'firing'],
  ['a change of labels', 'theirs RunFailed theirs Succeeded', '- firing unrouted -'],
  [
    'reminders',
    'RunFailed 1439:RunFailed RunFailed RunFailed 2880:NoOutcome',
    'firing - reminder - reminder',
  ],
  [
    'a new failure after days of health',
    'RunFailed Succeeded 9000:RunFailed RunFailed',
    'firing recovered firing -',
  ],
  [
    'a sink that is down',
    'RunFailed! RunFailed Succeeded! 500:Succeeded Succeeded',
    '- firing - recovered -',
  ],
  [
    'a failure and recovery while the sink is down',
    'RunFailed! Succeeded! 500:Succeeded Succeeded',
    '- - recovered+missed -',
  ],
  ['a reminder while the sink is down', 'RunFailed 1440:RunFailed! RunFailed', 'firing - reminder'],
  ['a brief recovery while the sink is down', 'RunFailed Succeeded! RunFailed', 'firing - -'],
  [
    'flapping',
    'RunFailed Succeeded RunFailed Succeeded RunFailed Succeeded 64:Succeeded Succeeded',
    'firing recovered firing~ - - - - recovered~',
  ],
  [
    'a failure an hour after a recovery',
    'RunFailed Succeeded 61:RunFailed Succeeded',
    'firing recovered firing recovered',
  ],
])('a chat sink gets the expected notifications for %s', (_, steps, expected) =>
  expect(play(steps)).toBe(expected),
);

test.each([
  [
    'gets an open alert in every tick',
    'RunFailed RunPending Unreadable unread',
    'firing reminder reminder reminder',
  ],
  [
    'gets a recovery repeatedly for five minutes',
    'RunFailed Succeeded 5:Succeeded Succeeded',
    'firing recovered recovered -',
  ],
  [
    'gets an alert that it missed before the recovery',
    'RunFailed! Succeeded! 30:Succeeded Succeeded Succeeded',
    '- - recovered+missed recovered -',
  ],
])('Alertmanager %s', (_, steps, expected) => expect(play(steps, ALERTMANAGER)).toBe(expected));

test('a job that flaps every minute causes three messages in a day', () => {
  const tick = sink();
  const statuses = Array.from({ length: 1440 }, (_, minute) => {
    const lastSuccess = instant(START + (minute - 1) * 60);
    const { message } = tick(minute, [{ ...row(minute % 2 ? 'Succeeded' : 'RunFailed'), lastSuccess }]);
    return message?.events.map(({ status }) => status) ?? [];
  });
  expect(statuses.flat()).toEqual(['firing', 'recovered', 'firing']);
});

test('an alert that was missed while the sink was down keeps its cause', () => {
  const tick = sink();
  tick(0, [row('RunFailed')], { isDown: true });
  expect(tick(1, []).message?.events).toMatchObject([
    { status: 'deleted', reason: 'RunFailed', cause: plainCause('a cause') },
  ]);
});

test('alerts that began at different times share one reminder', () => {
  const tick = sink();
  const rows = Array.from({ length: 24 }, (_, index) => row('RunFailed', { name: `job-${index}` }));
  const sizes = Array.from(
    { length: 48 },
    (_, hour) => tick(hour * 60, rows.slice(0, hour + 1)).message?.events.length,
  );
  expect(sizes.filter(Boolean)).toEqual([...Array(24).fill(1), 24]);
});

test.each([
  ['Succeeded', { health: 'failing', reason: 'WriteRejected', cause: plainCause('exceeded quota') }],
  ['SlotNotStarted', { health: 'overdue', reason: 'SlotNotStarted', cause: plainCause('exceeded quota') }],
  ['Suspended', { health: 'suspended', cause: plainCause('a cause') }],
])(
  'a rejected write gives the expected alert state for a schedule with the reason %s',
  (reason, expected) => {
    const rejected = new Map([['batch/CronJob/shop/a', 'exceeded quota']]);
    expect([...toHealthObservations([row(reason)], rejected, instant(START)).values()]).toMatchObject([
      expected,
    ]);
  },
);

test.each([
  [
    [10, 0, 0, 0],
    [32.5, 22.5, 22.5, 22.5],
  ],
  [
    [500, 10, 0, 0],
    [90, 10, 0, 0],
  ],
  [
    [500, 10, 60, 500],
    [30, 10, 30, 30],
  ],
])('sinks that need %j of 100 bytes get %j', (needs, shares) => {
  expect(shareSpace(100, needs)).toEqual(shares);
});

test('a repeated page for a new failure waits for an active rerun', () => {
  const tick = sink({ ...WEBHOOK, reachesPeople: true }, 100_000, { repeatsFailures: true });
  const failed = (minute: number) => ({ ...row('RunFailed'), lastFailure: instant(START + minute * 60) });
  tick(0, [failed(0)]);
  expect(tick(61, [{ ...failed(5), activeRun: { since: instant(START + 3000) } }]).message).toBeUndefined();
  expect(tick(70, [failed(69)]).message?.events).toMatchObject([{ status: 'firing' }]);
});

describe('with 10,000 broken schedules', () => {
  const rows = (reason: string, length = 10_000) =>
    Array.from({ length }, (_, index) => row(reason, { name: `job-${index}` }));

  test('one message counts all of them, and later ticks are silent', () => {
    const tick = sink();
    const { events = [], untracked = 0 } = tick(0, rows('RunFailed')).message ?? {};
    expect(events.length).toBeGreaterThan(500);
    expect(events.length + untracked).toBe(10_000);
    expect(tick(1, rows('RunFailed')).message).toBeUndefined();
    expect(tick(2, [], { isWhole: false }).message).toBeUndefined();
    expect(tick(3, rows('Succeeded')).message).toMatchObject({ untracked: 0, wasTruncated: true });
    expect(tick(64, rows('Succeeded'))).toMatchObject({
      message: undefined,
      state: { alerts: [], overflow: undefined },
    });
  });

  test('a growing count of failures is reported only once an hour', () => {
    const tick = sink();
    tick(0, rows('RunFailed', 9000));
    expect(tick(59, rows('RunFailed')).message).toBeUndefined();
    expect(tick(60, rows('RunFailed')).message).toMatchObject({ events: [] });
  });

  test('another namespace still gets its alert', () => {
    const tick = sink();
    tick(0, rows('RunFailed'));
    const { message } = tick(1, [...rows('RunFailed'), row('RunFailed', { namespace: 'vault' })]);
    expect(message?.events).toMatchObject([{ key: { namespace: 'vault' } }]);
  });
});

describe('a sink that waits for 15 minutes', () => {
  const at = (minute: number) => instant(START + minute * 60);
  const failing = (name: string, success: number, reason = 'RunFailed', wait?: string): ScheduleHealth => ({
    ...row(reason, { name }),
    lastSuccess: at(success),
    metadata: {
      name,
      labels: { team: 'ours' },
      annotations: wait ? { 'minutehand.dev/alert-after': wait } : {},
    },
  });
  /** Runs a tick in each minute, and returns the messages as `MINUTE STATUS NAME…`. */
  function messages(minutes: number, rowsAt: (minute: number) => ScheduleHealth[]) {
    const tick = sink({ ...WEBHOOK, isChat: true }, undefined, { alertAfter: 900 });
    return Array.from({ length: minutes }, (_, minute) => {
      const events = tick(minute, rowsAt(minute)).message?.events;
      return events ? `${minute} ${events.map(({ status, key }) => `${status} ${key.name}`).join()}` : [];
    }).flat();
  }

  test.each<[string, (minute: number) => ScheduleHealth, string[]]>([
    ['one failure of a frequent job', (minute) => (minute < 5 ? failing('a', -5) : row('Succeeded')), []],
    ['a lasting failure of a frequent job', () => failing('a', -5), ['10 firing a']],
    ['a nightly job', () => failing('a', -1440), ['0 firing a']],
    ['an invalid schedule', () => failing('a', -1, 'Invalid'), ['0 firing a']],
    ['intermittent failures', (minute) => failing('a', minute - 2, 'FailingIntermittently'), []],
    ['a check that fails while backups succeed', (minute) => failing('a', minute), ['15 firing a']],
    ['alert-after: 1h', () => failing('a', -5, 'RunFailed', '1h'), ['55 firing a']],
    ['alert-after: 0s', () => failing('a', -5, 'RunFailed', '0s'), ['0 firing a']],
    ['an invalid alert-after', () => failing('a', -5, 'RunFailed', 'soon'), ['10 firing a']],
    [
      'another problem while the alert is open',
      (minute) => failing('a', -1440, minute < 70 ? 'RunFailed' : 'AnchorInFuture'),
      ['0 firing a', '70 firing a'],
    ],
    [
      'a lasting failure after a success while the alert is open',
      (minute) => {
        if (minute >= 70) return failing('a', 65);
        return minute < 10 ? failing('a', -1440) : failing('a', minute, 'FailingIntermittently');
      },
      ['0 firing a', '80 firing a'],
    ],
  ])('%s gives the expected messages', (_, rowAt, expected) => {
    expect(messages(120, (minute) => [rowAt(minute)])).toEqual(expected);
  });

  test('of six jobs that fail one by one, three alert at once, and their recoveries are collected', () => {
    const rowsAt = (minute: number) =>
      [...'abcdef'].map((name, index) =>
        minute >= index && minute < 60 + 10 * index ? failing(name, -1440) : row('Succeeded', { name }),
      );
    expect(messages(120, rowsAt)).toEqual([
      '0 firing a',
      '1 firing b',
      '2 firing c',
      '18 firing d,firing e,firing f',
      '90 recovered a,recovered b,recovered c,recovered d',
      '110 recovered e,recovered f',
    ]);
  });
});

test("the end of a deleted schedule's alert has the labels of its start", () => {
  const tick = sink(ALERTMANAGER, undefined, { labelKeys: ['team', 'absent'] });
  const events = [tick(0, [row('RunFailed')]), tick(1, [])].flatMap(({ message }) => message.events);
  expect(events.map(({ status, labels }) => [status, labels])).toEqual([
    ['firing', { team: 'ours' }],
    ['deleted', { team: 'ours' }],
  ]);
});

describe('a chat', () => {
  const CHAT = { ...WEBHOOK, isChat: true };
  const at = (minute: number) => instant(START + minute * 60);
  const running = (reason: string, minute: number) => ({ ...row(reason), activeRun: { since: at(minute) } });
  const namesIn = ({ message }) => message?.events.map(({ status, key }) => `${status} ${key.name}`) ?? [];

  test.each([
    ['a failure', ['reminder a'], row('RunFailed')],
    ['intermittent failures', [], row('FailingIntermittently')],
    ['a failure and an active run', [], running('RunFailed', 1439)],
    ['a stuck run', ['reminder a'], running('RunTooLong', 1300)],
    ['a failure and a leftover run', ['reminder a'], { ...running('RunFailed', -90), lastSuccess: at(-60) }],
    ['a loss and an active run', ['reminder a'], running('DataLoss', 1439)],
  ])('after a day of %s gets %j, and a webhook gets a reminder', (_title, expected, current) => {
    const [chat, webhook] = [sink(CHAT), sink()];
    for (const tick of [chat, webhook]) tick(0, [row(current.reason)]);
    expect(namesIn(chat(1440, [current]))).toEqual(expected);
    expect(namesIn(webhook(1440, [current]))).toEqual(['reminder a']);
  });

  test.each([
    ['fails', row('RunFailed')],
    ['is stuck', running('RunTooLong', 1439)],
    ['is followed at once by another', running('RunFailed', 1449)],
  ])('gets a held reminder once when the run %s, and the other reminders on time', (_title, later) => {
    const tick = sink(CHAT);
    const other = row('Invalid', { name: 'b' });
    tick(0, [row('RunFailed'), other]);
    expect(namesIn(tick(1440, [running('RunFailed', 1439), other]))).toEqual(['reminder b']);
    expect(namesIn(tick(1441, [running('RunFailed', 1439), other]))).toEqual([]);
    expect(namesIn(tick(1450, [later, other]))).toEqual(['reminder a']);
    expect(namesIn(tick(1451, [later, other]))).toEqual([]);
  });

  test.each([
    ['a stuck run', 40, row('RunTooLong')],
    ['a late restore test', 40, row('VerificationOverdue')],
    ['an invalid schedule', 0, row('Invalid')],
    ['a lost Backup', 0, row('BackupLost')],
    ['a stuck run with a loss of data', 0, { ...row('RunTooLong'), latestLoss: at(-60) }],
  ])('with a gap before every tick hears of %s after %i minutes', (_title, expected, current) => {
    const settings = { alertAfter: 35 * 60, resumedAt: at(0) };
    const tick = sink(CHAT, 100_000, settings);
    const minutes = [0, 20, 40, 60].filter((minute) => {
      settings.resumedAt = at(minute);
      return tick(minute, [current]).message;
    });
    expect(minutes).toEqual([expected]);
  });

  const silent = (reason: string) => ({ ...row(reason), cause: undefined });
  const afterFailure = { ...row('RunTooLong'), consecutiveFailures: 1 };

  test.each([
    ['no cause, and then fails', [0, 2], silent('RunTooLong'), row('RunFailed')],
    ['no cause, and then fails while the next run is stuck', [0, 2], silent('RunTooLong'), afterFailure],
    ['no cause, and then retries', [0], silent('RunTooLong'), row('RunTooLong')],
    ['no cause, and then fails without one', [0], silent('RunTooLong'), silent('RunFailed')],
    [
      'failed without a cause, and then shows that of the next run',
      [0],
      silent('RunFailed'),
      row('RunFailed'),
    ],
    ['a cause, and then fails', [0], row('RunTooLong'), row('RunFailed')],
  ])('hears of a run that has %s in the minutes %j, and a webhook once', (_title, minutes, first, later) => {
    const heard = [sink(CHAT), sink()].map((tick) =>
      [0, 1, 2, 3, 90].filter((minute) => tick(minute, [minute < 2 ? first : later]).message),
    );
    expect(heard).toEqual([minutes, [0]]);
  });

  test.each([
    ['still fails', [10], row('RunFailed')],
    ['is stuck', [10], running('RunTooLong', -300)],
    ['fails intermittently', [10], row('FailingIntermittently')],
    ['has recovered', [], row('Succeeded')],
    ['has never succeeded, and whose next run hangs', [400], running('RunFailed', 10)],
  ])('hears of a job that %s after its mute in the minutes %j', (_title, expected, current) => {
    const tick = sink({ ...CHAT, remindSeconds: Infinity }, undefined, { continuesAfterMute: true });
    tick(0, [row('RunFailed')]);
    expect(namesIn(tick(1, ROWS['mutedTo10']))).toEqual(['muted a']);
    const heard = [10, 11, 90, 400, 3000].filter((minute) => tick(minute, [current]).message);
    expect(heard).toEqual(expected);
  });

  test('hears with a recovery which alerts stay open, but not with a new alert', () => {
    const tick = sink(CHAT);
    const [a, b] = ['a', 'b'].map((name) => row('RunFailed', { name }));
    tick(0, [a]);
    expect(tick(1, [a, b]).message.stillOpen).toBeUndefined();
    tick(2, [row('Succeeded'), b]);
    const { message } = tick(40, [row('Succeeded'), b]);
    expect(message).toMatchObject({ events: [{ status: 'recovered' }], stillOpen: [b.key] });
  });

  test('hears of a long pause, and other sinks do not', () => {
    const paused = { ...row('Suspended'), longPause: { since: at(-20_000), isSuspended: true } };
    const messages = [CHAT, WEBHOOK, ALERTMANAGER].map((policy) => namesIn(sink(policy)(0, [paused])));
    expect(messages).toEqual([['firing a'], [], []]);
  });
});

describe('gaps in the ticks', () => {
  const [HOUR, DAY] = [60, 1440];
  const CHAT = { ...WEBHOOK, isChat: true };

  /** Returns a function that runs a tick after some minutes without one, and returns the hours that the sink hears of. */
  function ticksOf(policy = CHAT) {
    const settings = { gaps: [] };
    const tick = sink(policy, undefined, settings);
    return (minute: number, missed = 0, options = {}) => {
      const now = instant(START + minute * 60);
      settings.gaps = withGaps(lagOf(instant(now - (missed + 1) * 60), now), settings.gaps, now).gaps;
      return tick(minute, [], options).message?.gaps.map(({ from, to }) => (to - from) / 3600) ?? [];
    };
  }

  test('a chat hears of a gap once, and a webhook and Alertmanager never', () => {
    const heard = [CHAT, WEBHOOK, ALERTMANAGER]
      .map(ticksOf)
      .map((tick) => [tick(0, 3 * HOUR), tick(1), tick(30)]);
    expect(heard).toEqual([
      [[3], [], []],
      [[], [], []],
      [[], [], []],
    ]);
  });

  test('a chat that has failed since the gap hears of it a day later, and a new chat does not', () => {
    const now = instant(START + 86_400);
    const gaps = [{ from: START - 7200, to: START }];
    const view = { now, gaps, observations: new Map(), bytes: 1000, alertAfter: 0 };
    expect(planOutbox({ alerts: [], failingSince: START }, view, CHAT, true).message.gaps).toEqual(gaps);
    expect(planOutbox({ alerts: [] }, view, CHAT, true).message).toBeUndefined();
  });

  test.each([
    ['nights', [12], () => 12],
    ['weekends', [60], (weekday) => (weekday === 0 ? 60 : 0)],
    ['nights and weekends', [12, 60], (weekday) => [60, 12, 12, 12, 12, 0, 0][weekday]],
  ])('twelve weeks with stops on %s report gaps of %j hours', (_title, expected, hoursOf) => {
    const tick = ticksOf();
    const days = Array.from({ length: 84 }, (_, index) => index + 1);
    // The nodes return up to 40 minutes late.
    const heard = days.flatMap((day) =>
      tick(day * DAY + 7 * HOUR + ((day * 17) % 40), hoursOf(day % 7) * HOUR),
    );
    expect(heard).toEqual(expected);
  });

  test('a cluster that stops every night hears of 60 hours that end at the usual time, and of a stop at noon', () => {
    const tick = ticksOf();
    for (const day of [1, 2, 3]) tick(day * DAY, 12 * HOUR);
    expect([tick(6 * DAY, 60 * HOUR), tick(6 * DAY + 5 * HOUR, HOUR), tick(7 * DAY, 12 * HOUR)]).toEqual([
      [60],
      [1],
      [],
    ]);
  });
});
