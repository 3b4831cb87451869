import { describe, expect, test } from 'vitest';
import { applyChangeSet } from '#app/tick/apply/apply.ts';
import type { ScheduleKind } from '#core/kind/kind.ts';
import { typeId } from '#core/model/observed.ts';
import { isObject } from '#core/object/canonical.ts';
import { EVENT } from '#core/object/resource.ts';
import { reconcile } from '#core/reconcile/reconcile.ts';
import { cronJob } from '#schedules/cron-job/index.ts';
import { runStatus } from '#test/system/properties/support/run-object.ts';
import { SETTINGS } from '#test/system/properties/support/tick.ts';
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
  REPLACING,
  RUN,
  reasonsOf,
  renamed,
  SLOT,
  scheduleFiredAnHourAgo,
  statusOf,
  storeOf,
  withStatus,
} from './apply-world.ts';

describe('replacing an active run', () => {
  test('keeps the old run if it finished during the tick, and creates the new one', async () => {
    const store = storeOf(objectsForEveryWrite());
    store.beforeWrite(1, () =>
      store.edit(keyOfRun(REPLACING, 2), withStatus(runStatus('CronJob', 'succeeded', NOW - 5))),
    );
    const { report } = await applyTick(store);
    expect(found(store, OLDER)?.status).toMatchObject({ completionTime: isoText(NOW - 5) });
    expect(found(store, RUN)).toBeDefined();
    expect(report.diagnostics.map(({ code }) => code)).toEqual(['ChangedMeanwhile']);
    expect(report.partial).toBe(false);
  });

  test("does not delete a different object that now has the old run's name", async () => {
    const store = storeOf(objectsForEveryWrite());
    store.beforeWrite(1, () => {
      store.remove(keyOfRun(REPLACING, 2));
      store.put(renamed(ownRun(REPLACING, 2, 'running'), 'uid-reborn'));
    });
    await applyTick(store);
    expect(found(store, OLDER)?.metadata.uid).toBe('uid-reborn');
    expect(found(store, RUN)).toBeDefined();
  });

  test('retries the delete with the new resourceVersion if the old run changed but is still running', async () => {
    const store = storeOf(objectsForEveryWrite());
    store.beforeWrite(1, () =>
      store.edit(keyOfRun(REPLACING, 2), withStatus(runStatus('CronJob', 'running', NOW - 5))),
    );
    await applyTick(store);
    expect(found(store, OLDER)).toBeUndefined();
    expect(found(store, RUN)).toBeDefined();
  });

  test('creates the new run if the old one is already deleted', async () => {
    const store = storeOf(objectsForEveryWrite());
    store.beforeWrite(1, () => store.remove(keyOfRun(REPLACING, 2)));
    const { report } = await applyTick(store);
    expect(linesOf(report)).toContain(`delete ${OLDER} unnecessary`);
    expect(found(store, RUN)).toBeDefined();
  });

  test('skips the create and leaves the slot due if the delete is forbidden', async () => {
    const store = storeOf(objectsForEveryWrite());
    store.failWrite(2, { kind: 'forbidden', message: 'no' });
    const { report } = await applyTick(store);
    expect(linesOf(report)).toContain(`create ${RUN} skipped`);
    expect(report.schedules[0]?.verdict).toMatchObject({ code: 'failed', slot: SLOT });
    expect(statusOf(store, 'rotate').lastScheduleTime).toBe(isoText(SLOT - HOUR));
    await applyTick(store);
    expect(found(store, RUN)).toBeDefined();
  });

  test('skips the create if the old run changes before every delete attempt', async () => {
    const store = storeOf(objectsForEveryWrite());
    const touch = (): void => store.edit(keyOfRun(REPLACING, 1), (object) => ({ ...object }));
    const touchOlder = (): void => store.edit(keyOfRun(REPLACING, 2), (object) => ({ ...object }));
    for (const nth of [1, 2, 3, 4]) {
      store.beforeWrite(nth, () => {
        touch();
        touchOlder();
      });
    }
    const { report } = await applyTick(store);
    expect(found(store, RUN)).toBeUndefined();
    expect(report.schedules[0]?.verdict).toMatchObject({ code: 'failed', slot: SLOT });
  });

  test('skips the create if the old run has entered an unknown phase', async () => {
    const kind: ScheduleKind = {
      ...cronJob,
      phaseOf: (job) => (isObject(job.status) && job.status.odd === true ? 'unknown' : cronJob.phaseOf(job)),
    };
    const store = storeOf(objectsForEveryWrite());
    const types = [kind.resource, kind.run, EVENT];
    const listings = await Promise.all(
      types.map(async (type) => [typeId(type), await store.list(type)] as const),
    );
    const observed = new Map(listings);
    const reconciliation = reconcile({ observed, kinds: [kind], settings: SETTINGS, now: NOW });
    store.beforeWrite(1, () => store.edit(keyOfRun(REPLACING, 2), withStatus({ odd: true })));
    const report = await applyChangeSet(store, reconciliation);
    expect(found(store, OLDER)).toBeDefined();
    expect(found(store, RUN)).toBeUndefined();
    expect(linesOf(report)).toContain(`create ${RUN} skipped`);
  });
});

describe('a finished run over the history limit', () => {
  test('is not deleted if a different object now has its name', async () => {
    const store = storeOf(objectsForEveryWrite());
    store.beforeWrite(HISTORY, () => {
      store.remove(keyOfRun(REPLACING, 3));
      store.put(renamed(ownRun(REPLACING, 3, 'succeeded'), 'uid-reborn'));
    });
    const { report } = await applyTick(store);
    expect(found(store, FINISHED)?.metadata.uid).toBe('uid-reborn');
    expect(linesOf(report)).toContain(`delete ${FINISHED} unnecessary`);
    expect(reasonsOf(store).filter((reason) => reason === 'SuccessfulDelete')).toHaveLength(2);
  });

  test('is deleted with its new resourceVersion if it changed but is still finished', async () => {
    const store = storeOf(objectsForEveryWrite());
    store.beforeWrite(HISTORY, () => store.edit(keyOfRun(REPLACING, 3), (object) => ({ ...object })));
    await applyTick(store);
    expect(found(store, FINISHED)).toBeUndefined();
  });

  test('is deleted even if the create exceeded a quota, so that the next tick can create the run', async () => {
    const store = storeOf(objectsForEveryWrite());
    store.failWrite(CREATE, { kind: 'forbidden', message: 'exceeded quota' });
    await applyTick(store);
    expect(found(store, FINISHED)).toBeUndefined();
    expect(found(store, RUN)).toBeUndefined();
    await applyTick(store);
    expect(found(store, RUN)).toBeDefined();
  });

  test("is kept until its success is recorded in the schedule's status", async () => {
    const store = storeOf([scheduleFiredAnHourAgo(REPLACING), ownRun(REPLACING, 0, 'succeeded')]);
    for (const _attempt of [1, 2]) {
      store.failWrite(store.writes().length + 1, { kind: 'transient', message: 'connection reset' });
      const { report } = await applyTick(store);
      expect(linesOf(report)).toEqual(['apply rotate failed', `delete ${RUN} skipped`]);
      expect(reasonsOf(store)).not.toContain('SuccessfulDelete');
      expect(reasonsOf(store)).not.toContain('FailedDelete');
    }
    await applyTick(store);
    expect(found(store, RUN)).toBeUndefined();
    expect(statusOf(store, 'rotate')).toEqual({
      lastScheduleTime: isoText(SLOT),
      lastSuccessfulTime: isoText(SLOT + 120),
    });
  });
});

test.each([
  ['pending', false],
  ['failed', true],
])('a run to be replaced that becomes %s during the tick is kept: %s', async (phase, isKept) => {
  const store = storeOf(objectsForEveryWrite());
  store.beforeWrite(1, () =>
    store.edit(keyOfRun(REPLACING, 2), withStatus(runStatus('CronJob', phase, NOW - 5))),
  );
  await applyTick(store);
  expect(found(store, OLDER) !== undefined).toBe(isKept);
  expect(found(store, RUN)).toBeDefined();
});
