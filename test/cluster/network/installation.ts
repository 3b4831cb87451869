/** The chart on a real API server, with PostgreSQL Plans, and commands whose traffic is measured. */

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { PLAN } from '#backups/api/resources.ts';
import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
import { mapLimited } from '#store/map-concurrently.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { mustKubectl } from '#test/cluster/support/install-policies.ts';
import { kubeconfigText } from '#test/cluster/support/kubeconfig.ts';
import { untilPoliciesAreInForce } from '#test/cluster/support/policies-in-force.ts';
import { startTick, type TickEnd } from '#test/cluster/support/tick-process.ts';
import { create, createNamespace, MERGE, mustRequest, SETUP_CONCURRENCY } from '#test/cluster/world/api.ts';
import { delayProxy, type NetworkTraffic } from '#test/support/delay-proxy.ts';
import { helmChart, NO_VALIDATION } from '#test/support/helm.ts';

export const HOUR = 3600;
export const WITH_BACKUPS = 'health: { enabled: true }\nbackups: { bucket: backups }\n';
const TICK_STATUS = '/apis/batch/v1/namespaces/minutehand/cronjobs/minutehand/status';

export interface Installation {
  readonly server: ApiServer;
  /** The path of the chart's configuration. */
  readonly config: string;
  /** Of the chart's ServiceAccount. */
  readonly token: string;
  /** A full hour that begins after all Plans have been created. */
  readonly slot: Instant;
}

export interface Invocation {
  readonly bundle: string;
  readonly now: Instant;
  /** Default: none. */
  readonly delayMs?: number;
}

export type MeasuredRun = TickEnd & NetworkTraffic;

export async function installChart(server: ApiServer, values = WITH_BACKUPS): Promise<Installation> {
  const place = ['-n', 'minutehand', '--create-namespace', '--kubeconfig', server.kubeconfig];
  await helmChart(['upgrade', '--install', NO_VALIDATION, 'minutehand', ...place], values);
  await untilPoliciesAreInForce(server);
  const query = 'get configmap minutehand -n minutehand -o jsonpath={.data.config\\.yaml}';
  const config = join(server.folder, 'config.yaml');
  await writeFile(config, await mustKubectl(server, query.split(' ')));
  const token = await server.tokenFor('minutehand', 'minutehand-reconcile');
  const slot = instant(Math.ceil(Date.now() / 1000 / HOUR + 0.25) * HOUR);
  return { server, config, token, slot };
}

export function numbered(prefix: string, count: number): readonly string[] {
  return Array.from({ length: count }, (_, index) => `${prefix}-${index}`);
}

/** A cron expression that is due at this hour of each day. */
export function dailyAt(time: number): string {
  return `0 ${new Date(time * 1000).getUTCHours()} * * *`;
}

interface Plans {
  readonly namespaces: readonly string[];
  readonly perNamespace: number;
  readonly cron: string;
  readonly isTested?: boolean;
  readonly annotations?: Readonly<Record<string, string>>;
}

async function addDatabase(server: ApiServer, namespace: string, name: string): Promise<void> {
  const metadata = { name };
  const labels = { app: name };
  const env = [{ name: 'POSTGRES_PASSWORD', valueFrom: { secretKeyRef: { name, key: 'password' } } }];
  const template = { metadata: { labels }, spec: { containers: [{ name, image: 'postgres:17', env }] } };
  const spec = { serviceName: name, selector: { matchLabels: labels }, template };
  const service = { clusterIP: 'None', selector: labels, ports: [{ port: 5432 }] };
  const core = `/api/v1/namespaces/${namespace}`;
  await mustRequest(server, 'POST', `/apis/apps/v1/namespaces/${namespace}/statefulsets`, { metadata, spec });
  await mustRequest(server, 'POST', `${core}/services`, { metadata, spec: service });
  await mustRequest(server, 'POST', `${core}/secrets`, { metadata, stringData: { password: 'example' } });
}

/** Creates the namespaces, and in each the Plans with all that their backups need. */
export async function addPlans({ server }: Installation, plans: Plans): Promise<void> {
  const annotations = { ...plans.annotations, ...(plans.isTested && { 'minutehand.dev/verify': 'each' }) };
  await mapLimited(plans.namespaces, SETUP_CONCURRENCY, async (namespace) => {
    const core = `/api/v1/namespaces/${namespace}`;
    await createNamespace(server, namespace);
    await mustRequest(server, 'POST', `${core}/serviceaccounts`, { metadata: { name: 'default' } });
    await mustRequest(server, 'POST', `${core}/secrets`, { metadata: { name: 'backup-s3' } });
    for (const name of numbered('db', plans.perNamespace)) {
      await addDatabase(server, namespace, name);
      await create(server, PLAN, {
        apiVersion: 'backups.cozystack.io/v1alpha1',
        kind: PLAN.kind,
        metadata: { name, namespace, annotations },
        spec: {
          applicationRef: { apiGroup: 'apps', kind: 'StatefulSet', name },
          backupClassName: 'postgres',
          schedule: { cron: plans.cron },
        },
      });
    }
  });
}

async function runBehindProxy(
  server: ApiServer,
  token: string,
  [command = '', ...flags]: readonly string[],
  { bundle, now, delayMs = 0 }: Invocation,
): Promise<MeasuredRun> {
  const proxy = await delayProxy(server, delayMs);
  try {
    const kubeconfig = join(server.folder, 'behind-proxy.yaml');
    await writeFile(kubeconfig, kubeconfigText(proxy, token));
    const end = await startTick({ bundle, kubeconfig, command }, now, flags).ended;
    if (end.code !== 0) throw new Error(`${command} exited with ${end.code}: ${end.stderr.slice(-2000)}`);
    return { ...end, ...proxy.takeTraffic() };
  } finally {
    await proxy.close();
  }
}

/** Runs a tick with the chart's account and configuration. */
export function measureTick({ server, token, config }: Installation, how: Invocation): Promise<MeasuredRun> {
  return runBehindProxy(server, token, ['reconcile', '--config', config], how);
}

/** Stands in for the CronJob controller, so that commands see that the ticks are running. */
export async function reportTickSuccess({ server }: Installation, now: Instant): Promise<void> {
  const time = formatInstant(now);
  const status = { lastScheduleTime: time, lastSuccessfulTime: time };
  await mustRequest(server, 'PATCH', TICK_STATUS, { status }, MERGE);
}

/** Runs `status -A`, by default as the administrator. */
export async function measureStatus(
  installation: Installation,
  how: Invocation,
  token = installation.server.adminToken,
): Promise<MeasuredRun> {
  await reportTickSuccess(installation, how.now);
  return runBehindProxy(installation.server, token, ['status', '-A', '-o', 'json'], how);
}
