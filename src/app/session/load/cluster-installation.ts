/** Finds the installation in a cluster, whose configuration a command then uses. */

import type { OpenedStore, Registry } from '#app/session/ports.ts';
import { type Listing, objectsIfRead } from '#core/model/observed.ts';
import { keyIn } from '#core/object/key.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { resourceType } from '#core/object/resource.ts';
import { itemsAt, textAt } from '#core/object/value-at.ts';
import { POD_SPEC, TICK_LABELS } from '#kubernetes/api/tick-cron-job.ts';
import type { ReadResult } from '#store/port.ts';
import {
  type Candidate,
  CONFIG_MAP,
  candidatesAmong,
  DEFAULT_INSTALLATION,
  type Installation,
  mountedConfigMaps,
  readCandidate,
} from './installation.ts';
import { chooseInstallation, namesOf } from './releases.ts';
import type { TickParser } from './tick-arguments.ts';

export const CRON_JOB = resourceType('batch', 'v1', 'CronJob', 'cronjobs');
const CLUSTER_ROLE_BINDING = {
  ...resourceType('rbac.authorization.k8s.io', 'v1', 'ClusterRoleBinding', 'clusterrolebindings'),
  namespaced: false,
};

/** Lists Minutehand's own CronJobs. */
export function listTickCronJobs(store: OpenedStore): Promise<Listing> {
  return store.listLabelled({ type: CRON_JOB, namespace: '', labels: TICK_LABELS });
}

async function getConfigMap(store: OpenedStore, id: string): Promise<ReadResult> {
  const [namespace = '', name = ''] = id.split('/');
  const read = await store.get(CONFIG_MAP, keyIn(CONFIG_MAP, namespace, name));
  return read.state === 'failed'
    ? { ...read, message: `the ConfigMap ${id} cannot be read: ${read.message}` }
    : read;
}

/** Whether the binding gives the CronJob's account a role for ticks. Roles that only read are also given to tenants. */
function authorizes(binding: KubeObject, cronJob: KubeObject): boolean {
  const { namespace } = cronJob.metadata;
  const account = textAt(cronJob.spec, ...POD_SPEC, 'serviceAccountName') ?? 'default';
  const role = textAt(binding['roleRef'] as Json, 'name') ?? '';
  const isAccount = (subject: Json): boolean =>
    textAt(subject, 'namespace') === namespace && textAt(subject, 'name') === account;
  return (
    (role.startsWith(`minutehand.${namespace}.`) || /minutehand-reconcile|^cluster-admin$/.test(role)) &&
    itemsAt(binding['subjects'] as Json).some(isAccount)
  );
}

/** Any tenant can create a CronJob and a ConfigMap, but only an administrator can bind a role cluster-wide. */
async function chooseTrusted(
  store: OpenedStore,
  all: readonly Candidate[],
  namespace: string | undefined,
): Promise<Installation> {
  const usual = all.filter(({ name }) => name === DEFAULT_INSTALLATION);
  if (usual.length === all.length) return chooseInstallation(usual, namespace);
  const listing = await store.list(CLUSTER_ROLE_BINDING, { optional: true });
  const bindings = objectsIfRead(listing);
  const bound = all.filter(
    ({ cronJob }) => cronJob && bindings.some(({ object }) => authorizes(object, cronJob)),
  );
  if (bound.length + usual.length > 0) return chooseInstallation(bound.length > 0 ? bound : usual, namespace);
  const chosen = chooseInstallation(all, namespace);
  if (chosen.state !== 'found' && chosen.state !== 'several')
    return { state: chosen.state, problem: chosen.problem };
  const isUnauthorized = listing.state !== 'unreadable';
  const evidence = isUnauthorized
    ? 'no ClusterRoleBinding shows'
    : 'you may not list the ClusterRoleBindings that show';
  const names = chosen.state === 'found' ? chosen.name : namesOf(chosen.releases);
  return { ...chosen, isUnauthorized, doubt: `${evidence} that an administrator installed ${names}` };
}

const ROLE_BINDING = resourceType('rbac.authorization.k8s.io', 'v1', 'RoleBinding', 'rolebindings');
/** Stands for `workloadNamespaces` without the tenant's. An empty list would mean all of them. */
const OTHERS = ['(others)'];

/**
 * Reads the installation as it applies to one namespace. Undefined if none is published. With `tenants.enabled`, the
 * chart publishes the settings that name no URL and no other namespace.
 */
async function findTenantInstallation(
  registry: Registry,
  store: OpenedStore,
  namespace: string,
): Promise<Installation | undefined> {
  const read = await store.get(CONFIG_MAP, keyIn(CONFIG_MAP, 'kube-public', 'minutehand'));
  if (read.state !== 'found') return undefined;
  const field = (name: string) => textAt(read.object['data'] as Json, name);
  const candidate = await readCandidate(registry, read, undefined, field('args')?.split(' '));
  const found = candidate?.installation;
  if (found?.state !== 'found') return found;
  const isUnbound = async (binding: string | undefined) =>
    binding && (await store.get(ROLE_BINDING, keyIn(ROLE_BINDING, namespace, binding))).state === 'missing';
  const [isUnread, forbidsJobs] = await Promise.all([
    isUnbound(field('namespacesBinding')),
    isUnbound(field('workloadNamespacesBinding')),
  ]);
  const { config, permissions } = found;
  return {
    ...found,
    config: { ...config, namespaces: isUnread ? [] : undefined },
    permissions: permissions && { ...permissions, workloadNamespaces: forbidsJobs ? OTHERS : [] },
    suspended: field('suspended') === 'true',
    tenant: {
      namespace,
      tickLease: { namespace: config.lease?.namespace ?? '', name: field('tickLease') ?? '' },
    },
  };
}

/** Finds the installation whose CronJob is in this namespace. It needs no cluster-wide permissions. */
export async function findInstallationIn(
  registry: Registry & TickParser,
  store: OpenedStore,
  namespace: string,
): Promise<Installation> {
  const listing = await store.listLabelled({ type: CRON_JOB, namespace, labels: TICK_LABELS });
  if (listing.state !== 'read' || listing.incomplete?.size)
    return { state: 'unknown', problem: `the CronJobs in the namespace ${namespace} cannot be listed` };
  const mounted = new Set(listing.objects.flatMap(({ object }) => mountedConfigMaps(object)));
  const reads = await Promise.all([...mounted].map((id) => getConfigMap(store, id)));
  const configMaps = reads.filter((read) => read.state === 'found');
  const all = await candidatesAmong(registry, [...listing.objects, ...configMaps]);
  if (all.length > 0) return chooseInstallation(all, undefined);
  const failure = reads.find((read) => read.state === 'failed');
  if (failure) return { state: 'unknown', problem: failure.message };
  return { state: 'none', problem: `the namespace ${namespace} has no installation` };
}

/** @param namespace chooses among several installations */
export async function findInstallation(
  registry: Registry & TickParser,
  store: OpenedStore,
  namespace: string | undefined,
): Promise<Installation> {
  const [usual, listing] = await Promise.all([
    getConfigMap(store, DEFAULT_INSTALLATION),
    listTickCronJobs(store),
  ]);
  const cronJobs = objectsIfRead(listing);
  const mounted = new Set(cronJobs.flatMap(({ object }) => mountedConfigMaps(object)));
  mounted.delete(DEFAULT_INSTALLATION);
  const reads = [...(await Promise.all([...mounted].map((id) => getConfigMap(store, id)))), usual];
  const failures = reads.filter((read) => read.state === 'failed');
  const outage = failures.find(({ isOutage }) => isOutage);
  if (outage) return { state: 'unusable', problem: outage.message, isOutage: true };

  const all = await candidatesAmong(registry, [
    ...cronJobs,
    ...reads.filter((read) => read.state === 'found'),
  ]);
  const seesAll = listing.state === 'read' && !listing.scope && !listing.incomplete;
  const home = seesAll || usual.state === 'found' ? undefined : (namespace ?? store.contextNamespace);
  const published = home && (await findTenantInstallation(registry, store, home));
  // A namespace that the published installation leaves out may have its own.
  if (published && !(all.length > 0 && published.state === 'found' && published.config.namespaces))
    return published;
  if (all.length > 0) return chooseTrusted(store, all, namespace);
  if (failures[0]) return { state: 'unknown', problem: failures[0].message };
  return {
    state: seesAll && cronJobs.length === 0 ? 'none' : 'unknown',
    problem: `the ConfigMap ${DEFAULT_INSTALLATION} does not exist`,
  };
}
