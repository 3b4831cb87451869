import { expect, test } from 'vitest';
import { readManifest } from '#app/install/manifest.ts';
import { assertStopsNoSchedule } from '#app/install/stopped-schedules.ts';
import { memoryStore } from '#test/fakes/memory-store.ts';
import { type CalendarParts, calendarSchedule } from '#test/support/calendars.ts';
import { installation } from '#test/support/installation.ts';
import { list } from '#test/support/manifests.ts';
import { REGISTRY } from '#test/support/registry.ts';

const ports = { ...REGISTRY, clock: () => Date.parse('2027-03-02T12:00:00Z') };

/** The lines of the error, or none if the upgrade may go on. */
async function stopped(store, { config = {}, version = '0.10.0' } = {}): Promise<readonly string[]> {
  const manifest = await readManifest(ports, list(...installation(config)));
  return assertStopsNoSchedule({ ports, store }, version, manifest).then(
    () => [],
    ({ summary, details }) => [summary, ...details],
  );
}

function storeOf(...schedules: CalendarParts[]) {
  return memoryStore({ objects: schedules.map(calendarSchedule) });
}

test('an upgrade names each mistake of each schedule that it would stop', async () => {
  const slashless = calendarSchedule({ name: 'd' });
  slashless.metadata.annotations['minutehand.dev.after'] = 'a';
  const store = storeOf(
    { name: 'a', keys: { paused: 'true', team: 'shop' } },
    { name: 'b', keys: { follows: 'a', suspend: 'true' } },
    { name: 'c', kind: 'Plan', keys: { cron: '0 3 * * FRI #2' } },
  );
  store.put(slashless);
  expect((await stopped(store)).toSorted()).toEqual(
    [
      'CronJob shop/a: unknown annotation minutehand.dev/paused',
      'CronJob shop/a: unknown annotation minutehand.dev/team',
      'CronJob shop/b: unknown annotation minutehand.dev/follows',
      'CronJob shop/d: unknown annotation minutehand.dev.after; did you mean minutehand.dev/after?',
      'Plan shop/c: line 1 of minutehand.dev/cron',
      'nothing was changed',
    ].map((text) => expect.stringContaining(text)),
  );
});

const UNKNOWN = { keys: { paused: 'true' } };

test.each<[string, CalendarParts, object, boolean]>([
  ['an unknown key, from 0.9.0', UNKNOWN, { version: '0.9.0' }, true],
  ['an unknown key, from 0.11.0', UNKNOWN, { version: '0.11.0' }, false],
  ['an unknown key in a namespace that is not watched', UNKNOWN, { config: { namespaces: ['bank'] } }, false],
  ['an unknown key outside the selector', UNKNOWN, { config: { selector: 'tier=gold' } }, false],
  ['an unknown key on a Plan', { ...UNKNOWN, kind: 'Plan' }, {}, false],
  [
    'a CronJob that Kubernetes runs',
    { keys: { scheduler: undefined, paused: 'true', cron: '0 3 * * 5 #2' } },
    {},
    false,
  ],
  ['a harmless slip', { keys: { 'alert-aftr': '2h' } }, {}, false],
  [
    'a job that a mistyped key has already stopped',
    { keys: { paused: 'true', exept: '2027-12-24' } },
    {},
    false,
  ],
  ['a job that its calendar has already stopped', { keys: { paused: 'true', cron: 'never' } }, {}, false],
])('%s stops the upgrade or not', async (_, schedule, options, isStopped) => {
  expect((await stopped(storeOf(schedule), options)).length > 0).toBe(isStopped);
});

test('schedules that cannot be read stop the upgrade', async () => {
  const store = { list: async () => ({ state: 'unreadable', reason: 'forbidden' }) };
  expect(await stopped(store)).toEqual([expect.stringMatching(/cannot be checked.*forbidden/)]);
});
