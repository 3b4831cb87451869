/** What commands leave unread in a cluster with several namespaces. */
import { expect, test } from 'vitest';
import { DUMP_CLASS, plannedDatabase } from '#test/backups/driver/support/small-plans.ts';
import { installation } from '#test/support/installation.ts';
import { cronJob, list } from '#test/support/manifests.ts';
import { runOnFakeCluster } from '#test/support/run-on-fake-cluster.ts';

const report = (namespace: string, metadata = {}, spec = {}) =>
  cronJob('report', { metadata: { namespace, uid: `report-${namespace}`, ...metadata }, spec });
const SITE = [
  ...installation({ jobDriver: 'manage' }),
  ...DUMP_CLASS,
  ...['shop', 'wiki'].flatMap((namespace) => plannedDatabase(namespace, '0 3 * * *')),
  report('wiki'),
];
const FOLLOWER = report('shop', { annotations: { 'minutehand.dev/after': 'plan/db' } }, { suspend: true });

/** The namespaces in which the command lists each resource. `*` stands for all. */
async function listsOf(line: string, objects: object[], files = {}) {
  const { requests, code, stderr } = await runOnFakeCluster(line, objects, { files });
  expect([0, 3], stderr).toContain(code);
  const paths = requests.map(({ path }) => path.replace(/\?.*/, ''));
  return (plural: string) => [
    ...new Set(
      paths
        .filter((one) => one.endsWith(`/${plural}`))
        .map((one) => /namespaces\/([^/]+)/.exec(one)?.[1] ?? '*'),
    ),
  ];
}

test.each([
  ['status', ['*']],
  ['status cronjob', ['shop']],
  ['timeline -o html', ['*']],
  ['timeline', []],
])('%s lists the Backups of the namespaces %j', async (line, namespaces) => {
  expect((await listsOf(line, [...SITE, FOLLOWER]))('backups')).toEqual(namespaces);
});

test.each([
  ['0 3 29 2 *', ['shop']],
  ['0 3 * * *', ['shop', '*']],
])('under a budget, status cronjob with Plans at %s lists the Backups of %j', async (cron, namespaces) => {
  const site = [
    ...installation({ jobDriver: 'manage', budgets: { maxCreates: 200 } }),
    ...DUMP_CLASS,
    ...['shop', 'wiki'].flatMap((namespace) => plannedDatabase(namespace, cron)),
    { ...FOLLOWER, spec: { ...FOLLOWER.spec, schedule: cron } },
  ];
  expect((await listsOf('status cronjob', site))('backups')).toEqual(namespaces);
});

test('coverage reads the runs only of a schedule that backs up data', async () => {
  const metadata = {
    namespace: 'wiki',
    name: 'uploads',
    annotations: { 'minutehand.dev/backup': 'cronjob/report' },
  };
  const claim = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata, spec: {} };
  const lists = await listsOf('coverage', [...SITE, report('shop'), claim]);
  expect([lists('jobs'), lists('backupjobs')]).toEqual([['wiki'], []]);
});

test.each([
  ['a CronJob', '', [report('shop')], ['shop']],
  ['a CronJob with --prune', ' --prune', [report('shop')], ['*']],
  ['a BackupClass', '', [report('shop'), DUMP_CLASS[1]], ['*']],
  ['an installation', '', installation({ jobDriver: 'manage' }), ['*']],
])('diff of %s lists all schedules, and the runs that it can affect', async (_, flags, head, namespaces) => {
  const lists = await listsOf(`diff -f head.json --base cluster${flags}`, SITE, {
    'head.json': list(...head),
  });
  expect([lists('plans'), lists('backupjobs')]).toEqual([['*'], namespaces]);
});

test('diff of one CronJob gives the same result as if it had compared every namespace', async () => {
  const invalid = report('blog', {}, { schedule: '61 3 * * *' });
  const documentOf = async (...head: object[]) => {
    const files = { 'head.json': list(...head) };
    const objects = [...SITE, report('shop'), invalid];
    const { stdout } = await runOnFakeCluster('diff -f head.json --base cluster -o json', objects, { files });
    return JSON.parse(stdout);
  };
  const edited = report('shop', {}, { schedule: '0 3,15 * * *' });
  const narrow = await documentOf(edited);
  expect(narrow.totals).toMatchObject({ changed: 1, removed: 0, unchanged: 5, firingsAdded: 7 });
  expect(narrow).toEqual(await documentOf(edited, DUMP_CLASS[1]));
});
