import { expect, test } from 'vitest';
import { policy, schedule } from '#test/schedules/snapshot-schedule/world.ts';
import { at } from '#test/support/given-tick.ts';
import { memberObjects } from '#test/support/group-members.ts';
import { decided } from '#test/system/properties/support/decided.ts';

const EXCLUDED = { annotations: { except: '* 4 * * *' } };
const DEADLINE = { spec: { startingDeadlineSeconds: 60 } };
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
