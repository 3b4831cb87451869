import { expect, test } from 'vitest';
import { mergePatched } from '#test/fakes/api-server/update.ts';
import { claim, policy, schedule } from '#test/schedules/snapshot-schedule/world.ts';
import { at } from '#test/support/given-tick.ts';
import { memberObjects } from '#test/support/group-members.ts';
import { decided } from '#test/system/properties/support/decided.ts';

const EXCLUDED = { annotations: { except: '* 4 * * *' } };
const DEADLINE = { spec: { startingDeadlineSeconds: 60 } };
const ADDED = { cron: '0 12 * * *', annotations: { cron: '59 * * * *' } };
const recorded = (slot) => ({ annotations: { ...ADDED.annotations, 'next-slot': slot } });
const running = (concurrencyPolicy, group = '') => ({
  group,
  spec: { concurrencyPolicy },
  run: { at: '02:59' },
});

test.each([
  ['no other rule', '03:58:59', 'waiting', {}],
  ['no other rule', '03:59:00', 'fired', {}],
  ['a deadline of a minute', '03:59:59', 'fired', DEADLINE],
  ['a deadline of a minute', '04:05:00', 'expired', DEADLINE],
  ['an exclusion from 04:00', '04:00:30', 'fired', EXCLUDED],
  ['an exclusion from 04:00', '04:00:31', 'held', EXCLUDED],
  ['an exclusion from 04:00', '04:59:59', 'held', EXCLUDED],
  ['an exclusion from 04:00', '05:00:00', 'fired', EXCLUDED],
  [
    'an exclusion of 05:00 in its zone',
    '04:00:31',
    'held',
    { annotations: { except: '* 5 * * *' }, spec: { timeZone: 'Europe/Berlin' } },
  ],
  ['a deadline of a minute', '04:00:30', 'fired', DEADLINE],
  ['a deadline of a minute', '04:00:31', 'expired', DEADLINE],
  ['a calendar that has just added it', '04:00:30', 'fired', ADDED],
  ['a calendar that has just added it', '04:00:31', 'waiting', ADDED],
  ['a calendar that has recorded it', '04:30:00', 'fired', recorded('2027-03-02T03:59:00Z')],
  ['a calendar that has recorded a later one', '04:30:00', 'waiting', recorded('2027-03-02T05:00:00Z')],
  ['a calendar that had no slot left', '04:30:00', 'waiting', recorded('none')],
  [
    'a removed calendar that had a later one',
    '04:30:00',
    'waiting',
    { annotations: { 'next-slot': '2027-03-02T05:00:00Z' } },
  ],
  ['a calendar without lines', '03:59:00', 'invalid', { annotations: { cron: '' } }],
  ['a calendar of 100 lines', '03:59:00', 'fired', { annotations: { cron: '59 * * * *\n'.repeat(100) } }],
  ['a calendar of 101 lines', '03:59:00', 'invalid', { annotations: { cron: '59 * * * *\n'.repeat(101) } }],
  ['an invalid exclusion', '03:59:00', 'invalid', { annotations: { except: 'soon' } }],
  ['an exclusion of every minute', '03:59:00', 'invalid', { annotations: { except: '* * * * *' } }],
  ['an exclusion without an end', '03:59:00', 'waiting', { annotations: { except: '2027-03-02..' } }],
  [
    'an exclusion without an end on a Plan',
    '03:59:00',
    'invalid',
    { plan: true, annotations: { except: '2027-03-02..' } },
  ],
  ['a mistyped exclusion', '03:59:00', 'invalid', { annotations: { exclude: '* 4 * * *' } }],
  [
    'a mistyped exclusion on a Plan',
    '03:59:00',
    'fired',
    { plan: true, annotations: { exclude: '* 4 * * *' } },
  ],
  [
    'a calendar without a handover on a managed CronJob',
    '03:59:00',
    'waiting',
    { native: true, annotations: { cron: '0 12 * * *' } },
  ],
  [
    'an interval and an empty exclusion',
    '03:59:00',
    'fired',
    { cron: '@every 1h', annotations: { except: '' } },
  ],
  [
    'a calendar with one line that never fires',
    '03:59:00',
    'invalid',
    { annotations: { cron: '0 0 31 2 *\n59 * * * *' } },
  ],
  ['an invalid group', '03:59:00', 'invalid', { group: 'a,b' }],
  ['a running Job and Allow', '03:59:00', 'fired', running('Allow')],
  ['a running Job and Allow in a group', '03:59:00', 'held', running('Allow', 'db')],
  ['a running Job and Replace', '03:59:00', 'fired', running('Replace')],
  ['a running Job and Replace in a group', '03:59:00', 'held', running('Replace', 'db')],
  ['a manual Job from the same minute', '03:59:00', 'fired', { run: { at: '03:59', manual: true } }],
])('with %s, the slot of 03:59 at %s is %s', (_title, time, verdict, fields) => {
  const objects = memberObjects([{ name: 'a', cron: '59 * * * *', last: '02:59', group: '', ...fields }]);
  const { changeSet } = decided(objects, at(`2027-03-02T${time}Z`), { graceSeconds: 90 });
  expect(changeSet.schedules[0].verdict.code).toBe(verdict);
});

test.each([
  ['no status', '2026-06-10T03:00:00Z', {}],
  [
    'a last slot after now, and no pin',
    '2026-06-11T03:00:00Z',
    { lastSchedule: { at: '2026-06-10T03:00:00Z' } },
  ],
  [
    'an outdated pin that has excluded that base slot',
    '2026-06-11T03:00:00Z',
    { nextSchedule: { at: '2026-06-10T04:00:00Z', cron: '0 4 * * *', basesAfter: '2026-06-10T03:00:00Z' } },
  ],
])('a minute before its slot, a SnapshotSchedule with %s waits for %s', (_title, next, status) => {
  const { changeSet } = decided(
    [{ ...schedule('nightly'), status }, policy('pg')],
    at('2026-06-10T02:59:00Z'),
  );
  expect(changeSet.schedules[0].verdict).toMatchObject({ code: 'waiting', next: at(next) });
});

test.each([
  [{ cron: '0 3 * * *' }, '2026-06-12T03:00:00Z'],
  [{}, '2026-06-10T03:00:00Z'],
])('two days after a pin that records %j, a SnapshotSchedule starts the slot %s', (fields, slot) => {
  const status = { nextSchedule: { at: '2026-06-10T03:00:00Z', ...fields } };
  const { changeSet } = decided(
    [{ ...schedule('nightly'), status }, policy('pg')],
    at('2026-06-12T04:00:00Z'),
  );
  expect(changeSet.schedules[0].verdict).toMatchObject({ code: 'fired', slot: at(slot) });
});

test.each([
  ['03:05:29', 0],
  ['03:05:30', 1],
])("at %s, a history limit of 0 deletes %i of a Plan's failed runs of 03:00", (time, count) => {
  const objects = memberObjects([
    {
      name: 'a',
      plan: true,
      cron: '0 3 * * *',
      last: '03:00',
      run: { at: '03:00', end: 'Failed' },
      annotations: { 'failed-history-limit': '0' },
    },
  ]);
  expect(decided(objects, at(`2027-03-02T${time}Z`)).changeSet.counts.deletes).toBe(count);
});

test.each([
  ['03:04:59', 1],
  ['03:05:00', 0],
])('at %s, a Plan without a creation time starts %i runs for 03:00', (time, count) => {
  const [plan] = memberObjects([{ name: 'a', plan: true, cron: '0 3 * * *' }]);
  const undated = mergePatched(plan, { metadata: { creationTimestamp: null } });
  expect(decided([undated], at(`2027-03-02T${time}Z`)).changeSet.counts.creates).toBe(count);
});

test.each([
  ['clean', 0],
  ['safe', 1],
])('with the setting dst: %s, a managed CronJob starts %i runs for a skipped 02:30', (dst, count) => {
  const objects = memberObjects(
    [{ name: 'a', cron: '30 2 * * *', native: true, spec: { timeZone: 'Europe/Berlin' } }],
    'shop',
    '2027-03-28',
  );
  expect(
    decided(objects, at('2027-03-28T01:00:00Z'), { dst, cronJob: 'manage' }).changeSet.counts.creates,
  ).toBe(count);
});

test.each([
  ['replaced', { spec: { concurrencyPolicy: 'Replace' }, run: { at: '02:59' } }],
  ['surplus', { spec: { successfulJobsHistoryLimit: 0 }, run: { at: '02:59', end: 'Complete' } }],
])('two CronJobs with one uid delete their %s Job once', (_title, fields) => {
  const objects = memberObjects([{ name: 'a', cron: '59 * * * *', last: '02:59', group: '', ...fields }]);
  const copy = mergePatched(objects[0], { metadata: { name: 'copy' } });
  expect(decided([...objects, copy], at('2027-03-02T03:59:00Z')).changeSet.counts.deletes).toBe(1);
});

test.each([
  ['reconcile', 'observed'],
  ['status', 'fired'],
])("Minutehand's own CronJob with the command %s is %s", (command, verdict) => {
  const [cronJob] = memberObjects([{ name: 'a', cron: '* * * * *', native: true }]);
  const template = { spec: { containers: [{ name: 'main', image: 'minutehand', args: [command] }] } };
  const own = mergePatched(cronJob, {
    metadata: { labels: { 'app.kubernetes.io/name': 'minutehand' } },
    spec: { jobTemplate: { spec: { template } } },
  });
  expect(decided([own], at('2027-03-02T03:00:00Z')).changeSet.schedules[0].verdict.code).toBe(verdict);
});

test.each([
  ['02:59', '03:30', []],
  ['02:59', '03:59', [null]],
  ['03:59', '04:30', [null]],
])(
  'on a Plan with a removed calendar and the last slot %s, a tick at %s changes the record of 03:59 to %j',
  (last, time, expected) => {
    const objects = memberObjects([
      {
        name: 'a',
        plan: true,
        cron: '59 * * * *',
        last,
        annotations: { 'next-slot': '2027-03-02T03:59:00Z' },
      },
    ]);
    const [{ changes }] = decided(objects, at(`2027-03-02T${time}:00Z`)).changeSet.schedules;
    expect(changes.flatMap(({ annotations = {} }) => Object.values(annotations))).toEqual(expected);
  },
);

test.each([
  [400, 400],
  [401, 0],
])('a SnapshotPolicy that selects %i claims gets %i Snapshots', (count, creates) => {
  const claims = Array.from({ length: count }, (_, index) => claim(`data-${index}`));
  const objects = [schedule('nightly'), policy('pg', { sources: [{ pvcSelector: {} }] }), ...claims];
  expect(decided(objects, at('2026-06-10T03:00:00Z')).changeSet.counts.creates).toBe(creates);
});
