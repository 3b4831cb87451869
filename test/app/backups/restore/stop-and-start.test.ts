/** `restore` stops and starts applications. These tests replace the timers, so they cannot run concurrently. */

import { expect, test } from 'vitest';
import { restore } from '#app/backups/restore/restore.ts';
import { restoreMany } from '#app/backups/restore/restore-many.ts';
import { keyOf } from '#core/object/key.ts';
import { POD } from '#kubernetes/api/resources.ts';
import { nodePorts } from '#node-ports.ts';
import { ApplicationSite, withDatabase, withTwoClaims } from './application-site.ts';

const BOTH = 'restore plan/a plan/b --yes';
const WIKI = 'restore plan/db plan/files --yes';

test('restore stops the workloads, takes all undo Backups, restores each part, and starts the workloads, without --wait', async () => {
  const site = await withDatabase().backUp();
  site.scale('worker', 5);
  const { code, stdout, stderr } = await site.command(WIKI);
  expect(code, stderr).toBe(0);
  expect(site.log.join(', ')).toBe(
    'stop wiki, stop worker, backup db, backup files, restore db, restore files, start wiki, start worker',
  );
  expect(stdout).toMatch(
    /Stops: +Deployment wiki; it is started with 2 replicas afterwards\n +Deployment worker/,
  );
  expect(stdout).toMatch(/To undo it: minutehand restore backup\/db-\d+-undo backup\/files-\d+-undo -n shop/);
  expect(['wiki', 'worker', 'server'].map((name) => site.replicas(name))).toEqual([2, 5, 2]);
  expect(JSON.stringify(site.workloads())).not.toContain('minutehand.dev/stopped');
});

test('a workload that the user has just stopped is awaited, and stays at zero', async () => {
  const site = await withTwoClaims().backUp();
  site.scale('wiki', 0);
  let podsAtUndo: unknown;
  const { code, stdout } = await site.command(`${BOTH} --wait 1h`, () => {
    if (site.all('BackupJob').length > 2)
      podsAtUndo ??= site.all('Pod').filter((one) => one.metadata.labels.app);
  });
  expect([code, podsAtUndo, site.replicas('wiki')]).toEqual([0, [], 0]);
  expect([site.data, stdout]).toEqual([
    { a: 'restored', b: 'restored' },
    expect.stringContaining('and stays so'),
  ]);
});

test('a command that has stopped a workload waits beyond --wait', async () => {
  const site = await withTwoClaims().backUp();
  const { code } = await site.command(`${BOTH} --wait 0s`);
  expect([code, site.data.b, site.replicas('wiki')]).toEqual([0, 'restored', 2]);
});

test.each(['--dry-run=client', '--without-undo --dry-run=client'])(
  'restore %s names the workload, and scales nothing',
  async (flags) => {
    const site = await withTwoClaims().backUp();
    const { code, stdout } = await site.command(`${BOTH} ${flags}`);
    expect([code, site.log, stdout]).toEqual([
      0,
      [],
      expect.stringContaining('Deployment wiki; it is started'),
    ]);
  },
);

test.each([
  ['restore', restore, 'a-1-manual'],
  ['restoreMany', restoreMany, ['plan/a']],
])("the library's %s stops a workload only with stopWorkloads", async (_name, method, subject) => {
  const site = await withTwoClaims().backUp();
  const call = (more) =>
    site.command('library', undefined, (_argv, io) => {
      const ports = { ...nodePorts({ cwd: '.', env: {}, stop: new AbortController().signal }), ...io };
      const options = { namespace: 'shop', config: { jobDriver: 'manage' }, ...more };
      return method({ ports, ref: { kind: 'cluster' }, options }, subject).catch(({ message }) => ({
        message,
      }));
    });
  expect([JSON.stringify(await call({})), site.log]).toEqual([expect.stringContaining('--replicas=0'), []]);
  expect(await call({ stopWorkloads: true })).toMatchObject({ status: 'complete' });
  expect(site.log).toEqual(['stop wiki', 'backup a', 'restore a', 'start wiki']);
});

const DELETES_CLAIMS = {
  kind: 'StatefulSet',
  spec: { persistentVolumeClaimRetentionPolicy: { whenScaled: 'Delete' } },
};

test.each([
  ['has the files', () => withTwoClaims(DELETES_CLAIMS), BOTH],
  [
    'is a writer',
    () => withDatabase('deployment/wiki statefulset/queue').addWorkload('queue', {}, DELETES_CLAIMS),
    WIKI,
  ],
])(
  'a StatefulSet with whenScaled: Delete that %s is not scaled, and no command scales it',
  async (_, make, line) => {
    const site = await make().backUp();
    site.mayScale = false;
    const { code, stdout, stderr } = await site.command(line);
    expect([code, site.log, stderr]).toEqual([1, [], expect.stringContaining('whenScaled to Retain')]);
    expect(stdout + stderr).not.toContain('kubectl scale');
  },
);

test('without the permission to scale, restore changes nothing, and works after the printed commands', async () => {
  const site = await withDatabase().backUp();
  site.mayScale = false;
  const { code, stderr } = await site.command(`${WIKI} --wait 1h`);
  expect([code, site.log]).toEqual([1, []]);
  expect(stderr).toContain('start it with kubectl scale deployment/worker -n shop --replicas=2');
  for (const name of ['wiki', 'worker']) await site.paste(stderr, `Deployment ${name} must not run`);
  expect((await site.command(`${WIKI} --wait 1h`)).code).toBe(0);
  expect(site.data).toEqual({ db: 'restored', files: 'restored' });
});

const SHELL = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'shell', namespace: 'shop', labels: {} },
  spec: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'uploads' } }] },
  status: { phase: 'Running' },
};

test.each([
  [
    'a writer that does not exist',
    'deployment/wiki deployment/wokrer',
    () => {},
    'Deployment wokrer must be stopped, but does not exist',
  ],
  ['a writer in another namespace', 'books/deployment/web', () => {}, 'is not a list of deployment/NAME'],
  ['none as the writer', 'none', () => {}, 'if nothing needs to stop, write ""'],
  ['another pod on the claim', undefined, (site) => site.put(SHELL), 'still mounted by the pod shell'],
  [
    'pods that cannot be read',
    undefined,
    (site) => site.store.setListing(POD, { state: 'unreadable', reason: '403' }),
    'could not be read: 403',
  ],
])('with %s, the database is not restored, and nothing is stopped', async (_, stop, prepare, message) => {
  const site = await withDatabase(stop).backUp();
  prepare(site);
  const { code, stderr } = await site.command(stop ? 'restore plan/db --yes' : WIKI);
  expect([code, site.log, stderr]).toEqual([1, [], expect.stringContaining(message)]);
});

test('status warns of a writer that does not exist before a restore needs it', async () => {
  const site = await withDatabase('deployment/wokrer').backUp();
  expect((await site.command('status plan/db -o json')).stdout).toContain('names Deployment wokrer');
});

test('a database whose Plan names no writers stops nothing, and is not restored without the files that were named with it', async () => {
  const site = withDatabase();
  site.patch(site.first('Plan'), { metadata: { annotations: null } });
  await site.backUp();
  expect((await site.command('restore plan/db --dry-run=client')).stdout).toContain(
    "nothing stops the database's writers",
  );
  site.put(SHELL);
  expect([(await site.command(WIKI)).code, site.log]).toEqual([1, []]);
});

test.each(['--target StatefulSet/staging', '--parameter into=copy'])(
  "a restore of the database with %s does not stop the original's writers",
  async (flags) => {
    const site = await withDatabase().addWorkload('staging', {}, { kind: 'StatefulSet' }).backUp();
    const { code, stdout, stderr } = await site.command(
      `restore plan/db ${flags} --yes --wait 1h --without-undo`,
    );
    expect([code, site.log], stderr).toEqual([0, ['restore db']]);
    expect(stdout).not.toMatch(/Stops|writers/);
  },
);

const withOwnServer = () =>
  new ApplicationSite()
    .addWorkload('wiki', { data: 'uploads' })
    .addPlan('a-files', 'wiki', { claim: 'uploads' });

test.each([
  ['--all', 'backup a-files, backup db, restore db, stop wiki, restore a-files, start wiki'],
  ['plan/db', 'backup db, restore db, stop wiki, start wiki'],
])("restore %s restores a database in the workload's own pod before the stop", async (subject, log) => {
  const site = await withOwnServer().addPlan('db', 'wiki', { stop: 'deployment/wiki' }).backUp();
  const { code, stderr } = await site.command(`restore ${subject} --yes`);
  expect([code, site.log.join(', ')], stderr).toEqual([0, log]);
  site.scale('wiki', 0);
  expect((await site.command(`restore ${subject} --yes`)).stderr).toContain(
    'which is stopped; first start it',
  );
});

test('the preview says that nothing holds back a workload that names its node', async () => {
  const site = await withTwoClaims({ spec: { template: { spec: { nodeName: 'one' } } } }).backUp();
  expect((await site.command(`${BOTH} --dry-run=client`)).stdout).toMatch(
    /Warning: +Deployment wiki names its node/,
  );
});

test.each([
  ['ReadWriteOnce', ['kubernetes.io/hostname'], []],
  ['ReadWriteMany', ['kubernetes.io/hostname'], ['node']],
  ['ReadWriteOnce', [], ['none']],
])(
  'a claim that is %s, in a cluster that admits an anti-affinity for %j, is restored after the printed values %j',
  async (mode, keys, values) => {
    const site = await withDatabase().backUp();
    site.topologyKeys = keys;
    site.patch(site.first('PersistentVolumeClaim'), { spec: { accessModes: [mode] } });
    let result = await site.command('restore plan/files plan/db --yes');
    for (const value of values) {
      expect([result.code, site.data.db, site.replicas('wiki')]).toEqual([3, 'today', 2]);
      expect(result.stdout).toContain(`--parameter antiAffinity=${value}`);
      result = await site.paste(result.stdout, 'To try again');
    }
    expect([result.code, site.data, site.replicas('wiki')], result.stderr).toEqual([
      0,
      { db: 'restored', files: 'restored' },
      2,
    ]);
  },
);

test('a record that kubectl scale has left behind does not start a workload that the user stops later', async () => {
  const site = await withTwoClaims().backUp();
  await site.command(BOTH, () => 'kill');
  site.scale('wiki', 2);
  site.scale('wiki', 0);
  expect((await site.command('status')).stderr).not.toContain('has stopped');
  expect([(await site.command(`${BOTH} --wait 1h`)).code, site.replicas('wiki')]).toEqual([0, 0]);
});

test('status reports a stopped workload in a namespace that has Backups but no Plan', async () => {
  const site = await withTwoClaims().backUp();
  for (const plan of site.all('Plan')) site.store.remove(keyOf(plan));
  await site.command('restore backup/a-1-manual --yes', () => 'kill');
  expect((await site.command('status')).stderr).toContain(
    'kubectl scale deployment/wiki -n shop --replicas=2',
  );
});

test("the Backups of an application's later parts do not expire while an earlier one is restored", async () => {
  const site = await withTwoClaims().backUp();
  site.requestBackup('b', '2-manual');
  await site.idle();
  const { code, stderr } = await site.command('restore backup/a-1-manual backup/b-1-manual --yes', () => {
    if (site.all('RestoreJob').length === 1) site.annotate(site.all('Plan')[1], { retention: 'latest=1' });
  });
  expect([code, site.data.b], stderr).toEqual([0, 'restored']);
});

test('a backup that starts between two parts delays the second one', async () => {
  const site = await withTwoClaims().backUp();
  let hasBegun = false;
  const { code } = await site.command(BOTH, () => {
    if (hasBegun || !site.all('Pod').some(({ spec, status }) => spec.nodeName && status.phase === 'Running'))
      return;
    hasBegun = true;
    site.requestBackup('b', '2-manual');
  });
  expect([code, site.log.slice(-4)]).toEqual([0, ['restore a', 'backup b', 'restore b', 'start wiki']]);
});

const STAGING = { b: 'staging-2', a: 'staging-1' };

test('one command restores both claims into a copy for staging, by the names of their volumes', async () => {
  const site = await withTwoClaims()
    .addWorkload('staging', STAGING)
    .addPlan('copy', 'staging', { claim: 'staging-1' })
    .backUp();
  const { code, stdout, stderr } = await site.command(`${BOTH} --target Deployment/staging`);
  expect([code, site.log.join(', ')], stderr).toEqual([
    0,
    'stop staging, backup copy, backup copy, restore a, restore b, start staging',
  ]);
  expect(stdout.match(/on claim \S+/g)).toEqual(['on claim staging-1', 'on claim staging-2']);
  expect(
    site
      .all('Job')
      .filter((job) => /-restore$/.test(job.metadata.name))
      .map((job) => JSON.stringify(job.spec).match(/staging-\d/)[0]),
  ).toEqual(['staging-1', 'staging-2']);
});

test.each([
  ['lacks a claim', STAGING, 'staging-2', 'the claim staging-2 does not exist'],
  ["still mounts the original's claim", { ...STAGING, b: 'b' }, undefined, 'would overwrite the original'],
  ['lacks a volume', { a: 'staging-1' }, undefined, '--parameter dataClaim='],
])('a copy for staging that %s gets no RestoreJob for any claim', async (_, volumes, missing, message) => {
  const site = await withTwoClaims().addWorkload('staging', volumes).backUp();
  for (const claim of site.all('PersistentVolumeClaim'))
    if (claim.metadata.name === missing) site.store.remove(keyOf(claim));
  const { code, stderr } = await site.command(`${BOTH} --target Deployment/staging`);
  expect([code, site.log, site.all('RestoreJob'), stderr]).toEqual([
    1,
    [],
    [],
    expect.stringContaining(message),
  ]);
});

test.each([
  ['', true],
  [' --target Deployment/staging', false],
])('after a failure of restore plan/a%s, the Plan reports it: %s', async (flags, isReported) => {
  const site = await withTwoClaims().addWorkload('staging', STAGING).backUp();
  site.failures['restore a'] = 'unchanged';
  expect((await site.command(`restore plan/a --yes${flags}`)).code).toBe(3);
  expect((await site.healthRows())[0].reason === 'RestoreFailed').toBe(isReported);
});
