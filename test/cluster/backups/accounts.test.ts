import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { describeOnServer, sharedServer } from '#test/cluster/support/with-server.ts';
import {
  findPostgres,
  PASSWORD,
  type Postgres,
  startPostgres,
} from '#test/system/strategies/postgres-server.ts';
import { HAS_MOUNTS } from './container.ts';
import { MISSING, startServices } from './services.ts';
import { installSite, SERVER_OPTIONS } from './site.ts';

const HASH = /SCRAM-SHA-256\$|534352414d/;
const connection = ({ env: { PGHOST, PGPORT } }: Postgres) => ({
  PGHOST,
  PGPORT,
  PGUSER: 'postgres',
  PGPASSWORD: PASSWORD,
});

async function start(isNew: boolean) {
  const server = await startPostgres(17, { isNew });
  onTestFinished(server.stop);
  return server;
}

async function restoreAccounts() {
  const server = await sharedServer();
  const services = await startServices(server.start);
  onTestFinished(services.stop);
  const [original, rebuilt, staging] = [await start(false), await start(true), await start(true)];
  await original.sql(`CREATE ROLE wiki LOGIN PASSWORD '${PASSWORD}'; CREATE DATABASE wiki`);
  await original.sql("CREATE TABLE page AS SELECT 'home'; GRANT SELECT ON page TO wiki", 'wiki');
  const secrets = {
    'backup-s3': services.secrets['backup-s3'],
    'backup-encryption': { PASSPHRASE: 'phrase' },
    'orders-backup': connection(original),
    'staging-backup': { ...connection(staging), PGHOST: 'staging.shop.svc' },
  };
  const hosts = join(staging.root, 'hosts');
  await writeFile(hosts, '127.0.0.1 localhost staging.shop.svc\n');
  const images = { 'postgres:17': { path: original.env.PATH, hosts } };
  const site = await installSite(server, { secrets, images });
  await site.kubectl('delete plan sessions');
  await site.annotate('verify-');
  await site.setParameter('image', 'postgres:17');
  for (const type of ['statefulset', 'service']) {
    const text = await site.kubectl(`get ${type} orders -o json`);
    const { apiVersion, kind, spec } = JSON.parse(text.replaceAll('"orders', '"staging'));
    await site.kubectl('create -f -', { apiVersion, kind, metadata: { name: 'staging' }, spec });
  }
  expect(await site.nextSlot()).toEqual([]);

  secrets['orders-backup'] = connection(rebuilt);
  for (const target of ['', ' --target StatefulSet.apps/staging']) {
    await site.minutehand(`restore plan/orders --yes --without-undo${target}`);
    expect(await site.work()).toEqual([]);
  }
  expect(await rebuilt.sql('TABLE page', 'wiki', 'wiki')).toBe('home');
  expect(await staging.sql('TABLE page', 'wiki')).toBe('home');
  await expect(staging.sql('TABLE page', 'wiki', 'wiki')).rejects.toThrow('password authentication failed');
  const objects = await site.kubectl('get backups,backupjobs,restorejobs,pods,events -o json');
  expect(objects).toContain("ALTER ROLE wiki LOGIN PASSWORD '...';");
  expect(HASH.exec(objects)).toBeNull();
}

const missing = [...MISSING, ...(HAS_MOUNTS ? [] : ['root']), ...(findPostgres(17) ? [] : ['PostgreSQL 17'])];
if (missing.length > 0) test.skip(`database accounts: needs ${missing.join(', ')}`);
else
  describeOnServer(
    'database accounts',
    () =>
      test(
        'a hand-made account logs in after an encrypted restore on a new server, and not in staging',
        { timeout: 300_000 },
        restoreAccounts,
      ),
    SERVER_OPTIONS,
  );
