import { expect, onTestFinished, test } from 'vitest';
import { BACKUP_JOB } from '#backups/api/resources.ts';
import { until } from '#test/cluster/support/until.ts';
import { describeOnServer, sharedServer } from '#test/cluster/support/with-server.ts';
import { MISSING, startServices } from './services.ts';
import { installSite, SERVER_OPTIONS } from './site.ts';

async function restoreDroppedDatabase() {
  const server = await sharedServer();
  const services = await startServices(server.start);
  onTestFinished(services.stop);
  const { sql } = services;
  for (const name of ['app', 'more']) {
    await sql(`CREATE DATABASE ${name}`);
    await sql(`CREATE TABLE notes AS SELECT '${name}'`, name);
  }
  const site = await installSite(server, services);
  await site.kubectl('delete plan sessions');
  await site.annotate('verify-');
  await site.annotate('parameter.databases=app\nmore\n');
  await site.setParameter('image', 'postgres:15');
  await site.kubectl('set image statefulset/orders *=postgres:15');
  expect(await site.nextSlot()).toEqual([]);

  await sql('DROP DATABASE more');
  expect(await site.nextSlot()).toEqual([]);
  expect(JSON.parse((await site.run('status plan/orders -o json')).stdout).schedules[0].health).toBe(
    'failing',
  );

  const restore = site.minutehand('restore plan/orders --yes');
  await until('the undo BackupJob', async () => (await site.list(BACKUP_JOB)).length === 3 || undefined);
  expect(await site.work()).toEqual([]);
  await restore;
  expect(await site.work()).toEqual([]);
  expect(await sql('TABLE notes', 'more')).toBe('more');
  const undo = (await site.points()).find(({ key }) => key.name.endsWith('-undo'));
  expect(undo.contents).toMatchObject({
    databases: ['app'],
    missing: [expect.stringContaining('The server has no database more.')],
  });
}

if (MISSING.length > 0) test.skip(`a missing database: needs ${MISSING.join(', ')}`);
else
  describeOnServer(
    'a missing database',
    () =>
      test(
        'a Plan that names a dropped database backs up the other, fails, and restores both with an undo Backup',
        { timeout: 300_000 },
        restoreDroppedDatabase,
      ),
    SERVER_OPTIONS,
  );
