import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { fromJSONSchema } from 'zod';
import { instant } from '#core/time/instant.ts';
import { ENDINGS } from '#health/notify/alerts.ts';
import type { AlertEvent } from '#health/notify/event.ts';
import { alertmanagerRequest } from '#health/render/notify/alertmanager.ts';
import { ntfyRequest, slackRequest } from '#health/render/notify/chat.ts';
import { type Notification, webhookRequest } from '#health/render/notify/notification.ts';
import { parseCause } from '#kubernetes/pods/parse-cause.ts';

const NOW = instant(Date.parse('2026-11-29T03:10:00Z') / 1000);
const URL = 'http://sink.example/path';
const FIRING: AlertEvent = {
  status: 'firing',
  key: { group: 'batch', kind: 'CronJob', namespace: 'shop', name: 'dump' },
  health: 'failing',
  reason: 'RunFailed',
  message: 'the last run failed',
  cause: 'container main exited with 1',
  logs: 'kubectl logs -n shop dump-29932020-x7k2p',
  since: instant(NOW - 600),
  flapping: false,
  missed: false,
};
const ended = (status: AlertEvent['status'], missed = false): AlertEvent => ({
  ...FIRING,
  ...{ status, missed, endedAt: NOW, message: undefined, cause: undefined, logs: undefined },
});
const withOwnCauses = (length: number, event: AlertEvent) =>
  Array.from({ length }, (_, index) => ({
    ...event,
    cause: `error e${index.toString(36)}`,
  }));
const of = (events: readonly AlertEvent[], more = {}): Notification => ({
  ...{ now: NOW, cluster: 'prod', untracked: 0, wasTruncated: false },
  events: events.map((event) => ({ ...event, cause: parseCause(event.cause) })),
  ...more,
});
const slackText = (notification: Notification) =>
  JSON.parse(String(slackRequest(notification, URL).body)).text;
const alerts = (notification: Notification) =>
  JSON.parse(String(alertmanagerRequest(notification, URL, NOW * 1000).body));

test('the Slack message matches the example in the docs', () => {
  const cause = `BackoffLimitExceeded: ${FIRING.cause}: permission denied for table orders`;
  const text = slackText(
    of([
      { ...ended('recovered'), key: { ...FIRING.key, name: 'report' } },
      { ...FIRING, cause },
    ]),
  );
  expect(readFileSync('docs/guides/notifications.md', 'utf8')).toContain(`\`\`\`text\n${text}\n\`\`\``);
});

test.each(ENDINGS)('a Slack message says "recovered" only for a recovery (status: %s)', (status) => {
  expect(slackText(of([ended(status)])).includes('recovered')).toBe(status === 'recovered');
});

test.each([
  [1, '1 other alert stays open', /^Still open: `CronJob shop\/job-0`$/],
  [900, '900 other alerts stay open', /^Still open: `CronJob shop\/job-0`, .*`, and 88\d more$/],
])('a recovery counts %i alerts that stay open, and names the first', (length, count, names) => {
  const stillOpen = Array.from({ length }, (_, index) => ({ ...FIRING.key, name: `job-${index}` }));
  const [title, , last] = slackText(of([ended('recovered')], { stillOpen })).split('\n');
  expect([title, last]).toEqual([
    expect.stringContaining(`recovered, ${count}`),
    expect.stringMatching(names),
  ]);
});

test('schedules with one cause are one entry, whatever their containers, pods and ports', () => {
  const failed = (name: string, cause: string) => ({ ...FIRING, key: { ...FIRING.key, name }, cause });
  const events = [
    failed('a', 'container a exited with 1: 10.0.0.7:40112->10.96.0.5:5432 refused a-29932020-x7k2p'),
    failed('c', 'container c exited with 137'),
    failed('b', 'container b exited with 1: 10.0.0.8:51873->10.96.0.5:5432 refused b-29932025-q2m8z'),
    failed('d', 'container d exited with 1'),
    ...['e', 'f'].map((name) => ({ ...ended('recovered'), key: { ...FIRING.key, name } })),
  ];
  expect(slackText(of(events)).match(/^\S.*/gmu).slice(1)).toEqual([
    '🔴 2 schedules are failing: `CronJob shop/a`, `CronJob shop/b`',
    '🔴 `CronJob shop/c` is failing: `container c exited with 137`',
    '🔴 `CronJob shop/d` is failing: `container d exited with 1`',
    '✅ 2 schedules recovered after alerts of 10 min: `CronJob shop/e`, `CronJob shop/f`',
  ]);
  expect(slackText(of(events))).toContain('Cause: `…-&gt;10.96.0.5:5432 refused …`');
});

describe('jobs that fail together', () => {
  const jobs = (length: number, cause = FIRING.cause) =>
    Array.from({ length }, (_, index) => {
      const name = `job-${index}`;
      return { ...FIRING, key: { ...FIRING.key, name }, cause, logs: `kubectl logs -n shop ${name}-x7k2p` };
    });

  test.each([2, 10, 14])(
    '%i with only an exit code have no common cause, and each has its log command',
    (count) => {
      const text = slackText(of(jobs(count)));
      expect(text).not.toContain('Cause:');
      for (const { logs } of jobs(count)) expect(text).toContain(logs);
    },
  );

  test('one with only an exit code also gets a log command that outlasts its pod', () => {
    expect(slackText(of(jobs(1)))).toContain('Latest log: `minutehand logs cronjob/job-0 -n shop`');
  });

  test('three with one error are one entry, with the log command of each', () => {
    const text = slackText(of(jobs(3, 'container main exited with 1: no route to db')));
    expect(text).toMatch(
      /3 schedules are failing: .*\n +Cause: `no route to db`(\n +Log: .*){3}(\n +Rerun: .*){3}$/,
    );
  });

  const entries = (events: readonly AlertEvent[]) => slackText(of(events)).match(/^\S.*/gmu).slice(1);
  const differing = (...changes: object[]) =>
    jobs(changes.length, 'container main exited with 1: no route').map((job, index) => ({
      ...job,
      ...changes[index],
    }));

  test.each([
    [
      'servers',
      ...['10.96.4.17:5432', '10.96.9.20:6379'].map((to) => ({ cause: `dial tcp ${to}: refused` })),
    ],
    [
      'images',
      ...['a:1', 'b:1'].map((image) => ({ cause: `ImagePullBackOff: Back-off pulling image "${image}"` })),
    ],
    ['notes', { note: 'https://wiki.example/a' }, { note: 'https://wiki.example/b' }],
  ])('two with different %s get an entry each', (_name, first, second) => {
    expect(entries(differing(first, second))).toHaveLength(2);
  });

  test('an entry has no duration and no flapping that holds only for one of them', () => {
    const stuck = (message: string) => ({ reason: 'RunTooLong', cause: undefined, message });
    const text = slackText(
      of(
        differing(
          { ...stuck('unfinished for 2 h; wait'), flapping: true },
          stuck('unfinished for 3 h 5 min; wait'),
        ),
      ),
    );
    expect(text).toContain('Cause: `unfinished for …; wait`');
    expect(text).not.toContain('flapping');
  });

  test('120 with one error and their own notes are one entry', () => {
    const events = differing(...Array.from({ length: 120 }, (_, index) => ({ note: `ask team ${index}` })));
    expect(slackText(of(events))).toMatch(
      /120 schedules are failing.*Note for `CronJob shop\/job-0`: `ask team 0`/s,
    );
  });

  test('60 with their own errors are one message, which names or counts each', () => {
    const words = Array.from(
      { length: 60 },
      (_, index) => `${'abcdefghij'[index % 10]}-${'uvwxyz'[index % 6]}-${'klmnop'[Math.floor(index / 10)]}`,
    );
    const text = slackText(of(differing(...words.map((word) => ({ cause: `no database ${word}` })))));
    const named = new Set(text.match(/shop\/job-\d+/g)).size;
    const counted = Number(/(\d+) more are not shown/.exec(text)?.[1] ?? 0);
    expect([named + counted, named > 30, text.includes('no database a-u-k')]).toEqual([60, true, true]);
  });

  test('four get one command to rerun any of them', () => {
    expect(slackText(of(jobs(4, 'no route')))).toContain('Rerun: `minutehand run cronjob/NAME -n shop`');
  });

  test.each([FIRING.cause, 'container main exited with 1: no route to db'])(
    '200 with "%s" get one command for any log',
    (cause) => {
      expect(slackText(of(jobs(200, cause)))).toContain('Logs: `minutehand logs cronjob/NAME -n shop`');
    },
  );
});

test.each([
  ['a recovery', [{}], 'recovered; its alert (failing, RunFailed) lasted 2 h, from 2026-11-29T01:10:00Z'],
  ['a recovery after a calm hour of a flapping job', [{ flapping: true }], 'lasted 1 h, from'],
  ['two recoveries', [{}, { since: NOW - 2700 }], '2 schedules recovered after alerts of 45 min to 2 h'],
])('%s says how long the failure lasted', (_title, changes, expected) => {
  const events = changes.map((change) => ({ ...ended('recovered'), since: NOW - 7200, ...change }));
  expect(slackText(of(events))).toContain(expected);
});

test.each([
  ['an alert', of([FIRING]), '🔴', 'warning'],
  ['a recovery', of([ended('recovered')]), '✅', 'white_check_mark'],
  ['a deletion', of([ended('deleted')]), '➖', undefined],
  ['a gap in the ticks', of([], { gaps: [{ from: NOW - 7200, to: NOW }] }), '⚠️', 'warning'],
])(
  '%s has its own mark in Slack and ntfy, and none in the summary of a webhook',
  (_title, message, mark, tag) => {
    expect(slackText(message).split(' ')[0]).toBe(mark);
    expect(ntfyRequest(message, URL).headers.Tags).toBe(tag);
    expect(JSON.parse(webhookRequest(message, URL).body).summary).toMatch(/^Minutehand[ -~]+$/);
  },
);

test("Alertmanager gets a schedule's chosen labels, which cannot replace those that identify it", () => {
  const labels = {
    team: 'shop',
    severity: 'page',
    name: 'other',
    'app.kubernetes.io/part-of': 'till',
    empty: '',
  };
  expect(alerts(of([{ ...FIRING, labels }]))[0].labels).toEqual({
    ...alerts(of([FIRING]))[0].labels,
    team: 'shop',
    severity: 'page',
    label_name: 'other',
    app_kubernetes_io_part_of: 'till',
  });
});

test('500 long events fit into one message, which counts them all', () => {
  const events = Array(500).fill({ ...FIRING, cause: '語<'.repeat(500) });
  const notification = of(events, { untracked: 9500 });
  const { body, headers } = ntfyRequest(notification, URL);
  expect(Buffer.byteLength(body)).toBeLessThan(4096);
  expect(body).toMatch(/^500 schedules are failing.*4\d\d more are not shown/s);
  expect(headers).toMatchObject({
    Title: 'Minutehand (prod): 500 schedules unhealthy, 9,500 unhealthy and not tracked',
    Priority: 'high',
  });
  expect(slackText(notification).length).toBeLessThan(4000);
});

test.each([slackRequest, ntfyRequest, webhookRequest, alertmanagerRequest])(
  '%o masks secrets and neutralizes mentions and links',
  (request) => {
    const cause =
      '@channel <!here> <@U1> <https://a.example|b> postgres://app:hunter2secret@db \x1b[31m\nnext';
    const body = String(request(of([{ ...FIRING, cause, message: cause }]), URL, 0).body);
    expect(body).toContain('channel');
    expect(body).not.toMatch(/@channel|<[!@h]|hunter2|\\u001b/);
    expect(body).not.toContain('\x1b');
  },
);

test('text cannot leave its code span in Slack', () => {
  expect(slackText(of([{ ...FIRING, cause: '` *a* & <b>' }]))).toContain(
    "failing: `' *a* &amp; &lt;b&gt;`\n",
  );
});

test('the webhook body follows its schema', () => {
  const schema = fromJSONSchema(JSON.parse(readFileSync('examples/notification.schema.json', 'utf8')));
  const bodies = [
    of([FIRING, ...ENDINGS.map((one) => ended(one))], { shard: { index: 0, count: 2 } }),
    of([], { isTest: true }),
  ];
  for (const one of bodies)
    expect(schema.safeParse(JSON.parse(String(webhookRequest(one, URL).body))).error).toBeUndefined();
});

describe('Alertmanager', () => {
  test.each([
    ['http://am:9093', 'http://am:9093/api/v2/alerts'],
    ['http://u:p@am/prefix/?a=b', 'http://u:p@am/prefix/api/v2/alerts?a=b'],
    ['http://am/api/v2/alerts/', 'http://am/api/v2/alerts'],
  ])('alerts for the URL %s are posted to %s', (base, url) =>
    expect(alertmanagerRequest(of([]), base, 0).url).toBe(url),
  );

  test('gets the same labels for every reason, and an end time of now only for an alert that it has seen', () => {
    const sent = alerts(
      of([
        FIRING,
        { ...FIRING, health: 'stuck', reason: 'RunPending' },
        ended('muted', true),
        ended('muted'),
      ]),
    );
    expect(new Set(sent.map(({ labels }: { labels: object }) => JSON.stringify(labels))).size).toBe(1);
    expect(sent.map(({ endsAt }: { endsAt: string }) => endsAt.slice(11, 16))).toEqual([
      '04:10',
      '04:10',
      '04:10',
      '03:10',
    ]);
  });

  test.each([
    [{ untracked: 5 }, '2026-11-29T04:10:00Z'],
    [{ wasTruncated: true }, '2026-11-29T03:10:00Z'],
  ])('gets one alert for the untracked schedules: %j', (more, endsAt) => {
    expect(alerts(of([], more))).toMatchObject([
      { labels: { alertname: 'MinutehandAlertsTruncated' }, endsAt },
    ]);
  });
});

test('a long cause keeps its container and the last line of its log', () => {
  const cause = `container main exited with 1: ${'dumping a table '.repeat(80)}No space left on device`;
  expect(slackText(of([{ ...FIRING, cause }]))).toMatch(/….*No space left on device`\n.*container main/s);
});

test.each([
  ['https://discord.com/api/webhooks/1/token/slack', 2000, ['text', 'unfurl_links', 'unfurl_media']],
  ['https://chat.googleapis.com/v1/spaces/A/messages?key=k', 2000, ['text']],
  ['https://hooks.slack.com/services/T0/B0/x', 4000, ['text', 'unfurl_links', 'unfurl_media']],
])('a wide outage sent to %s has at most %i characters and the fields %j', (url, limit, fields) => {
  const events = withOwnCauses(5000, { ...FIRING, logs: undefined });
  const body = JSON.parse(String(slackRequest(of(events, { untracked: 100_000 }), url).body));
  expect(Object.keys(body)).toEqual(fields);
  expect(body.text.length).toBeLessThanOrEqual(limit);
  expect(body.text.length).toBeGreaterThan(limit * 0.75);
});

test('an event that is too long for a chat message is still named, and does not hide the next one', () => {
  const long = { ...FIRING, message: '&'.repeat(300), cause: '&'.repeat(300) };
  expect(slackText(of([long, FIRING]))).toMatch(/shop\/dump` is failing.*container main exited/s);
});

describe("the end of a container's log", () => {
  const withLog = (...lines: string[]): AlertEvent => ({ ...FIRING, logTail: { id: '', lines } });

  test.each([slackRequest, ntfyRequest, webhookRequest, alertmanagerRequest])(
    'is masked, and mentions nobody, in %o',
    (request) => {
      const event = withLog('password=hunter2 <!channel> @here \u001b[2J', 'disk full');
      const body = String(request(of([event]), URL, NOW * 1000).body);
      expect(body).toContain('disk full');
      expect(body).not.toMatch(/hunter2|<!channel|@here|u001b/);
    },
  );

  test('stays inside a code span in Slack', () => {
    expect(slackText(of([withLog('disk full', '` *bold* <b>')]))).toContain(
      "disk full`\n    | `' *bold* &lt;b&gt;`\n",
    );
  });

  test('follows the reason OOMKilled, which the log cannot show', () => {
    const event = { ...withLog('copying'), cause: 'container main exited with 137 (OOMKilled)' };
    expect(slackText(of([event]))).toContain(`is failing: \`${event.cause}\`\n    | \`copying`);
  });

  test('of twelve failed jobs fits into one message, directly after each name', () => {
    const events = [...'abcdefghijkl'].map((table) => withLog(`permission denied for table ${table}`));
    expect(slackText(of(events)).match(/is failing: `permission denied/g)).toHaveLength(12);
  });

  test('displaces no alert from a chat message, and gives each one line first', () => {
    const text = slackText(of(withOwnCauses(8, withLog('disk full', 'a '.repeat(120)))));
    expect(text.match(/disk full/g)).toHaveLength(8);
    expect(text.length).toBeLessThan(2000);
  });
});

test('the message that replaces a rejected one has the name, and no text from the run', () => {
  expect(slackText(of([FIRING], { isBrief: true }))).toMatch(/\n`CronJob shop\/dump` is failing$/);
});

describe('the commands in an alert', () => {
  const RERUN = 'minutehand run cronjob/dump -n shop';
  const velero = { group: 'velero.io', kind: 'Schedule', namespace: 'velero', name: 'all' };

  test.each([
    ['a failed run', {}, [RERUN]],
    ['a reminder', { status: 'reminder' }, [RERUN, 'minutehand mute cronjob/dump -n shop --for 7d']],
    ['a stuck run', { reason: 'RunTooLong' }, []],
    ['a recovery', ended('recovered'), []],
    [
      "a reminder of another operator's schedule",
      { status: 'reminder', key: velero },
      ['minutehand mute schedule.velero.io/all -n velero --for 7d'],
    ],
  ])('%s has %j', (_name, change, commands) => {
    expect(slackText(of([{ ...FIRING, ...change }])).match(/minutehand (run|mute)[^`]+/g) ?? []).toEqual(
      commands,
    );
  });

  test.each([webhookRequest, alertmanagerRequest])('%o has the rerun too', (request) => {
    expect(request(of([FIRING]), URL, 0).body).toContain(`"rerun":"${RERUN}"`);
  });

  test.each([
    ['the last run failed', undefined],
    ['the last 3 runs failed', 'the last 3 runs failed'],
  ])('the message %j becomes the detail %j', (message, detail) => {
    expect(/Detail: `(.*)`/.exec(slackText(of([{ ...FIRING, message }])))?.[1]).toBe(detail);
  });

  test.each([slackRequest, webhookRequest, alertmanagerRequest])(
    '%o says that a log will not last',
    (request) => {
      const body = (isLogShortLived: boolean) => request(of([{ ...FIRING, isLogShortLived }]), URL, 0).body;
      expect(body(true)).toContain('the log is deleted when the Job runs out of retries');
      expect(body(false)).not.toContain('OnFailure');
    },
  );
});
