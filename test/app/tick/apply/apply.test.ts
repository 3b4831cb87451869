import { describe, expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import { EVENT } from '#core/object/resource.ts';
import { instant } from '#core/time/instant.ts';
import { runNameOf } from '#test/system/properties/support/run-object.ts';
import {
  applyTick,
  CREATE,
  FINISHED,
  found,
  HISTORY,
  HOUR,
  isoText,
  keyOfRun,
  linesOf,
  NOW,
  OLDER,
  objectsForEveryWrite,
  ownRun,
  POLICY,
  REPLACING,
  RUN,
  reasonsOf,
  SLOT,
  scheduleFiredAnHourAgo,
  statusOf,
  storeOf,
  withStatus,
  YOUNGER,
} from './apply-world.ts';

describe('a change set without conflicts', () => {
  test('deletes replaced runs, creates the run, writes the status, then deletes history', async () => {
    const store = storeOf(objectsForEveryWrite());
    const { report } = await applyTick(store);
    expect(linesOf(report)).toEqual([
      `delete ${OLDER} done`,
      `delete ${YOUNGER} done`,
      `create ${RUN} done`,
      'apply rotate done',
      `delete ${FINISHED} done`,
    ]);
    expect(report.partial).toBe(false);
    expect(statusOf(store, 'rotate')).toMatchObject({
      lastScheduleTime: isoText(SLOT),
      lastSuccessfulTime: isoText(SLOT - 3 * HOUR + 120),
      active: [{ name: RUN }],
    });
    expect(reasonsOf(store)).toEqual([
      'SuccessfulCreate',
      'SuccessfulDelete',
      'SuccessfulDelete',
      'SuccessfulDelete',
    ]);
  });
});

test.each([
  [{}, 'Job Job CronJob CronJob Event Event'],
  [{ ttlSecondsAfterFinished: 60 }, 'Job CronJob Job CronJob Event Event'],
])('two schedules with the Job spec %j write in the order %s', async (fields, order) => {
  const template = { spec: { restartPolicy: 'Never', containers: [{ name: 'main', image: 'busybox' }] } };
  const spec = { schedule: '0 * * * *', jobTemplate: { spec: { template, ...fields } } };
  const store = storeOf(
    ['a', 'b'].map((name) => ({ ...scheduleFiredAnHourAgo({ ...REPLACING, name }), spec })),
  );
  await applyTick(store);
  expect(store.writes().map(({ key }) => key.kind)).toEqual(order.split(' '));
});

describe('budgets', () => {
  const older = { ...REPLACING, name: 'zz-older', expression: '30 * * * *' };

  test('maxCreates starts the oldest slot first and defers the others to the next tick', async () => {
    const store = storeOf([scheduleFiredAnHourAgo(REPLACING), scheduleFiredAnHourAgo(older)]);
    const settings = { maxCreates: 1 };
    const first = await applyTick(store, { settings });
    expect(first.report.schedules.map(({ schedule }) => schedule.key.name)).toEqual(['zz-older']);
    const codes = first.reconciliation.changeSet.schedules.map(
      ({ key, verdict }) => `${key.name} ${verdict.code}`,
    );
    expect(codes).toEqual(['rotate deferred', 'zz-older fired']);
    await applyTick(store, { settings });
    expect(found(store, RUN)).toBeDefined();
  });

  test('maxDeletes spreads history deletes over several ticks, oldest first', async () => {
    const hours = [1, 2, 3, 4];
    const store = storeOf([
      scheduleFiredAnHourAgo(REPLACING),
      ...hours.map((ago) => ownRun(REPLACING, ago, 'succeeded')),
    ]);
    for (const left of [3, 2, 1, 0]) {
      await applyTick(store, { settings: { maxDeletes: 1 } });
      const kept = hours.filter((ago) => found(store, runNameOf(REPLACING, SLOT - ago * HOUR)) !== undefined);
      expect(kept).toEqual(hours.slice(0, left));
    }
  });
});

describe('a stop signal', () => {
  test.each([0, 1, 2, 3, 4, 5, 6])(
    'after %i writes prevents further writes, and the next tick completes the work',
    async (most) => {
      const store = storeOf([
        ...objectsForEveryWrite(),
        scheduleFiredAnHourAgo({ ...REPLACING, name: 'zeta' }),
      ]);
      const { report } = await applyTick(store, {
        apply: { isStopped: () => store.writes().length >= most },
      });
      expect(store.writes()).toHaveLength(most);
      expect(report.partial).toBe(true);
      const zeta = report.schedules.find(({ schedule }) => schedule.key.name === 'zeta');
      // The first schedule keeps no history, so its status precedes the second create.
      expect(zeta?.verdict).toMatchObject({ code: most > CREATE + 1 ? 'fired' : 'deferred', slot: SLOT });
      const first = report.schedules.find(({ schedule }) => schedule.key.name === 'rotate');
      expect(first?.verdict.code).toBe(most >= CREATE ? 'fired' : 'deferred');
      await applyTick(store);
      expect(statusOf(store, 'rotate')).toMatchObject({
        lastScheduleTime: isoText(SLOT),
        active: [{ name: RUN }],
      });
      expect(statusOf(store, 'zeta').lastScheduleTime).toBe(isoText(SLOT));
    },
  );

  test('reports every remaining change as skipped', async () => {
    const store = storeOf(objectsForEveryWrite());
    const { report } = await applyTick(store, { apply: { isStopped: () => true } });
    expect(linesOf(report).every((line) => line.endsWith(' skipped'))).toBe(true);
    expect(linesOf(report)).toHaveLength(HISTORY);
  });
});

describe('events', () => {
  test('a forbidden Event is reported as failed but does not make the tick partial', async () => {
    const store = storeOf([scheduleFiredAnHourAgo(POLICY)]);
    store.failWrite(3, { kind: 'forbidden', message: 'events is forbidden' });
    const { report } = await applyTick(store);
    const event = report.schedules[0]?.applied.find(({ change }) => change.verb === 'event');
    expect(event).toMatchObject({ state: 'failed', message: 'events is forbidden' });
    expect(report).toMatchObject({ partial: false, diagnostics: [] });
  });

  test('an Event that already exists is not emitted again', async () => {
    const store = storeOf([scheduleFiredAnHourAgo(POLICY)]);
    await applyTick(store);
    store.edit(keyOf(scheduleFiredAnHourAgo(POLICY)), withStatus({ lastScheduleTime: isoText(SLOT - HOUR) }));
    store.remove({ ...keyOfRun(POLICY, 0) });
    store.setListing(EVENT, { state: 'unreadable', reason: 'no' });
    const { report } = await applyTick(store);
    const event = report.schedules[0]?.applied.find(({ change }) => change.verb === 'event');
    expect(event).toMatchObject({ state: 'unnecessary' });
    expect(reasonsOf(store)).toEqual(['StampedRun']);
  });

  test('repeated create failures for one slot emit one Event', async () => {
    const store = storeOf([scheduleFiredAnHourAgo(POLICY)]);
    for (const nth of [1, 4]) {
      store.failWrite(nth, { kind: 'forbidden', message: 'no' });
      await applyTick(store, { now: instant(NOW + nth) });
    }
    expect(reasonsOf(store)).toEqual(['StampFailed']);
  });
});
