/** Reads the contents records that the releases wrote. */
import { expect, test } from 'vitest';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { describeWith } from '#test/system/strategies/pods.ts';
import { inDirectory, releasesSince, unpacked } from './interfaces.ts';
import type { ContentsRecording } from './record-contents.ts';
import { run } from './recordings.ts';
import { openStoredBackups } from './stored-backups.ts';

for (const release of releasesSince('0.4.0'))
  describeWith(['helm'], `the contents record of ${release}`, () => {
    const recordings: ContentsRecording[] = unpacked(`${release}/contents`);

    test.each(recordings)('for $situation, get backups prints every field', async ({ backups, contents }) => {
      const files = { 'backups.yaml': backups.objects.map((one) => JSON.stringify(one)).join('\n---\n') };
      const { stdout } = await inDirectory(files, (cwd) => run('get backups -f backups.yaml -o json', cwd));
      expect(JSON.parse(stdout).backups).toMatchObject([{ contents }]);
    });

    test.each(recordings)('for $situation, the Plan is $health.state', async ({ backups, health }) => {
      const site = await openStoredBackups(backups, await temporaryFolder({}));
      expect(await site.health()).toMatchObject(health);
    });
  });
