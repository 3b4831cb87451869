/** Compares a new Backup of SQLite with the tallies and floors of the releases. */
import { expect, test } from 'vitest';
import { succeeds } from '#test/system/strategies/contract/contract.ts';
import { describeWith, suiteResources } from '#test/system/strategies/pods.ts';
import { unpacked } from './interfaces.ts';
import { prepareQueues } from './record-tallies.ts';
import { openStoredBackups } from './stored-backups.ts';
import { testedReleases } from './tested-releases.ts';

for (const release of testedReleases('0.11.0'))
  describeWith(['helm', 'rclone', 'busybox', 'sqlite3'], `the tallies of ${release}`, async () => {
    const { directory } = await suiteResources();

    test.each([
      ['the queues have drained again', { queued: 0, purged: 100_000 }, 'healthy'],
      ['they have drained, and the file was vacuumed', { queued: 0 }, 'healthy'],
      ['the other tables are empty too', { queued: 0, lasting: 0, purged: 100_000 }, 'failing'],
    ])('if %s, the Plan is $2', async (_, rows, state) => {
      const { setup, fill } = await prepareQueues(directory);
      const site = await openStoredBackups(unpacked(`${release}/tallies`), await directory(), setup);
      await fill(rows);
      succeeds(await site.take());
      expect(await site.health()).toMatchObject({ state });
    });
  });
