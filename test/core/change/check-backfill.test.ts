import { expect, test } from 'vitest';
import { countChanges, type ScheduleChanges } from '#core/change/change-set.ts';
import { checkChangeSet } from '#core/change/check.ts';
import { planBackfill } from '#core/manual/backfill.ts';
import type { Change } from '#core/model/change.ts';
import { keyId } from '#core/object/key.ts';
import { reconcile } from '#core/reconcile/reconcile.ts';
import { KINDS } from '#kinds.ts';
import { observe, SETTINGS } from '#test/explain/simulation/support/both-ways.ts';
import { cronJob } from '#test/explain/simulation/support/schedules.ts';
import { at } from '#test/support/given-tick.ts';

const NOW = at('2026-06-10T03:00:20Z');
const settings = { ...SETTINGS, writers: { 'cron-job': 'manage' as const } };
const observed = observe([cronJob('c', at('2026-06-09T00:00:00Z'), { schedule: '0 * * * *' })]);

function planned() {
  const { changeSet, entries } = reconcile({ observed, kinds: KINDS, settings, now: NOW });
  const [schedule] = changeSet.schedules;
  const entry = schedule === undefined ? undefined : entries.get(keyId(schedule.key));
  if (schedule === undefined || entry === undefined) throw new Error('nothing was decided');
  const result = planBackfill({
    succeededRuns: () => 0,
    schedule,
    entry,
    observed,
    now: NOW,
    graceSeconds: 90,
    from: at('2026-06-10T00:00:00Z'),
    to: NOW,
    maxCreates: 10,
    despiteRunning: false,
  });
  if (result.state !== 'planned') throw new Error(result.state);
  return { set: result.backfill.reconciliation.changeSet, ofTick: schedule };
}

/** Edits the changes of the backfill and returns the problems that the self-check reports. */
function checked(
  edit: (changes: readonly Change[], one: ScheduleChanges) => Partial<ScheduleChanges>,
): string {
  const { set } = planned();
  const schedules = set.schedules.map((one) => ({ ...one, ...edit(one.changes, one) }));
  const changed = { ...set, schedules, counts: countChanges(schedules, []) };
  return checkChangeSet(changed, { observed, kinds: KINDS, settings })
    .map(({ what }) => what)
    .join('\n');
}

test('the self-check accepts a backfill that creates runs for several slots', () => {
  expect(planned().set.counts.creates).toBe(4);
  expect(checked(() => ({}))).toBe('');
});

test('the self-check rejects creates for several slots outside a backfill', () => {
  expect(checked((changes) => ({ changes, backfill: undefined as never }))).toContain(
    'creates for more than one slot',
  );
});

test.each<[string, (changes: readonly Change[]) => readonly Change[], string]>([
  ['the newest slot first', (changes) => changes.toReversed(), 'does not begin with the oldest slot'],
  [
    'a status write',
    (changes) => [...changes, ...planned().ofTick.changes.filter(({ verb }) => verb === 'apply')],
    'a change other than a create in a backfill',
  ],
  [
    'a duplicate create',
    (changes) => [...changes, ...changes.slice(-1)],
    'more than one create for one schedule, target and slot',
  ],
  [
    'a future slot',
    (changes) =>
      changes.map((one) => (one.verb === 'create' ? { ...one, slot: at('2027-01-01T00:00:00Z') } : one)),
    'a create for a future slot',
  ],
])('the self-check rejects a backfill with %s', (_what, edit, problem) => {
  expect(checked((changes) => ({ changes: edit(changes) }))).toContain(problem);
});
