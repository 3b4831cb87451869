/** Uses the Backups that the releases took of PostgreSQL 17, and reads the results of their restores. */
import { describe, expect, test } from 'vitest';
import { recordedRestores } from '#backups/restore/past-restores.ts';
import { formatInstant } from '#core/time/instant.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';
import { succeeds } from '#test/system/strategies/contract/contract.ts';
import { Database } from '#test/system/strategies/contract/postgres.ts';
import { describeWith, suiteResources } from '#test/system/strategies/pods.ts';
import { useServer } from '#test/system/strategies/postgres-backup.ts';
import { findPostgres } from '#test/system/strategies/postgres-server.ts';
import { releasesSince, unpacked, valueFacts } from './interfaces.ts';
import { type AccountsRecording, ENCRYPTION } from './record-accounts.ts';
import type { RestoresRecording } from './record-restores.ts';
import { openStoredBackups } from './stored-backups.ts';
import { testedReleases } from './tested-releases.ts';

const PROGRAMS = ['helm', 'rclone', 'busybox', ...(findPostgres(17) ? [] : ['PostgreSQL 17'])];

describeWith(PROGRAMS, 'PostgreSQL', async () => {
  const { directory } = await suiteResources();
  const server = useServer(17);

  describe.each(releasesSince('0.6.0'))('the restores of %s', (release) => {
    const { backups, restoreJobs }: RestoresRecording = unpacked(`${release}/restores`);

    test('its Backup with zstd passes its test, restores, and keeps the time of the earlier restore', async () => {
      const db = await Database.on(server, 'the administrator', '');
      const site = await openStoredBackups(backups, await directory(), db.setup);
      expect(site.newest().contents.compression).toBe('zstd');
      succeeds(await site.verify('SELECT count(*) = 2 FROM sales.line'));
      succeeds(await site.restoreNewest());
      expect(await db.sql('SELECT mood, photo FROM sales.line ORDER BY id')).toBe('é|\\x00ff\n|\\x');
      const times = recordedRestores(site.newest().object).map(({ startedAt }) => formatInstant(startedAt));
      expect(times).toEqual([restoreJobs.restored.status.startedAt, expect.any(String)]);
    });

    test.each(Object.entries(restoreJobs))(
      'explain gives its RestoreJob the outcome %s',
      async (outcome, job) => {
        const argv = ['explain', `restorejob/${job.metadata.name}`];
        const { json } = await runOnObjects(argv, [...backups.objects, job], {
          now: formatInstant(backups.now),
        });
        expect(valueFacts(json)).toContainEqual(expect.stringMatching(` = ${outcome}$`));
      },
    );
  });

  test.each(testedReleases('0.12.0'))(
    'an encrypted Backup of %s brings back a role with its password',
    async (release) => {
      const { postgres }: AccountsRecording = unpacked(`${release}/accounts`);
      const { setup } = await Database.on(server, 'the administrator', '');
      await server.sql('DROP ROLE IF EXISTS wiki');
      const secrets = { ...setup.secrets, ...ENCRYPTION };
      const site = await openStoredBackups(postgres, await directory(), { ...setup, secrets });
      succeeds(await site.restoreNewest());
      expect(await server.sql('TABLE pages', 'app', 'wiki')).toBe('home');
    },
  );
});
