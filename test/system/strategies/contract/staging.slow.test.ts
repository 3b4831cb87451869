/** A restore into staging, whose Secret is a copy of the original's. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { HAS_MOUNTS } from '#test/cluster/backups/container.ts';
import { IS_LONG } from '#test/support/test-length.ts';
import { describeWith, suiteResources } from '#test/system/strategies/pods.ts';
import { useServer } from '#test/system/strategies/postgres-backup.ts';
import { findPostgres } from '#test/system/strategies/postgres-server.ts';
import { type Subject, succeeds } from './contract.ts';
import { prepareShop } from './mysql-engine.ts';
import { imagePath, startServer } from './mysql-server.ts';
import { Database } from './postgres.ts';
import { ChartSite } from './site.ts';

const ROLE = 'the administrator';
const PROGRAMS = ['helm', 'rclone', 'busybox', ...(HAS_MOUNTS ? [] : ['root'])];

function defineTests(prepare: () => Promise<[Subject, Subject]>, directory, targetPort: number) {
  async function backedUp() {
    const [original, staging] = await prepare();
    const hosts = join(await directory(), 'hosts');
    await writeFile(hosts, '127.0.0.1 localhost staging.shop.svc\n');
    const { application, image, secrets } = original.setup;
    application.spec.template.metadata = { labels: { app: 'db' } };
    const copies = { db: secrets.db, staging: { ...secrets.db } };
    const setup = { ...original.setup, image: { ...image, hosts }, secrets: copies };
    const site = await ChartSite.open(setup, await directory());
    succeeds(await site.take());
    const saved = await original.state();
    await Promise.all([original.change(), staging.change()]);
    return { original, staging, site, copies, saved, changed: await original.state() };
  }

  test('the original stays as it is, and the printed parameter restores into staging', async () => {
    const { original, staging, site, saved, changed } = await backedUp();
    const port = Number(staging.setup.secrets.db['port']);
    const spec = { selector: { app: 'db' }, ports: [{ port, targetPort }] };
    site.put({ apiVersion: 'v1', kind: 'Service', metadata: { name: 'staging', namespace: 'shop' }, spec });
    expect(await site.restoreNewest({}, undefined, 'staging')).toMatchObject({
      ok: false,
      outcome: 'unchanged',
      message: expect.stringMatching(/overwrite the original, StatefulSet db.*--parameter service=staging\./),
    });
    succeeds(await site.restoreNewest({ service: 'staging' }, undefined, 'staging'));
    expect([await original.state(), await staging.state()]).toEqual([changed, saved]);
  });

  test('its data directory gives the original away under another name', async () => {
    const { original, site, copies, changed } = await backedUp();
    copies.db = { ...copies.db, host: 'db.invalid' };
    const { ok, message } = await site.restoreNewest({}, undefined, 'staging');
    expect([ok, message]).toEqual([false, expect.stringContaining('or a clone of it')]);
    expect(await original.state()).toEqual(changed);
  });
}

describeWith([...PROGRAMS, ...(findPostgres(17) ? [] : ['PostgreSQL 17'])], 'PostgreSQL', async () => {
  const { directory } = await suiteResources();
  const servers = [useServer(17), useServer(17)];
  defineTests(() => Promise.all(servers.map((one) => Database.on(one, ROLE))), directory, 5432);
});

if (IS_LONG)
  describeWith([...PROGRAMS, 'mariadbd'], 'MariaDB', async () => {
    const resources = await suiteResources();
    const path = await imagePath('mariadb', await resources.directory());
    const servers = [
      await startServer('mariadb', path, resources),
      await startServer('mariadb', path, resources),
    ];
    defineTests(() => Promise.all(servers.map((one) => prepareShop(one, ROLE))), resources.directory, 3306);
  });
