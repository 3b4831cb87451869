import { beforeAll, describe, expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { formatInstant, instant } from '#core/time/instant.ts';
import type { CoverageDocument } from '#review/coverage/coverage-schema.ts';
import {
  backupBy,
  claim,
  cronJob,
  database,
  deployment,
  dumpPlan,
  k8up,
  longhorn,
  manifest,
  maxGap,
  mounting,
  scheduledBackup,
  secret,
  serverPod,
  statefulSet,
  velero,
  volsync,
} from '#test/review/coverage/objects.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { operatorDefinitions, schemaless } from './health/operators.ts';
import { typeOf } from './health/types.ts';
import { makeAccount } from './roles/accounts.ts';
import { mustKubectl, POLICIES } from './support/install-policies.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import { create, createNamespace, patchStatus } from './world/api.ts';
import { BUNDLED_CRD_DIRECTORY, install, readDefinitions } from './world/definitions.ts';
import { isWrite, requestsSentTo } from './world/sent.ts';

const HOUR = 3600;
/** A slot of `0 3 * * *` after the objects are created. */
const SLOT = (Math.floor(Date.now() / 86_400_000) + 3) * 24 * HOUR + 3 * HOUR;
const NOW = SLOT + 5 * HOUR;
const time = (at: number) => formatInstant(instant(at));
const SYNCED = { lastSyncTime: time(SLOT + 60) };
const BOUND = { phase: 'Bound' };
const K8UP_CLAIM = claim({ annotations: { 'k8up.io/backup': 'true' } });
const LOCATION = manifest('velero.io/v1', 'BackupStorageLocation', 'default', {});

type Manifest = ReturnType<typeof manifest>;

async function plant(namespace: string, ...objects: (readonly [Manifest, status?: object])[]) {
  const server = await sharedServer();
  await createNamespace(server, namespace);
  for (const [object, status] of objects) {
    const type = typeOf(object.apiVersion, object.kind);
    // Velero's kinds have no status subresource.
    const isInline = type.group === 'velero.io' && status !== undefined;
    const metadata = { ...object.metadata, namespace };
    await create(server, type, { ...object, metadata, ...(isInline && { status: { ...status } }) });
    if (status && !isInline)
      await patchStatus(server, { type, namespace, name: object.metadata.name }, { ...status });
  }
}

async function run(kubeconfig: string, ...flags: string[]) {
  const result = await runMinutehand(['coverage', '--kubeconfig', kubeconfig, '--now', time(NOW), ...flags]);
  const report: CoverageDocument = flags.includes('json') ? JSON.parse(result.stdout) : undefined;
  return { ...result, report };
}

describeOnServer('coverage', () => {
  const accounts = { both: '', read: '', data: '' };

  beforeAll(async () => {
    const server = await sharedServer();
    await install(server, [
      ...(await operatorDefinitions()),
      schemaless(typeOf('postgresql.cnpg.io/v1', 'Cluster')),
    ]);
    for (const role of ['read', 'reconcile', 'coverage'])
      await mustKubectl(server, ['create', '-f', `${POLICIES}/rbac/${role}.yaml`]);
    const roles = {
      both: ['minutehand-read', 'minutehand-coverage'],
      read: ['minutehand-read'],
      data: ['minutehand-reconcile', 'minutehand-coverage'],
    } as const;
    for (const name of ['both', 'read', 'data'] as const)
      accounts[name] = (await makeAccount(server, { namespace: name, name, roles: roles[name] })).kubeconfig;

    await plant('synced', [claim(), BOUND], [volsync(), SYNCED]);
    await plant('late', [claim(maxGap('25h')), BOUND], [volsync(), { lastSyncTime: time(SLOT - 24 * HOUR) }]);
    await plant(
      'failing',
      [claim(), BOUND],
      [volsync(), { ...SYNCED, latestMoverStatus: { result: 'Failed' } }],
    );
    await plant('never', [claim(), BOUND], [volsync()]);
    await plant('unbound', [claim()], [volsync(), SYNCED]);
    await plant('orphan', [volsync()]);
    await plant(
      'replicas',
      [statefulSet(1)],
      [claim({ name: 'data-db-0' }), BOUND],
      [volsync({ sourcePVC: 'data-db-0' }), SYNCED],
    );
    const labels = { 'cnpg.io/scheduled-backup': 'pg' };
    await plant(
      'postgres',
      [database()],
      [claim({ labels: { 'cnpg.io/cluster': 'pg' } }), BOUND],
      [scheduledBackup(), { lastScheduleTime: time(SLOT) }],
      [
        manifest('postgresql.cnpg.io/v1', 'Backup', 'pg-1', { cluster: { name: 'pg' } }, { labels }),
        { phase: 'completed', startedAt: time(SLOT), stoppedAt: time(SLOT + 120) },
      ],
    );
    const done = {
      type: 'Completed',
      status: 'True',
      reason: 'Succeeded',
      lastTransitionTime: time(SLOT + 60),
    };
    await plant(
      'checked',
      [K8UP_CLAIM, BOUND],
      [k8up({}, { check: { schedule: '0 3 * * *' } })],
      [
        manifest('k8up.io/v1', 'Check', 'check', {}, { labels: { 'k8up.io/schedule-name': 'k8up' } }),
        { conditions: [done] },
      ],
    );
    const volume = (name: string) =>
      manifest(
        'longhorn.io/v1beta2',
        'Volume',
        name,
        {},
        { labels: { 'recurring-job-group.longhorn.io/default': 'enabled' } },
      );
    await plant(
      'longhorn-system',
      [longhorn()],
      [volume('saved'), { lastBackupAt: time(SLOT + 180) }],
      [volume('skipped')],
    );
    for (const name of ['saved', 'skipped']) await plant(name, [claim({}, { volumeName: name }), BOUND]);
    const schedule = velero({ includedNamespaces: ['snapshots'] });
    const ofSchedule = { labels: { 'velero.io/schedule-name': schedule.metadata.name } };
    await plant(
      'velero',
      [schedule],
      [LOCATION],
      [
        manifest('velero.io/v1', 'Backup', 'last', {}, ofSchedule),
        { phase: 'Completed', startTimestamp: time(SLOT), completionTimestamp: time(SLOT + 300) },
      ],
    );
    await plant('snapshots', [claim(), BOUND]);
    await plant('bare', [claim(), BOUND]);
    await plant(
      'dumped',
      [claim(backupBy('cronjob/dump')), BOUND],
      [cronJob(), { lastScheduleTime: time(SLOT), lastSuccessfulTime: time(SLOT + 240) }],
    );
  });

  test('rates each data source by its last successful backup, and writes nothing', async () => {
    const sent = requestsSentTo(await sharedServer());
    await sent.next();
    const { code, report, stderr } = await run(accounts.both, '-o', 'json');
    expect(
      Object.fromEntries(report.data.map((row) => [row.namespace, [row.reason, row.lastSuccessAgeSeconds]])),
    ).toEqual({
      synced: ['BackedUp', 5 * HOUR - 60],
      late: ['GapExceeded', 29 * HOUR],
      failing: ['BackupUncertain', 5 * HOUR - 60],
      never: ['BackupUncertain', null],
      unbound: ['BackupUncertain', 5 * HOUR - 60],
      replicas: ['BackedUp', 5 * HOUR - 60],
      postgres: ['BackedUp', 5 * HOUR - 120],
      checked: ['BackupUncertain', null],
      saved: ['BackedUp', 5 * HOUR - 180],
      skipped: ['BackupUncertain', null],
      snapshots: ['BackupUncertain', 5 * HOUR - 300],
      dumped: ['BackedUp', 5 * HOUR - 240],
      bare: ['NoBackup', null],
    });
    expect(report.data).toHaveLength(13);
    expect(report).toMatchObject({ complete: true, missingSources: [{ schedule: { namespace: 'orphan' } }] });
    expect(code, stderr).toBe(0);
    expect((await sent.next()).filter(isWrite)).toEqual([]);
  });

  describe.each([
    ['-f', 'unprotected'],
    ['--repo', 'recommended'],
  ])('diff %s --fail-on %s against the cluster', (flag, guard) => {
    const paused = volsync({ paused: true });
    const misspelled = volsync({ restic: { repository: 'typo' } });

    test.each<[string, readonly { metadata: object }[], string | undefined]>([
      ['nothing changes', [claim(), volsync(), secret('r')], undefined],
      ['the backup is paused', [paused], 'it is suspended'],
      ['the claim becomes exempt', [paused, claim(backupBy('exempt'))], undefined],
      ['the claim gets a limit below its gap', [volsync(), claim(maxGap('2h'))], '2 h'],
      ['the Secret is misspelled', [misspelled, secret('r')], 'its Secret typo is not in the manifests'],
    ])('reports only new gaps in coverage when %s', async (_, objects, cause) => {
      const texts = objects.map((one) =>
        stringify({ ...one, metadata: { ...one.metadata, namespace: 'synced' } }),
      );
      const cwd = await temporaryFolder({ 'app.yaml': texts.join('---\n') });
      const flags = [flag, '.', '--fail-on', guard, '--kubeconfig', accounts.both, '-o', 'json'];
      flags.push('--acknowledge', 'stops');
      const { code, stdout, stderr } = await runMinutehand(['diff', '--base', 'cluster', ...flags], { cwd });
      expect(JSON.parse(stdout).coverage, stderr).toEqual(
        cause && [expect.objectContaining({ message: expect.stringContaining(cause) })],
      );
      expect(code, stderr).toBe(cause ? 3 : 0);
    });
  });

  test('prints the age of the last success', async () => {
    const { stdout } = await run(accounts.both, '-n', 'synced');
    expect(stdout).toMatch(
      /protected +PVC synced\/data +1 d +4 h 59 min ago +ReplicationSource synced\/sync/,
    );
  });

  test('-n gives the same row as a full report if the schedule is in another namespace', async () => {
    const { report: all } = await run(accounts.both, '-o', 'json');
    const { report } = await run(accounts.both, '-n', 'snapshots', '-o', 'json');
    expect(report.data).toEqual(all.data.filter(({ namespace }) => namespace === 'snapshots'));
    expect(report.data).toMatchObject([{ lastSuccessAgeSeconds: 5 * HOUR - 300 }]);
  });

  test('marks the report incomplete and exits with 3 if StatefulSets cannot be listed', async () => {
    const { code, report, stderr } = await run(accounts.read, '-o', 'json');
    expect([code, report.complete]).toEqual([3, false]);
    expect(stderr).toContain('statefulsets.apps could not be read');
  });

  test('reports data as unknown if the backup kinds cannot be listed', async () => {
    const { report } = await run(accounts.data, '-o', 'json');
    expect(report.counts).toEqual({ unprotected: 0, unknown: 12, exempt: 0, protected: 1 });
    expect(report.data[0]).toMatchObject({
      reason: 'Unreadable',
      message: expect.stringContaining('could not be read'),
    });
  });

  test("a Plan for a Deployment selects the claim at its pod's data mount, and no other", async () => {
    const [plan, backupClass] = dumpPlan('postgres');
    const server = await sharedServer();
    const bundled = await readDefinitions(BUNDLED_CRD_DIRECTORY);
    await install(
      server,
      bundled.filter(({ spec }) => spec.group === 'backups.cozystack.io'),
    );
    await mustKubectl(server, ['create', '-f', '-'], backupClass);
    const pod = manifest(
      'v1',
      'Pod',
      'app-5d8-x',
      serverPod('/var/lib/postgresql', { image: 'postgres:18' }),
      {
        labels: { 'pod-template-hash': '5d8' },
        ownerReferences: [{ apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'app-5d8', uid: 'u' }],
      },
    );
    await plant('ledger', [claim(), BOUND], [claim({ name: 'app-uploads' }), BOUND], [pod], [plan]);
    const { report } = await run(accounts.both, '-n', 'ledger', '-o', 'json');
    const counts = report.data.map(({ name, backups }) => [name, backups.length]);
    expect(Object.fromEntries(counts)).toEqual({ data: 1, 'app-uploads': 0 });

    const labels = { app: 'ledger' };
    const stopped = deployment({ labels }, pod.spec, 0);
    const workload = { ...stopped, spec: { ...stopped.spec, selector: { matchLabels: labels } } };
    await plant('stopped', [claim(), BOUND], [workload], [plan]);
    const withoutPod = await run(accounts.both, '-n', 'stopped', '-o', 'json');
    expect(withoutPod.report.data).toMatchObject([{ name: 'data', backups: [expect.anything()] }]);
  });

  test('--suggest needs only the two roles, counts a pod without a workload as a writer, and writes nothing', async () => {
    const labels = { app: 'wiki' };
    const workload = deployment({ labels });
    const owner = { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'app-5d8', uid: 'u' };
    await plant(
      'wiki',
      [claim(), BOUND],
      [claim({ name: 'scratch' }), BOUND],
      [{ ...workload, spec: { ...workload.spec, selector: { matchLabels: labels } } }],
      [manifest('v1', 'Pod', 'app-5d8-x', mounting(), { ownerReferences: [owner] })],
      [manifest('v1', 'Pod', 'shell', mounting('scratch'))],
    );
    const sent = requestsSentTo(await sharedServer());
    await sent.next();
    const { code, stdout, stderr } = await run(accounts.both, '-n', 'wiki', '--suggest');
    expect(code, stderr).toBe(0);
    expect(parse(stdout).spec).toMatchObject({ applicationRef: { name: 'app' }, backupClassName: 'files' });
    expect(stdout).toContain('# The cluster lacks these BackupClasses: files.');
    expect(stdout).toContain('# Secret wiki/backup-s3 could not be read.');
    expect(stdout).toContain('minutehand run plans -l backup=nightly -n wiki --wait 1h');
    expect(stdout).toContain('# No Plan for PersistentVolumeClaim wiki/scratch: only Pod shell writes to it');
    expect((await sent.next()).filter(isWrite)).toEqual([]);
    const admin = await run((await sharedServer()).kubeconfig, '-n', 'wiki', '--suggest');
    expect(admin.stdout).toContain('# Secret wiki/backup-s3 does not exist.');
    expect((await run(accounts.read, '-n', 'wiki', '--suggest')).stdout).toMatch(
      /No Plan for .*data: .*could not be read/,
    );
  });

  test('a claim that a Velero Schedule newly selects is unknown until a Backup has included it', async () => {
    const server = await sharedServer();
    const template = { includedNamespaces: ['kept', 'added'], defaultVolumesToFsBackup: true };
    const labels = { 'velero.io/schedule-name': 'all' };
    await plant(
      'second-velero',
      [velero(template), { lastBackup: time(SLOT) }],
      [
        manifest('velero.io/v1', 'Backup', 'last', { ...template, includedNamespaces: ['kept'] }, { labels }),
        { phase: 'Completed', startTimestamp: time(SLOT), completionTimestamp: time(SLOT + 300) },
      ],
    );
    await create(
      server,
      { ...typeOf('storage.k8s.io/v1', 'StorageClass', 'storageclasses'), namespaced: false },
      {
        apiVersion: 'storage.k8s.io/v1',
        kind: 'StorageClass',
        metadata: { name: 'disk' },
        provisioner: 'disk.csi.example',
      },
    );
    const pod = manifest('v1', 'Pod', 'app', {
      containers: [{ name: 'app', image: 'app', volumeMounts: [{ name: 'data', mountPath: '/data' }] }],
      volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }],
    });
    for (const name of template.includedNamespaces)
      await plant(name, [claim({}, { storageClassName: 'disk' }), BOUND], [pod, { phase: 'Running' }]);
    const { report } = await run(accounts.both, '-o', 'json');
    const rowOf = (name: string) => report.data.find(({ namespace }) => namespace === name);
    expect(rowOf('kept')).toMatchObject({ reason: 'BackedUp' });
    expect(rowOf('added')).toMatchObject({
      reason: 'BackupUncertain',
      message: expect.stringContaining('did not include'),
      lastSuccessAgeSeconds: null,
    });
  });

  test.each([
    ['frozen', `${time(SLOT + HOUR).slice(0, 16)}..${time(SLOT + 96 * HOUR).slice(0, 10)}`, 'BackedUp'],
    ['ending', '2999-01-01..', 'BackupUncertain'],
  ])(
    'a success from three days ago counts only if the slots since were excluded: %s',
    async (namespace, except, reason) => {
      const annotations = { 'minutehand.dev/scheduler': 'minutehand', 'minutehand.dev/except': except };
      const status = { lastScheduleTime: time(SLOT), lastSuccessfulTime: time(SLOT + 240) };
      await plant(
        namespace,
        [claim(backupBy('cronjob/dump')), BOUND],
        [cronJob({ suspend: true }, { annotations }), status],
      );
      // A configuration stands in for the installation that a handover needs.
      const cwd = await temporaryFolder({ 'config.yaml': 'cronJob: observe' });
      const line = `coverage -n ${namespace} --config config.yaml --now ${time(NOW + 72 * HOUR)} -o json`;
      const { stdout } = await runMinutehand([...line.split(' '), '--kubeconfig', accounts.both], { cwd });
      expect(JSON.parse(stdout).data).toMatchObject([{ reason }]);
    },
  );
});
