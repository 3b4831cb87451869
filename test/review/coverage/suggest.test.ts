import { expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { LAYOUTS } from '#test/support/layouts.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';
import {
  backupBy,
  builtInClass,
  claim,
  database,
  deployment,
  manifest,
  mounting,
  mountingJob,
  planFor,
  secret,
  serverPod,
  statefulSet,
  volsync,
} from './objects.ts';

const now = '2026-11-30T10:00:00Z';

async function suggest(objects: readonly object[], ...flags: string[]) {
  const { code, stdout, stderr } = await runOnObjects(
    ['coverage', '--suggest', '-o', 'yaml', ...flags],
    objects,
    { now },
  );
  expect(code, stderr).toBe(0);
  const plans = parseAllDocuments(stdout).map((one) => one.toJS());
  const choices = plans.map(({ metadata, spec }) =>
    [
      spec.backupClassName,
      spec.applicationRef.kind,
      spec.applicationRef.name,
      metadata.annotations['minutehand.dev/parameter.dataClaim'],
    ]
      .filter(Boolean)
      .join(' '),
  );
  return { text: stdout, plans, choices };
}

const named = (name: string, object, namespace = 'shop') => ({
  ...object,
  metadata: { ...object.metadata, name, namespace },
});
const sized = (storage: string) => claim({}, { resources: { requests: { storage } } });
const server = (image: string, path: string, more = {}) =>
  deployment({}, serverPod(path, { image, ...more }));
const POSTGRES = '/var/lib/postgresql/data';

function withFiles(replicas: number) {
  const set = statefulSet(replicas);
  set.spec.template.spec = {
    containers: [{ name: 'app', image: 'wiki:1', volumeMounts: [{ name: 'data', mountPath: '/data' }] }],
  };
  return set;
}

function reading() {
  const pod = mounting();
  pod.containers[0].volumeMounts[0].readOnly = true;
  return pod;
}

function cluster(spec: object) {
  const own = database({});
  return {
    ...own,
    spec: { ...own.spec, imageName: 'cloudnative-pg/postgresql:18-standard-trixie', ...spec },
  };
}
const mounted = (...names: string[]) =>
  cluster({ postgresql: { extensions: names.map((name) => ({ name })) } });
const creating = (extensions: object[]) =>
  manifest('postgresql.cnpg.io/v1', 'Database', 'a', { name: 'a', cluster: { name: 'pg' }, extensions });

const FILES = 'files Deployment app data';

test.each([
  ['a claim of 10 GiB', [sized('10Gi'), deployment()], FILES],
  [
    'a claim that a second workload only reads',
    [claim(), deployment(), named('web', deployment({}, reading()))],
    FILES,
  ],
  ['a workload without replicas', [claim(), deployment({}, mounting(), 0)], FILES],
  [
    'a claim with a Plan for one path',
    [claim(), deployment(), ...planFor('sqlite', { dataClaim: 'data', path: 'a.db' })],
    FILES,
  ],
  ['a claim whose only backup is paused', [claim(), deployment(), volsync({ paused: true })], FILES],
  ['the claim template of one replica', [withFiles(1)], 'files StatefulSet db data-db-0'],
  [
    'PostgreSQL on a large claim',
    [sized('50Gi'), server('postgres:17', POSTGRES)],
    'postgres Deployment app',
  ],
  ['pgvector', [claim(), server('pgvector/pgvector:pg17', POSTGRES)], 'pgvector Deployment app'],
  ['PostGIS', [claim(), server('postgis/postgis:17-3.5', POSTGRES)], 'postgis Deployment app'],
  ['Valkey', [claim(), server('valkey/valkey:9', '/data')], 'valkey Deployment app'],
  ['MongoDB', [claim(), server('mongo:8', '/data/db')], 'mongodb Deployment app'],
  ['a CloudNativePG Cluster', [database({})], 'postgres Cluster pg'],
  ['a Cluster that mounts pgvector', [mounted('pgaudit', 'pgvector')], 'pgvector Cluster pg'],
  ['a Cluster that also mounts PostGIS', [mounted('pgvector', 'postgis')], 'postgis Cluster pg'],
  [
    'a Cluster whose Database has vector',
    [cluster({}), creating([{ name: 'vector' }])],
    'pgvector Cluster pg',
  ],
  [
    'a Cluster whose Database drops it',
    [cluster({}), creating([{ name: 'vector', ensure: 'absent' }, { name: 'pg_trgm' }])],
    'postgres Cluster pg',
  ],
  [
    'a Cluster whose first statement creates it',
    [
      cluster({
        bootstrap: { initdb: { postInitApplicationSQL: ['CREATE EXTENSION IF NOT EXISTS "vector"'] } },
      }),
    ],
    'pgvector Cluster pg',
  ],
  [
    'a Cluster with extensions and libraries that need no class',
    [
      cluster({
        postgresql: { shared_preload_libraries: ['auto_explain', 'pg_failover_slots'] },
        bootstrap: { initdb: { postInitSQL: ['CREATE EXTENSION "uuid-ossp"'] } },
      }),
      creating([{ name: 'pgcrypto' }, { name: 'pgaudit' }]),
    ],
    'postgres Cluster pg',
  ],
  ['Alertmanager', [claim(), server('quay.io/prometheus/alertmanager:v0.28.1', '/alertmanager')], FILES],
  ['PostgREST', [claim(), server('postgrest/postgrest:v13', '/files')], FILES],
  ["a database's web client", [claim(), server('redis/redisinsight:2', '/data')], FILES],
  ['an application with a mount at /data/db', [claim(), server('team/wiki:1', '/data/db')], FILES],
  [
    'an extension for which a class was added',
    [
      claim(),
      server('immich-app/postgres:17-vectorchord0.5', POSTGRES),
      builtInClass('postgres', 'postgres-app'),
    ],
    'postgres-app Deployment app',
  ],
])('%s gets a Plan', async (_title, objects, expected) => {
  expect((await suggest(objects)).choices).toEqual([expected]);
});

const owned = (object) => ({
  ...object,
  metadata: {
    ...object.metadata,
    ownerReferences: [{ apiVersion: 'example.com/v1', kind: 'Wiki', name: 'w', uid: 'u', controller: true }],
  },
});
const RECIPE = builtInClass('files', 'files', { format: undefined, dump: 'tar -cz -C "$DATA_PATH" .' });
const [suspended, filesClass] = planFor('files');
suspended.metadata.annotations['minutehand.dev/suspend'] = 'true';

test.each([
  ['a claim over 10 GiB', [sized('11Gi'), deployment()], /11Gi, which is over 10 GiB.*\n# Fix: .*VolSync/],
  ['a claim that nothing mounts', [claim()], /no Deployment or StatefulSet mounts it for writing/],
  [
    'a claim that is only read',
    [claim(), deployment({}, reading())],
    /no Deployment or StatefulSet mounts it for writing/,
  ],
  [
    "a DaemonSet's claim",
    [claim(), { ...deployment(), kind: 'DaemonSet' }],
    /only DaemonSet app writes to it/,
  ],
  [
    'a claim with two writers',
    [claim(), deployment(), named('worker', deployment())],
    /Deployment app and Deployment worker write to it/,
  ],
  [
    'a claim that a CronJob writes too',
    [claim(), deployment(), mountingJob()],
    /Deployment app and CronJob dump write to it/,
  ],
  [
    'a ReadWriteOncePod claim',
    [claim({}, { accessModes: ['ReadWriteOncePod'] }), deployment()],
    /ReadWriteOncePod/,
  ],
  ['the claim template of two replicas', [withFiles(2)], /each replica has its own claim/],
  ["an unknown operator's workload", [claim(), owned(deployment())], /Wiki w controls Deployment app/],
  [
    'a server without a class',
    [claim(), server('clickhouse/clickhouse-server:25', '/store')],
    /seems to be a database server/,
  ],
  [
    "a private image on a server's port",
    [claim(), server('team/db:1', '/store', { ports: [{ containerPort: 5432 }] })],
    /seems to be a database server/,
  ],
  [
    "a private image with a server's directory",
    [claim(), server('team/db:1', '/var/lib/mysql')],
    /seems to be a database server/,
  ],
  ['Prometheus', [claim(), server('prom/prometheus:v3', '/prometheus')], /seems to be a database server/],
  [
    'a private image that runs mongod',
    [claim(), server('team/db:1', '/data/db', { command: ['mongod'] })],
    /seems to be a database server/,
  ],
  [
    'a Cluster that mounts vchord',
    [mounted('pgvector', 'vchord')],
    /extension vchord.*\n# Fix: .*with an IMAGE that has/,
  ],
  [
    'a Cluster that preloads vchord',
    [cluster({ postgresql: { shared_preload_libraries: ['vchord.so'] } })],
    /need the extension vchord,.*\n# Fix: add `backups: { classes: { postgres-pg:/,
  ],
  [
    'a Cluster whose Database has extensions without a class',
    [cluster({}), creating(['vector', 'pg_partman', 'citext', 'hll'].map((name) => ({ name })))],
    /extensions pg_partman and hll,.*\n# Fix: add `backups: { classes: { postgres-pg:/,
  ],
  [
    "a server's other claim",
    [claim(), server('postgres:17', '/postgres-backups')],
    /not known to be its data directory/,
  ],
  [
    'an extension without a class',
    [claim(), server('immich-app/postgres:17-vectorchord0.5', POSTGRES)],
    /extension vchord.*\n# Fix: add `backups: { classes: { postgres-app:/,
  ],
  [
    'a claim whose Plan is suspended',
    [claim(), deployment(), suspended, filesClass],
    /it is suspended.*\n# Fix: repair that Plan/,
  ],
  [
    "a claim with the user's own class files",
    [claim(), deployment(), RECIPE],
    /BackupClass files is not the one that Minutehand ships/,
  ],
])('%s gets a comment and no Plan', async (_title, objects, expected) => {
  const { plans, text } = await suggest(objects);
  expect(plans).toEqual([]);
  expect(text).toMatch(/^# No Plan for .*\n# Fix: /m);
  expect(text).toMatch(expected);
});

test.each([
  ['a backup', [claim(), deployment(), volsync()]],
  ['an exemption', [claim(backupBy('exempt')), deployment()]],
  ['a Plan of the class files', [claim(), deployment(), ...planFor('files')]],
])('a claim with %s gets no suggestion', async (_title, objects) => {
  expect((await suggest(objects)).text).toBe('# There is no Plan to suggest.\n');
});

test("the user's own class files is pointed out, although its Plan protects the claim", async () => {
  const [plan] = planFor('files', { dataClaim: 'data' });
  expect((await suggest([claim(), deployment(), plan, RECIPE])).text).toMatch(
    /^# BackupClass files is not .*backups\.classes\.files/,
  );
});

/** The objects of these layouts mount no claim. */
const WITHOUT_CLAIM = [
  'official-mariadb-replicated',
  'service-of-another-name',
  'user-in-a-config-map',
  'valkey-official-chart',
  'wordpress-tutorial',
];
const UNKNOWN_IMAGES = ['harbor', 'percona-xtradb-cluster'];

test.each(LAYOUTS.filter(({ name }) => !WITHOUT_CLAIM.includes(name)))(
  'in the layout $name, the primary gets the class of its engine, or a comment',
  async ({ name, truth, objects }) => {
    const { plans, text } = await suggest(objects);
    const specs = plans
      .map(({ spec }) => spec)
      .filter(({ applicationRef }) => applicationRef.name !== 'harbor-trivy');
    const applicationRef = expect.toBeOneOf([truth.application, ...truth.alsoApplications]);
    const isUnknown = UNKNOWN_IMAGES.includes(name);
    expect(specs).toMatchObject(isUnknown ? [] : [{ applicationRef, backupClassName: truth.engine }]);
    expect(text.includes('seems to be a database server')).toBe(isUnknown);
  },
);

test('a user that only the image knows gets a note', async () => {
  const pod = { ...mounting(), securityContext: { runAsNonRoot: true } };
  expect((await suggest([claim(), deployment({}, pod)])).text).toContain('parameter.runAsUser');
  expect((await suggest([claim(), deployment()])).text).not.toContain('runAsUser');
});

const WIKI = [
  claim(),
  claim({ name: 'uploads' }),
  named('db', server('postgres:17', POSTGRES)),
  deployment({}, mounting('uploads')),
];
WIKI[2].spec.template.spec.containers[0].volumeMounts.shift();

test('the Plans have retention, tests and their own times, and the databases of a namespace come first', async () => {
  const elsewhere = WIKI.map((one) => named(one.metadata.name, one, 'blog'));
  const { plans } = await suggest([...WIKI, ...elsewhere]);
  expect(plans.map(({ metadata }) => `${metadata.namespace}/${metadata.name}`)).toEqual([
    'blog/db',
    'blog/uploads',
    'shop/db',
    'shop/uploads',
  ]);
  for (const { metadata } of plans)
    expect(metadata.annotations).toMatchObject({
      'minutehand.dev/retention': 'daily=7,weekly=4,monthly=6',
      'minutehand.dev/verify': 'each',
    });
  const minutes = plans
    .map(({ spec }) => spec.schedule.cron.split(' '))
    .map(([minute, hour]) => hour * 60 + Number(minute));
  expect(new Set(minutes).size).toBe(4);
  expect([minutes[1] - minutes[0], minutes[3] - minutes[2]]).toEqual([30, 30]);
  expect((await suggest([...WIKI, ...elsewhere], '-n', 'shop')).plans).toEqual(plans.slice(2));
});

test.each([
  ['a database', [database({})], 'backups are not encrypted with the class postgres'],
  ['files', [claim(), deployment()], 'backups fail with the class files'],
  ['both', WIKI, 'backups are not encrypted with the class postgres, and backups fail with the class files'],
])('each namespace with %s gets one note about its passphrase', async (_title, objects, result) => {
  const { text } = await suggest([
    ...objects,
    ...objects.map((one) => named(one.metadata.name, one, 'blog')),
  ]);
  expect(text.match(/\w+\/backup-encryption[^.]*/g)).toEqual(
    ['blog', 'shop'].map((one) => `${one}/backup-encryption is not in the manifests; without it, ${result}`),
  );
});

test('an unknown extension image gets a note', async () => {
  expect((await suggest([mounted('pg-ivm')])).text).toContain("The class's image may lack pg-ivm.");
});

test('100 Plans have 100 times, and each explanation appears once', async () => {
  const objects = Array.from({ length: 50 }, (_, index) =>
    WIKI.map((one) => named(one.metadata.name, one, `n${index}`)),
  );
  const { plans, text } = await suggest(objects.flat());
  expect(new Set(plans.map(({ spec }) => spec.schedule.cron)).size).toBe(100);
  expect(text.match(/backup-s3 is not in the manifests/g)).toHaveLength(50);
  expect(text.match(/need it for the bucket's key/g)).toHaveLength(1);
});

test.each([
  [undefined, [], undefined],
  [undefined, ['-n', 'blog'], 'blog'],
  ['default', [], 'default'],
])(
  'manifests with the namespace %s and the flags %j give a Plan in %s',
  async (namespace, flags, expected) => {
    const objects = [claim(), deployment()].map((one) => ({
      ...one,
      metadata: { ...one.metadata, namespace },
    }));
    const { plans, text } = await suggest(objects, ...flags);
    expect(plans.map(({ metadata }) => metadata.namespace)).toEqual([expected]);
    expect(text.includes('default')).toBe(expected === 'default');
  },
);

test('a name that is too long or that another Plan has is replaced, and -o json has the same Plans', async () => {
  const long = 'a'.repeat(60);
  const [other] = planFor('postgres');
  const objects = [
    claim(),
    deployment(),
    named('data', { ...other, spec: { ...other.spec, applicationRef: { kind: 'Service', name: 'x' } } }),
    claim({ name: long }),
    named('web', deployment({}, mounting(long))),
  ];
  const { plans } = await suggest(objects);
  expect(plans.map(({ metadata }) => metadata.name)).toEqual([
    expect.stringMatching(/^data-\w{8}$/),
    expect.stringMatching(/^a{38}-\w{8}$/),
  ]);
  const { json } = await runOnObjects(['coverage', '--suggest'], objects, { now });
  expect(json.suggestions.flatMap(({ plan }) => plan ?? [])).toEqual(plans);
});

const installation = (workloadNamespaces: string) => ({
  ...manifest('v1', 'ConfigMap', 'minutehand', undefined, { namespace: 'minutehand' }),
  data: { 'config.yaml': 'jobDriver: manage', handover: '', workloadNamespaces },
});
const READY = [secret('backup-s3'), secret('backup-encryption'), installation('shop')];
const filesWith = (parameters: object) => builtInClass('files', 'files', parameters);

test.each([
  ['nothing', [...READY, filesWith({})], []],
  [
    'its storage Secret',
    [...READY.slice(1), filesWith({})],
    [/Secret shop\/backup-s3 is not in the manifests/],
  ],
  [
    "the Secret of the class's store",
    [...READY, filesWith({ bucket: 'sftp:/srv' })],
    [/Secret shop\/backup-sftp/],
  ],
  [
    "the class's claim",
    [...READY, filesWith({ bucket: undefined, claim: 'dumps' })],
    [/PersistentVolumeClaim shop\/dumps/],
  ],
  ['encryption', [READY[0], READY[2], filesWith({})], [/backup-encryption .* backups fail/]],
  [
    "the class's passphrase",
    [...READY, filesWith({ encryptionSecret: 'key' })],
    [/Secret shop\/key .* backups fail/],
  ],
  [
    'the permission for pods',
    [...READY.slice(0, 2), installation('blog'), filesWith({})],
    [/No backup can start in shop.* workloadNamespaces/],
  ],
])('a namespace that lacks %s gets its Plan, and that comment', async (_title, objects, expected) => {
  const { text, choices } = await suggest([claim(), deployment(), ...objects]);
  expect(choices).toEqual([FILES]);
  expect(text.split('---')[0].split('\n').filter(Boolean)).toEqual(
    expected.map((one) => expect.stringMatching(one)),
  );
});

test("an image's text cannot leave its comment", async () => {
  const { plans, text } = await suggest([claim(), server('mysql-x\n---\nkind: Job', '/store')]);
  expect(plans).toEqual([]);
  expect(text).toContain('mysql-x\\n---');
});
