/** The commands on a state directory in which backups wait. */

import { cpSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { BackupCluster } from './support/site.ts';
import { DUMP_CLASS, plannedDatabase } from './support/small-plans.ts';
import { watchSite } from './support/watch-site.ts';

function databases(count: number, cron: string, annotations = {}): object[] {
  const metadata = { creationTimestamp: '2027-03-01T00:30:00Z', annotations };
  return Array.from({ length: count }, (_, index) => plannedDatabase(`site-${index}`, cron, metadata)).flat();
}

async function directoryWith(objects: object[], budgets: object = {}) {
  const cwd = await temporaryFolder({
    'config.json': JSON.stringify({ budgets, telemetry: { health: true } }),
  });
  const declare = (items: object[]) =>
    writeFileSync(join(cwd, 'all.json'), JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  const run = (line: string, time: string) =>
    runMinutehand(
      `${line} -f all.json --state state --config config.json --now 2027-03-01T${time}:05Z`.split(' '),
      { cwd },
    );
  const json = async (line: string, time: string) => {
    const { stdout, stderr } = await run(`${line} -o json`, time);
    expect(stdout, stderr).not.toBe('');
    return JSON.parse(stdout);
  };
  const dumps = () =>
    readdirSync(join(cwd, 'state'), { recursive: true }).filter((file) => file.endsWith('-backup.json'))
      .length;
  declare(objects);
  return { declare, run, json, dumps };
}

test('a class that is five hours late gives one dump, and four missed slots with that cause in the history', async () => {
  const plans = databases(1, '0 * * * *');
  const { declare, run, json, dumps } = await directoryWith(plans);
  for (const hour of [1, 2, 3, 4, 5]) await run('reconcile', `0${hour}:00`);
  declare([...plans, ...DUMP_CLASS]);
  expect((await run('reconcile', '05:30')).code).toBe(0);
  expect(dumps()).toBe(1);
  const { history } = await json('explain plan/db', '05:30');
  expect(history.counts).toMatchObject({ missed: 4, skipped: 0 });
  expect(history.slots[0].cause).toContain('BackupClassNotFound');
  expect(JSON.stringify(history).match(/"outcome":"running"/g)).toHaveLength(1);
});

test('a Plan without a Backup for three slots is failing after a tick has superseded one', async () => {
  const cwd = await temporaryFolder({});
  cpSync('test/fixtures/superseded-slots', cwd, { recursive: true });
  const flags = '-f manifests --state state --now 2026-11-30T05:00:30Z -o json'.split(' ');
  expect((await runMinutehand(['reconcile', ...flags], { cwd })).stdout).toContain('Superseded');
  const { stdout } = await runMinutehand(['status', ...flags], { cwd });
  expect(JSON.parse(stdout).schedules).toMatchObject([{ health: 'failing', reason: 'NoRecentSuccess' }]);
});

test('a backfill of three slots gives three dumps', async () => {
  const { run, dumps } = await directoryWith([...databases(1, '0 * * * *'), ...DUMP_CLASS]);
  await run('reconcile', '05:00');
  const { code, stderr } = await run(
    'backfill plan/db --from 2027-03-01T01:00:00Z --to 2027-03-01T03:00:00Z',
    '05:01',
  );
  expect(code, stderr).toBe(0);
  await run('reconcile', '05:02');
  expect(dumps()).toBe(1 + 3);
});

test.each([
  ['maxCreates', '0 3 * * *'],
  ['maxCreatesPerLane', '0 3 * * *'],
  ['maxCreatesPerLane', '*/5 3 * * *'],
])('with %s: 1, a slot of %s is Queued while ticks run, and overdue once they stop', async (budget, cron) => {
  const { run, json } = await directoryWith([...databases(13, cron), ...DUMP_CLASS], { [budget]: 1 });
  for (let minute = 0; minute < 12; minute++) await run('reconcile', `03:${String(minute).padStart(2, '0')}`);
  const last = async (time: string) => (await json('status -n site-9', time)).schedules[0];
  const cause = expect.stringContaining(`budgets.${budget} is 1`);
  expect((await json('status', '03:11')).schedules.map(({ reason }) => reason)).not.toContain(
    'SlotNotStarted',
  );
  expect(await last('03:11')).toMatchObject({ reason: 'Queued', cause });
  expect(await last('03:17')).toMatchObject({ reason: 'SlotNotStarted', cause });
});

test('with a limit of 2, plan predicts two starts of three, and explain names them', async () => {
  const { run, json, dumps } = await directoryWith([...databases(3, '0 3 * * *'), ...DUMP_CLASS], {
    maxRunningBackups: 2,
  });
  expect((await json('plan', '03:00')).works.map(({ state }) => state)).toEqual([
    'started',
    'started',
    'pending',
  ]);
  await run('reconcile', '03:00');
  await run('reconcile -n site-2', '03:01');
  expect(dumps()).toBe(2);
  const { orders } = await json('explain plan/db -n site-2', '03:02');
  expect(orders[0].detail).toMatch(/is 2, used by BackupJob site-0.*site-1.*number 1 in the queue/);
});

test.each([
  ['without tests', {}, [undefined, 600, undefined]],
  ['with tests', { 'minutehand.dev/verify': 'each' }, [undefined, 600, 900]],
])(
  'simulate with a limit of 1 and ten-minute runs reports the waits %s',
  async (_name, annotations, waits) => {
    const later = plannedDatabase('site-2', '25 3 * * *', { creationTimestamp: '2027-03-01T00:30:00Z' });
    const { json } = await directoryWith(
      [...databases(2, '0 3 * * *', annotations), ...later, ...DUMP_CLASS],
      { maxRunningBackups: 1 },
    );
    const { schedules } = await json('simulate --for 3h --duration 10m', '02:00');
    expect(schedules.map(({ queued }) => queued?.[0]?.longestSeconds)).toEqual(waits);
  },
);

test('simulate supersedes the slots that pass while a BackupJob is queued', async () => {
  const { json } = await directoryWith([...databases(1, '*/10 3 * * *'), ...DUMP_CLASS], {
    maxRunningBackups: 1,
  });
  const { schedules } = await json('simulate --for 4h --duration 55m', '02:00');
  expect(schedules[0].slots).toMatchObject({ fired: 2, superseded: 4 });
});

test('a limit of 0 is an invalid configuration', async () => {
  const { run } = await directoryWith(DUMP_CLASS, { maxRunningBackups: 0 });
  expect((await run('plan', '03:00')).stderr).toContain('maxRunningBackups');
});

test('explain of a restore whose Job is forbidden opens with the rejection, and forecasts no start', async () => {
  const site = await new BackupCluster().days(1);
  const { run, tick } = watchSite(site);
  site.intercept = ({ key }) => (key.kind === 'Job' ? { state: 'refuse', kind: 'forbidden' } : undefined);
  site.restore('drill');
  await tick();
  const text = await run('explain restorejob/drill');
  expect(text).toMatch(/^RestoreJob shop\/drill: running \(JobCreateRejected\)\n +because .*was rejected/);
  expect(text).not.toContain('was created');
  expect(JSON.parse(await run('explain restorejob/drill -o json')).recorded.reason).toBe('JobCreateRejected');
});
