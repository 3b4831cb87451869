import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { stringify } from 'yaml';
import { BACKUP } from '#backups/api/resources.ts';
import { backupFacts } from './backups.ts';
import { chartClasses, DESK, PLANS, plan, startClassSite } from './class-site.ts';

/** Takes and tests a Backup of each Plan in site.yaml, with the checkout's own program, CRDs and chart. */
export async function recordBackups(root: string, directory: string): Promise<void> {
  await using stack = new AsyncDisposableStack();
  const { site, services, mariadb, add, reset, write } = await startClassSite(stack, root);
  const backUp = async (names: string[]) => {
    await add(names.map((name) => plan(name)));
    const failures = [...(await site.nextSlot()), ...(await site.sweep())];
    if (failures.length > 0) throw new Error(failures.join('\n'));
    await site.kubectl('annotate plans --all minutehand.dev/suspend=true');
  };
  await reset(await chartClasses(root));
  await mariadb.sql(DESK);
  await backUp(['desk']);
  await mariadb.sql('DROP DATABASE desk');
  await write('thé');
  await backUp(PLANS);

  const backups = (await site.list(BACKUP)).map(({ metadata, ...rest }) =>
    stringify({ ...rest, metadata: { ...metadata, managedFields: undefined } }, { lineWidth: 0 }),
  );
  await writeFile(join(directory, 'backups.yaml'), backups.join('---\n'));
  await writeFile(join(directory, 'get-backups.yaml'), stringify(await backupFacts(site), { lineWidth: 0 }));
  await execa`tar -czf ${join(directory, 'bucket.tar.gz')} -C ${services.bucket} shop`;
}
