import { expect, test } from 'vitest';
import { readAnyTime, readPastRangeEnd, readPastTime, resolveTimes } from '#cli/args/times.ts';
import { cronJob, list } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const NOW = '2027-03-10T16:00:00Z';

test.each([
  ['2027-03-09', '2027-03-09T00:00Z'],
  ['2027-03-09 18:30', '2027-03-09T18:30Z'],
  ['2027-03-09T18:30:05', '2027-03-09T18:30:05Z'],
  ['2027-03-09t18:30:05.9-02:00', '2027-03-09T20:30:05Z'],
  ['2027-03-09 18:30, 21 h 30 min ago', '2027-03-09T18:30Z'],
  ['Tue 2027-03-09 18:30 UTC', '2027-03-09T18:30Z'],
  ['Tue 2027-03-09 18:30 +01:00 Europe/Berlin (17:30 UTC)', '2027-03-09T17:30Z'],
  ['Tue 9 Mar 2027', '2027-03-09T00:00Z'],
  ['2027-03-28 2:30 Europe/Berlin', '2027-03-28T01:30Z'],
  ['2027-03-28 12:00 Europe/Berlin', '2027-03-28T10:00Z'],
  ['2027-10-31 02:30 Europe/Berlin', '2027-10-31T00:30Z'],
  ['2027-03-09 14:03:00.123456+01', '2027-03-09T13:03Z'],
  ['2027-03-09 14:03:00-03', '2027-03-09T17:03Z'],
  ['2027-03-09 14:03:00+05:30', '2027-03-09T08:33Z'],
  ['2027-03-09 14:03:00 +0100', '2027-03-09T13:03Z'],
  ['Tue Mar 9 14:03:00 2027 -0330', '2027-03-09T17:33Z'],
  ['Tue, 9 Mar 2027 14:03:00 +0100', '2027-03-09T13:03Z'],
  ['Tue Mar  9 14:03:00 UTC 2027', '2027-03-09T14:03Z'],
  ['2027-03-09 14:03 America/Lima', '2027-03-09T19:03Z'],
  ['1d2h', '2027-03-09T14:00Z'],
  ['5 h 12 min ago', '2027-03-10T10:48Z'],
  ['in 2h', '2027-03-10T18:00Z'],
  ['now', NOW],
])('the time %s means %s', (text, expected) => {
  const { flags } = resolveTimes({ before: readPastTime(text) }, () => Date.parse(NOW));
  expect(flags['before']).toBe(Date.parse(expected) / 1000);
});

test.each([
  ['2027-02-30', 'has a day that does not exist'],
  ['2027-03-09 14:60', 'has a time of day that does not exist'],
  ['2027-03-09 14:00+99', 'has an offset that does not exist'],
  ['2027-03-09-03', 'is not a time'],
  ['2027-03-09 2pm', 'use the 24-hour clock'],
  ['2027-03-09 14:00 Mars', 'unknown time zone'],
  ['20270309', 'is not a time'],
  ['9 Mrz 2027', 'has a day that does not exist'],
  ['in 2h ago', 'is not a time'],
  ['Mon 2027-03-09', '2027-03-09 is a Tue'],
  ['2027-03-09 6:30 PM', 'use the 24-hour clock'],
  ['9999w ago', 'is too long'],
  ['2h', 'use "2h ago" or "in 2h"'],
])('--now %s is rejected with "%s"', (text, message) => {
  expect(() => readAnyTime(text)).toThrow(message);
});

test.each([
  ['2027-03-10', 'Wed 2027-03-10 00:00 UTC'],
  ['20h', 'Tue 2027-03-09 20:00 UTC'],
  ['2027-03-09 18:30:00', 'Tue 2027-03-09 18:30 UTC'],
])('restore --before %s states %s and chooses the Backup of 9 March', async (time, stated) => {
  const line = `restore plan/jobs -f test/fixtures/restore/nightly-backups.yaml --now ${NOW} --dry-run=client -o json`;
  const { stdout, stderr } = await runMinutehand([
    ...line.split(' '),
    '--state',
    await temporaryFolder(),
    '--before',
    time,
  ]);
  expect(JSON.parse(stdout).restores[0].backup.takenAt).toBe('2027-03-09T03:01:00Z');
  expect(stderr.match(/ means .*/g)).toEqual([` means ${stated}`]);
});

test.each([
  ['timeline --timezone Asia/Tokyo --start 2027-03-09', '2027-03-08T15:00:00Z'],
  ['simulate --for 1h --from 2027-03-09', '2027-03-09T00:00:00Z'],
])('%s starts at %s', async (line, start) => {
  const { stdout } = await runMinutehand(`${line} -f examples/etcd-defrag -o json`.split(' '));
  expect(JSON.parse(stdout).from).toBe(start);
});

test.each([
  ['2027-03-08', 'UTC', '2027-03-08T23:59:59Z'],
  ['2027-03-08', 'Asia/Tokyo', '2027-03-08T14:59:59Z'],
  ['2027-03-08 -03:00', 'UTC', '2027-03-09T02:59:59Z'],
  ['2026-04-04 America/Santiago', 'UTC', '2026-04-05T03:59:59Z'],
  ['2027-03-08 00:00', 'UTC', '2027-03-08T00:00:00Z'],
  ['2h', 'UTC', '2027-03-10T14:00:00Z'],
])('a range that ends with %s in %s ends at %s', (text, timezone, expected) => {
  const { flags } = resolveTimes({ to: readPastRangeEnd(text), timezone }, () => Date.parse(NOW));
  expect(flags['to']).toBe(Date.parse(expected) / 1000);
});

test.each([
  ['2027-03-01', '2027-03-03', ['02-28', '03-01', '03-02']],
  ['2027-03-03', '2027-03-03', ['03-02']],
  ['2027-03-10', '2027-03-10', ['03-09']],
  ['2027-03-01 UTC', '2027-03-02 UTC', ['03-01', '03-02']],
])('backfill from %s to %s has the days of a job at 00:30 in Berlin', async (from, to, days) => {
  const job = cronJob('report', { spec: { schedule: '30 0 * * *', timeZone: 'Europe/Berlin' } });
  const cwd = await temporaryFolder({ 'job.json': list(job) });
  const line = `backfill cj/report -f job.json --dry-run=client -o json --now ${NOW}`.split(' ');
  const { stdout } = await runMinutehand([...line, '--from', from, '--to', to], { cwd });
  expect(JSON.parse(stdout).slotDetails.map(({ slot }) => slot)).toEqual(
    days.map((day) => `2027-${day}T23:30:00Z`),
  );
});
