import { expect, test } from 'vitest';
import { strategy } from '#test/backups/driver/support/given.ts';
import { Series } from '#test/backups/support/series.ts';
import { memoryStore } from '#test/fakes/memory-store.ts';
import { cronJob } from '#test/support/manifests.ts';
import { runOnStore } from '#test/support/run-on-store.ts';

const NOW = '2027-03-10T12:00:00Z';
const { plan, backups } = new Series({}).manual({}, 'old');
const cronJobIn = (namespace: string, name: string) =>
  cronJob(name, { metadata: { namespace, uid: `${namespace}-${name}` } });
const OBJECTS = [
  cronJobIn('shop', 'salaries'),
  cronJobIn('shop', 'bonus'),
  cronJobIn('shop', 'twin'),
  cronJobIn('staging', 'twin'),
  plan,
  ...backups,
  { ...strategy(), metadata: { name: 'postgres-s3' } },
];

async function run(line: string, contextNamespace: string | undefined) {
  const store = memoryStore({ objects: OBJECTS });
  const { code, stderr } = await runOnStore(line, { ...store, contextNamespace }, NOW);
  return { code, stderr, written: [...new Set(store.writes().map(({ key }) => key.namespace))] };
}

test.each([
  'run cronjob/salaries',
  'run cronjob/salaries --dry-run=client',
  'run cronjob salaries bonus',
  'run plan/db',
  'backfill cronjob/salaries --from 2027-03-08T00:00:00Z --to 2027-03-09T00:00:00Z',
  'suspend cronjob/salaries',
  'suspend cronjob/salaries cronjob/bonus',
  'resume cronjob/salaries',
  'mute cronjob/salaries --for 1h',
  'adopt plan/db',
  'adopt cronjob/salaries plan/db',
  'verify plan/db',
  'verify backup/old',
  'restore plan/db --yes',
  'restore backup/old --yes',
])('%s writes nothing if only another namespace has the name, and prints itself with -n', async (line) => {
  const { code, stderr, written } = await run(line, 'staging');
  expect({ code, written }).toEqual({ code: 64, written: [] });
  expect(stderr).toContain(`fix: run minutehand ${line} -n shop\n`);
});

test.each([
  ['run cronjob/salaries -n shop', 'staging', 'shop'],
  ['suspend cronjob/salaries -A', 'staging', 'shop'],
  ['run cronjob/salaries', undefined, 'shop'],
  ['run cronjob/salaries', 'shop', 'shop'],
  ['run cronjob/twin', 'staging', 'staging'],
])('%s with the context in %s writes in %s', async (line, context, namespace) => {
  expect(await run(line, context)).toMatchObject({ code: 0, written: [namespace] });
});

test.each(['run', 'suspend', 'adopt'])(
  '%s with names in two namespaces suggests no -n that would select a namesake',
  async (command) => {
    const { code, stderr, written } = await run(`${command} cronjob/twin cronjob/salaries`, 'staging');
    expect({ code, written }).toEqual({ code: 64, written: [] });
    expect(stderr).toContain('shop/salaries');
    expect(stderr).not.toContain('-n shop');
  },
);

test.each([
  ['--env DAY=$(id)', "fix: run minutehand run cronjob/salaries --env 'DAY=$(id)' -n shop\n"],
  ['--env=TOKEN=hunter2', 'fix: repeat the command with -n shop\n'],
  ['--kubeconfig /tmp/Xk3fP9qLm2Zr8TbW4vNc7HdJ/config', 'HdJ/config -n shop\n'],
  ['--env PASSWORD=hunter2', 'fix: repeat the command with -n shop\n'],
])('the fix for run %s is %j', async (flags, fix) => {
  expect((await run(`run cronjob/salaries ${flags}`, 'staging')).stderr).toContain(fix);
});

test.each(['explain', 'logs'])('%s finds a name in another namespace, with a warning', async (command) => {
  const { code, stderr } = await run(`${command} cronjob/salaries`, 'staging');
  expect(code).not.toBe(64);
  expect(stderr).toContain('warning: using CronJob shop/salaries');
});
