import { beforeAll, expect, test } from 'vitest';
import { formatInstant } from '#core/time/instant.ts';
import { startReceiver } from '#test/support/receiver.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import {
  backupJobs,
  createTenant,
  installBackupFixtures,
  jobs,
  minutehand,
  type Tenant,
  tick,
} from './backups/world.ts';
import { until } from './support/until.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import { mustRequest } from './world/api.ts';
import { runInProcess, tickAt } from './world/command-line.ts';
import { BUNDLED_CRD_DIRECTORY, readDefinitions } from './world/definitions.ts';

/** No quota controller runs here, so the test writes the status that admission reads. */
async function setZeroQuota({ server, namespace }: Tenant, resource: string): Promise<string> {
  const path = `/api/v1/namespaces/${namespace}/resourcequotas`;
  const hard = { [`count/${resource}`]: '0' };
  const quota = await mustRequest(server, 'POST', path, { metadata: { name: 'zero' }, spec: { hard } });
  await mustRequest(server, 'PUT', `${path}/zero/status`, { ...quota, status: { hard, used: hard } });
  return `${path}/zero`;
}

describeOnServer('a full quota', () => {
  beforeAll(
    async () => installBackupFixtures(await sharedServer(), await readDefinitions(BUNDLED_CRD_DIRECTORY)),
    120_000,
  );

  test('does not starve another tenant under --max-creates', async () => {
    const server = await sharedServer();
    for (const namespace of ['full-1', 'full-2', 'full-3'])
      await setZeroQuota(
        await createTenant(server, namespace, 'succeeded'),
        'backupjobs.backups.cozystack.io',
      );
    const healthy = await createTenant(server, 'healthy', 'succeeded');
    const { code, stdout } = await runInProcess([
      'reconcile',
      '-A',
      '--kubeconfig',
      server.kubeconfig,
      '--now',
      formatInstant(healthy.now),
      '--max-creates',
      '2',
      '-o',
      'json',
    ]);
    expect([code, JSON.parse(stdout).applied.counts.failed]).toEqual([3, 3]);
    expect(await backupJobs(healthy)).toHaveLength(1);
  });

  test('delays the BackupJob of a selected Plan until the quota is lifted', async () => {
    const server = await sharedServer();
    const tenant = await createTenant(server, 'delayed', 'succeeded');
    const quota = await setZeroQuota(tenant, 'jobs.batch');
    await server.kubectl(['label', 'plans', '--all', '-n', tenant.namespace, 'team=a']);
    await tick(tenant);
    await minutehand(tenant, 'reconcile', '-l', 'team=a');
    expect(await backupJobs(tenant)).toMatchObject([
      {
        status: {
          phase: 'Running',
          conditions: [{ reason: 'JobCreateRejected', message: expect.stringContaining('exceeded quota') }],
        },
      },
    ]);
    await mustRequest(server, 'DELETE', quota);
    await until(
      'the tick succeeds',
      async () => (await minutehand(tenant, 'reconcile', '-l', 'team=a')).code === 0,
    );
    expect(await jobs(tenant)).toHaveLength(1);
  });

  test.each(['quota', 'terminating'])(
    'with --rejected-writes report, a rejection (%s) notifies about the Plan and the tick exits with 0',
    async (namespace) => {
      const server = await sharedServer();
      const tenant = await createTenant(server, namespace, 'succeeded');
      await setZeroQuota(tenant, 'jobs.batch');
      await tick(tenant);
      if (namespace === 'terminating') await mustRequest(server, 'DELETE', `/api/v1/namespaces/${namespace}`);
      const { url, received } = await startReceiver();
      const notifications = { sinks: [{ name: 'ops', type: 'webhook', urlEnv: 'HOOK' }] };
      const config = JSON.stringify({ jobDriver: 'manage', lease: `default/${namespace}`, notifications });
      const args = [...tickAt(server.kubeconfig, tenant.now), '-n', namespace, '--config', 'config.yaml'];
      const io = { cwd: await temporaryFolder({ 'config.yaml': config }), env: { HOOK: url } };
      expect((await runMinutehand([...args, '--rejected-writes', 'report'], io)).code).toBe(0);
      expect(JSON.parse(String(received[0]?.body)).events).toMatchObject([
        { kind: 'Plan', namespace, cause: expect.stringMatching(/exceeded quota|being terminated/) },
      ]);
      expect((await runMinutehand(args, io)).code).toBe(3);
    },
  );
});
