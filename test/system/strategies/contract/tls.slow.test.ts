import { globSync } from 'node:fs';
import { chmod, chown, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { locate, UNPRIVILEGED } from '#test/cluster/backups/services.ts';
import { selfSigned, signedBy } from '#test/support/certificate.ts';
import { freePort } from '#test/support/free-port.ts';
import { withRepetitions } from '#test/support/test-length.ts';
import { describeWith, suiteResources } from '#test/system/strategies/pods.ts';
import { useServer } from '#test/system/strategies/postgres-backup.ts';
import { findPostgres } from '#test/system/strategies/postgres-server.ts';
import { REDIS_7_ALPINE, VALKEY, VALKEY_ALPINE } from '#test/system/strategies/redis-images.ts';
import { describeOn, siteOf } from '#test/system/strategies/redis-site.ts';
import { startBalancer } from './balancer.ts';
import { type Role, type Subject, succeeds } from './contract.ts';
import { prepareShop } from './mysql-engine.ts';
import { type Format, imagePath, MISSING_MYSQL, type Server, startServer } from './mysql-server.ts';
import { Database, OWNER } from './postgres.ts';
import { prepareServer, type RedisSubject } from './redis.ts';
import { ChartSite } from './site.ts';

type Directory = () => Promise<string>;
type Keys = Record<string, string>;

const ADMINISTRATOR: Role = 'the administrator';
const CA = selfSigned('ca');
const OTHER_CA = selfSigned('ca');
/** Valid for 127.0.0.1 and db.shop. */
const SERVER = signedBy('db.shop', 'ca', CA.key);
const WITH_CA = { 'ca.crt': CA.cert };

async function writeCertificates(directory: Directory) {
  const root = await directory();
  const files = { cert: join(root, 'cert'), key: join(root, 'key'), ca: join(root, 'ca') };
  await writeFile(files.cert, SERVER.cert);
  await writeFile(files.ca, CA.cert);
  await writeFile(files.key, SERVER.key);
  // PostgreSQL rejects a key that others can read.
  await chmod(files.key, 0o600);
  if (UNPRIVILEGED.length > 0) await chown(files.key, 65534, 65534);
  return files;
}

/** Adds keys to the Secret "db". */
function open({ setup }: Subject, keys: Keys, storage: string, others: Record<string, Keys> = {}) {
  const secrets = { db: { ...setup.secrets.db, ...keys }, ...others };
  return ChartSite.open({ ...setup, secrets }, storage);
}

/** @param prepare returns a server that accepts only TLS, or one that has no TLS */
function describeTls(prepare: (hasTls: boolean) => Promise<Subject>, directory: Directory) {
  test('1, 3, 4: a server that requires TLS is backed up and restored with its CA', async () => {
    const subject = await prepare(true);
    const site = await open(subject, WITH_CA, await directory());
    succeeds(await site.take());
    const original = await subject.state();
    await subject.change();
    succeeds(await site.restoreNewest());
    expect(await subject.state()).toEqual(original);
  });

  test('a server that requires TLS is backed up without a CA', async () => {
    succeeds(await (await open(await prepare(true), {}, await directory())).take());
  });

  test.each([
    ['a certificate from another CA', true],
    ['a server without TLS', false],
  ])('with a CA, %s fails the backup, and gets no readable login', async (_, hasTls) => {
    const subject = await prepare(hasTls);
    const { port, sent } = await startBalancer(() => subject.setup.secrets.db['port']);
    const site = await open(subject, { 'ca.crt': OTHER_CA.cert, port }, await directory());
    expect(await site.take()).toMatchObject({
      ok: false,
      message: expect.stringMatching(/ca\.crt.*needs TLS with a certificate from that CA/),
    });
    expect(sent()).not.toMatch(/root\0|postgres\0|AUTH\r/);
  });
}

describeWith(['helm'], 'PostgreSQL over TLS', () => {
  describe.skipIf(!findPostgres(17))('17', async () => {
    const { directory } = await suiteResources();
    const { cert, key } = await writeCertificates(directory);
    const rules = join(await directory(), 'rules');
    await writeFile(rules, 'hostssl all all 127.0.0.1/32 md5\n');
    const settings = [
      'ssl = on',
      `ssl_cert_file = '${cert}'`,
      `ssl_key_file = '${key}'`,
      `hba_file = '${rules}'`,
    ];
    const [secure, plain] = [useServer(17, { settings }), useServer(17)];
    describeTls((hasTls) => Database.on(hasTls ? secure : plain, ADMINISTRATOR), directory);

    test("a CloudNativePG server must have a certificate from its Cluster's CA, whose key no pod gets", async () => {
      const { setup } = await Database.on(secure, OWNER, 'CREATE TABLE item()');
      const application = { ...setup.application, status: { certificates: { serverCASecret: 'db-ca' } } };
      const secrets = { ...setup.secrets, 'db-ca': { 'ca.crt': OTHER_CA.cert, 'ca.key': OTHER_CA.key } };
      const site = await ChartSite.open({ ...setup, application, secrets }, await directory());
      expect(await site.take()).toMatchObject({ ok: false, message: expect.stringMatching(/TLS handshake/) });
      secrets['db-ca']['ca.crt'] = CA.cert;
      succeeds(await site.take());
      expect(
        site.last.job.spec.template.spec.volumes.find(({ secret }) => secret?.secretName === 'db-ca').secret,
      ).toEqual({
        secretName: 'db-ca',
        items: [{ key: 'ca.crt', path: 'ca.crt' }],
      });
    });

    test('PGSSLMODE or DB_CA_FILE in the restore Secret wins over a CA that does not match', async () => {
      const db = await Database.on(secure, ADMINISTRATOR, 'CREATE TABLE item()');
      const site = await open(db, {}, await directory());
      succeeds(await site.take());
      site.setup.secrets.db['ca.crt'] = OTHER_CA.cert;
      expect((await site.restoreNewest()).message).toMatch(/TLS handshake failed.*was not changed/);
      for (const keys of [{ PGSSLMODE: 'require' }, { DB_CA_FILE: '' }]) {
        site.setup.secrets['db-restore'] = keys;
        succeeds(await site.restoreNewest());
      }
    });
  });
});

async function describeMysqlTls(format: Format) {
  const resources = await suiteResources();
  const { cert, key, ca } = await writeCertificates(resources.directory);
  let servers: Server[];
  beforeAll(async () => {
    const path = await imagePath(format, await resources.directory());
    const secure = [`--ssl-cert=${cert}`, `--ssl-key=${key}`, `--ssl-ca=${ca}`, '--require-secure-transport'];
    const plain = [format === 'mysql' ? '--tls-version=' : '--skip-ssl'];
    servers = await Promise.all([secure, plain].map((one) => startServer(format, path, resources, one)));
  });
  async function prepare(hasTls: boolean) {
    const server = servers[hasTls ? 0 : 1];
    // Without TLS, MySQL's client needs this for the first login.
    const sql = (text: string, ...more: string[]) =>
      server.sql(text, ...more, '--loose-get-server-public-key');
    return prepareShop({ ...server, sql }, ADMINISTRATOR);
  }
  describeTls(prepare, resources.directory);
  return { prepare, ...resources };
}

describeWith(
  [...MISSING_MYSQL, 'helm'],
  'MySQL over TLS',
  async () => void (await describeMysqlTls('mysql')),
);

describeWith(['mariadbd', 'mariadb-dump', 'helm'], 'MariaDB over TLS', async () => {
  const { prepare, directory } = await describeMysqlTls('mariadb');
  const [wrapper] = globSync('/usr/lib{/*,}/libnss_wrapper.so');

  test.skipIf(!wrapper)("a certificate with only the Service's short name is accepted", async () => {
    const [shop, bin] = [await prepare(true), await directory()];
    await writeFile(join(bin, 'hosts'), '127.0.0.1 db.shop.svc.cluster.local db.shop.svc db.shop db\n');
    for (const name of ['mariadb', 'mariadb-dump']) {
      const script = `#!/bin/sh\nLD_PRELOAD=${wrapper} NSS_WRAPPER_HOSTS=${bin}/hosts exec ${locate(name)} "$@"`;
      await writeFile(join(bin, name), script, { mode: 0o755 });
    }
    shop.setup = { ...shop.setup, image: { path: `${bin}:${shop.server.path}` } };
    succeeds(await (await open(shop, { ...WITH_CA, host: 'db.shop.svc' }, await directory())).take());
  });
});

/** Valkey sends such a field only to a client that states its version, which takes a relay over TLS. */
async function withExpiringField(subject: RedisSubject): Promise<RedisSubject> {
  const expiry = () => subject.server.send('hpexpiretime hash3 fields 1 1');
  await subject.server.send('hpexpireat hash3 4102444800123 fields 1 1');
  expect(await expiry()).toContain('4102444800123');
  return { ...subject, state: async () => `${await subject.state()}\n${await expiry()}` };
}

describeWith(['helm', 'openssl'], 'Redis and Valkey over TLS', () => {
  for (const spec of withRepetitions([VALKEY], [REDIS_7_ALPINE, VALKEY_ALPINE]))
    describeOn([spec], spec.name, async () => {
      const site = await siteOf(spec);
      const { cert, key, ca } = await writeCertificates(site.directory);

      /** The Secret has the port for TLS. The test's own client uses the other one. */
      async function prepare(hasTls: boolean, clientCertificates = 'no') {
        const subject = await prepareServer(
          spec === REDIS_7_ALPINE ? 'redis-7' : 'valkey-9',
          site,
          ADMINISTRATOR,
        );
        if (!hasTls) return subject;
        const port = `${await freePort()}`;
        const files = `tls-cert-file ${cert} tls-key-file ${key} tls-ca-cert-file ${ca}`;
        const command = `config set ${files} tls-auth-clients ${clientCertificates} tls-port ${port}`;
        expect(await subject.server.send(command)).toBe('OK');
        subject.secret.port = port;
        return spec === VALKEY ? withExpiringField(subject) : subject;
      }
      describeTls(prepare, site.directory);

      test("a server that asks for a client certificate gets the Secret's, and names its absence", async () => {
        const subject = await prepare(true, 'yes');
        const without = await open(subject, WITH_CA, await site.directory());
        expect((await without.take()).message).toContain('add ca.crt, tls.crt and tls.key');
        const keys = { ...WITH_CA, 'tls.crt': SERVER.cert, 'tls.key': SERVER.key };
        succeeds(await (await open(subject, keys, await site.directory())).take());
      });
    });
});
