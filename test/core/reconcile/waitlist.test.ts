import { expect, test } from 'vitest';
import { reconcile } from '#core/reconcile/reconcile.ts';
import { KINDS } from '#kinds.ts';
import { snapshotSchedule } from '#schedules/snapshot-schedule/index.ts';
import { policy, schedule, snapshot } from '#test/schedules/snapshot-schedule/world.ts';
import { at } from '#test/support/given-tick.ts';
import { observedOf } from '#test/system/properties/support/decided.ts';
import { SETTINGS } from '#test/system/properties/support/tick.ts';

function decideWith(objects, budgets, kinds = KINDS) {
  const settings = { ...SETTINGS, retention: { 'snapshot-policy': 'manage' }, ...budgets };
  const { changeSet, waitlist } = reconcile({
    observed: observedOf(objects),
    kinds,
    settings,
    now: at('2026-06-10T03:00:00Z'),
  });
  return { changeSet, waitlist: waitlist() };
}

test("one refunded create admits one of a deferred schedule's two Snapshots, once", () => {
  const objects = [
    schedule('a'),
    schedule('b', { policyRef: null, policySelector: {} }),
    policy('pg'),
    policy('files'),
  ];
  const { changeSet, waitlist } = decideWith(objects, { maxCreates: 1 });
  const [first, second] = changeSet.schedules;
  expect(waitlist.admitSchedules()).toEqual([]);
  waitlist.refund(first.key, first.changes[0]);
  const [admitted] = waitlist.admitSchedules();
  expect(admitted.schedule.changes.filter(({ verb }) => verb === 'create')).toHaveLength(1);
  expect(waitlist.has(second.key)).toBe(false);
});

test("one refunded delete admits the oldest of a retention's deferred Snapshots", () => {
  const runs = [1, 2, 3, 4].map((day) =>
    snapshot(`day-${day}`, `2026-06-0${day}T03:00:00Z`, { phase: 'Succeeded' }),
  );
  const { changeSet, waitlist } = decideWith([policy('pg', { retention: { keepLatest: 1 } }), ...runs], {
    maxDeletes: 1,
  });
  const [{ key, changes }] = changeSet.retention;
  waitlist.refund(key, changes[0]);
  expect(Array.from(waitlist.admitDeletes(), ({ change }) => change.key.name)).toEqual(['day-2']);
});

test('a deferred create that fails the self-check is not admitted', () => {
  const rules = { ...snapshotSchedule.rules };
  const objects = [schedule('a'), schedule('b'), policy('pg')];
  const { changeSet, waitlist } = decideWith(objects, { maxCreates: 1 }, [{ ...snapshotSchedule, rules }]);
  const [first, second] = changeSet.schedules;
  rules.maxRunName = 1;
  waitlist.refund(first.key, first.changes[0]);
  expect([waitlist.admitSchedules(), waitlist.has(second.key)]).toEqual([[], true]);
});

test('a deferred delete of the newest restorable Snapshot is not admitted', () => {
  const retention = { ...snapshotSchedule.retention, surplus: (_policy, all) => all };
  const runs = [1, 2].map((day) =>
    snapshot(`day-${day}`, `2026-06-0${day}T03:00:00Z`, { phase: 'Succeeded', snapshot: {} }),
  );
  const { changeSet, waitlist } = decideWith([policy('pg'), ...runs], { maxDeletes: 1 }, [
    { ...snapshotSchedule, retention },
  ]);
  const [{ key, changes }] = changeSet.retention;
  waitlist.refund(key, changes[0]);
  expect([...waitlist.admitDeletes()]).toEqual([]);
});
