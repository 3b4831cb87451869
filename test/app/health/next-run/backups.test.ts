import { describe, expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import {
  claim,
  database,
  k8up,
  manifest,
  scheduledBackup,
  secret,
  velero,
  volsync,
} from '#test/review/coverage/objects.ts';
import { clusterWith, saved } from './cluster.ts';

const NOW = '2026-12-29T17:45:00Z';
const later = (minutes: number) => new Date(Date.parse(NOW) + minutes * 60_000).toISOString();
const ofKind = (objects, wanted: string) => objects.find(({ kind }) => kind === wanted);

describe('a Plan that has succeeded', () => {
  const objects = saved('plan-without-service').filter(({ kind }) => !/CronJob|ConfigMap|Binding/.test(kind));
  const config = { backupPlan: 'manage', jobDriver: 'manage' };
  const service = manifest(
    'v1',
    'Service',
    'pa',
    { selector: { app: 'pa' }, clusterIP: 'None' },
    { namespace: 'lab' },
  );
  const succeedAt = ({ server }, completedAt: string) =>
    server.edit(keyOf(ofKind(objects, 'BackupJob')), (job) => ({
      ...job,
      status: { ...job.status, completedAt },
    }));

  test('is uncertain without its Service, if no tick has seen when that went', async () => {
    const cluster = await clusterWith(objects, { config });
    expect((await cluster.status(NOW))['pa']).toMatch(
      /^NextRunUncertain: there is no Service pa.*health.enabled/,
    );
    expect((await cluster.tick(NOW)).health).toEqual({ pa: 'unknown' });
    expect((await cluster.status(NOW))['pa']).not.toContain('health.enabled');
    expect((await cluster.tick(later(1))).health).toEqual({ pa: 'unknown' });
  });

  test.each(['services', 'statefulsets'])(
    'stays uncertain without its Service, after a first tick that could not read %s',
    async (resource) => {
      const forbidden = [resource];
      const cluster = await clusterWith(objects, { config, forbidden });
      await cluster.tick(NOW);
      forbidden.pop();
      expect((await cluster.tick(later(28))).health).toEqual({ pa: 'unknown' });
    },
  );

  test.each(['services', 'statefulsets'])(
    'stays healthy with the host in its Secret, after a tick that could not read %s',
    async (resource) => {
      const forbidden = [];
      const cluster = await clusterWith(objects, { config, forbidden });
      await cluster.tick(NOW);
      succeedAt(cluster, later(1));
      expect((await cluster.tick(later(2))).health).toEqual({ pa: 'healthy' });
      forbidden.push(resource);
      await cluster.tick(later(13));
      forbidden.pop();
      expect((await cluster.tick(later(28))).health).toEqual({ pa: 'healthy' });
    },
  );

  test('stays healthy with an old NetworkPolicy, after a tick that could not list it', async () => {
    const metadata = { namespace: 'lab', creationTimestamp: '2026-12-29T17:31:00Z' };
    const policy = manifest('networking.k8s.io/v1', 'NetworkPolicy', 'closed', { podSelector: {} }, metadata);
    const forbidden = ['networkpolicies'];
    const cluster = await clusterWith([...objects, service, policy], { config, forbidden });
    await cluster.tick(NOW);
    forbidden.pop();
    expect((await cluster.tick(later(28))).health).toEqual({ pa: 'healthy' });
  });

  test('is misconfigured once a tick sees its Service go, until the Service returns', async () => {
    const cluster = await clusterWith([...objects, service], { config });
    expect((await cluster.tick(NOW)).health).toEqual({ pa: 'healthy' });
    cluster.server.remove(keyOf(service));
    expect((await cluster.tick(later(1))).health).toEqual({ pa: 'invalid' });
    expect((await cluster.status(later(1)))['pa']).toMatch(/^Misconfigured: there is no Service pa/);
    cluster.server.put(service);
    expect((await cluster.tick(later(2))).health).toEqual({ pa: 'healthy' });
  });

  test('is healthy without its Service after a later success, because the Secret may have the host', async () => {
    const cluster = await clusterWith([...objects, service], { config });
    await cluster.tick(NOW);
    cluster.server.remove(keyOf(service));
    await cluster.tick(later(1));
    succeedAt(cluster, later(2));
    expect((await cluster.tick(later(3))).health).toEqual({ pa: 'healthy' });
    expect((await cluster.status(later(3)))['pa']).toBe('Succeeded: the last run succeeded');
  });

  test('protects its claim once it has succeeded without its Service', async () => {
    const cluster = await clusterWith(objects, { config });
    cluster.server.edit(keyOf(ofKind(objects, 'StatefulSet')), (one) => ({
      ...one,
      spec: { ...one.spec, volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim().spec }] },
    }));
    const states = async (now: string) =>
      JSON.parse((await cluster.run('coverage -A -o json', now)).stdout).data.map((row) => row.coverage);
    await cluster.tick(NOW);
    expect(await states(NOW)).toEqual(['unknown']);
    succeedAt(cluster, later(1));
    await cluster.tick(later(2));
    expect(await states(later(2))).toEqual(['protected']);
  });

  test('is misconfigured once a tick sees its server scaled to zero', async () => {
    const cluster = await clusterWith([...objects, service], { config });
    await cluster.tick(NOW);
    cluster.server.edit(keyOf(ofKind(objects, 'StatefulSet')), (one) => ({
      ...one,
      spec: { ...one.spec, replicas: 0 },
    }));
    expect((await cluster.tick(later(1))).health).toEqual({ pa: 'invalid' });
    expect((await cluster.status(later(1)))['pa']).toContain('StatefulSet pa has 0 replicas');
  });

  test('names its Service in explain, also after a rename', async () => {
    const renamed = { ...service, metadata: { ...service.metadata, name: 'postgres' } };
    const { stdout } = await (await clusterWith([...objects, renamed], { config })).run(
      'explain plan/pa -n lab',
      NOW,
    );
    expect(stdout).toMatch(/server +Service postgres,/);
  });

  test('without that success, is misconfigured once a tick sees its Service go, but not from the start', async () => {
    const fresh = objects
      .filter(({ kind }) => !/^(BackupJob|Backup)$/.test(kind))
      .map((one) => (one.kind === 'Plan' ? { ...one, status: { lastScheduleTime: NOW } } : one));
    expect((await (await clusterWith(fresh, { config })).tick(NOW)).health).toEqual({ pa: 'unknown' });
    const cluster = await clusterWith([...fresh, service], { config });
    expect((await cluster.tick(NOW)).health).toEqual({ pa: 'unknown' });
    cluster.server.remove(keyOf(service));
    expect((await cluster.tick(later(1))).health).toEqual({ pa: 'invalid' });
  });

  test.each([
    ['2026-12-29T17:40:00Z', /^Misconfigured: NetworkPolicy closed blocks/],
    ['2026-12-29T17:31:00Z', /^Succeeded/],
  ])('with a blocking NetworkPolicy from %s has the health %s', async (creationTimestamp, expected) => {
    const metadata = { namespace: 'lab', creationTimestamp };
    const policy = manifest('networking.k8s.io/v1', 'NetworkPolicy', 'closed', { podSelector: {} }, metadata);
    const cluster = await clusterWith([...objects, service, policy], { config });
    expect((await cluster.status(NOW))['pa']).toMatch(expected);
  });
});

describe('a SnapshotSchedule that has succeeded', () => {
  const objects = saved('snapshots-without-repository');
  const [policy, source] = ['SnapshotPolicy', 'PersistentVolumeClaim'].map((kind) => ofKind(objects, kind));
  const repository = manifest(policy.apiVersion, 'Repository', 'nas3', {}, { namespace: 'lab' });
  const withPolicy = (fields: object) => (server) =>
    server.edit(keyOf(policy), (one) => ({ ...one, spec: { ...one.spec, ...fields } }));

  test.each([
    [
      'StorageCheckFailed: the Repository nas3 of SnapshotPolicy tb does not exist',
      (server) => server.remove(keyOf(repository)),
    ],
    ['Misconfigured: its PersistentVolumeClaim tb does not exist', (server) => server.remove(keyOf(source))],
    ['Misconfigured: SnapshotPolicy tb is suspended', withPolicy({ suspend: true })],
    [
      'Misconfigured: the VolumeSnapshotClass fast of SnapshotPolicy tb does not exist',
      withPolicy({ volumeSnapshotClassName: 'fast' }),
    ],
  ])('becomes %s in status and in a tick', async (expected, change) => {
    const cluster = await clusterWith([...objects, repository]);
    expect((await cluster.tick(NOW)).health).toEqual({ tb: 'healthy' });
    change(cluster.server);
    expect((await cluster.tick(later(1))).health['tb']).toMatch(/invalid|failing/);
    expect((await cluster.status(later(1)))['tb']).toBe(expected);
  });

  test('is not stopped by a suspended policy beside a working one', async () => {
    const schedule = ofKind(objects, 'SnapshotSchedule');
    const selecting = { ...schedule, spec: { schedule: schedule.spec.schedule, policySelector: {} } };
    const spec = { ...policy.spec, suspend: true, repository: { name: 'gone' } };
    const paused = manifest(policy.apiVersion, policy.kind, 'old', spec, { namespace: 'lab' });
    const cluster = await clusterWith([selecting, ...objects.slice(1), repository, paused]);
    expect((await cluster.status(NOW))['tb']).toMatch(/^Succeeded/);
  });
});

describe('a schedule of another operator', () => {
  const serves = [
    'volsync.backube/v1alpha1 ReplicationSource',
    'k8up.io/v1 Schedule',
    ...['k8up.io', 'velero.io', 'postgresql.cnpg.io'].map((group) => `${group}/v1 Backup`),
    'argoproj.io/v1alpha1 Workflow',
    'velero.io/v1 Schedule',
    'velero.io/v1 BackupStorageLocation',
    'postgresql.cnpg.io/v1 ScheduledBackup',
    'postgresql.cnpg.io/v1 Cluster',
    'argoproj.io/v1alpha1 CronWorkflow',
    'argoproj.io/v1alpha1 WorkflowTemplate',
  ];
  const argo = (kind: string, spec: object) => manifest('argoproj.io/v1alpha1', kind, 'report', spec);
  const workflow = argo('CronWorkflow', {
    schedules: ['0 3 * * *'],
    workflowSpec: { workflowTemplateRef: { name: 'report' } },
  });
  const location = manifest('velero.io/v1', 'BackupStorageLocation', 'default', {}, { namespace: 'velero' });
  const backend = { repoPasswordSecretRef: { name: 'restic', key: 'password' } };
  const hibernated = database(undefined, { annotations: { 'cnpg.io/hibernation': 'on' } });

  test.each([
    ['its PersistentVolumeClaim data does not exist', [volsync(), secret('r')], claim(), []],
    ['its Secret r does not exist', [volsync(), claim()], secret('r'), []],
    ['its Secret restic does not exist', [k8up({}, { backend })], secret('restic'), []],
    ['its Cluster pg does not exist', [scheduledBackup()], database(), []],
    ['the Cluster is hibernated', [scheduledBackup()], database(), [hibernated]],
    ['the Cluster has no spec.backup.barmanObjectStore', [scheduledBackup()], database(), [database({})]],
    ['its BackupStorageLocation does not exist', [velero()], location, []],
    ['there is no WorkflowTemplate report', [workflow], argo('WorkflowTemplate', {}), []],
  ])('is unhealthy if %s', async (message, [schedule, ...others], needed, instead) => {
    const fresh = { ...schedule, metadata: { ...schedule.metadata, creationTimestamp: NOW } };
    const row = async (...more: object[]) =>
      (await (await clusterWith([fresh, ...others, ...more], { serves })).status(NOW))[
        schedule.metadata.name
      ];
    expect(await row(needed)).toMatch(/^NoOutcome/);
    expect(await row(...instead)).toMatch(new RegExp(`^(Misconfigured|StorageCheckFailed): ${message}$`));
  });
});
