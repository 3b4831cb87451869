import { describe, expect, onTestFinished, test } from 'vitest';
import type { KubeObject } from '#core/object/object.ts';
import { EVENT } from '#core/object/resource.ts';
import { permissionFix } from '#store/cluster/permissions.ts';
import { fakeApiServer } from '#test/fakes/api-server/fake-api-server.ts';
import { ALL_TYPES } from '#test/support/cluster-lists.ts';
import { cronJobNamed, policy } from '#test/support/given-tick.ts';
import { plainKubeconfig } from '#test/support/plain-kubeconfig.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const CONFIG_MAP = { ...EVENT, group: '', kind: 'ConfigMap', plural: 'configmaps', singular: 'configmap' };
const MANAGE = 'jobDriver: manage\ncronJob: manage\n';

const BACKUP_JOB = {
  apiVersion: 'backups.cozystack.io/v1alpha1',
  kind: 'BackupJob',
  metadata: { name: 'b', namespace: 'harbor' },
  spec: {
    applicationRef: { apiGroup: 'apps.cozystack.io', kind: 'Redis', name: 'r' },
    backupClassName: 'slver',
  },
};

function configMap(text: string, namespace = 'minutehand', name = 'minutehand'): KubeObject {
  return {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { namespace, name },
    data: { 'config.yaml': text },
  };
}

function installation(namespace: string): KubeObject[] {
  const pod = { volumes: [{ name: 'config', configMap: { name: 'settings' } }] };
  const cronJob = cronJobNamed('tick', { jobTemplate: { spec: { template: { spec: pod } } } });
  const metadata = { name: 'tick', namespace, labels: { 'app.kubernetes.io/name': 'minutehand' } };
  return [{ ...cronJob, metadata }, configMap(MANAGE, namespace, 'settings')];
}

async function run(line: string, objects: readonly KubeObject[], forbidden = '') {
  const server = await fakeApiServer({
    kinds: [...ALL_TYPES, EVENT, CONFIG_MAP],
    objects,
    isForbidden: ({ resource }) => resource === forbidden,
  });
  onTestFinished(() => server.close());
  const cwd = await temporaryFolder({ kubeconfig: plainKubeconfig(server.url), 'manage.yaml': MANAGE });
  return runMinutehand(
    [...line.split(' '), '--kubeconfig', `${cwd}/kubeconfig`, '--now', '2026-11-29T03:00:10Z'],
    { cwd },
  );
}

describe('the configuration installed in the cluster', () => {
  test.each([
    ['in the ConfigMap minutehand/minutehand', [configMap(MANAGE)], '', 'pending'],
    ['in the ConfigMap ops/settings', installation('ops'), '', 'pending'],
    ['several installations', [...installation('a'), ...installation('b')], '', 'pending'],
    ['does not exist', [], '', 'observed'],
    ['cannot be read', [configMap(MANAGE)], 'configmaps', 'observed'],
    ['is invalid', [configMap('jobDriver: 7')], '', 'observed'],
  ])('explain --verbose reports "%s"', async (source, installed, forbidden, state) => {
    const { code, stdout, stderr } = await run(
      'explain backupjob/b -o json --verbose',
      [BACKUP_JOB, ...installed],
      forbidden,
    );
    expect(code).toBe(0);
    expect(stderr).toContain(source);
    expect(JSON.parse(stdout)).toMatchObject({ state, detail: expect.stringContaining('BackupClass slver') });
  });

  test('--config takes precedence', async () => {
    const { stdout } = await run('explain backupjob/b -o json --config manage.yaml', [
      BACKUP_JOB,
      configMap('jobDriver: off'),
    ]);
    expect(JSON.parse(stdout).state).toBe('pending');
  });

  test('status uses its time zone, but not its namespaces', async () => {
    const installed = configMap('defaults: {timeZone: Asia/Tokyo}\nnamespaces: [other]');
    const objects = [cronJobNamed('c', { timeZone: undefined }), installed];
    expect((await run('status -o json', objects)).stdout).toContain('2026-11-29T18:00:00Z');
    expect((await run('explain cronjob/c', objects)).stderr).toContain('warning: ticks ignore this schedule');
  });
});

test.each([
  ['create', 'batch', 'jobs', ['cron-jobs', 'handover', 'job-driver']],
  ['patch', 'batch', 'cronjobs/status', ['cron-jobs', 'handover']],
  ['patch', 'backups.cozystack.io', 'restorejobs/status', ['job-driver']],
  ['create', '', 'pods', ['managed-jobs']],
  ['list', 'velero.io', 'schedules', ['read']],
  ['create', 'events.k8s.io', 'events', ['reconcile']],
  ['patch', 'batch', 'cronjobs', []],
])('a 403 for %s %s %s names the roles that grant it', (verb, group, resource, roles) => {
  const fix = permissionFix(`User "u" cannot ${verb} resource "${resource}" in API group "${group}"`);
  expect(fix).toBeDefined();
  expect(fix?.match(/(?<=minutehand-)[a-z-]+/g) ?? []).toEqual(roles);
  expect(fix?.includes('chart')).toBe(roles.length > 0);
  expect(fix?.includes('health.enabled')).toBe(roles.join() === 'read');
  expect(fix?.includes('handover: [cronJob]')).toBe(roles.some((role) => role === 'handover'));
});

test.each([
  ['NotEvaluated', policy('p', {}), 'etcddefrags', 'etcddefrags'],
  ['NotEvaluated', BACKUP_JOB, 'backupclasses', 'backupclasses'],
  ['RunFailed', { ...BACKUP_JOB, kind: 'RestoreJob', spec: { backupRef: { name: 'lost' } } }, '', 'lost'],
])(
  'the JSON log of a failed tick has %s with object and cause (%#)',
  async (code, object, forbidden, cause) => {
    const result = await run(
      'reconcile --config manage.yaml --log-format json --fail-on failed',
      [object],
      forbidden,
    );
    expect(result.code).not.toBe(0);
    const lines = result.stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
    expect(lines.find((line) => line.code === code)).toMatchObject({
      object: { name: object.metadata.name },
      what: expect.stringContaining(cause),
    });
  },
);

test('the shipped CronJob has no findings when CronJobs are managed', async () => {
  const config = `${await temporaryFolder({ 'c.yaml': MANAGE })}/c.yaml`;
  const { stdout } = await runMinutehand([
    'validate',
    '-f',
    'examples/cluster/base/cron-job.yaml',
    '--config',
    config,
    '-o',
    'json',
  ]);
  expect(JSON.parse(stdout).diagnostics).toEqual([]);
});
