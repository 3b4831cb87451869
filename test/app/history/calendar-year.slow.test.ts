/** Plays a year of real ticks, with the Job driver, the run history and a chat sink, on a store in memory. */

import { expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { lifecycle } from '#schedules/cron-job/runs.ts';
import { DUMP_CLASS, plannedDatabase } from '#test/backups/driver/support/small-plans.ts';
import { memoryStore } from '#test/fakes/memory-store.ts';
import { memberObjects } from '#test/support/group-members.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { IS_LONG, TIMEOUT_FACTOR } from '#test/support/test-length.ts';
import { DAY, HOUR, MINUTE } from './cluster.ts';

/** The shorter run has Easter and a clock change. */
const [FIRST_DAY, DAYS] = IS_LONG ? ['2027-01-01', 365] : ['2027-03-15', 28];
const ZONE = 'Europe/Berlin';
const HOLIDAYS = [
  '2027-01-01',
  '2027-03-26',
  '2027-03-29',
  '2027-05-01',
  '2027-12-24',
  '2027-12-25',
  '2027-12-26',
];
const WINDOW = '* 5-12 * * SUN';
const except = [...HOLIDAYS, WINDOW].join('\n');
const spec = { timeZone: ZONE };

/** The import ends after 05:00, so on Sundays the others wait for it, and then for eight hours of the window. */
const MEMBERS = [
  { name: 'import', cron: '0 4 * * *', spec, annotations: { except } },
  { name: 'sync', cron: '10-50/20 4 * * *', spec, annotations: { except } },
  { name: 'invoice', cron: '0 0 31 2 *', spec, annotations: { cron: '30 4 LW * *', except: WINDOW } },
  {
    name: 'dump',
    cron: `CRON_TZ=${ZONE} 30 4 * * *`,
    plan: true,
    annotations: { except: WINDOW, retention: 'latest=2', verify: 'each', 'successful-history-limit': '2' },
  },
];

const CONFIG = {
  lease: 'minutehand/minutehand',
  jobDriver: 'manage',
  notifications: { sinks: [{ name: 'chat', type: 'slack', urlEnv: 'HOOK' }], remindAfter: 'never' },
};

const LOCAL_HOUR = new Intl.DateTimeFormat('en-GB', { timeZone: ZONE, hour: 'numeric' });

/** Converts a local hour after any clock change of the day that starts at this UTC midnight. */
function localTime(midnight: number, hour: number): number {
  const offset = Number(LOCAL_HOUR.format((midnight + 12 * HOUR) * 1000)) - 12;
  return midnight + (hour - offset) * HOUR;
}

function newCluster(start: number) {
  const [database] = plannedDatabase('shop', '');
  const [strategy, backupClass] = DUMP_CLASS;
  const deleting = { ...strategy, spec: { ...strategy.spec, deleteTemplate: strategy.spec.template } };
  const objects = [deleting, backupClass, database, ...memberObjects(MEMBERS, 'shop', FIRST_DAY)];
  const store = memoryStore({ objects, now: instant(start) });
  const messages: string[] = [];
  const turns: { name: string; from: number; until: number }[] = [];
  const running = new Map<KubeObject, number>();
  const durations = { import: 70 * MINUTE };
  let now = instant(start);

  function begin(job: KubeObject): void {
    const [name] = job.metadata.name.split('-');
    const until = now + (durations[name] ?? 10 * MINUTE);
    store.edit(keyOf(job), (one) => lifecycle.begun(one, now));
    running.set(job, until);
    if (/^\w+-\d+(-backup)?$/.test(job.metadata.name)) turns.push({ name, from: now, until });
  }

  async function create(type, object: KubeObject) {
    const result = await store.create(type, object);
    if (!result.ok) return result;
    // The store's own clock stands still.
    const key = keyOf(object);
    store.edit(key, (one) => ({
      ...one,
      metadata: { ...one.metadata, creationTimestamp: formatInstant(now) },
    }));
    if (object.kind === 'Job') begin(object);
    return { ok: true, object: (await store.get(type, key)).object };
  }

  const command = (...argv: string[]) =>
    runMinutehand([...argv, '--config', 'config.yaml'], {
      env: { HOOK: 'http://hook.example/' },
      clock: () => now * 1000,
      readText: async () => JSON.stringify(CONFIG),
      openCluster: async () => ({ ok: true, store: { ...store, create, diagnostics: () => [] } }),
      push: async ({ body }) => {
        messages.push(`${formatInstant(now)} ${body}`);
        return { state: 'taken' };
      },
    });

  async function tickAt(at: number): Promise<void> {
    now = instant(at);
    for (const [job, until] of running) {
      if (until > now) continue;
      store.edit(keyOf(job), (one) => lifecycle.ended(one, instant(until), 'succeeded'));
      running.delete(job);
    }
    const { code, stderr } = await command('reconcile');
    expect(code, stderr).toBe(0);
  }

  /** Ticks at each slot, around the end of the window, when a Job ends, and in the minute after a backup. */
  async function playDay(midnight: number): Promise<void> {
    for (const event of store.objects().filter(({ kind }) => kind === 'Event')) store.remove(keyOf(event));
    const times = [0, 10, 30, 50, 535, 540, 1080].map((minutes) => localTime(midnight, 4) + minutes * MINUTE);
    for (;;) {
      const afterBackup = (turns.findLast(({ name }) => name === 'dump')?.until ?? 0) + MINUTE;
      const next = Math.min(...[...times, ...running.values(), afterBackup].filter((at) => at > now));
      if (next === Infinity) return;
      await tickAt(next);
    }
  }

  return { messages, turns, durations, command, playDay };
}

test(
  `${DAYS} days with holidays, a weekly window and a group send nothing, and a hung member is reported that day`,
  async () => {
    const start = Date.parse(FIRST_DAY) / 1000;
    const { messages, turns, durations, command, playDay } = newCluster(start);
    const days = Array.from({ length: DAYS }, (_, index) => start + index * DAY);
    for (const day of days) {
      await playDay(day);
      expect(messages).toEqual([]);
    }
    const overlapping = turns.filter(({ from }, index) => from < (turns[index - 1]?.until ?? 0));
    expect(overlapping).toEqual([]);
    const openDays = days.filter(
      (day) => !HOLIDAYS.includes(formatInstant(instant(day)).slice(0, 10)),
    ).length;
    const counts = MEMBERS.map((member) => turns.filter(({ name }) => name === member.name).length);
    expect(counts).toEqual([openDays, openDays, IS_LONG ? 12 : 1, DAYS]);
    const { schedules } = JSON.parse((await command('status', '-o', 'json')).stdout);
    expect(schedules.map(({ reason }) => reason)).toEqual(Array(4).fill('Succeeded'));

    durations.import = Infinity;
    await playDay(start + DAYS * DAY);
    expect(messages).toHaveLength(1);
    expect(messages[0]).toMatch(/Job import-\d+ has been unfinished/);
    expect(messages[0]).toMatch(/the concurrency group db is busy with Job import-\d+ of CronJob import/);
  },
  1_200_000 * TIMEOUT_FACTOR,
);
