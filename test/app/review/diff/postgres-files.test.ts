import { expect, test } from 'vitest';
import { runOnObjects } from '#test/support/run-on-objects.ts';

const HOME = '/var/lib/postgresql';
const now = '2027-01-12T12:00:00Z';

interface Server {
  readonly claim?: string;
  readonly mount?: object;
  readonly container?: object;
  readonly pod?: object;
  readonly name?: string;
  readonly isSet?: boolean;
  readonly configured?: string;
}

function server(image: string, { claim = 'db', name = 'db', ...more }: Server = {}): object[] {
  const labels = { app: 'db' };
  const volumeMounts = [{ name: 'data', mountPath: `${HOME}/data`, ...more.mount }];
  const envFrom = more.configured ? [{ configMapRef: { name: 'env' } }] : [];
  const containers = [{ name: 'db', image, volumeMounts, envFrom, ...more.container }];
  const volumes = more.isSet ? [] : [{ name: 'data', persistentVolumeClaim: { claimName: claim } }];
  const template = { metadata: { labels }, spec: { containers, volumes, ...more.pod } };
  const templates = more.isSet && {
    volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: {} }],
    replicas: 2,
  };
  return [
    {
      apiVersion: 'apps/v1',
      kind: more.isSet ? 'StatefulSet' : 'Deployment',
      metadata: { name, namespace: 'shop' },
      spec: { selector: { matchLabels: labels }, template, ...templates },
    },
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'env', namespace: 'shop' },
      data: { PGDATA: more.configured ?? '' },
    },
  ];
}

const pgdata = (value: string): Server => ({ container: { env: [{ name: 'PGDATA', value }] } });
const both = (old: string, fresh: string, more?: Server) => [server(old, more), server(fresh, more)] as const;
const from17 = (more: Server, old?: Server) =>
  [server('postgres:17', old), server('postgres:18', more)] as const;
const AT_HOME = { mount: { mountPath: HOME } };
const BITNAMI = { mount: { mountPath: '/bitnami/postgresql' } };
const AUTO = 'pgautoupgrade/pgautoupgrade';
const IMMICH = 'ghcr.io/immich-app/postgres';

async function check(base: object[], head: object[]) {
  const { code, json } = await runOnObjects(['diff', '--fail-on', 'recommended'], head, { now, base });
  return { code, guards: json.tripped.map(({ guard }) => guard), broken: json.broken };
}

test.each([
  ['the next version', ...both('postgres:16.4-alpine', 'postgres:17.0-alpine')],
  ['an older version', ...both('postgres:17', 'postgres:16')],
  [
    'a mirror and a digest',
    ...both('postgres:17', `mirror.example/library/postgres:18@sha256:${'a'.repeat(64)}`),
  ],
  ['an image with an extension', ...both('pgvector/pgvector:0.8.0-pg16', 'pgvector/pgvector:0.8.1-pg17')],
  ['an older version of an image that upgrades', ...both('postgres:17.6', `${AUTO}:16-bookworm`)],
  ['a StatefulSet', ...both('postgres:16', 'postgres:17', { isSet: true })],
  ['the same PGDATA', ...both('postgres:17', 'postgres:18', pgdata(`${HOME}/data/pgdata/`))],
  [
    'options for the server',
    ...both('postgres:16', 'postgres:17', { container: { args: ['-c', 'fsync=on'] } }),
  ],
  ['the directory of 18, beside the old files', ...from17(AT_HOME)],
  ['the directory of 19, beside that of 18', ...both('postgres:18', 'postgres:19', AT_HOME)],
  ['a renamed workload', ...from17({ name: 'postgres' })],
  ['an empty directory on the same claim', ...from17(pgdata(`${HOME}/data/18`))],
  ["Immich's image", ...both(`${IMMICH}:14-vectorchord0.4.3`, `${IMMICH}:16-vectorchord0.4.3`)],
  [
    "Bitnami's image",
    ...both('bitnamilegacy/postgresql:16.4.0-debian-12-r0', 'bitnamilegacy/postgresql:17.6.0', BITNAMI),
  ],
  [
    "Red Hat's image",
    ...both('quay.io/sclorg/postgresql-15-c9s', 'quay.io/sclorg/postgresql-16-c9s', {
      mount: { mountPath: '/var/lib/pgsql/data' },
    }),
  ],
  [
    "Timescale's own directory",
    ...both('timescale/timescaledb-ha:pg16', 'timescale/timescaledb-ha:pg17', {
      mount: { mountPath: '/home/postgres/pgdata' },
    }),
  ],
  ['a private image', ...both('registry.example/shop-postgres:16', 'registry.example/shop-postgres:17')],
])('a major version of PostgreSQL fails with %s', async (_name, base, head) => {
  expect(await check(base, head)).toMatchObject({
    code: 3,
    guards: ['likely-mistake'],
    broken: [{ code: 'MajorUpgrade', fix: expect.stringContaining('postgresql.md#major-upgrades') }],
  });
});

const moved = (image: string, fresh: Server, old?: Server) =>
  [server(image, old), server(image, fresh)] as const;
const secretLogin = { envFrom: [{ secretRef: { name: 'login' } }] };
const variable = (name: string, value: string): Server => ({
  ...BITNAMI,
  container: { env: [{ name, value }] },
});

test.each([
  ['the mount of 18', ...moved('postgres:17', AT_HOME)],
  ['the mount of 17 for 18', ...moved('postgres:18-alpine', {}, AT_HOME)],
  ['a subPath', ...moved('postgres:17', { mount: { subPath: 'pgdata' } })],
  ['a subPath and no version', ...moved('postgres', { mount: { subPath: 'pgdata' } })],
  [
    'a subPath in a StatefulSet',
    ...moved('postgis/postgis:17-3.5', { isSet: true, mount: { subPath: 'a' } }, { isSet: true }),
  ],
  [
    'a subPath for an image that upgrades',
    ...moved('pgautoupgrade/pgautoupgrade:17-alpine', { mount: { subPath: 'a' } }),
  ],
  [
    'a subPath beside an upgrade',
    server('postgres:16'),
    server(`${AUTO}:17-bookworm`, { mount: { subPath: 'pg' } }),
  ],
  ['the mount of 17 for an upgrade to 18', ...both('postgres:17.6', `${AUTO}:18-trixie`)],
  ['files in data/, where the upgrade to 18 does not look', ...both('postgres:17', `${AUTO}:18`, AT_HOME)],
  [
    'the mount of 17 for an init container that upgrades to 18',
    ...from17({ pod: { initContainers: [{ name: 'upgrade', image: `${AUTO}:18` }] } }),
  ],
  ['a new PGDATA', ...moved('timescale/timescaledb:2.20.0-pg17', pgdata(`${HOME}/data/pgdata`))],
  ['a new PGDATA for a private image', ...moved('team/postgres:17', pgdata(`${HOME}/data/pgdata`))],
  [
    'a new PGDATA beside a Secret',
    ...moved(
      'postgres:17',
      { container: { ...secretLogin, ...pgdata(`${HOME}/data/a`).container } },
      { container: secretLogin },
    ),
  ],
  ['a removed PGDATA', ...moved('postgres:17', {}, pgdata(`${HOME}/data/pgdata`))],
  [
    'another PGDATA in a ConfigMap',
    ...moved('postgres:17', { configured: `${HOME}/data/b` }, { configured: `${HOME}/data/a` }),
  ],
  ['a mistyped mountPath', ...moved('postgres:17', { mount: { mountPath: '/var/lib/postgres/data' } })],
  ['an emptyDir', ...moved('postgres:17', { pod: { volumes: [{ name: 'data', emptyDir: {} }] } })],
  [
    "Bitnami's own variable",
    ...moved('bitnami/postgresql:17.6.0', variable('POSTGRESQL_DATA_DIR', '/bitnami/postgresql/a'), BITNAMI),
  ],
  [
    "the official image on Bitnami's mount",
    server('bitnami/postgresql:17.6.0', BITNAMI),
    server('postgres:17', BITNAMI),
  ],
  [
    "the official image on Bitnami's claim",
    server('bitnami/postgresql:17.6.0', BITNAMI),
    server('postgres:17'),
  ],
])('a move of the data directory fails with %s', async (_name, base, head) => {
  expect(await check(base, head)).toMatchObject({
    code: 3,
    guards: ['likely-mistake'],
    broken: [{ code: 'MovedDataDirectory' }],
  });
});

test.each([
  [
    'a new PGDATA',
    moved('postgres:17', pgdata(`${HOME}/data/pgdata`)),
    'claim db, from / to /pgdata,',
    'keep the mountPath',
  ],
  [
    'an emptyDir',
    moved('postgres:17', { pod: { volumes: [{ name: 'data', emptyDir: {} }] } }),
    'out of the claim db',
    'mount the claim db again',
  ],
  ['an upgrade', both('postgres:17', `${AUTO}:18`), 'out of the claim db', `directory at ${HOME} `],
])('the warning about %s names the move and its fix', async (_name, [base, head], what, fix) => {
  expect((await check(base, head)).broken).toMatchObject([
    { what: expect.stringContaining(what), fix: expect.stringContaining(fix) },
  ]);
});

const withInit = (init: object): Server => ({
  pod: { initContainers: [{ name: 'a', image: 'busybox', ...init }] },
});

test.each([
  ['a minor version', ...both('postgres:17.9', 'postgres:17.10-bookworm')],
  ['a tag without a version', ...both('postgres:17', 'postgres:latest')],
  ['a version for the tag latest', ...both('postgres:latest', 'postgres:18', AT_HOME)],
  ['another claim', ...from17({ claim: 'db-18' })],
  ['a trailing slash', ...moved('postgres:17', { mount: { mountPath: `${HOME}/data/` } })],
  ['the default as PGDATA', ...moved('postgres:17', pgdata(`${HOME}/data`))],
  [
    'another mount of the same files',
    ...moved('postgres:17', { mount: { mountPath: '/db' }, ...pgdata('/db') }),
  ],
  [
    'a subPath in place of PGDATA',
    ...moved('postgres:17', { mount: { subPath: 'a' } }, pgdata(`${HOME}/data/a`)),
  ],
  [
    'a second server beside the old one',
    server('postgres:17'),
    [server('postgres:17')[0], ...server('postgres:18', { name: 'next', ...pgdata(`${HOME}/data/18`) })],
  ],
  [
    'a PGDATA that moves to an unknown ConfigMap',
    ...moved(
      'postgres:17',
      { container: { envFrom: [{ configMapRef: { name: 'other' } }] } },
      pgdata(`${HOME}/data/a`),
    ),
  ],
  [
    'an init container that moves the files',
    ...moved('postgres:17', {
      ...pgdata(`${HOME}/data/a`),
      ...withInit({ command: ['sh', '-c', 'cd /d; mv * a'] }),
    }),
  ],
  [
    "the official image on Bitnami's files",
    server('bitnami/postgresql:17.6.0', BITNAMI),
    server('postgres:17', variable('PGDATA', '/bitnami/postgresql/data')),
  ],
  [
    'an image with an unknown directory',
    server('postgres:17'),
    server('dhi.io/postgres:17', { mount: { mountPath: `${HOME}/17/data` } }),
  ],
  [
    'an image that upgrades itself',
    server('postgres:17'),
    server('pgautoupgrade/pgautoupgrade:18-alpine', AT_HOME),
  ],
  [
    "Immich's image that upgrades",
    ...both(`${IMMICH}:14-vectorchord0.4.3`, `${IMMICH}:18-vectorchord1.0.0-upgrade`),
  ],
  ['an upgrade on the same files', ...both('postgres:16', `${AUTO}:17-bookworm`)],
  ['an upgrade to 18 with the old PGDATA', ...both('postgres:17', `${AUTO}:18`, pgdata(`${HOME}/data`))],
  ['an upgrade from the directory of 18', ...both('postgres:18', `${AUTO}:19`, AT_HOME)],
  ['an init container that upgrades', ...from17({ ...AT_HOME, ...withInit({ image: `${AUTO}:18` }) })],
  [
    'a script that upgrades into another directory',
    ...from17({ ...pgdata(`${HOME}/data/new`), ...withInit({ command: ['pg_upgrade'] }) }),
  ],
  [
    'Spilo',
    ...both('ghcr.io/zalando/spilo-16:3.2', 'ghcr.io/zalando/spilo-17:4.0', {
      mount: { mountPath: '/home/postgres/pgdata' },
    }),
  ],
  ['a client', ...both('postgres:17', 'postgres:18', { container: { command: ['sh', '-c', 'pg_dump'] } })],
  ['PostgREST', ...both('postgrest/postgrest:v12', 'postgrest/postgrest:v13')],
  ['no claim', ...both('postgres:17', 'postgres:18', { pod: { volumes: [{ name: 'data', emptyDir: {} }] } })],
])('a change of PostgreSQL passes with %s', async (_name, base, head) => {
  expect(await check(base, head)).toEqual({ code: 0, guards: [], broken: [] });
});
