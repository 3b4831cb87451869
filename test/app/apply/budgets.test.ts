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
  const writes = store.writes().filter(({ key }) => key.kind === 'Job');
  expect(writes.map(({ verb, key }) => `${verb} ${key.name[0]}`)).toEqual(expected);
});
