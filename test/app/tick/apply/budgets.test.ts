import { expect, test } from 'vitest';
import {
  applyTick,
  HOUR,
  isoText,
  ownRun,
  REPLACING,
  SLOT,
  scheduleFiredAnHourAgo,
  storeOf,
} from './apply-world.ts';

/** An hourly CronJob with Replace and no history. Its last slot and its runs are given in hours before the current slot. */
function cronJob(name, { last = 1, running = [], finished = [], ...fields } = {}) {
  const timetable = { ...REPLACING, name, ...fields };
  return [
    { ...scheduleFiredAnHourAgo(timetable), status: { lastScheduleTime: isoText(SLOT - last * HOUR) } },
    ...running.map((hours) => ownRun(timetable, hours, 'running')),
    ...finished.map((hours) => ownRun(timetable, hours, 'succeeded')),
  ];
}

const DEFRAG = { kind: 'EtcdDefragPolicy', concurrency: 'Forbid' };

test.each([
  ['equal slots', { maxCreates: 1 }, ['create a'], {}, {}],
  ['a longer backlog of b', { maxCreates: 1 }, ['create b'], {}, { last: 2 }],
  [
    'an older due slot of b',
    { maxCreates: 1 },
    ['create b'],
    { last: 2 },
    { last: 2, expression: '0 2 * * *' },
  ],
  ['a forbidden create of a', { maxCreates: 1 }, ['create b'], { isForbidden: true }, {}],
  [
    'a replacement of a that does not fit',
    { maxCreates: 1, maxDeletes: 0 },
    ['create b'],
    { running: [1] },
    {},
  ],
  [
    'two forbidden deletes of a',
    { maxDeletes: 1 },
    ['delete b'],
    { last: 0, finished: [4, 5], isForbidden: true },
    { last: 0, finished: [2] },
  ],
  [
    'a forbidden create of a in the same lane',
    { maxCreatesPerLane: 1 },
    ['create b'],
    { ...DEFRAG, isForbidden: true },
    DEFRAG,
  ],
  ['two replacements', { maxDeletes: 1 }, ['delete a', 'create a'], { running: [1] }, { running: [1] }],
  [
    'a replacement and a history',
    { maxDeletes: 1 },
    ['delete b', 'create b'],
    { last: 0, finished: [5] },
    { running: [1] },
  ],
  [
    'an older history of b',
    { maxDeletes: 1 },
    ['delete b'],
    { last: 0, finished: [2] },
    { last: 0, finished: [3] },
  ],
  [
    'a forbidden delete of a',
    { maxDeletes: 1 },
    ['delete b'],
    { last: 0, finished: [5], isForbidden: true },
    { last: 0, finished: [2, 3] },
  ],
])('with %s, the budget %j allows %j', async (_title, settings, expected, a, b) => {
  const store = storeOf([...cronJob('a', a), ...cronJob('b', b)]);
  const guarded =
    (write) =>
    async (type, target, ...rest) => {
      const { name } = target.metadata ?? target;
      if (a.isForbidden && name.startsWith('a-'))
        return { ok: false, failure: { kind: 'forbidden', message: 'denied' } };
      return write(type, target, ...rest);
    };
  await applyTick(
    { ...store, create: guarded(store.create), delete: guarded(store.delete) },
    { settings, apply: { reuseBudget: true } },
  );
  const writes = store.writes().filter(({ key }) => ['Job', 'EtcdDefrag'].includes(key.kind));
  expect(writes.map(({ verb, key }) => `${verb} ${key.name[0]}`)).toEqual(expected);
});

test.each([
  [{}, 'after both creates'],
  [{ ttl: 3600 }, 'after both creates'],
  [{ ttl: 3599 }, 'at once'],
  [{ failedLimit: 0 }, 'at once'],
])('the first of two CronJobs with %j records its slot %s', async (fields, expected) => {
  const store = storeOf([...cronJob('a', { limit: 1, failedLimit: 1, ...fields }), ...cronJob('b')]);
  await applyTick({ ...store, writesAtOnce: 1 });
  expect(store.writes()[1].verb).toBe(expected === 'at once' ? 'apply' : 'create');
});

test('a tick without time for cleanup starts its run and deletes no history', async () => {
  const store = storeOf(cronJob('a', { finished: [2] }));
  await applyTick(store, { settings: { events: 'off' }, apply: { isOutOfTime: () => true } });
  expect(store.writes().map(({ verb }) => verb)).toEqual(['create', 'apply']);
});
