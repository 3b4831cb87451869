import { expect, test } from 'vitest';
import { copyNamed } from '#app/backups/import/annotated.ts';
import {
  finishReplacements,
  replaceBackup,
  withReplacementsFinished,
} from '#app/backups/import/replace-backup.ts';
import { BackupCluster } from '#test/backups/driver/support/site.ts';

test.each([0, 1, 2, 3, 4])(
  'a replacement that is killed after %i writes keeps the Backup and its data',
  async (writes) => {
    const site = await new BackupCluster({ retention: 'latest=2' }).days(2);
    site.annotate(site.first('Backup'), { notes: 'kept' });
    const old = site.first('Backup');
    const summary = (all) =>
      Object.fromEntries(all.map(({ metadata }) => [metadata.name, metadata.annotations]));
    const [before, files] = [summary(site.all('Backup')), [...site.bucket]];
    let left = writes;
    const dying =
      (verb: string) =>
      (...args) =>
        left-- > 0 ? site.store[verb](...args) : Promise.reject(new Error('killed'));
    const store = { ...site.store, create: dying('create'), delete: dying('delete') };
    const result = await replaceBackup(store, old, copyNamed(old, old.metadata.name), site.now).catch(() => ({
      ok: false,
    }));
    expect(result.ok).toBe(writes === 4);
    await site.tick();
    expect(summary(withReplacementsFinished(site.all('Backup')))).toEqual(before);
    expect(await finishReplacements(site.store, site.all('Backup'))).toEqual([]);
    await site.settle();
    expect([summary(site.all('Backup')), [...site.bucket]]).toEqual([before, files]);
  },
);
