/** Uses the encrypted Backups that the releases stored in Azure Blob and on an SFTP server. */

import { afterAll, expect, test } from 'vitest';
import { containersOf } from '#test/backups/driver/support/storage-site.ts';
import { MISSING } from '#test/cluster/backups/services.ts';
import { withRepetitions } from '#test/support/test-length.ts';
import { describeWith, suiteResources } from '#test/system/strategies/pods.ts';
import { BACK_END_PROGRAMS } from '#test/system/strategies/storage-servers.ts';
import { type BackEndRecording, remoteOf, startBackEnds } from './back-ends.ts';
import { unpacked } from './interfaces.ts';
import { openStoredBackups } from './stored-backups.ts';
import { testedReleases } from './tested-releases.ts';

const IMAGES = {
  postgres: 'docker.io/library/postgres:15',
  redis: 'docker.io/library/redis:7.0',
  valkey: 'docker.io/valkey/valkey:8.1',
};

async function define(release: string): Promise<void> {
  const recordings: BackEndRecording[] = unpacked(`${release}/back-ends`);
  const resources = await suiteResources();
  const servers = await startBackEnds(resources);
  afterAll(servers.stop);

  test.each(withRepetitions(recordings.slice(-1), recordings.slice(0, -1)))(
    "its Backup of $className in $bucket is tested and restored in the server's version, and expires",
    async ({ className, bucket, backups }) => {
      const secrets = servers.secretsOf(className);
      const site = await openStoredBackups(backups, await resources.directory(), { secrets });
      const images = () => containersOf(site.last.job).map(({ image }) => image);
      await servers.rclone('copy', site.storage, remoteOf(bucket));
      await servers.write('changed');

      expect(await site.verify()).toMatchObject({ ok: true });
      expect(images()).toContain(IMAGES[className]);
      expect(await site.restoreNewest()).toMatchObject({ ok: true });
      expect(images()).toContain(IMAGES[className]);
      expect(await servers.read(className)).toBe('thé');

      const { name } = site.newest().key;
      const files = () => servers.rclone('lsf', `${remoteOf(bucket)}/shop`);
      expect(await files()).toContain(name);
      // A restored Backup stays for a week.
      site.now += 7 * 86_400;
      expect(await site.take()).toMatchObject({ ok: true });
      expect(await site.verify()).toMatchObject({ ok: true });
      site.annotate(site.first('Plan'), { retention: 'latest=1' });
      await site.work();
      expect(await files()).not.toContain(name);
    },
  );
}

for (const release of testedReleases('0.5.0'))
  describeWith(['helm', ...MISSING, ...BACK_END_PROGRAMS], `the back ends of ${release}`, () =>
    define(release),
  );
