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
  ['a StatefulSet', ...both('postgres:16', 'postgres:17', { isSet: true })],
  ['the same PGDATA', ...both('postgres:17', 'postgres:18', pgdata(`${HOME}/data/pgdata/`))],
  [
    'options for the server',
    ...both('postgres:16', 'postgres:17', { container: { args: ['-c', 'fsync=on'] } }),
  ],
  ['the directory of 18, beside the old files', ...from17(AT_HOME)],
  ['the directory of 19, beside that of 18', ...both('postgres:18', 'postgres:19', AT_HOME)],
  ['a renamed workload', ...from17({ name: 'postgres' })],
])('a major version of PostgreSQL fails with %s', async (_name, base, head) => {
  expect(await check(base, head)).toMatchObject({
    code: 3,
    guards: ['likely-mistake'],
    broken: [{ code: 'MajorUpgrade', fix: expect.stringContaining('postgresql.md#major-upgrades') }],
  });
});

test.each([
  ['a minor version', ...both('postgres:17.9', 'postgres:17.10-bookworm')],
  ['a tag without a version', ...both('postgres:17', 'postgres:latest')],
  ['another claim', ...from17({ claim: 'db-18' })],
  ['another PGDATA', ...from17(pgdata(`${HOME}/data/18`))],
  [
    'another PGDATA in a ConfigMap',
    ...from17({ configured: `${HOME}/data/18` }, { configured: `${HOME}/data/17` }),
  ],
  ['another subPath', ...from17({ mount: { mountPath: HOME, subPath: '18' } }, { mount: { subPath: '17' } })],
  ['an image that upgrades itself', ...both('postgres:17', 'pgautoupgrade/pgautoupgrade:18-alpine')],
  [
    'an init container that upgrades',
    ...from17({ pod: { initContainers: [{ name: 'a', image: 'pgautoupgrade/pgautoupgrade:18' }] } }),
  ],
  ['Spilo', ...both('ghcr.io/zalando/spilo-16:3.2', 'ghcr.io/zalando/spilo-17:4.0')],
  ['a client', ...both('postgres:17', 'postgres:18', { container: { command: ['sh', '-c', 'pg_dump'] } })],
  ['no claim', ...both('postgres:17', 'postgres:18', { pod: { volumes: [{ name: 'data', emptyDir: {} }] } })],
])('a change of the PostgreSQL image passes with %s', async (_name, base, head) => {
  expect(await check(base, head)).toEqual({ code: 0, guards: [], broken: [] });
});
