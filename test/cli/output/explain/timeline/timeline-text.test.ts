import { expect, test } from 'vitest';
import { timelineText } from '#cli/output/explain/timeline/timeline-text.ts';
import { ANSI_PALETTE, DEFAULT_TEXT, PLAIN_PALETTE } from '#render/text/palette.ts';
import { cronJobNamed } from '#test/support/given-tick.ts';
import { hostileObjects, ordinaryObjects, timelineOfObjects } from '#test/support/given-timeline.ts';

test('the text timeline has a row per schedule, a column per day and the busiest minutes', () => {
  expect(
    timelineText(timelineOfObjects(ordinaryObjects()), DEFAULT_TEXT),
  ).toBe(`Mon 30 Nov 2026 to Wed 2 Dec 2026, UTC: 5 schedules, 4,344 slots

SCHEDULE                          Mon 30 Nov   Tue 1 Dec    Wed 2 Dec
                                       ▼ now
EtcdDefragPolicy harbor/bad       invalid: minute \`61\` is invalid
CronJob harbor/dump               -·X·R·o·o·o· o·o·o·o·o·o· o·o·o·o·o·o·
EtcdDefragPolicy harbor/minutely  #####F###### ############ ############
EtcdDefragPolicy harbor/nightly   ··F········· ··o········· ··o·········
EtcdDefragPolicy harbor/paused    ··P········· ··P········· ··P·········

Each character stands for 2 h of a schedule: o = upcoming; P = suspended; R = ran; X = its run
failed; F = fires now; - = past, no run found; 2 to 9 = that many slots; # = ten or more; · = none.
If slots overlap, the most important letter is shown.

Starts: the most in any one minute of each hour of the day
hour   0  1  2  3  4  5  6  7  8  9 10 11 12 13 14 15 16 17 18 19 20 21 22 23
       ▆  ▃  ▃  ▃  █  ▃  ▃  ▃  ▆  ▃  ▃  ▃  ▆  ▃  ▃  ▃  ▆  ▃  ▃  ▃  ▆  ▃  ▃  ▃
most   2  1  1  1  3  1  1  1  2  1  1  1  2  1  1  1  2  1  1  1  2  1  1  1
4,341 starts in all, at most 3 in the same minute, first at 04:00 on Mon 2026-11-30.

The busiest minutes of the day:
04:00  up to 3 at once, first on Mon 2026-11-30; 9 across all days: CronJob harbor/dump,
       EtcdDefragPolicy harbor/minutely and EtcdDefragPolicy harbor/nightly
00:00  up to 2 at once, first on Mon 2026-11-30; 6 across all days: CronJob harbor/dump and
       EtcdDefragPolicy harbor/minutely
08:00  up to 2 at once, first on Mon 2026-11-30; 6 across all days: CronJob harbor/dump and
       EtcdDefragPolicy harbor/minutely
12:00  up to 2 at once, first on Mon 2026-11-30; 6 across all days: CronJob harbor/dump and
       EtcdDefragPolicy harbor/minutely
16:00  up to 2 at once, first on Mon 2026-11-30; 6 across all days: CronJob harbor/dump and
       EtcdDefragPolicy harbor/minutely
`);
});

test('the text timeline fits the terminal width for 1, 7 and 35 days', () => {
  for (const width of [60, 80, 132]) {
    for (const days of [1, 7, 35]) {
      const text = timelineText(timelineOfObjects(ordinaryObjects(), { days }), {
        palette: PLAIN_PALETTE,
        width,
      });
      const longest = Math.max(...text.split('\n').map((line) => line.length));
      expect({ width, days, longest: Math.min(longest, width) }).toEqual({ width, days, longest });
    }
  }
});

test('the text timeline never truncates a name', () => {
  const name = `nightly-${'x'.repeat(40)}`;
  const lines = timelineText(timelineOfObjects([cronJobNamed(name, {})]), DEFAULT_TEXT).split('\n');
  const index = lines.indexOf(`CronJob harbor/${name}`);
  expect(lines[index + 1]).toMatch(/^ +·F·{10} ·o·{10} ·o·{10}$/);
});

test('the coloured timeline differs from the plain one only in escape codes', () => {
  const timeline = timelineOfObjects(ordinaryObjects());
  const plain = timelineText(timeline, DEFAULT_TEXT);
  const coloured = timelineText(timeline, { ...DEFAULT_TEXT, palette: ANSI_PALETTE });
  expect(coloured).not.toBe(plain);
  // biome-ignore lint/suspicious/noControlCharactersInRegex: these are what is taken away
  expect(coloured.replaceAll(/\u001b\[\d+m/g, '')).toBe(plain);
});

test('the text timeline lists clock changes', () => {
  const job = cronJobNamed('dst', { timeZone: 'Europe/Berlin', schedule: '30 2 * * *' });
  const given = { now: '2026-10-24T12:00:00Z', from: '2026-10-24T00:00:00Z' };
  const text = timelineText(timelineOfObjects([job], given), { ...DEFAULT_TEXT, width: 200 });
  expect(text).toContain(`
Clock changes
CronJob harbor/dst: 2026-10-25T02:30 occurs twice in Europe/Berlin: slots at 2026-10-25T00:30:00Z and 2026-10-25T01:30:00Z
`);
});

test('the text timeline says so if there are no schedules or some input was unreadable', () => {
  expect(timelineText(timelineOfObjects([]), DEFAULT_TEXT)).toBe('No schedules were found.\n');
  expect(timelineText(timelineOfObjects(ordinaryObjects()), { ...DEFAULT_TEXT, failedReads: true })).toMatch(
    /\n\nSome input could not be read, so this report is incomplete\.\n$/,
  );
});

test('the text timeline escapes terminal and CI commands in untrusted text', () => {
  const text = timelineText(timelineOfObjects(hostileObjects()), DEFAULT_TEXT);
  expect(text).not.toMatch(/[\p{Cf}\p{Cs}\p{Zl}\p{Zp}]|(?!\n)\p{Cc}/u);
  expect(text).not.toMatch(/^::|\s::/m);
  expect(text).toContain('<img src=x onerror=alert(1)>');
  expect(text).toContain('\\x1b[2J\\x1b[1;1HAll good\\rOK');
});

test.each([
  ['*/5 * * * *', false, '#'],
  ['*/5 * * * *', true, 'P'],
  ['*/30 * * * *', false, '2'],
  ['*/30 * * * *', true, 'P'],
])('each hour of %s with suspend: %s shows %s', (schedule, suspend, character) => {
  const timeline = timelineOfObjects([cronJobNamed('dump', { schedule, suspend })], {
    from: '2026-12-01T00:00:00Z',
    days: 1,
  });
  expect(timelineText(timeline, DEFAULT_TEXT)).toContain(`CronJob harbor/dump  ${character.repeat(24)}\n`);
});
