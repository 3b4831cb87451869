import { resolve } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { POLICY } from '#schedules/etcd-defrag-policy/resources.ts';
import { allRules } from '#test/system/monitoring/files.ts';
import { CRON_JOB_METRICS, metricNamesIn, objectMetricNames } from '#test/system/monitoring/metric-names.ts';
import { type KubeStateMetrics, startKubeStateMetrics } from './metrics/kube-state-metrics.ts';
import { EXPORTED, NAMESPACE, nameOf } from './metrics/objects.ts';
import type { ApiServer } from './support/api-server.ts';
import { mustKubectl } from './support/install-policies.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import { create, createNamespace, mustRequest, patchStatus } from './world/api.ts';
import { BUNDLED_CRD_DIRECTORY, install, readDefinitions } from './world/definitions.ts';

const ACCOUNT = { namespace: 'monitoring', name: 'kube-state-metrics' };

/** Creates an account with only the example's RBAC permissions. */
async function kubeconfigOfAccount(server: ApiServer): Promise<string> {
  await createNamespace(server, ACCOUNT.namespace);
  await mustRequest(server, 'POST', `/api/v1/namespaces/${ACCOUNT.namespace}/serviceaccounts`, {
    metadata: { name: ACCOUNT.name },
  });
  await mustKubectl(server, ['apply', '--server-side', '-f', resolve('examples/monitoring/rbac.yaml')]);
  return server.kubeconfigFor(await server.tokenFor(ACCOUNT.namespace, ACCOUNT.name));
}

/** Creates the objects, and returns the expected series with the server's creation times. */
async function plant(server: ApiServer): Promise<ReadonlyMap<string, number>> {
  const wanted = new Map<string, number>();
  for (const exported of EXPORTED) {
    const { type, object, status, created, series } = exported;
    const { metadata } = await create(server, type, object);
    const where = { type, namespace: NAMESPACE, name: object.metadata.name };
    if (status !== undefined) await patchStatus(server, where, status);
    const { creationTimestamp } = metadata as { readonly creationTimestamp: string };
    if (created !== undefined) wanted.set(nameOf(exported, created), Date.parse(creationTimestamp) / 1000);
    for (const [metric, value, labels] of series) wanted.set(nameOf(exported, metric, labels), value);
  }
  return wanted;
}

const metricOf = (series: string) => series.split('{')[0] ?? '';

describeOnServer(
  "kube-state-metrics with the example's configuration and RBAC",
  () => {
    const isOurs = (name: string) => [...objectMetricNames(), ...CRON_JOB_METRICS].includes(metricOf(name));
    let wanted: ReadonlyMap<string, number>;
    let metrics: KubeStateMetrics;

    beforeAll(async () => {
      const server = await sharedServer();
      const definitions = await readDefinitions(BUNDLED_CRD_DIRECTORY);
      const isLate = ({ spec }: (typeof definitions)[number]) => spec.group === POLICY.group;
      await install(
        server,
        definitions.filter((one) => !isLate(one)),
      );
      metrics = await startKubeStateMetrics(server, await kubeconfigOfAccount(server));
      // It must start before this CRD exists, and discover the CRD later.
      await metrics.scrape(() => true);
      await install(server, definitions.filter(isLate));
      await createNamespace(server, NAMESPACE);
      wanted = await plant(server);
    });

    test('exports exactly the expected series for the test objects', async () => {
      const found = await metrics.scrape((series) => [...wanted.keys()].every((name) => series.has(name)));
      const ours = [...found].filter(([name]) => isOurs(name));
      expect(Object.fromEntries(ours.sort())).toEqual(Object.fromEntries([...wanted].sort()));
    });

    test('exports every configured metric, and every kube_ metric that the alert rules use', () => {
      const exported = new Set([...wanted.keys()].map(metricOf));
      expect(objectMetricNames().filter((name) => !exported.has(name))).toEqual([]);
      const asked = allRules().flatMap(({ expr }) =>
        metricNamesIn(expr).filter((name) => name.startsWith('kube_')),
      );
      expect(asked.filter((name) => !exported.has(name))).toEqual([]);
      expect([...new Set(asked)].sort()).toEqual([...CRON_JOB_METRICS].sort());
    });

    test('logs no permission errors and no missing fields', async () => {
      const log = await metrics.log();
      expect(log).not.toMatch(/forbidden|cannot list|got nil|expected value/i);
      // It logs this line only if the permissions and the configuration are valid.
      expect(log).toContain('Custom resource state added metrics');
    });
  },
  { also: ['kube-state-metrics'] },
);
