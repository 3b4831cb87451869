import { afterAll, beforeAll, expect, test } from 'vitest';
import { BACKUP_JOB } from '#backups/api/resources.ts';
import { apiVersionOf, EVENT, resourceType } from '#core/object/resource.ts';
import { backup, backupClass, jobCreatedStatus, strategy } from '#test/backups/driver/support/given.ts';
import { cronJob } from '#test/cluster/world/objects.ts';
import { type FakeApiServer, fakeApiServer } from '#test/fakes/api-server/fake-api-server.ts';
import { ALL_TYPES } from '#test/support/cluster-lists.ts';
import { plainKubeconfig } from '#test/support/plain-kubeconfig.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { backupJob, NOW, plan, TODAY, YESTERDAY } from './plans-and-backup-jobs.ts';

const [REPORT, EXPORT] = ['shop/report', 'bank/export'].map((where) =>
  cronJob(where, { metadata: { uid: where, creationTimestamp: '2026-06-10T03:00:05Z' } }),
);

const REDIS = resourceType('apps.cozystack.io', 'v1alpha1', 'Redis', 'redises');
const SESSIONS = {
  apiVersion: apiVersionOf(REDIS),
  kind: 'Redis',
  metadata: { name: 'sessions', namespace: 'shop' },
};
const SHARED = [
  { ...backupClass(), metadata: { ...backupClass().metadata, name: 'daily' } },
  strategy(),
  SESSIONS,
];
const ACCUMULATING =
  /v1\w*\/(?:namespaces\/(?!shop\/)[^/]+\/)?(cronjobs|jobs|events|backups|backupjobs|restorejobs|snapshots|etcddefrags)\b/;

function withBackups(namespace: string): object[] {
  const metadata = { namespace, uid: `backup-${namespace}` };
  const finished = backupJob(namespace, 'nightly-1', { phase: 'Succeeded', owner: 'plan' });
  return [
    plan(namespace, TODAY),
    finished,
    backup({ phase: 'Ready' }, { metadata, spec: { takenAt: YESTERDAY } }),
  ];
}

let server: FakeApiServer;
beforeAll(async () => {
  const types = [...ALL_TYPES.filter((type) => type !== BACKUP_JOB), EVENT, REDIS];
  server = await fakeApiServer({
    kinds: [...types, { type: BACKUP_JOB, selectableFields: ['.status.phase'] }],
  });
});
afterAll(() => server.close());

/** Also returns the lists of CronJobs, runs, Backups and events that reach beyond the namespace `shop`. */
async function run(line: string, objects: object[], config = 'jobDriver: manage') {
  server.reset(objects);
  const files = {
    kubeconfig: plainKubeconfig(server.url),
    'c.yaml': config,
    'report.json': JSON.stringify(REPORT),
  };
  const cwd = await temporaryFolder(files);
  const flags = ['--kubeconfig', `${cwd}/kubeconfig`, '--config', 'c.yaml'];
  const clock = () => NOW * 1000;
  const { code, stdout, stderr } = await runMinutehand([...line.split(' '), ...flags], { cwd, clock });
  // The search for the installation has a label selector, and so gets few objects.
  const lists = server.requests().filter(({ query }) => !query.labelSelector?.includes('app.kubernetes.io'));
  const clusterWide = lists.flatMap(({ path, query }) => {
    const [, plural] = ACCUMULATING.exec(path) ?? [];
    return plural === undefined ? [] : [plural, query.fieldSelector].join(' ').trim();
  });
  return { code, stdout, stderr, clusterWide, requests: lists.length };
}

const SHOP = [REPORT, ...SHARED, ...withBackups('shop')];
const BANK = [EXPORT, ...withBackups('bank')];

test.each([
  'run cj/report --dry-run=client',
  'run plan/nightly --dry-run=client',
  'status',
  'status cj/report',
  'explain cj/report',
  'explain plan/nightly',
  'logs cj/report',
  'next',
  'timeline',
  'simulate --for 1h',
  'coverage',
  'plan',
  'plan --full',
  'reconcile',
  'capture',
  'diff -f report.json --base cluster',
  'get backups',
  'get handovers',
  'suspend cj/report --dry-run=client',
  'resume cj/report --dry-run=client',
  'mute cj/report --for 1h --dry-run=client',
  'backfill plan/nightly --from 48h --dry-run=client',
  'adopt --all --dry-run=client',
  'verify backup/nightly-1 --dry-run=client',
  'restore backup/nightly-1 --dry-run=client',
])(
  '%s -n shop lists no CronJobs, runs or Backups elsewhere, and does the same without them',
  async (line) => {
    const result = await run(`${line} -n shop`, [...SHOP, ...BANK]);
    expect(result.clusterWide).toEqual([]);
    expect(result.code, result.stderr).not.toBe(64);
    expect(result).toEqual(await run(`${line} -n shop`, SHOP));
  },
);

test.each(['plan', 'plan --full', 'reconcile'])(
  "%s -n shop counts another namespace's place in the queue",
  async (line) => {
    const config = 'jobDriver: manage\nbudgets: { maxRunningBackups: 1 }';
    const running = {
      ...backupJob('bank', 'nightly-2'),
      status: { ...jobCreatedStatus('nightly-2-backup'), startedAt: TODAY },
    };
    const due = [...SHOP, ...BANK, backupJob('shop', 'manual')];
    const queued = await run(`${line} -n shop -o json`, [...due, running], config);
    expect(queued.stdout).toContain('used by BackupJob bank/nightly-2');
    expect(new Set(queued.clusterWide.filter((one) => one.includes('jobs')))).toEqual(
      new Set(['backupjobs status.phase!=Succeeded']),
    );
    expect((await run(`${line} -n shop -o json`, due, config)).stdout).not.toContain('Queued');
  },
);

test('coverage -n shop judges the CronJob of another namespace that a claim names', async () => {
  const annotations = { 'minutehand.dev/backup': 'cronjob/bank/export' };
  const claim = {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'data', namespace: 'shop', annotations },
    spec: {},
  };
  const rowsOf = async (scope: string) =>
    JSON.parse((await run(`coverage ${scope} -o json`, [REPORT, EXPORT, claim])).stdout).data;
  const rows = await rowsOf('-n shop');
  expect(rows).toMatchObject([{ backups: [{}] }]);
  expect(rows).toEqual(await rowsOf('-A'));
});

test('reconcile -n shop reads no other namespace if shop has an order but no schedule', async () => {
  const { clusterWide } = await run('reconcile -n shop', [...SHARED, backupJob('shop', 'manual'), ...BANK]);
  expect(clusterWide).toEqual([]);
});

test('adopt --all -A lists no runs, Backups or events', async () => {
  const { code, clusterWide } = await run('adopt --all -A --dry-run=client', [...SHOP, ...BANK]);
  expect([code, clusterWide]).toEqual([0, ['cronjobs']]);
});

test.each([
  ['run cj/export -n shop', 'bank/export'],
  ['run cj/report cj/export -n shop', 'bank/export'],
  ['suspend cj/export -n shop', 'bank/export'],
  ['explain cj/export -n shop', 'bank/export'],
  ['status -n shpo', '2 schedules were not selected'],
])('%s finds nothing, and names "%s"', async (line, text) => {
  expect((await run(line, [REPORT, EXPORT])).stderr).toContain(text);
});

test('status -A lists the CronJobs and Jobs of all namespaces', async () => {
  expect((await run('status -A', [REPORT, EXPORT])).clusterWide).toEqual(['cronjobs', 'jobs']);
});
