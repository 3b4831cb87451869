import { describe, expect, test } from 'vitest';
import type { MemoryStore } from '#test/fakes/memory-store.ts';
import {
  applyTick,
  editSpec,
  FINISHED,
  found,
  HOUR,
  isoText,
  linesOf,
  objectsForEveryWrite,
  ownRun,
  REPLACING,
  renamed,
  SCHEDULE,
  SLOT,
  STATUS,
  scheduleFiredAnHourAgo,
  statusOf,
  storeOf,
  withStatus,
} from './apply-world.ts';

describe('a status write that conflicts with a concurrent edit', () => {
  test('records only lastScheduleTime for the created run, and keeps the edit', async () => {
    const store = storeOf(objectsForEveryWrite());
    store.beforeWrite(STATUS, () => store.edit(SCHEDULE, editSpec));
    const { report } = await applyTick(store);
    expect(found(store, 'rotate')?.spec).toMatchObject({ schedule: '30 4 * * *' });
    expect(statusOf(store, 'rotate')).toEqual({ lastScheduleTime: isoText(SLOT) });
    expect(linesOf(report)).toContain('apply rotate done');
  });

  test('defers history deletes until the full status is written', async () => {
    const store = storeOf(objectsForEveryWrite());
    store.beforeWrite(STATUS, () => store.edit(SCHEDULE, editSpec));
    const { report } = await applyTick(store);
    expect(linesOf(report)).toContain(`delete ${FINISHED} skipped`);
    await applyTick(store);
    expect(found(store, FINISHED)).toBeUndefined();
    expect(statusOf(store, 'rotate').lastSuccessfulTime).toBe(isoText(SLOT - 3 * HOUR + 120));
  });

  test('keeps a later lastScheduleTime that another client wrote', async () => {
    const store = storeOf(objectsForEveryWrite());
    const later = { lastScheduleTime: isoText(SLOT + HOUR) };
    store.beforeWrite(STATUS, () => store.edit(SCHEDULE, withStatus(later)));
    await applyTick(store);
    expect(statusOf(store, 'rotate')).toEqual(later);
  });

  test('is left for the next tick if no run was created', async () => {
    const store = storeOf([
      scheduleFiredAnHourAgo({ ...REPLACING, suspend: true }),
      ownRun(REPLACING, 1, 'running'),
    ]);
    store.beforeWrite(1, () => store.edit(SCHEDULE, editSpec));
    const { report } = await applyTick(store);
    expect(linesOf(report)).toEqual(['apply rotate failed']);
    expect(report.diagnostics.map(({ code, severity }) => `${severity} ${code}`)).toEqual([
      'warning ChangedMeanwhile',
    ]);
    expect(statusOf(store, 'rotate')).toEqual({ lastScheduleTime: isoText(SLOT - HOUR) });
    expect((await applyTick(store)).report.partial).toBe(false);
  });

  test('is not applied to a recreated schedule with the same name', async () => {
    const store = storeOf(objectsForEveryWrite());
    store.beforeWrite(STATUS, () => {
      store.remove(SCHEDULE);
      store.put(renamed(scheduleFiredAnHourAgo(REPLACING), 'uid-new'));
    });
    const { report } = await applyTick(store);
    expect(linesOf(report)).toContain('apply rotate failed');
    expect(statusOf(store, 'rotate')).toEqual({ lastScheduleTime: isoText(SLOT - HOUR) });
  });
});

describe('a conflict with another field manager', () => {
  function takeOver(store: MemoryStore): void {
    const managedFields = [
      {
        manager: 'kube-controller-manager',
        operation: 'Update',
        subresource: 'status',
        fieldsV1: { 'f:status': { 'f:lastScheduleTime': {} } },
      },
    ];
    store.edit(SCHEDULE, (object) => ({
      ...object,
      metadata: { ...object.metadata, managedFields },
      status: { lastScheduleTime: isoText(SLOT - 2 * HOUR) },
    }));
  }

  test('is not forced, and later ticks only observe the schedule', async () => {
    const store = storeOf(objectsForEveryWrite());
    store.beforeWrite(STATUS, () => takeOver(store));
    const { report } = await applyTick(store);
    // The stale write is retried once, and the retry conflicts with the other manager.
    expect(store.writes().filter(({ verb }) => verb === 'apply')).toHaveLength(2);
    expect(statusOf(store, 'rotate')).toEqual({ lastScheduleTime: isoText(SLOT - 2 * HOUR) });
    expect(report.diagnostics.map(({ what }) => what).join()).toContain('kube-controller-manager');
    const next = await applyTick(store);
    expect(next.reconciliation.changeSet.schedules[0]?.verdict).toMatchObject({
      code: 'observed',
      actor: 'kube-controller-manager',
    });
  });

  test('on the first status write is not retried, and history deletes are skipped', async () => {
    const store = storeOf(objectsForEveryWrite());
    store.failWrite(STATUS, { kind: 'fieldConflict', message: '.status.active is owned by "other"' });
    const { report } = await applyTick(store);
    expect(store.writes().filter(({ verb }) => verb === 'apply')).toHaveLength(1);
    expect(report.partial).toBe(true);
    expect(linesOf(report)).toContain(`delete ${FINISHED} skipped`);
  });
});

describe('stale status fields without a field manager', () => {
  test('are removed in one tick, and the schedule stays managed', async () => {
    const active = [{ kind: 'Job', name: 'long-gone', uid: 'uid-gone' }];
    const schedule = scheduleFiredAnHourAgo(REPLACING);
    const store = storeOf([
      { ...schedule, status: { lastScheduleTime: isoText(SLOT), lastSuccessfulTime: null, active } },
    ]);
    await applyTick(store);
    expect(statusOf(store, 'rotate')).toEqual({ lastScheduleTime: isoText(SLOT) });
    const next = await applyTick(store);
    expect(next.reconciliation.changeSet.schedules[0]?.verdict.code).toBe('waiting');
    expect(next.report.schedules).toEqual([]);
  });
});
