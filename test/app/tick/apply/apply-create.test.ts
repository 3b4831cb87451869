import { describe, expect, test } from 'vitest';
import type { KubeObject } from '#core/object/object.ts';
import type { FailureKind } from '#store/port.ts';
import { ownerReference, runNameOf } from '#test/system/properties/support/run-object.ts';
import {
  applyTick,
  found,
  HOUR,
  isoText,
  NOW,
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
} from './apply-world.ts';

/** The expected verdict and diagnostic code for each kind of failed create. */
const FAILURES: readonly (readonly [kind: FailureKind, verdict: string, code: string])[] = [
  ['transient', 'failed', 'WriteFailed'],
  ['forbidden', 'failed', 'WriteFailed'],
  ['invalid', 'failed', 'WriteFailed'],
  ['terminating', 'failed', 'WriteFailed'],
];

describe('a create that fails', () => {
  test.each(FAILURES)(
    'with a %s error leaves the slot due and does not affect other schedules',
    async (kind, code, reported) => {
      const other = { ...REPLACING, name: 'zeta' };
      const store = storeOf([
        scheduleFiredAnHourAgo(REPLACING),
        scheduleFiredAnHourAgo(POLICY),
        scheduleFiredAnHourAgo(other),
      ]);
      store.failWrite(1, { kind, message: 'planted' });
      const { report } = await applyTick(store);
      const failed = report.schedules[0];
      expect(failed?.schedule.key.name).toBe('defrag');
      expect(failed?.verdict).toMatchObject({ code, slot: SLOT });
      expect(report.diagnostics.map((one) => one.code)).toEqual([reported]);
      expect(report.partial).toBe(true);
      expect(statusOf(store, 'defrag').lastScheduleTime).toBe(isoText(SLOT - HOUR));
      expect(statusOf(store, 'rotate').lastScheduleTime).toBe(isoText(SLOT));
      expect(statusOf(store, 'zeta').lastScheduleTime).toBe(isoText(SLOT));
      await applyTick(store);
      expect(found(store, runNameOf(POLICY, SLOT))).toBeDefined();
      expect(statusOf(store, 'defrag').lastScheduleTime).toBe(isoText(SLOT));
    },
  );

  test('because the store lock was lost stops all further writes', async () => {
    const store = storeOf([...objectsForEveryWrite(), scheduleFiredAnHourAgo(POLICY)]);
    store.failWrite(1, { kind: 'lost', message: 'another process holds the lock' });
    const { report } = await applyTick(store);
    expect(store.writes()).toHaveLength(1);
    expect(report.partial).toBe(true);
    expect(report.schedules.map(({ verdict }) => verdict.code)).toEqual(['failed', 'deferred']);
  });
});

function namesake(more: Partial<KubeObject['metadata']>): KubeObject {
  const run = ownRun(REPLACING, 0, 'running');
  const { ownerReferences: _owners, annotations: _marks, ...metadata } = run.metadata;
  return { ...run, metadata: { ...metadata, uid: 'uid-namesake', ...more } };
}

const OWNED = { ownerReferences: [ownerReference(REPLACING)] };

const MARKS = {
  'minutehand.dev/slot': isoText(SLOT),
  'minutehand.dev/owner-uid': 'uid-CronJob-harbor-rotate',
};

describe('a run name that another client takes between the read and the create', () => {
  test.each([
    ["the schedule's run for this slot, with annotations", namesake({ ...OWNED, annotations: MARKS }), true],
    ["the schedule's run for this slot, without annotations", namesake(OWNED), true],
    ['an object without an owner', namesake({}), false],
    [
      'a run of a deleted schedule with the same name',
      namesake({ ownerReferences: [ownerReference(REPLACING, 'uid-old')] }),
      false,
    ],
    [
      "the schedule's run for another slot",
      namesake({ ...OWNED, annotations: { ...MARKS, 'minutehand.dev/slot': isoText(SLOT - HOUR) } }),
      false,
    ],
    [
      "the schedule's run, being deleted",
      namesake({
        ...OWNED,
        annotations: MARKS,
        deletionTimestamp: isoText(NOW),
        finalizers: ['example.org/hold'],
      }),
      false,
    ],
  ])(
    'records the slot only if the existing object is its run: %s (case %#)',
    async (_what, taken, settles) => {
      const store = storeOf([scheduleFiredAnHourAgo(REPLACING)]);
      store.beforeWrite(1, () => store.put(taken));
      const before = { ...taken, metadata: { ...taken.metadata } };
      const { report } = await applyTick(store);
      expect(statusOf(store, 'rotate').lastScheduleTime).toBe(isoText(settles ? SLOT : SLOT - HOUR));
      expect(report.schedules[0]?.verdict.code).toBe(settles ? 'fired' : 'conflict');
      expect(report.diagnostics.map(({ code }) => code)).toEqual(settles ? [] : ['NameTaken']);
      expect(found(store, RUN)?.metadata).toMatchObject(before.metadata);
      expect(reasonsOf(store)).not.toContain('SuccessfulCreate');
    },
  );

  test('leaves the slot due if the object is gone again when it is read', async () => {
    const store = storeOf([scheduleFiredAnHourAgo(REPLACING)]);
    store.failWrite(1, { kind: 'exists', message: 'exists' });
    const { report } = await applyTick(store);
    expect(report.schedules[0]?.verdict).toMatchObject({ code: 'failed', slot: SLOT });
    await applyTick(store);
    expect(found(store, RUN)).toBeDefined();
  });
});
