import { expect, test } from 'vitest';
import { nextSlotsText } from '#cli/output/explain/explanation/next-text.ts';
import { forecastSchedules } from '#core/forecast/forecast.ts';
import { toForecastDocument } from '#core/forecast/forecast-document.ts';
import type { KubeObject } from '#core/object/object.ts';
import { DEFAULT_TEXT } from '#render/text/palette.ts';
import { at, cronJobNamed, policy, tick } from '#test/support/given-tick.ts';

function next(
  now: string,
  objects: readonly KubeObject[],
  count: number,
  settings: Parameters<typeof tick>[2] = {},
): string {
  return nextSlotsText(forecastSchedules(tick(now, objects, settings), { count }), at(now), DEFAULT_TEXT);
}

test('next lists the slots of all schedules by time, in UTC and local time', () => {
  const given = [
    cronJobNamed('dump', { timeZone: 'America/New_York', schedule: '0 22 * * *' }),
    policy('busy', { schedule: '*/30 * * * *' }),
    cronJobNamed('off', { suspend: true, schedule: '15 3 * * *' }),
  ];
  expect(next('2026-11-29T02:40:00Z', given, 2)).toBe(
    `UTC                   LOCAL                                         IN         OBJECT                        NOTE
Sun 2026-11-29 03:00  -                                             in 20 min  EtcdDefragPolicy harbor/busy
Sun 2026-11-29 03:00  Sat 2026-11-28 22:00 -05:00 America/New_York  in 20 min  CronJob harbor/dump
Sun 2026-11-29 03:15  -                                             in 35 min  CronJob harbor/off            suspended
Sun 2026-11-29 03:30  -                                             in 50 min  EtcdDefragPolicy harbor/busy
Mon 2026-11-30 03:00  Sun 2026-11-29 22:00 -05:00 America/New_York  in 1 d     CronJob harbor/dump
Mon 2026-11-30 03:15  -                                             in 1 d     CronJob harbor/off            suspended
`,
  );
});

test('next marks observed schedules only in JSON', () => {
  const now = '2026-11-29T02:40:00Z';
  const given = [
    cronJobNamed('dump', {}),
    cronJobNamed('off', { suspend: true }),
    policy('ours', { schedule: '0 4 * * *' }),
  ];
  const notes = next(now, given, 1, { writers: {} })
    .split('\n')
    .slice(1, -1)
    .map((line) => line.replace(/.* (?:CronJob|EtcdDefragPolicy) harbor\//, '').replace(/ +/, ' '));
  expect(notes).toEqual(['dump', 'off suspended', 'ours']);
  const { schedules } = toForecastDocument(
    forecastSchedules(tick(now, given, { writers: {} }), { count: 1 }),
    at(now),
  );
  expect(schedules.map(({ name, observed }) => `${name} ${observed}`)).toEqual([
    'dump true',
    'off true',
    'ours false',
  ]);
});

test('next adds a note to both slots of a repeated local time', () => {
  const given = [cronJobNamed('dst', { timeZone: 'Europe/Berlin', schedule: '30 2 * * *' })];
  const lines = next('2026-10-24T12:00:00Z', given, 3).split('\n');
  const note =
    '2026-10-25T02:30 occurs twice in Europe/Berlin: slots at 2026-10-25T00:30:00Z and 2026-10-25T01:30:00Z';
  expect(lines.map((line) => line.includes(note))).toEqual([false, true, true, false, false]);
});

test('next names schedules without a next slot, with the reason', () => {
  const given = [policy('bad', { schedule: '61 * * * *' }), policy('never', { schedule: '0 0 30 2 *' })];
  expect(
    next('2026-11-29T02:40:00Z', given, 2),
  ).toBe(`No next slot for EtcdDefragPolicy harbor/bad: minute \`61\` is invalid.
No next slot for EtcdDefragPolicy harbor/never: the schedule never fires.
`);
});

test('next says "none within this time" if the window has no slots', () => {
  const now = at('2026-11-29T02:40:00Z');
  const given = tick('2026-11-29T02:40:00Z', [policy('nightly', {})]);
  const upTo = at('2026-11-29T02:50:00Z');
  expect(nextSlotsText(forecastSchedules(given, { count: 9, upTo }), now, DEFAULT_TEXT)).toBe(
    'No next slot for EtcdDefragPolicy harbor/nightly: none within this time.\n',
  );
});

test('the JSON of next has the slots, and a null timeZone for an invalid schedule', () => {
  const now = '2026-11-29T02:40:00Z';
  const given = [
    cronJobNamed('dump', { timeZone: 'Asia/Kathmandu' }),
    policy('bad', { schedule: '61 * * * *' }),
  ];
  expect(toForecastDocument(forecastSchedules(tick(now, given), { count: 1 }), at(now))).toEqual({
    formatVersion: 1,
    now,
    schedules: [
      {
        apiVersion: 'etcd-operator.cozystack.io/v1alpha2',
        kind: 'EtcdDefragPolicy',
        namespace: 'harbor',
        name: 'bad',
        timeZone: null,
        suspended: false,
        observed: false,
        slots: [],
        why: 'minute `61` is invalid',
      },
      {
        apiVersion: 'batch/v1',
        kind: 'CronJob',
        namespace: 'harbor',
        name: 'dump',
        timeZone: 'Asia/Kathmandu',
        suspended: false,
        observed: false,
        slots: [{ slot: '2026-11-29T21:15:00Z', local: '2026-11-30T03:00:00+05:45', offset: 20_700 }],
      },
    ],
  });
});

test('next escapes control characters in names and expressions', () => {
  expect(
    next('2026-11-29T02:40:00Z', [policy('a\u001b[2J', {}), policy('b\nc', { schedule: 'x\ry' })], 1),
  ).not.toMatch(/[\p{Cf}]|(?!\n)\p{Cc}/u);
});

test('next lists all 144,000 slots of 100 every-minute schedules over a day', () => {
  const now = '2026-11-29T02:40:00Z';
  const given = tick(
    now,
    [...Array(100).keys()].map((index) => policy(`p${index}`, { schedule: '* * * * *' })),
  );
  const forecasts = forecastSchedules(given, { count: 10_080, upTo: at('2026-11-30T02:40:00Z') });
  expect(nextSlotsText(forecasts, at(now), DEFAULT_TEXT).split('\n')).toHaveLength(1 + 100 * 1440 + 1);
});
