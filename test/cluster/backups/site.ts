import { globSync, readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { expect } from 'vitest';
import { BACKUP, BACKUP_CLASS, PLAN } from '#backups/api/resources.ts';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { areServed, mustKubectl, POLICIES } from '#test/cluster/support/install-policies.ts';
import { untilPoliciesAreInForce } from '#test/cluster/support/policies-in-force.ts';
import { listAll, mustRequest, patchMetadata, pathOf } from '#test/cluster/world/api.ts';
import { runInProcess } from '#test/cluster/world/command-line.ts';
import type { Claims, PodSpec } from './container.ts';
import { type Images, runJobs, type Secrets } from './kubelet.ts';

export const EXAMPLES = join(POLICIES, '../examples/strategies');
/** Seconds between the slots of the example Plans. */
export const SLOT = 4 * 3600;
export const SERVER_OPTIONS = { ownerReferencesPermissionEnforcement: true };
/** The name and text of each SQL file that the glob MINUTEHAND_TEST_SCHEMAS matches. */
export const FURTHER_SCHEMAS = globSync(process.env['MINUTEHAND_TEST_SCHEMAS'] ?? []).map((path) => [
  basename(path),
  readFileSync(path, 'utf8'),
]);
export type Site = Awaited<ReturnType<typeof installSite>>;

/** Installs Minutehand and the example strategies, and returns commands for the namespace "shop". */
export async function installSite(
  server: ApiServer,
  services: { secrets: Secrets; claims?: Claims; images?: Images },
  now = Math.floor(Date.now() / 1000),
) {
  const kubectl = (line: string, input?: JsonObject) =>
    mustKubectl(server, ['-n', 'shop', ...line.split(' ')], input);
  const list = async (type: ResourceType) => (await listAll(server, type, 'shop')) as unknown as KubeObject[];
  // Validation would build and parse the OpenAPI documents. installPolicies applies the same files with it.
  await mustKubectl(server, ['apply', '--server-side', '--validate=false', '-k', POLICIES]);
  await areServed(server);
  await untilPoliciesAreInForce(server);
  await mustRequest(server, 'POST', '/api/v1/namespaces', {
    metadata: { name: 'shop', labels: { 'pod-security.kubernetes.io/enforce': 'restricted' } },
  });
  for (const name of ['default', 'minutehand-reconcile'])
    await mustRequest(server, 'POST', '/api/v1/namespaces/shop/serviceaccounts', { metadata: { name } });
  for (const [name, stringData] of Object.entries(services.secrets))
    await mustRequest(server, 'POST', '/api/v1/namespaces/shop/secrets', { metadata: { name }, stringData });
  await mustKubectl(server, ['apply', '-f', EXAMPLES]);
  for (const role of ['reconcile', 'job-driver', 'applications-statefulsets'])
    await mustRequest(server, 'POST', '/apis/rbac.authorization.k8s.io/v1/clusterrolebindings', {
      metadata: { name: role },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: `minutehand-${role}` },
      subjects: [{ kind: 'ServiceAccount', namespace: 'shop', name: 'minutehand-reconcile' }],
    });
  const config = join(server.folder, 'config.yaml');
  await writeFile(config, 'jobDriver: manage\n');

  const site = {
    server,
    /** The clock, in seconds. Each command advances it by one. */
    now,
    /** The kubeconfig of the ticks, which run with the shipped roles and admission policies. */
    account: await server.kubeconfigFor(await server.tokenFor('shop', 'minutehand-reconcile')),
    kubectl,
    list,
    /** Sets an annotation of the Plan "orders" with `NAME=VALUE`, or removes it with `NAME-`. */
    annotate(setting: string) {
      const [, name, value = null] = /^([^=]*)(?:=(.*)|-)$/s.exec(setting);
      const annotations = { [`minutehand.dev/${name}`]: value };
      return patchMetadata(server, { type: PLAN, namespace: 'shop', name: 'orders' }, { annotations });
    },
    /** Sets a parameter of the class of the Plan "orders". */
    setParameter: (name: string, value: string) =>
      mustRequest(
        server,
        'PATCH',
        pathOf({ type: BACKUP_CLASS, namespace: '', name: 'postgres-s3' }),
        [{ op: 'add', path: `/spec/strategies/0/parameters/${name}`, value }],
        'application/json-patch+json',
      ),
    health: async () => JSON.parse(await site.minutehand('status plan/orders -o json')).schedules[0],
    /** The images of the Jobs that are not among `known`, apart from rclone's. */
    async imagesSince(known: KubeObject[]): Promise<string[]> {
      const uids = known.map(({ metadata }) => metadata.uid);
      const pods = (await list(JOB))
        .filter(({ metadata }) => !uids.includes(metadata.uid))
        .map(({ spec }) => (spec as unknown as { template: { spec: PodSpec } }).template.spec);
      return pods
        .flatMap(({ initContainers = [], containers }) => [...initContainers, ...containers])
        .map(({ image }) => image)
        .filter((image) => !image.includes('rclone'));
    },
    phases: async (type: ResourceType) =>
      (await list(type)).map(({ status }) => (status as JsonObject | undefined)?.phase),
    points: async () => (await list(BACKUP)).map(restorePointOf),

    /** Runs a command that may fail. */
    run(line: string, kubeconfig = server.kubeconfig): ReturnType<typeof runInProcess> {
      const clock = line.startsWith('adopt') ? [] : ['--now', formatInstant(instant(++site.now))];
      return runInProcess([
        ...line.split(' '),
        '--kubeconfig',
        kubeconfig,
        '--config',
        config,
        '-n',
        'shop',
        ...clock,
      ]);
    },

    /** Runs a command that must succeed, and returns its output. */
    async minutehand(line: string, kubeconfig?: string): Promise<string> {
      const { code, stdout, stderr } = await site.run(line, kubeconfig);
      expect(code, stdout + stderr).toBe(0);
      return stdout;
    },

    /** Starts, runs and records all waiting work. Returns the failed containers. */
    async work(secrets = services.secrets, tick = 'reconcile'): Promise<string[]> {
      await site.minutehand(tick, site.account);
      const failures = await runJobs(
        server,
        'shop',
        secrets,
        formatInstant(instant(site.now)),
        services.claims,
        services.images,
      );
      await site.minutehand(tick, site.account);
      return failures;
    },

    /** Ends the week for which retention keeps the Backups around a restore, without running that week's slots. */
    async forgetRestores(): Promise<void> {
      await kubectl('delete restorejobs --all');
      await kubectl('annotate backups --all minutehand.dev/restored-at-');
    },

    sweep: (): Promise<string[]> => site.work(services.secrets, 'reconcile --full'),

    async nextSlot(secrets?: Secrets): Promise<string[]> {
      site.now = (Math.floor(Math.max(site.now, Date.now() / 1000) / SLOT) + 1) * SLOT;
      await site.minutehand('reconcile', site.account);
      return site.work(secrets);
    },
  };
  return site;
}
