/** The objects that health and coverage read besides runs, with the current roles and with the released ones. */
import { beforeAll, expect, test } from 'vitest';
import { formatInstant, instant } from '#core/time/instant.ts';
import type { StatusDocument } from '#health/status/status-schema.ts';
import type { CoverageDocument } from '#review/coverage/coverage-schema.ts';
import {
  claim,
  database,
  k8up,
  kopiur,
  longhorn,
  manifest,
  scheduledBackup,
  velero,
  volsync,
} from '#test/review/coverage/objects.ts';
import { startReceiver } from '#test/support/receiver.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { condition, operatorDefinitions, schemaless } from './health/operators.ts';
import { Site } from './health/site.ts';
import { typeOf } from './health/types.ts';
import { makeAccount } from './roles/accounts.ts';
import { untilAllowed } from './roles/rights.ts';
import { mustKubectl, POLICIES } from './support/install-policies.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import { create, createNamespace, patchStatus } from './world/api.ts';
import { BUNDLED_CRD_DIRECTORY, install, readDefinitions } from './world/definitions.ts';

const HOUR = 3600;
/** A slot of `0 3 * * *` after the objects are created. */
const SLOT = (Math.floor(Date.now() / 86_400_000) + 3) * 24 * HOUR + 3 * HOUR;
const time = (at: number) => formatInstant(instant(at));
const [STARTED, ENDED, NOW] = [time(SLOT), time(SLOT + 60), time(SLOT + 600)];
const BOUND = { phase: 'Bound' };
const LONGHORN = 'longhorn.io/v1beta2';
const KOPIUR = 'kopiur.home-operations.com/v1alpha1';
const SNAPSHOTS = 'snapshot.storage.k8s.io/v1';
const BARMAN = 'barman-cloud.cloudnative-pg.io';
const PLURALS: Readonly<Record<string, string>> = {
  SnapshotPolicy: 'snapshotpolicies',
  Repository: 'repositories',
};

type Manifest = ReturnType<typeof manifest>;

/** Returns the metadata of a run that the object owns. */
async function plant(namespace: string, object: Manifest, status?: object) {
  const server = await sharedServer();
  const { apiVersion, kind } = object;
  const type = typeOf(apiVersion, kind, PLURALS[kind]);
  const { name } = object.metadata;
  // Velero's kinds have no status subresource.
  const inline = type.group === 'velero.io' && status && { status: { ...status } };
  const { metadata } = await create(server, type, {
    ...object,
    metadata: { ...object.metadata, namespace },
    ...inline,
  });
  if (status && !inline) await patchStatus(server, { type, namespace, name }, { ...status });
  return { ownerReferences: [{ apiVersion, kind, name, uid: metadata?.uid, controller: true }] };
}

async function plantPostgres(namespace: string, cluster: Manifest, status: object, schedule = {}) {
  await plant(namespace, cluster, status);
  await plant(namespace, scheduledBackup(schedule), { lastScheduleTime: STARTED });
  const labels = { 'cnpg.io/scheduled-backup': 'pg' };
  const backup = manifest('postgresql.cnpg.io/v1', 'Backup', 'last', { cluster: { name: 'pg' } }, { labels });
  await plant(namespace, backup, { phase: 'completed', startedAt: STARTED, stoppedAt: ENDED });
}

async function plantOutages(): Promise<void> {
  await plant('shop', claim({ name: 'uploads' }), BOUND);
  await plant('velero', velero({ includedNamespaces: ['shop'] }), { lastBackup: STARTED });
  const labels = { 'velero.io/schedule-name': 'all' };
  const done = { phase: 'Completed', startTimestamp: STARTED, completionTimestamp: ENDED };
  await plant('velero', manifest('velero.io/v1', 'Backup', 'last', {}, { labels }), done);
  const location = manifest('velero.io/v1', 'BackupStorageLocation', 'default', {});
  await plant('velero', location, { phase: 'Unavailable', message: 'NoSuchBucket' });
  await plant('emptied', velero({ includedNamespaces: ['none'], storageLocation: 'other' }), {
    lastBackup: STARTED,
  });
  await plant('emptied', manifest('velero.io/v1', 'BackupStorageLocation', 'other', {}), {
    phase: 'Available',
  });

  const failing = condition(
    ENDED,
    'ContinuousArchiving',
    'False',
    'ContinuousArchivingFailing',
    'exit status 4',
  );
  await plantPostgres('archiving', database(), { conditions: [failing] });
  const plugins = [{ name: BARMAN, parameters: { barmanObjectName: 'gone' } }];
  await plantPostgres(
    'store',
    database({ plugins }),
    {},
    { method: 'plugin', pluginConfiguration: { name: BARMAN } },
  );

  await plant('longhorn', longhorn());
  const saved = manifest(LONGHORN, 'Backup', 'last', { labels: { RecurringJob: 'nightly' } });
  await plant('longhorn', saved, { state: 'Completed', snapshotCreatedAt: STARTED, backupCreatedAt: ENDED });
  const target = manifest(LONGHORN, 'BackupTarget', 'default', { backupTargetURL: 'nfs://nas:/backups' });
  await plant('longhorn', target, {
    conditions: [condition(ENDED, 'Unavailable', 'True', 'Unavailable', 'cannot mount')],
  });

  await plant('staging', claim(), BOUND);
  const owned = await plant('staging', volsync(), { lastSyncStartTime: STARTED });
  await plant('staging', manifest(SNAPSHOTS, 'VolumeSnapshot', 'src', {}, owned), {
    error: { message: 'pool is full' },
  });
}

/** In each namespace, the last success included the claim `saved`, but not `added`. */
async function plantRecords(): Promise<void> {
  for (const namespace of ['k8up', 'kopiur'])
    for (const name of ['saved', 'added'])
      await plant(namespace, claim({ name, annotations: { 'k8up.io/backup': 'true' } }), BOUND);
  const backup = manifest('k8up.io/v1', 'Backup', 'last', {}, await plant('k8up', k8up()));
  await plant('k8up', backup, { conditions: [condition(ENDED, 'Completed', 'True', 'Succeeded')] });
  await plant('k8up', manifest('k8up.io/v1', 'Snapshot', 'a', { date: STARTED, paths: ['/data/saved'] }));

  const [schedule, ...referents] = kopiur({ sources: [{ pvcSelector: {} }] });
  for (const one of referents) await plant('kopiur', one);
  const nextSchedule = { at: time(SLOT + 24 * HOUR) };
  const owned = schedule && (await plant('kopiur', schedule, { nextSchedule }));
  const source = { sourceIndex: 0, target: { pvc: { namespace: 'kopiur', name: 'saved' } } };
  const annotations = {
    'minutehand.dev/slot': STARTED,
    'minutehand.dev/owner-uid': owned?.ownerReferences[0]?.uid,
  };
  const snapshot = manifest(
    KOPIUR,
    'Snapshot',
    'last',
    { policyRef: { name: 'files' }, source },
    { ...owned, annotations },
  );
  await plant('kopiur', snapshot, { phase: 'Succeeded', timing: { endTime: ENDED } });

  await plant('volsync', claim({ name: 'added' }), BOUND);
  const sync = volsync({ sourcePVC: 'saved' });
  await plant('volsync', sync, { lastSyncTime: ENDED });
  const site = new Site(await sharedServer(), 'volsync', SLOT);
  await site.patchAt(120, typeOf(sync.apiVersion, sync.kind), 'sync', { spec: { sourcePVC: 'added' } });
}

describeOnServer('storage and records of backups', () => {
  const accounts = { current: '', 'released-reader': '', 'released-tick': '' };
  const run = (account: keyof typeof accounts, argv: readonly string[]) =>
    runMinutehand([...argv, '--kubeconfig', accounts[account], '--now', NOW]);

  async function status(account: keyof typeof accounts) {
    const { code, stdout, stderr } = await run(account, ['status', '-o', 'json']);
    const { schedules }: StatusDocument = JSON.parse(stdout);
    const rows = schedules.map((row) => [row.namespace, `${row.reason}: ${row.message}: ${row.cause}`]);
    return { code, stderr, rows: Object.fromEntries(rows) };
  }

  async function coverage(account: keyof typeof accounts) {
    const { code, stdout, stderr } = await run(account, ['coverage', '-o', 'json']);
    const { data }: CoverageDocument = JSON.parse(stdout);
    return {
      code,
      stderr,
      rows: Object.fromEntries(data.map((row) => [`${row.namespace}/${row.name}`, row.message])),
    };
  }

  /** The lists that the notes name. */
  const unread = (stderr: string) => [...new Set(stderr.match(/\S+\/\S+(?= could not be read)/g))].sort();

  beforeAll(async () => {
    const server = await sharedServer();
    const more = [
      typeOf('postgresql.cnpg.io/v1', 'Cluster'),
      typeOf('barmancloud.cnpg.io/v1', 'ObjectStore'),
      typeOf(LONGHORN, 'BackupTarget'),
      typeOf(SNAPSHOTS, 'VolumeSnapshot'),
      typeOf('k8up.io/v1', 'Snapshot'),
    ];
    await install(server, [
      ...(await readDefinitions(BUNDLED_CRD_DIRECTORY)),
      ...(await operatorDefinitions()),
      ...more.map(schemaless),
    ]);
    for (const file of [
      `${POLICIES}/rbac/read.yaml`,
      `${POLICIES}/rbac/coverage.yaml`,
      'test/fixtures/released-roles.yaml',
    ])
      await mustKubectl(server, ['create', '-f', file]);
    const roles = ['minutehand-read', 'minutehand-coverage'] as const;
    accounts.current = (await makeAccount(server, { namespace: 'current', name: 'a', roles })).kubeconfig;
    for (const role of ['released-reader', 'released-tick'] as const) {
      const account = await makeAccount(server, { namespace: role, name: 'a', roles: [] });
      await mustKubectl(server, [
        'create',
        'clusterrolebinding',
        role,
        `--clusterrole=${role}`,
        `--serviceaccount=${role}:a`,
      ]);
      await untilAllowed(server, account, { verb: 'list', group: 'velero.io', resource: 'schedules' });
      accounts[role] = account.kubeconfig;
    }
    for (const namespace of [
      'velero',
      'shop',
      'emptied',
      'archiving',
      'store',
      'longhorn',
      'staging',
      'volsync',
      'k8up',
      'kopiur',
    ])
      await createNamespace(server, namespace);
    await plantOutages();
    await plantRecords();
  });

  test("status reports each kind's storage problem with its cause", async () => {
    expect((await status('current')).rows).toMatchObject({
      velero: expect.stringMatching(/^StorageCheckFailed: .*NoSuchBucket/),
      emptied: expect.stringMatching(/^NoBackup: no Backup is left/),
      archiving: expect.stringMatching(/^StorageCheckFailed: its Cluster pg cannot archive.*exit status 4/),
      store: expect.stringMatching(/^StorageCheckFailed: the ObjectStore gone of Cluster pg does not exist/),
      longhorn: expect.stringMatching(/backup target is unavailable.*cannot mount/),
      staging: expect.stringMatching(/^PodCannotStart: .*VolumeSnapshot src: pool is full/),
    });
  });

  test('coverage protects only the claims that a successful run included', async () => {
    const { rows, stderr } = await coverage('current');
    expect(rows, stderr).toMatchObject({
      'k8up/saved': 'a backup selects it',
      'k8up/added': expect.stringContaining('did not include'),
      'kopiur/saved': 'a backup selects it',
      'kopiur/added': expect.stringContaining('did not include'),
      'volsync/added': expect.stringContaining('spec.sourcePVC may have changed'),
      'archiving/pg': expect.stringContaining('cannot archive its WAL'),
      'shop/uploads': expect.stringContaining('Schedule velero/all'),
    });
    expect(unread(stderr)).toEqual([]);
    expect(stderr).toMatch(/could not be read:\s+Secret\n/);
  });

  const NEW_LISTS = [
    'barmancloud.cnpg.io/ObjectStore',
    'longhorn.io/BackupTarget',
    'snapshot.storage.k8s.io/VolumeSnapshot',
    'velero.io/BackupStorageLocation',
  ];

  test('with the released roles, status judges the runs and names the lists that it cannot read', async () => {
    const { code, rows, stderr } = await status('released-reader');
    expect([code, rows.velero, rows.store], stderr).toEqual([
      0,
      expect.stringMatching(/^Succeeded/),
      expect.stringMatching(/^Succeeded/),
    ]);
    expect(unread(stderr)).toEqual(NEW_LISTS);
  });

  test("with the released roles, coverage relies on the schedule's success and names the lists that it cannot read", async () => {
    const { code, rows, stderr } = await coverage('released-reader');
    expect([code, rows['k8up/added']], stderr).toEqual([0, 'a backup selects it']);
    // No claim depends on Longhorn's schedule.
    const needed = NEW_LISTS.filter((list) => !list.startsWith('longhorn.io/'));
    expect(unread(stderr)).toEqual([...needed, 'k8up.io/Snapshot'].sort());
  });

  test("with the released chart's roles, a tick with health succeeds and names the lists that it cannot read", async () => {
    const { url, received } = await startReceiver();
    const { code, stdout, stderr } = await run('released-tick', [
      'reconcile',
      '--health',
      '--pushgateway',
      url,
    ]);
    expect(received.map(({ body }) => String(body)).join()).toContain('namespace="emptied"');
    expect(code, stderr).toBe(0);
    expect(unread(stdout + stderr)).toEqual([...NEW_LISTS, 'postgresql.cnpg.io/Cluster'].sort());
  });
});
