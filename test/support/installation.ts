import { readFileSync } from 'node:fs';
import { parse, parseAllDocuments } from 'yaml';
import { typesOf } from '#core/kind/types-of.ts';
import { EVENT, LEASE, resourceType } from '#core/object/resource.ts';
import { TEMPLATE } from './manifests.ts';
import { REGISTRY } from './registry.ts';

/** The types that a fake API server needs for an installation. */
export const INSTALLED_TYPES = [
  ...typesOf(REGISTRY.kinds, REGISTRY.drivers),
  EVENT,
  LEASE,
  resourceType('', 'v1', 'ConfigMap', 'configmaps'),
  {
    ...resourceType('rbac.authorization.k8s.io', 'v1', 'ClusterRoleBinding', 'clusterrolebindings'),
    namespaced: false,
  },
];

/** The ConfigMap and CronJob of an installation. */
export function installation(
  config: object,
  { namespace = 'minutehand', args = [], suspend = false, env = [] } = {},
) {
  const metadata = { name: 'minutehand', namespace, labels: { 'app.kubernetes.io/name': 'minutehand' } };
  const pod = {
    restartPolicy: 'Never',
    serviceAccountName: 'ticks',
    containers: [
      {
        name: 'tick',
        image: 'minutehand:1',
        args: ['reconcile', '--config', '/config/config.yaml', ...args],
        env,
      },
    ],
    volumes: [{ name: 'config', configMap: { name: 'minutehand' } }],
  };
  const spec = {
    schedule: '* * * * *',
    timeZone: 'Etc/UTC',
    suspend,
    jobTemplate: { spec: { template: { spec: pod } } },
  };
  return [
    { apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { 'config.yaml': JSON.stringify(config) } },
    { apiVersion: 'batch/v1', kind: 'CronJob', metadata, spec },
  ];
}

export function binding(namespace: string, role = `minutehand.${namespace}.reconcile`) {
  return {
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'ClusterRoleBinding',
    metadata: { name: namespace },
    roleRef: { kind: 'ClusterRole', name: role },
    subjects: [{ kind: 'ServiceAccount', name: 'ticks', namespace }],
  };
}

/** An installation that is trusted in any namespace, and whose last tick succeeded on 2027-01-12 at 06:00. */
export function authorizedInstallation(config: object, options: Parameters<typeof installation>[1]) {
  const [configMap, cronJob] = installation(config, options);
  const status = { lastSuccessfulTime: '2027-01-12T06:00:05Z' };
  return [configMap, { ...cronJob, status }, binding(options.namespace)];
}

const strategies = new Map<string, object>();

export function shippedStrategy(name: string) {
  const read = () => parse(readFileSync(`examples/strategies/${name}.yaml`, 'utf8'));
  return structuredClone(strategies.getOrInsertComputed(name, read));
}

/** A PostgreSQL server with its class, strategy, Plan and Backups. The Plan has no retention of its own. */
export function storedBackups() {
  return ['backups', 'strategies/statefulsets']
    .flatMap((name) =>
      parseAllDocuments(readFileSync(`test/compatibility/released/0.2.0/${name}.yaml`, 'utf8')),
    )
    .map((one) => one.toJS())
    .concat(shippedStrategy('postgres-s3'))
    .map((one) => (one.kind === 'Plan' ? { ...one, metadata: { ...one.metadata, annotations: {} } } : one))
    .filter(({ metadata }) => !/sessions|redis/.test(metadata.name));
}

/** A daily Plan, or a daily CronJob that is handed over to Minutehand. */
export function dailySchedule(kind: 'Plan' | 'CronJob', hour: number, metadata: object) {
  const cron = `0 ${hour} * * *`;
  if (kind === 'CronJob')
    return {
      apiVersion: 'batch/v1',
      kind,
      metadata: { ...metadata, annotations: { 'minutehand.dev/scheduler': 'minutehand' } },
      spec: { schedule: cron, suspend: true, jobTemplate: TEMPLATE },
    };
  const applicationRef = { apiGroup: 'apps', kind: 'StatefulSet', name: 'db' };
  const spec = { applicationRef, backupClassName: 'postgres-17', schedule: { cron } };
  return { apiVersion: 'backups.cozystack.io/v1alpha1', kind, metadata, spec };
}
