/** A proxy in front of the API server, such as nginx in front of Rancher, rejects a request above 1 MiB by default. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from 'vitest';
import { NEWEST } from '#test/compatibility/interfaces.ts';
import { unpackProgram } from '#test/compatibility/program.ts';
import { type RecordedRequest, type RecordingProxy, startRecordingProxy } from './recording-proxy.ts';
import { type Site, testOnSite } from './site.ts';

const LIMIT = 2 ** 20;
/** The rest is for users' own classes, namespaces and other values. */
const BUDGET = 0.8 * LIMIT;
const NAMESPACES = Array.from({ length: 20 }, (_, index) => `team-${index}`);

/** Everything that makes Helm's record larger, apart from the PrometheusRule, whose CRD is missing here. */
const VALUES = {
  backups: { bucket: 'backups/production' },
  crds: { install: true },
  config: { namespaces: NAMESPACES, managedJobs: 'manage' },
  workloadNamespaces: NAMESPACES,
  handover: ['cronJob'],
  tenants: { enabled: true },
  health: { podLogs: true },
  admissionPolicies: { objects: true },
  notifications: { existingSecret: 'chat', summary: '0 8 * * 1' },
  monitoring: { dashboard: { enabled: true }, kubeStateMetrics: { enabled: true, namespace: 'team-0' } },
};

/** Creates the namespaces that the values name, and returns the flags of `install`. */
async function prepareValues({ server, kubectl }: Site): Promise<string> {
  const items = NAMESPACES.map((name) => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } }));
  await kubectl('create -f -', { apiVersion: 'v1', kind: 'List', items });
  const file = join(server.folder, 'values.json');
  await writeFile(file, JSON.stringify(VALUES));
  return `--values ${file} --wait 0s`;
}

/** Up to 3.16, Helm sends its record as JSON, in which base64 makes it a third larger. */
function bytesAsJson({ isProtobuf, bytes }: RecordedRequest): number {
  return isProtobuf ? (bytes * 4) / 3 : bytes;
}

/** Checks the requests since the last check, which must include a new record of Helm. */
function expectWithin(limit: number, step: string, proxy: RecordingProxy): void {
  const requests = proxy.take();
  const record = requests.find(({ method, path }) => method === 'POST' && path.endsWith('/secrets'));
  expect(record?.bytes, `the record of the ${step}`).toBeGreaterThan(0);
  const tooLarge = requests.filter((request) => bytesAsJson(request) > limit);
  expect(tooLarge, step).toEqual([]);
}

testOnSite(
  'with backups and all other options, install, upgrade and rollback send no request above 80% of 1 MiB',
  async (site) => {
    const proxy = await startRecordingProxy(site.server);
    const throughProxy = `--kubeconfig ${proxy.kubeconfig}`;
    const flags = await prepareValues(site);

    await site.install(`${flags} ${throughProxy}`);
    expectWithin(BUDGET, 'install', proxy);

    const bundle = await site.buildNextVersion();
    await site.install(`--set global.imageRegistry=mirror.example --wait 0s ${throughProxy}`, { bundle });
    expectWithin(BUDGET, 'upgrade', proxy);

    await site.mustHelm(`rollback minutehand 1 ${throughProxy}`);
    expectWithin(BUDGET, 'rollback', proxy);
  },
);

testOnSite(`${NEWEST} with all options upgrades and rolls back with no request above 1 MiB`, async (site) => {
  const proxy = await startRecordingProxy(site.server);
  const throughProxy = `--kubeconfig ${proxy.kubeconfig}`;
  const bundle = await unpackProgram(join(site.server.folder, 'released'));
  await site.install(await prepareValues(site), { bundle });

  // Helm also writes the earlier record again, which has the size that its chart gave it.
  await site.install(`--wait 0s ${throughProxy}`);
  expectWithin(LIMIT, 'upgrade', proxy);

  await site.mustHelm(`rollback minutehand 1 ${throughProxy}`);
  expectWithin(LIMIT, 'rollback', proxy);
});
