import { cp, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { BACKUP } from '#api/backups/resources.ts';
import { addPassphrase, backupFacts } from './backups.ts';

/**
 * Takes and tests a plain and an encrypted Backup of each example Plan. It uses the checkout's own test site, and so
 * its program, CRDs and strategies.
 */
export async function recordBackups(root: string, directory: string): Promise<void> {
  const load = (path: string) => import(join(root, 'test/cluster', path));
  const { installSite, SERVER_OPTIONS } = await load('backups/site.ts');
  const server = await (await load('support/api-server.ts')).startApiServer(SERVER_OPTIONS);
  const services = await (await load('backups/services.ts')).startServices(server.start);
  try {
    const { sql, redis } = services;
    const site = await installSite(server, services);
    const backUp = async () => {
      const failures = [...(await site.nextSlot()), ...(await site.sweep())];
      if (failures.length > 0) throw new Error(failures.join('\n'));
    };
    await site.kubectl('annotate plans --all minutehand.dev/accept-size=2100-01-01T00:00:00Z');
    await sql(`create role clerk; create table orders (id int primary key, item text);
      alter table orders owner to clerk; insert into orders values (1, 'tea'), (2, 'milk')`);
    await redis('set', 'user:1', 'ada');
    await redis('-n', '3', 'rpush', 'queue', 'a', 'b');
    await backUp();
    await addPassphrase(site, services.secrets);
    await sql(`insert into orders values (3, 'rice')`);
    await redis('-n', '3', 'rpush', 'queue', 'c');
    await backUp();

    const [oldest] = await site.points();
    await site.kubectl('annotate plan orders minutehand.dev/verify-check=select(false)');
    await site.minutehand(`verify backup/${oldest.key.name}`);
    await site.sweep();

    const backups = (await site.list(BACKUP)).map(({ metadata, ...rest }) =>
      stringify({ ...rest, metadata: { ...metadata, managedFields: undefined } }, { lineWidth: 0 }),
    );
    await writeFile(join(directory, 'backups.yaml'), backups.join('---\n'));
    await writeFile(
      join(directory, 'get-backups.yaml'),
      stringify(await backupFacts(site), { lineWidth: 0 }),
    );
    await cp(services.bucket, join(directory, 'bucket'), { recursive: true });
    for (const name of ['postgres-s3.yaml', 'redis-s3.yaml', 'statefulsets.yaml'])
      await cp(join(root, 'examples/strategies', name), join(directory, 'strategies', name));
  } finally {
    await services.stop();
    await server.stop();
  }
}
