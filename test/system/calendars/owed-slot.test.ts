import { describe, expect, test } from 'vitest';
import { NEXT_SLOT_ANNOTATION } from '#core/object/annotations.ts';
import { keyOf } from '#core/object/key.ts';
import { calendarWorld, march } from './world.ts';

type World = Awaited<ReturnType<typeof calendarWorld>>;

function setRecord({ server, live }: World, time: string): void {
  server.edit(keyOf(live()), (old) => {
    const annotations = { ...old.metadata.annotations, [NEXT_SLOT_ANNOTATION]: march(time) };
    return { ...old, metadata: { ...old.metadata, annotations } };
  });
}

describe.each(['CronJob', 'Plan'])('a %s', (kind) => {
  /** The slot of the 1st at 18:00 has run. No tick runs until the 2nd at 20:00. */
  async function afterRun() {
    const world = await calendarWorld({ kind, keys: { cron: '0 18 * * *' } });
    await world.tick('01 18:00');
    return world;
  }

  test.each([
    ['moves it earlier', { cron: '0 6 * * *' }, '02 19:00', ['02 18:00']],
    ['moves it to another day', { cron: '0 18 20 * *' }, '02 19:00', ['02 18:00']],
    ['moves it at an unknown time', { cron: '0 6 * * *' }, undefined, ['02 18:00']],
    ['removes the calendar', {}, '02 19:00', ['02 18:00']],
    ['moves it to a time that has passed too', { cron: '0 19 * * *' }, '02 19:30', ['02 19:00']],
    ['moves it before it is due', { cron: '0 6 * * *' }, '02 12:00', kind === 'Plan' ? ['02 06:00'] : []],
    ['excludes it', { cron: '0 6,18 * * *', except: '* 18 2 3 *' }, '02 19:00', []],
  ])('with a missed slot, an edit that %s (%j at %s) starts %j', async (_, keys, editedAt, started) => {
    const world = await afterRun();
    world.apply({ keys }, editedAt);
    expect(await world.tick('02 20:00')).toEqual(started);
    expect(await world.tick('02 20:01')).toEqual([]);
  });

  test('a moved slot stays owed through an exclusion and further edits', async () => {
    const world = await afterRun();
    world.apply({ keys: { cron: '0 6 * * *', except: '* 20 * * *' } }, '02 19:00');
    expect(await world.tick('02 20:10')).toEqual([]);
    world.apply({ keys: { cron: '0 7 * * *', except: '* 20 * * *' } }, '02 20:20');
    expect(await world.tick('02 20:30')).toEqual([]);
    expect(await world.tick('02 21:00')).toEqual(['02 18:00']);
    expect(world.record()).toBe('03 07:00');
  });

  test.each([
    ['without an edit', undefined, undefined, ['02 18:00']],
    ['before which the calendar was edited', '0 9 * * *', '02 08:00', ['02 09:00']],
    ['after which the calendar was edited', '0 9,18 1 * *; 0 9 * * *', '02 10:00', []],
  ])('a tick is killed before it writes the record, and a slot passes %s', async (_, cron, at, started) => {
    const world = await afterRun();
    setRecord(world, '01 18:00');
    if (cron) world.apply({ keys: { cron } }, at);
    expect(await world.tick('02 20:00')).toEqual(started);
  });
});

test('a slot that was moved in time does not run after a tick was killed before it wrote the record', async () => {
  const world = await calendarWorld({ keys: { cron: '0 18 * * *' } });
  await world.tick('01 18:00');
  world.apply({ keys: { cron: '0 6 * * *' } }, '02 05:59');
  expect(await world.tick('02 06:00')).toEqual(['02 06:00']);
  setRecord(world, '02 18:00');
  expect(await world.tick('02 20:00')).toEqual([]);
});

test('diff predicts the run of a paused CronJob that one commit moves and resumes', async () => {
  const world = await calendarWorld({ keys: { cron: '0 18 * * *' } });
  await world.tick('01 18:00');
  world.apply({ keys: { cron: '0 18 * * *', suspend: 'true' } }, '02 12:00');
  await world.tick('02 19:00');
  const keys = { cron: '0 6 * * *' };
  const { schedules } = await world.diff('02 20:00', { keys });
  expect(schedules[0].merge.firesNow.slot).toBe(march('02 18:00'));
  world.apply({ keys }, '02 20:00');
  expect(await world.tick('02 20:00')).toEqual(['02 18:00']);
});

test.each([
  ['30 4 * * *', undefined],
  ['30 4 * * *', '09 11:59'],
  ['0 3,9 * * *', undefined],
  ['0 3,9 * * *', '09 11:59'],
])('a second handover with %s (at %s) and an old record starts nothing', async (cron, editedAt) => {
  const world = await calendarWorld({});
  world.apply({ keys: { cron } }, editedAt);
  setRecord(world, '02 03:00');
  const status = { lastScheduleTime: march('09 03:00') };
  world.server.edit(keyOf(world.live()), (old) => ({ ...old, status }));
  expect(await world.tick('09 12:00')).toEqual([]);
  expect(world.record()).toMatch(/^10 /);
});

test('a slot that an edit adds seconds after its time, and that is held, does not start late', async () => {
  const spec = { concurrencyPolicy: 'Forbid' };
  const world = await calendarWorld({ keys: { cron: '0 3 * * *' }, spec });
  await world.tick('01 03:00');
  world.apply({ keys: { cron: '0 3,4 * * *' } }, '2027-03-01T04:00:30Z');
  expect(await world.tick('01 04:01')).toEqual([]);
  world.finish('01 04:10');
  expect(await world.tick('01 04:11')).toEqual([]);
});
