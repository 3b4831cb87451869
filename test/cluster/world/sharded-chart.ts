/** The chart with three shards and the real CronJob and Job controllers. Ticks use its account through a proxy, so tests can kill them. */

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect } from 'vitest';
import { LEASE } from '#core/object/resource.ts';
import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
import { DUMP_CLASS, plannedDatabase } from '#test/backups/driver/support/small-plans.ts';
import { CURRENT } from '#test/cluster/chart-life/release.ts';
import { configMapData } from '#test/cluster/readme/pods.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { mustKubectl } from '#test/cluster/support/install-policies.ts';
import { untilPoliciesAreInForce } from '#test/cluster/support/policies-in-force.ts';
import { startTick, type Ticker } from '#test/cluster/support/tick-process.ts';
import { until } from '#test/cluster/support/until.ts';
import { sharedBundle } from '#test/support/build-bundle.ts';
import { faultProxy, type ProxiedRequest } from '#test/support/fault-proxy.ts';
import { HELM, NO_VALIDATION } from '#test/support/helm.ts';
import { plainKubeconfig } from '#test/support/plain-kubeconfig.ts';
import { MERGE, mustRequest, pathOf } from './api.ts';
import { runInProcess } from './command-line.ts';

const OWN = 'minutehand';
const VALUES = {
  suspend: true,
  shards: 3,
  handover: ['cronJob'],
  workloadNamespaces: ['*'],
  health: { enabled: true },
  backups: { bucket: 'backups' },
};

export const NAMESPACE = 'shop';
export const SHARDS = [0, 1, 2].map((index) => ['--shard', `${index}/3`]);

export type RequestTest = (request: ProxiedRequest) => boolean;
export const createsRun: RequestTest = ({ method, path }) =>
  method === 'POST' && /\/(backup)?jobs$/.test(path);

export type ShardedChart = Awaited<ReturnType<typeof installShardedChart>>;

export async function installShardedChart(server: ApiServer, controllers = ['cronjob', 'job']) {
  async function helm(command: string, ...args: string[]) {
    const place = ['-n', OWN, '--kubeconfig', server.kubeconfig];
    const env = { KUBECACHEDIR: server.folder, HELM_QPS: '500' };
    await execa(HELM, [command, OWN, ...args, ...place], { env, input: JSON.stringify(VALUES) });
    await untilPoliciesAreInForce(server);
  }

  const values = [NO_VALIDATION, '--set=image.repository=registry.example/minutehand', '--values=-'];
  await helm('install', CURRENT, '--create-namespace', ...values);
  await server.controllerManager(controllers, ['--kube-api-qps=200']);
  const headers = { authorization: `Bearer ${await server.tokenFor(OWN, 'minutehand-reconcile')}` };
  const proxy = await faultProxy({ upstream: server.url, tls: { ca: server.ca }, headers });
  const ticker: Ticker = {
    bundle: sharedBundle(),
    kubeconfig: join(server.folder, 'proxy.yaml'),
    config: join(server.folder, 'config.yaml'),
  };
  await writeFile(ticker.kubeconfig, plainKubeconfig(proxy.url));
  await writeFile(ticker.config, (await configMapData(server, OWN, 'minutehand'))['config.yaml']);

  /** Creates the namespace with the StatefulSet `db`, the BackupClass `dump` and these schedules. */
  async function createSchedules(schedules: readonly object[]): Promise<void> {
    const [database] = plannedDatabase(NAMESPACE, '');
    const [strategy, backupClass] = DUMP_CLASS;
    const items = [
      { apiVersion: 'v1', kind: 'Namespace', metadata: { name: NAMESPACE } },
      { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { namespace: NAMESPACE, name: 'default' } },
      { ...strategy, spec: { ...strategy.spec, backoffLimit: 0 } },
      backupClass,
      database,
      ...schedules,
    ];
    await mustKubectl(server, ['create', '-f', '-'], { apiVersion: 'v1', kind: 'List', items });
  }

  /** Runs a command with the ticks' account, and expects it to succeed. */
  async function command(now: number, ...argv: string[]): Promise<string> {
    const access = ['--kubeconfig', ticker.kubeconfig, '--config', ticker.config];
    const { code, stdout, stderr } = await runInProcess([
      ...argv,
      ...access,
      '--now',
      formatInstant(instant(now)),
    ]);
    expect(code, stderr).toBe(0);
    return stdout;
  }

  /** Kills a shard's tick at a request, and lets its Lease expire. */
  async function killedTick(now: Instant, shard: number, when: RequestTest, fault): Promise<void> {
    proxy.set([{ when, fault, repeat: 'all' }]);
    const tick = startTick(ticker, now, SHARDS[shard]);
    await until('the tick sends the request', () => proxy.met() > 0 || undefined, 60_000);
    tick.kill();
    await tick.ended;
    await proxy.idle();
    proxy.set([]);
    const lease = pathOf({ type: LEASE, namespace: OWN, name: `minutehand-${shard}` });
    await mustRequest(server, 'PATCH', lease, { spec: { renewTime: '2020-01-01T00:00:00.000000Z' } }, MERGE);
  }

  async function simultaneousTicks(now: Instant, flags: readonly string[][]): Promise<void> {
    const ends = await Promise.all(flags.map((own) => startTick(ticker, now, own).ended));
    for (const { code, stderr } of ends) if (code !== 0) expect(stderr).toContain('is held by');
  }

  return { proxy, helm, createSchedules, command, killedTick, simultaneousTicks };
}
