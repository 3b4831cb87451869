/** Uses the archives that the releases took with the class `files`, and their records. */
import { expect, test } from 'vitest';
import { succeeds } from '#test/system/strategies/contract/contract.ts';
import { prepareFiles } from '#test/system/strategies/contract/files.ts';
import { describeWith, suiteResources } from '#test/system/strategies/pods.ts';
import { unpacked } from './interfaces.ts';
import { comparableTree, type FilesRecording } from './record-files.ts';
import { openStoredBackups } from './stored-backups.ts';
import { testedReleases } from './tested-releases.ts';

for (const release of testedReleases('0.12.0'))
  describeWith(['helm', 'rclone', 'busybox', 'sqlite3'], `the files of ${release}`, async () => {
    const { backups, tree }: FilesRecording = unpacked(`${release}/files`);
    const { directory } = await suiteResources();

    test('its archive passes a test and restores exactly, and its record shows a later loss of files', async () => {
      const { claim, setup, sh } = await prepareFiles(
        await directory(),
        'mkdir cache; echo new | tee cache/page later',
      );
      const site = await openStoredBackups(backups, await directory(), { ...setup, values: {} });
      succeeds(await site.verify('test -s secret.key'));

      succeeds(await site.restoreNewest());
      expect(comparableTree(claim)).toEqual(tree);
      // Only the Backup has the exclusion.
      expect(await sh("cat cache/page; sqlite3 app.db 'SELECT * FROM notes'")).toBe('new\nfirst');

      await sh('touch app.db');
      // The Plan has no passphrase, and goes on.
      succeeds(await site.take());
      expect(await site.health()).toMatchObject({
        reason: 'BackupUnencrypted',
        message: expect.stringContaining('stored unencrypted'),
      });

      await sh('rm app.db');
      succeeds(await site.take());
      expect(await site.health()).toMatchObject({ state: 'failing', reason: 'DataLoss' });
    });
  });
