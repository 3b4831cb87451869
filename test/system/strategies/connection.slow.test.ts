import { writeFile } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { runContainers } from '#test/cluster/backups/container.ts';
import { ChartSite, statefulSet } from './contract/site.ts';
import { describeWith, suiteResources } from './pods.ts';

const from = (name, secret, key) => ({ name, valueFrom: { secretKeyRef: { name: secret, key } } });
const withEnv = (...env) => statefulSet(undefined, { env });
const importing = (name, ...env) => statefulSet(undefined, { envFrom: [{ secretRef: { name } }], env });
const REDIS = withEnv(from('REDIS_PASSWORD', 'cache', 'auth'));
const OWNER = withEnv({ name: 'POSTGRES_USER', value: 'shop' }, from('POSTGRES_PASSWORD', 'login', 'pw'));
const WITH_FILE = statefulSet(undefined, {
  env: [{ name: 'MYSQL_ROOT_PASSWORD_FILE', value: '/run/secrets/root' }],
  volumeMounts: [{ name: 'keys', mountPath: '/run/secrets/' }],
});
WITH_FILE.spec.template.spec.volumes = [
  { name: 'keys', secret: { secretName: 'login', items: [{ key: 'pw', path: 'root' }] } },
];
const CLASSES = { postgres: 'postgres-17', redis: 'redis-7', mysql: 'mariadb' };

describeWith(['helm'], "the login of a backup's pod", async () => {
  const { directory } = await suiteResources();
  const bin = await directory();
  // Stands in for the cluster's DNS.
  await writeFile(`${bin}/getent`, '#!/bin/sh\n[ "$2" = db-0.peers.shop.svc ]', { mode: 0o755 });

  async function found(engine, text, application, secrets, parameters = {}) {
    const site = await ChartSite.open({ className: CLASSES[engine], application, parameters }, bin);
    site.nextDay();
    await site.tick();
    await site.tick();
    const { metadata, spec } = site.first('Job').spec.template;
    const script = `fail() { echo "$1"; exit 1; }; . "$0"; find_login ${engine}; echo "${text}"`;
    const containers = [
      { ...spec.initContainers[0], command: ['sh', '-euc', script, '/scripts/connection.sh'] },
    ];
    const pod = { volumes: spec.volumes, annotations: metadata.annotations, containers };
    return (await runContainers(pod, secrets, { backups: bin }, { path: `${bin}:/usr/bin:/bin` }))[0].output;
  }

  test.each([
    ['redis', 'a Secret of another name', ':a', REDIS, { cache: { auth: 'a', username: 'other' } }],
    [
      'redis',
      "that and a Secret of the application's name",
      ':b',
      REDIS,
      { cache: { auth: 'a' }, db: { password: 'b' } },
    ],
    [
      'redis',
      'that and a Secret with only the host',
      ':a',
      REDIS,
      { cache: { auth: 'a' }, db: { host: 'h' } },
    ],
    [
      'redis',
      'a Plan that names a Secret without a password',
      ':',
      REDIS,
      { cache: { auth: 'a' }, own: { host: 'h' } },
      { secret: 'own' },
    ],
    ['redis', "another engine's variables", ':', OWNER, { login: { pw: 'a' } }],
    ['postgres', 'POSTGRES_USER', 'shop:a', OWNER, { login: { pw: 'a' } }],
    [
      'postgres',
      'a Plan that names the user and key',
      'reader:b',
      OWNER,
      { login: { pw: 'a', ro: 'b' } },
      { user: 'reader', passwordKey: 'ro' },
    ],
    [
      'postgres',
      'a user from a Secret',
      'shop:a',
      withEnv(from('POSTGRES_USER', 'db', 'name'), from('POSTGRES_PASSWORD', 'db', 'password')),
      { db: { name: 'shop', password: 'a' } },
    ],
    [
      'postgres',
      "Bitnami's two passwords",
      'postgres:b',
      withEnv(
        { name: 'POSTGRES_USER', value: 'shop' },
        from('POSTGRES_PASSWORD', 'pg', 'password'),
        from('POSTGRES_POSTGRES_PASSWORD', 'pg', 'postgres-password'),
      ),
      { pg: { password: 'a', 'postgres-password': 'b' } },
    ],
    [
      'postgres',
      'envFrom',
      'shop:a',
      importing('env', { name: 'POSTGRES_USER', value: 'shop' }),
      { env: { POSTGRES_PASSWORD: 'a' } },
    ],
    [
      'mysql',
      "a Plan that repeats the workload's Secret and key",
      'shop:a',
      withEnv({ name: 'MYSQL_USER', value: 'shop' }, from('MYSQL_PASSWORD', 'login', 'pw')),
      { login: { pw: 'a' } },
      { secret: 'login', passwordKey: 'pw' },
    ],
    ['mysql', 'a password file', 'root:a', WITH_FILE, { login: { pw: 'a' } }],
    [
      'mysql',
      "root's key beside another user's password",
      'root:a',
      withEnv(from('MYSQL_ROOT_PASSWORD', 'db', 'root-password')),
      { db: { 'root-password': 'a', password: 'b' } },
    ],
    [
      'mysql',
      'envFrom with two users',
      'root:a',
      importing('env'),
      { env: { MYSQL_ROOT_PASSWORD: 'a', MYSQL_USER: 'shop', MYSQL_PASSWORD: 'b' } },
    ],
    [
      'mysql',
      "envFrom without root's password",
      'shop:b',
      importing('env'),
      { env: { MYSQL_USER: 'shop', MYSQL_PASSWORD: 'b' } },
    ],
    [
      'mysql',
      'a Plan that names the user',
      'shop:b',
      withEnv(from('MARIADB_ROOT_PASSWORD', 'db', 'mariadb-root-password')),
      { db: { 'mariadb-root-password': 'a', 'mariadb-password': 'b' } },
      { user: 'shop' },
    ],
  ])('for %s with %s is %s', async (engine, _, expected, application, secrets, parameters = {}) => {
    expect(await found(engine, '$DB_USER:$DB_PASSWORD', application, secrets, parameters)).toBe(expected);
  });

  test("fails with the Secret's name and the parameter if the workload's Secret is missing", async () => {
    expect(await found('postgres', '', OWNER, {})).toMatch(/^Secret login does not exist.*parameter\.secret/);
  });

  test.each([
    [undefined, {}, 'db.shop.svc'],
    ['gone', {}, 'db.shop.svc'],
    ['peers', {}, 'db-0.peers.shop.svc'],
    ['peers', { service: 'db-ro' }, 'db-ro.shop.svc'],
  ])(
    'with the serviceName %s and the parameters %j has the host %s',
    async (serviceName, parameters, host) => {
      const application = { ...REDIS, spec: { ...REDIS.spec, serviceName } };
      expect(await found('redis', '$DB_HOST', application, {}, parameters)).toBe(host);
    },
  );
});
