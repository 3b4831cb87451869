import { parameterAnnotations } from '#backups/api/parameters.ts';

type Fields = Record<string, unknown>;

export function manifest(
  apiVersion: string,
  kind: string,
  name: string,
  spec: Fields,
  metadata: Fields = {},
) {
  return { apiVersion, kind, metadata: { name, namespace: 'shop', ...metadata }, spec };
}

export function clusterScoped(
  apiVersion: string,
  kind: string,
  name: string,
  fields: Fields,
  metadata: Fields = {},
) {
  return { apiVersion, kind, metadata: { name, ...metadata }, ...fields };
}

const STORAGE = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
const CONTAINERS = [{ name: 'main', image: 'registry.example/app:1' }];
const KOPIUR = 'kopiur.home-operations.com/v1alpha1';

export const annotated = (annotations: Fields) => ({ annotations });
export const maxGap = (value: string) => annotated({ 'minutehand.dev/max-backup-gap': value });
export const backupBy = (value: string) => annotated({ 'minutehand.dev/backup': value });

export const claim = (metadata: Fields = {}, spec: Fields = {}) =>
  manifest('v1', 'PersistentVolumeClaim', 'data', { ...STORAGE, ...spec }, metadata);

export const secret = (name: string, namespace = 'shop') => ({
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name, namespace },
});

export const statefulSet = (replicas: number, template: Fields = {}, metadata: Fields = {}) =>
  manifest(
    'apps/v1',
    'StatefulSet',
    'db',
    {
      replicas,
      selector: { matchLabels: { app: 'db' } },
      template: { metadata: { labels: { app: 'db' } }, spec: { containers: CONTAINERS } },
      volumeClaimTemplates: [{ metadata: { name: 'data', ...template }, spec: STORAGE }],
    },
    metadata,
  );

/** The spec of a pod that mounts a claim as the volume `files`. */
export const mounting = (claimName = 'data') => ({
  containers: [{ ...CONTAINERS[0], volumeMounts: [{ name: 'files', mountPath: '/data' }] }],
  volumes: [{ name: 'files', persistentVolumeClaim: { claimName } }],
});

export const mountingJob = (claimName = 'data') =>
  cronJob({
    jobTemplate: { spec: { template: { spec: { restartPolicy: 'Never', ...mounting(claimName) } } } },
  });

export const deployment = (pod: Fields = {}, spec: Fields = mounting(), replicas = 1) =>
  manifest('apps/v1', 'Deployment', 'app', { replicas, template: { metadata: pod, spec } });

export const operator = (name: string, container: Fields) =>
  manifest(
    'apps/v1',
    'Deployment',
    name,
    { template: { spec: { containers: [{ name, image: `${name}/${name}:1`, ...container }] } } },
    { namespace: name },
  );

export const database = (
  spec: Fields = { backup: { barmanObjectStore: { destinationPath: 's3://b' } } },
  metadata: Fields = {},
) => manifest('postgresql.cnpg.io/v1', 'Cluster', 'pg', spec, metadata);

export const scheduledBackup = (spec: Fields = {}) =>
  manifest('postgresql.cnpg.io/v1', 'ScheduledBackup', 'pg', {
    schedule: '0 0 3 * * *',
    cluster: { name: 'pg' },
    ...spec,
  });

export const volsync = (spec: Fields = {}, schedule = '0 3 * * *', name = 'sync') =>
  manifest('volsync.backube/v1alpha1', 'ReplicationSource', name, {
    sourcePVC: 'data',
    trigger: { schedule },
    restic: { repository: 'r' },
    ...spec,
  });

export const velero = (template: Fields = {}, spec: Fields = {}) =>
  manifest(
    'velero.io/v1',
    'Schedule',
    'all',
    { schedule: '0 3 * * *', template, ...spec },
    { namespace: 'velero' },
  );

export const k8up = (backup: Fields = {}, spec: Fields = {}) =>
  manifest('k8up.io/v1', 'Schedule', 'k8up', { backup: { schedule: '0 3 * * *', ...backup }, ...spec });

export const longhorn = (spec: Fields = {}) =>
  manifest(
    'longhorn.io/v1beta2',
    'RecurringJob',
    'nightly',
    { cron: '0 3 * * *', task: 'backup', groups: ['default'], ...spec },
    { namespace: 'longhorn-system' },
  );

export const storageClass = (provisioner: string, parameters: Fields = {}) =>
  clusterScoped(
    'storage.k8s.io/v1',
    'StorageClass',
    'fast',
    { provisioner, parameters },
    annotated({ 'storageclass.kubernetes.io/is-default-class': 'true' }),
  );

/** A schedule, its policy and its repository. */
export const kopiur = (
  policy: Fields = {},
  schedule: Fields = {},
  metadata: Fields = {},
  repository: Fields = {},
) => [
  manifest(
    KOPIUR,
    'SnapshotSchedule',
    'snap',
    { policyRef: { name: 'files' }, schedule: { cron: '0 3 * * *', ...schedule } },
    metadata,
  ),
  manifest(KOPIUR, 'SnapshotPolicy', 'files', {
    repository: { name: 'nas' },
    sources: [{ pvc: { name: 'data' } }],
    ...policy,
  }),
  manifest(KOPIUR, 'Repository', 'nas', repository),
];

/** The movers run in the operator's namespace, and only that namespace has the Secret. */
export const centralKopiur = (copyMethod: string) => [
  ...kopiur({ copyMethod, repository: { kind: 'ClusterRepository', name: 'shared' } }).slice(0, 2),
  manifest(
    KOPIUR,
    'ClusterRepository',
    'shared',
    {
      execution: { mode: 'Central' },
      encryption: { passwordSecretRef: { name: 'kopia', namespace: 'kopiur' } },
    },
    { namespace: undefined },
  ),
  manifest('v1', 'Secret', 'kopia', {}, { namespace: 'kopiur' }),
  manifest('v1', 'Secret', 'unrelated', {}),
];

export const cronJob = (spec: Fields = {}, metadata: Fields = {}) =>
  manifest(
    'batch/v1',
    'CronJob',
    'dump',
    {
      schedule: '0 3 * * *',
      jobTemplate: { spec: { template: { spec: { restartPolicy: 'Never', containers: CONTAINERS } } } },
      ...spec,
    },
    metadata,
  );

/** A Plan and a BackupClass for StatefulSets. */
export const plan = (
  applicationRef: Fields = { apiGroup: 'apps', kind: 'StatefulSet', name: 'db' },
  metadata: Fields = {},
  parameters: Fields = {},
) => [
  manifest(
    'backups.cozystack.io/v1alpha1',
    'Plan',
    'plan',
    { applicationRef, backupClassName: 'dumps', schedule: { cron: '0 3 * * *' } },
    metadata,
  ),
  clusterScoped('backups.cozystack.io/v1alpha1', 'BackupClass', 'dumps', {
    spec: {
      strategies: [{ apiGroup: 'apps', kind: 'StatefulSet' }, { kind: 'Redis' }].map((application) => ({
        application,
        strategyRef: { apiGroup: 'example.com', kind: 'Dump', name: 'dump' },
        parameters,
      })),
    },
  }),
];

export const release = (values: Fields = {}, metadata: Fields = {}) =>
  manifest(
    'helm.toolkit.fluxcd.io/v2',
    'HelmRelease',
    'app',
    { chartRef: { kind: 'OCIRepository', name: 'app' }, values },
    metadata,
  );

/** The spec of a pod with the claim `data` at this path, and a claim for uploads. */
export function serverPod(mountPath: string, container: Fields) {
  const volumeMounts = [
    { name: 'uploads', mountPath: '/uploads' },
    { name: 'data', mountPath },
  ];
  return {
    containers: [{ name: 'server', volumeMounts, ...container }],
    volumes: volumeMounts.map(({ name }) => ({ name, persistentVolumeClaim: { claimName: name } })),
  };
}

/** A Plan for the Deployment `app`, and a class of the Job driver. */
export function dumpPlan(format: string) {
  const application = { apiGroup: 'apps', kind: 'Deployment' };
  const strategyRef = { apiGroup: 'jobdriver.backups.cozystack.io', kind: 'JobBackupStrategy', name: 'dump' };
  const [own, backupClass] = plan({ ...application, name: 'app' });
  return [
    own,
    { ...backupClass, spec: { strategies: [{ application, strategyRef, parameters: { format } }] } },
  ];
}

/** A class for Deployments, as the chart installs it. */
export function builtInClass(format: string, name = format, parameters: Fields = {}) {
  const isCommand = format !== 'postgres';
  const strategy = {
    application: { apiGroup: 'apps', kind: 'Deployment' },
    strategyRef: {
      apiGroup: 'jobdriver.backups.cozystack.io',
      kind: 'JobBackupStrategy',
      name: isCommand ? 'command-s3' : 'postgres-s3',
    },
    parameters: { bucket: 'backups', ...(isCommand && { format }), ...parameters },
  };
  return clusterScoped('backups.cozystack.io/v1alpha1', 'BackupClass', name, {
    spec: { strategies: [strategy] },
  });
}

/** A Plan with these parameters for the Deployment `app`, and its built-in class. */
export function planFor(backupClassName: string, parameters: Record<string, string> = {}) {
  const applicationRef = { apiGroup: 'apps', kind: 'Deployment', name: 'app' };
  const spec = { applicationRef, backupClassName, schedule: { cron: '0 3 * * *' } };
  const metadata = annotated(parameterAnnotations(parameters));
  return [
    manifest('backups.cozystack.io/v1alpha1', 'Plan', 'plan', spec, metadata),
    builtInClass(backupClassName),
  ];
}
