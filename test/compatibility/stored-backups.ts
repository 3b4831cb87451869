/** Moves the Backups of a ChartSite into a recording, and back into a site with today's chart. */
import { chmodSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import type { KubeObject } from '#core/object/object.ts';
import type { Instant } from '#core/time/instant.ts';
import { ChartSite, type Setup } from '#test/system/strategies/contract/site.ts';

export interface StoredBackups {
  /** Without the image, which is a path on the recording machine. */
  readonly setup: Setup;
  readonly now: Instant;
  /** The Backups and their BackupJobs. */
  readonly objects: KubeObject[];
  /** The files of the storage claim, in base64. */
  readonly files: Record<string, string>;
}

export function storedBackupsOf(site: ChartSite): StoredBackups {
  const entries = readdirSync(site.storage, { recursive: true, withFileTypes: true });
  const paths = entries.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name));
  const files = paths.map((path) => [relative(site.storage, path), readFileSync(path, 'base64')]);
  return {
    setup: { ...site.setup, image: undefined },
    now: site.now,
    objects: [...site.all('BackupJob'), ...site.all('Backup')],
    files: Object.fromEntries(files),
  };
}

/** @param changes replaces parts of the recorded setup */
export async function openStoredBackups(
  { setup, now, objects, files }: StoredBackups,
  storage: string,
  changes: Partial<Setup> = {},
): Promise<ChartSite> {
  for (const [name, data] of Object.entries(files)) {
    const path = join(storage, name);
    mkdirSync(dirname(path), { recursive: true });
    // The pods add further Backups as another user.
    chmodSync(dirname(path), 0o777);
    writeFileSync(path, data, 'base64');
  }
  const site = await ChartSite.open({ ...setup, ...changes }, storage);
  site.now = now;
  for (const object of objects) site.store.put(object);
  return site;
}
