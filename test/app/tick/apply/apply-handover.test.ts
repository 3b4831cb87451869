import { expect, test } from 'vitest';
import { applyChangeSet } from '#app/tick/apply/apply.ts';
import { isUnrecorded } from '#core/kind/unrecorded.ts';
import { CRON_ANNOTATION, NEXT_SLOT_ANNOTATION } from '#core/object/annotations.ts';
import { keyOf } from '#core/object/key.ts';
import { POLICY_LABEL } from '#schedules/etcd-defrag-policy/resources.ts';
import { mergePatched } from '#test/fakes/api-server/update.ts';
import { planTick, SETTINGS } from '#test/system/properties/support/tick.ts';
import {
  found,
  HOUR,
  isoText,
  NOW,
  POLICY,
  REPLACING,
  RUN,
  renamed,
  SCHEDULE,
  SLOT,
  scheduleFiredAnHourAgo,
  statusOf,
  storeOf,
} from './apply-world.ts';

const OBSERVING = { ...SETTINGS, writers: { 'cron-job': 'observe' }, events: 'off' };
const handover = (scheduler) => ({
  metadata: { annotations: { 'minutehand.dev/scheduler': scheduler } },
  spec: { suspend: scheduler !== null },
});
const HAND_BACK = handover(null);
const TIMEOUT = { kind: 'transient', message: 'timeout' };
const KEEPS_HISTORY = { limit: 1, failedLimit: 1 };

/** Positions of the writes in the first tick after a CronJob's handover, counted from 1. */
const [CLAIM, CREATE, STATUS] = [1, 2, 3];

/** A store that takes merge patches, as a cluster does. By default, its schedule has history limits of 0. */
function handedOver(fields = {}) {
  const store = storeOf([
    mergePatched(scheduleFiredAnHourAgo({ ...REPLACING, ...fields }), handover('minutehand')),
  ]);
  store.mergePatch = async (_type, key, _uid, patch) => {
    store.edit(key, (object) => mergePatched(object, patch));
    return { ok: true, object: found(store, key.name) };
  };
  return store;
}

const edit = (store, patch) => store.edit(SCHEDULE, (object) => mergePatched(object, patch));
const createdRuns = (store) =>
  store
    .writes()
    .filter(({ verb }) => verb === 'create')
    .map(({ body }) => body);

async function tick(store, { now = NOW, afterRead = undefined } = {}) {
  const reconciliation = await planTick(store, now, OBSERVING);
  afterRead?.(store);
  return applyChangeSet(store, reconciliation);
}

function cleanupFields(run) {
  return {
    controller: run.metadata.ownerReferences[0].controller,
    ttl: run.spec.ttlSecondsAfterFinished,
    unrecorded: isUnrecorded(run),
  };
}

test.each([
  [{}, { controller: true, unrecorded: false }],
  [{ limit: 0 }, { controller: false, unrecorded: true }],
  [{ failedLimit: 0 }, { controller: false, unrecorded: true }],
  [{ ttl: 30 }, { controller: true, unrecorded: true }],
  [
    { ttl: 0, limit: 0 },
    { controller: false, unrecorded: true },
  ],
])(
  'with %j, a Job is created with %j, and is completed after its slot is recorded',
  async (fields, atFirst) => {
    const store = handedOver({ ...KEEPS_HISTORY, ...fields });
    expect((await tick(store)).partial).toBe(false);
    expect(createdRuns(store).map(cleanupFields)).toEqual([atFirst]);
    expect(cleanupFields(found(store, RUN))).toEqual({
      controller: true,
      ttl: fields.ttl,
      unrecorded: false,
    });
    expect(statusOf(store, 'rotate')).toMatchObject({
      lastScheduleTime: isoText(SLOT),
      active: [{ name: RUN }],
    });
  },
);

const DENIED = { kind: 'invalid', message: 'every Job must set ttlSecondsAfterFinished' };

test.each([
  [30, DENIED, [undefined, 3600]],
  [86_400, DENIED, [undefined, 86_400]],
  [86_400, { kind: 'forbidden', message: 'exceeded quota: jobs' }, [undefined]],
  [86_400, TIMEOUT, [undefined]],
  [undefined, DENIED, [undefined]],
])('with a time to live of %s, a create that fails with %j is tried with %j', async (ttl, failure, tried) => {
  const store = handedOver({ ttl });
  store.failWrite(CREATE, failure);
  const { partial } = await tick(store);
  expect(createdRuns(store).map(({ spec }) => spec.ttlSecondsAfterFinished)).toEqual(tried);
  expect(createdRuns(store).every(isUnrecorded)).toBe(true);
  expect(partial).toBe(tried.length === 1);
  if (!partial)
    expect(cleanupFields(found(store, RUN))).toEqual({ controller: true, ttl, unrecorded: false });
});

test("with a history limit of 0, an EtcdDefrag gets its policy's label after its slot is recorded", async () => {
  const store = handedOver(POLICY);
  await tick(store);
  const [created] = createdRuns(store);
  const labels = [created, found(store, keyOf(created).name)].map(
    ({ metadata }) => metadata.labels[POLICY_LABEL],
  );
  expect(labels).toEqual([undefined, 'defrag']);
  expect(store.writes().map(({ verb }) => verb)).toEqual(['create', 'apply']);
});

test('only the first run after a handover is preceded by an empty status write', async () => {
  const store = handedOver({ ...KEEPS_HISTORY, concurrency: 'Allow' });
  await tick(store);
  await tick(store, { now: NOW + HOUR });
  const run = ['create', 'apply', 'annotate'];
  expect(store.writes().map(({ verb }) => verb)).toEqual(['apply', ...run, ...run]);
  expect(store.writes()[0].body).toEqual({});
});

test.each([
  ['an edit', 1, (s) => edit(s, { metadata: { labels: { team: 'a' } } })],
  ['a hand-back', 0, (s) => edit(s, HAND_BACK)],
  ['a hand-back just before the first write', 0, (s) => s.beforeWrite(CLAIM, () => edit(s, HAND_BACK))],
])('with %s after its read, a tick creates %i runs', async (_title, count, afterRead) => {
  const store = handedOver();
  await tick(store, { afterRead });
  expect(createdRuns(store)).toHaveLength(count);
});

test('a hand-back during a later tick also stops the run', async () => {
  const store = handedOver();
  await tick(store);
  await tick(store, { now: NOW + HOUR, afterRead: (s) => edit(s, HAND_BACK) });
  expect(createdRuns(store)).toHaveLength(1);
});

const SUCCESS = { lastSuccessfulTime: isoText(SLOT - 60) };
const RECORDED = { lastScheduleTime: isoText(SLOT), active: [expect.objectContaining({ name: RUN })] };
const LATER = { lastScheduleTime: isoText(SLOT + HOUR) };

test.each([
  [
    'the controller records a success',
    'has both',
    { ...RECORDED, ...SUCCESS },
    (s) => edit(s, { status: SUCCESS }),
  ],
  ['the schedule is handed back', 'has the run', RECORDED, (s) => edit(s, HAND_BACK)],
  [
    'the controller takes over and records a slot',
    'keeps that slot',
    LATER,
    (s) => edit(s, { ...HAND_BACK, status: LATER }),
  ],
  ['another tick records a later slot', 'keeps that slot', LATER, (s) => edit(s, { status: LATER })],
  [
    'the schedule is re-created',
    'is unchanged',
    { lastScheduleTime: isoText(SLOT - HOUR) },
    (s) => s.edit(SCHEDULE, (one) => renamed(one, 'new')),
  ],
])('if %s during the create, the status %s', async (_title, _result, status, change) => {
  const store = handedOver(KEEPS_HISTORY);
  store.beforeWrite(CREATE, () => change(store));
  await tick(store);
  expect(statusOf(store, 'rotate')).toEqual(status);
});

test.each([
  ['the next tick', {}, {}],
  ['the next tick, with a time to live,', { ...KEEPS_HISTORY, ttl: 30 }, {}],
  ['a tick after a hand-back', {}, HAND_BACK],
])(
  'after a failed status write, %s records the slot and completes the Job',
  async (_title, fields, patch) => {
    const store = handedOver(fields);
    store.failWrite(STATUS, TIMEOUT);
    await tick(store);
    expect(isUnrecorded(found(store, RUN))).toBe(true);
    edit(store, patch);
    await tick(store);
    expect(cleanupFields(found(store, RUN))).toEqual({
      controller: true,
      ttl: fields.ttl,
      unrecorded: false,
    });
    expect(statusOf(store, 'rotate')).toEqual(RECORDED);
    expect(createdRuns(store)).toHaveLength(1);
  },
);

test('a Job that did not get its controller is not listed as active until a later tick has set it', async () => {
  const store = handedOver();
  await tick({ ...store, mergePatch: async () => ({ ok: false, failure: TIMEOUT }) });
  expect(statusOf(store, 'rotate')).toEqual({ lastScheduleTime: isoText(SLOT) });
  await tick(store);
  expect(statusOf(store, 'rotate')).toEqual(RECORDED);
});

const CONFLICT = { kind: 'conflict', message: 'changed' };

test.each([
  [3, true],
  [4, false],
])('after %i conflicts, the status lists the new Job as active: %s', async (count, expected) => {
  const store = handedOver(KEEPS_HISTORY);
  for (let index = 0; index < count; index++) store.failWrite(STATUS + index, CONFLICT);
  await tick(store);
  expect(statusOf(store, 'rotate').lastScheduleTime).toBe(isoText(SLOT));
  expect('active' in statusOf(store, 'rotate')).toBe(expected);
});

test('a failed create and a conflict on the status leave the slot due', async () => {
  const store = storeOf([scheduleFiredAnHourAgo(POLICY)]);
  store.failWrite(1, TIMEOUT);
  store.failWrite(2, CONFLICT);
  await tick(store);
  expect(statusOf(store, 'defrag').lastScheduleTime).toBe(isoText(SLOT - HOUR));
});

test.each([
  ['succeeds', isoText(SLOT + HOUR)],
  ['fails', isoText(SLOT)],
])('if the status write %s, a calendar records the next slot %s', async (result, expected) => {
  const store = handedOver(KEEPS_HISTORY);
  edit(store, { metadata: { annotations: { [CRON_ANNOTATION]: '0 * * * *' } } });
  if (result === 'fails') store.failWrite(STATUS, TIMEOUT);
  await tick(store);
  expect(found(store, 'rotate').metadata.annotations[NEXT_SLOT_ANNOTATION]).toBe(expected);
});
