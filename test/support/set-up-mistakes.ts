/** A database with its Plan, and the mistakes of a user who sets them up. */

export interface SetUp {
  readonly namespace?: string;
  readonly cron?: string;
  readonly image?: string;
  readonly className?: string;
  readonly application?: object;
  readonly parameters?: Readonly<Record<string, string>>;
  /** The specs of the Service and of a NetworkPolicy for the server. */
  readonly service?: object;
  readonly policy?: object;
  readonly planAnnotations?: object;
  readonly serverAnnotations?: object;
  /** The kinds to leave out. */
  readonly without?: readonly string[];
}

export function databaseWithPlan(name: string, setUp: SetUp = {}) {
  const { namespace = 'shop', image = 'postgres:17', className = 'postgres-17', parameters = {} } = setUp;
  const metadata = { name, namespace };
  const labels = { app: name };
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const container = { name: 'server', image, volumeMounts: [{ name: 'data', mountPath: '/data' }] };
  const annotations = Object.entries(parameters).map(([key, value]) => [
    `minutehand.dev/parameter.${key}`,
    value,
  ]);
  return [
    { apiVersion: 'v1', kind: 'Secret', metadata },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata,
      spec: { selector: labels, ...(setUp.service ?? { clusterIP: 'None' }) },
    },
    ...(setUp.policy
      ? [
          {
            apiVersion: 'networking.k8s.io/v1',
            kind: 'NetworkPolicy',
            metadata,
            spec: { podSelector: { matchLabels: labels }, ...setUp.policy },
          },
        ]
      : []),
    {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: { ...metadata, annotations: setUp.serverAnnotations },
      spec: {
        serviceName: name,
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec: { containers: [container] } },
        volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim }],
      },
    },
    {
      apiVersion: 'backups.cozystack.io/v1alpha1',
      kind: 'Plan',
      metadata: {
        ...metadata,
        annotations: { ...Object.fromEntries(annotations), ...setUp.planAnnotations },
      },
      spec: {
        applicationRef: { apiGroup: 'apps', kind: 'StatefulSet', name, ...setUp.application },
        backupClassName: className,
        schedule: { cron: setUp.cron ?? '0 3 * * *' },
      },
    },
  ].filter(({ kind }) => !setUp.without?.includes(kind));
}

export const VALUES = `
workloadNamespaces: [shop, bare, tight]
handover: [cronJob]
backups:
  bucket: backups
  classes:
    encrypted: { type: postgres, image: "postgres:17", parameters: { encryptionSecret: passphrase } }
    mistyped: { type: postgres, image: "postgres:17", parameters: { encryptionSecrt: passphrase } }
    as-url: { type: postgres, image: "postgres:17", parameters: { bucket: "sftp://host/backups" } }
    offsite: { type: postgres, image: "postgres:17", parameters: { bucket: "s3-offsite:backups" } }
    azure: { type: postgres, image: "postgres:17", parameters: { bucket: "azureblob:backups" } }
    account: { type: postgres, image: "postgres:17", pods: { serviceAccountName: backup } }
    trust: { type: postgres, image: "postgres:17", pods: { caBundle: { configMap: trust } } }
    greedy: { type: postgres, image: "postgres:17", pods: { resources: { requests: { memory: 2Gi } } } }
    roomy: { type: postgres, image: "postgres:17", pods: { workVolume: { ephemeral: { volumeClaimTemplate: { spec: { storageClassName: fast } } } } } }
    urgent: { type: postgres, image: "postgres:17", pods: { priorityClassName: urgent } }
`;

type Mistakes = readonly (readonly [name: string, message: string, setUp: SetUp])[];

/** Manifests are enough to show these. */
export const DECLARED_MISTAKES: Mistakes = [
  ['other-namespace', "add wiki to the chart's value workloadNamespaces", { namespace: 'wiki' }],
  ['service-domain', 'without a domain', { parameters: { service: 'pg.shop.svc.cluster.local' } }],
  ['unknown-parameter', 'does not allow the annotation', { parameters: { secretName: 'login' } }],
  ['named-port', 'must be a port number', { parameters: { port: 'postgresql' } }],
  ['version-as-tag', 'must be a version', { parameters: { serverVersion: '17-alpine' } }],
  ['secret-elsewhere', 'a Secret in this namespace', { parameters: { secret: 'vault/login' } }],
  ['newer-server', 'runs postgres:18, and BackupClass postgres-17', { image: 'postgres:18' }],
  ['newer-bitnami', 'version 18', { image: 'docker.io/bitnami/postgresql:18.1.0-debian-12-r0' }],
  ['newer-pgvector', 'version 18', { image: 'pgvector/pgvector:0.8.1-pg18' }],
  ['other-engine', 'use a class for valkey', { image: 'valkey/valkey:9' }],
  ['mariadb-as-mysql', 'use a class for mariadb', { image: 'mariadb:11.4', className: 'mysql' }],
  ['sqlite-without-file', 'parameter.dataClaim', { image: 'wiki:1', className: 'sqlite' }],
  [
    'dragonfly',
    'cannot back up Dragonfly',
    { image: 'ghcr.io/dragonflydb/dragonfly:v1.34.1', className: 'redis' },
  ],
  [
    'part-of-mongodb',
    'holds all databases',
    { image: 'mongo:7.0', className: 'mongodb', parameters: { databases: 'shop' } },
  ],
  ['class-parameter', 'did you mean encryptionSecret?', { className: 'mistyped' }],
  ['bucket-as-url', 'or TYPE:PATH', { className: 'as-url' }],
  ['request-above-limit', 'memory limit', { className: 'greedy' }],
  ['no-group', 'apiGroup to apps', { application: { apiGroup: undefined } }],
  ['group-with-version', 'apiGroup to apps', { application: { apiGroup: 'apps/v1' } }],
  ['lower-case-kind', 'did you mean StatefulSet?', { application: { kind: 'statefulset' } }],
];

/** Only a cluster shows that an object does not exist. */
export const MISSING_OBJECTS: Mistakes = [
  ['class-name', 'did you mean postgres-17?', { className: 'postgresql-17' }],
  ['no-application', 'StatefulSet no-application does not exist', { without: ['StatefulSet'] }],
  ['wrong-kind', 'Deployment wrong-kind does not exist', { application: { kind: 'Deployment' } }],
  ['no-operator', 'does not serve', { application: { apiGroup: 'postgresql.cnpg.io', kind: 'Cluster' } }],
  ['no-storage-secret', 'no Secret backup-s3', { namespace: 'bare' }],
  ['no-azure-secret', 'no Secret backup-azureblob', { className: 'azure' }],
  ['no-offsite-secret', 'no Secret backup-s3-offsite', { className: 'offsite' }],
  ['no-password', 'no Secret no-password or', { without: ['Secret'] }],
  ['secret-name', 'no Secret login', { parameters: { secret: 'login' } }],
  ['service-name', 'no Service primary', { parameters: { service: 'primary' } }],
  [
    'claim-name',
    'no PersistentVolumeClaim data',
    { className: 'sqlite', parameters: { dataClaim: 'data', path: 'a.db' } },
  ],
  ['no-passphrase', 'no Secret passphrase', { className: 'encrypted' }],
  ['no-account', 'no ServiceAccount backup', { className: 'account' }],
  ['small-quota', 'limits.memory=1Gi, but ResourceQuota team allows 512Mi', { namespace: 'tight' }],
  ['no-ca', 'no ConfigMap trust', { className: 'trust' }],
  ['no-storage-class', 'no StorageClass fast', { className: 'roomy' }],
  ['no-priority', 'no PriorityClass urgent', { className: 'urgent' }],
];

export const DOUBTS: Mistakes = [
  ['no-service', 'unless the Secret has the host', { without: ['Service'] }],
  [
    'wrong-selector',
    'does not select the pods',
    { service: { clusterIP: 'None', selector: { name: 'db' } } },
  ],
  ['copied-service', 'Service plain does not select the pods', { parameters: { service: 'plain' } }],
  ['other-port', 'parameter.port to 5433', { service: { ports: [{ port: 5433 }] } }],
  [
    'only-web',
    'NetworkPolicy only-web blocks',
    { policy: { ingress: [{ from: [{ podSelector: { matchLabels: { app: 'web' } } }] }] } },
  ],
  ['misplaced-rule', 'move it to the Plan', { serverAnnotations: { 'minutehand.dev/retention': 'daily=7' } }],
  ['older-server', 'version 16', { image: 'postgres:16-alpine' }],
  ['newer-redis', 'version 8', { image: 'redis:8.2', className: 'redis-7' }],
  [
    'redis-minor',
    "class redis, which takes the server's version 7.0",
    { image: 'redis:7.0.15', className: 'redis-7' },
  ],
  ['redis-8-minor', "the server's version 8.0", { image: 'redis:8.0', className: 'redis-8' }],
  ['valkey-as-redis', 'use the class valkey', { image: 'valkey/valkey:8.1', className: 'redis-8' }],
  [
    'unknown-version',
    'so backups use docker.io/library/postgres:18',
    { image: 'goharbor/harbor-db:v2.15.1', className: 'postgres' },
  ],
  [
    'latest-version',
    "does not state the server's version",
    { image: 'postgres:latest', className: 'postgres' },
  ],
  ['old-redis', 'only version 6.2 or later', { image: 'redis:6.0', className: 'redis' }],
  [
    'mongodb-check',
    'remove minutehand.dev/verify-check',
    { image: 'mongo:7.0', className: 'mongodb', planAnnotations: { 'minutehand.dev/verify-check': 'true' } },
  ],
  ['capacity-words', 'restores will fail', { parameters: { capacity: '20 gigs' } }],
];

export const CORRECT: readonly (readonly [name: string, setUp: SetUp])[] = [
  ['plain', {}],
  ['own-namespace', { policy: { ingress: [{ from: [{ podSelector: {} }] }] } }],
  ['by-role', { service: { ports: [{ port: 5432 }], selector: { app: 'by-role', role: 'primary' } } }],
  ['mapped-port', { service: { ports: [{ port: 5433, targetPort: 5432 }] } }],
  ['any-postgres', { image: 'postgres:15', className: 'postgres' }],
  ['any-redis', { image: 'redis:7.0.15', className: 'redis' }],
  ['floating-redis', { image: 'redis:7-alpine', className: 'redis-7' }],
  ['latest', { image: 'postgres:latest' }],
  ['own-image', { image: 'registry.example:5000/team/database:18' }],
  ['dated-tag', { image: 'registry.example/postgres:2026.1' }],
  ['stated', { parameters: { service: 'stated', secret: 'stated', port: '5432' } }],
  ['open-redis', { image: 'redis:7.4', className: 'redis-7', without: ['Secret'] }],
  ['open-mongodb', { image: 'mongo:7.0', className: 'mongodb', without: ['Secret'] }],
  ['own-pgvector', { image: 'team/hardened-pgvector:pg16', className: 'pgvector' }],
  ['mariadb', { image: 'mariadb:10.11', className: 'mariadb' }],
];
