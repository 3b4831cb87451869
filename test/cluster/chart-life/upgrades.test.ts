import { expect } from 'vitest';
import { BACKUPS, CRDS, CURRENT, FIRST, NONE, SECOND, testWithHelm } from './release.ts';

const REJECTED_CRON_JOB = 'resources: { limits: { memory: 1Mi } }';

testWithHelm(
  'without backups only two CRDs are installed, and turning backups on needs no command',
  async (release) => {
    await release.upgrade(NONE);
    const plurals = (await release.list(CRDS)).map(({ spec }) => spec.names.plural);
    expect(plurals).toEqual(['backupclasses', 'jobbackupstrategies']);
    await release.upgrade(SECOND);
    expect(await release.helm('get hooks')).toBe('');
    const live = await release.live();
    expect(live.mysql.strategies[0].parameters).toMatchObject({ bucket: 'second', encryptionSecret: 'key' });
    expect(JSON.stringify(live['redis-s3'])).toContain('mirror.example/rclone');
    expect(live).not.toHaveProperty('sqlite');
  },
);

testWithHelm(
  'after a failed upgrade has changed the bucket, an upgrade with the earlier values restores it',
  async (release, major) => {
    await release.upgrade(FIRST);
    const failing = `backups: { bucket: typo }\n${REJECTED_CRON_JOB}`;
    await expect(release.deploy(CURRENT, failing)).rejects.toThrow('memory');
    expect((await release.live()).mysql.strategies[0].parameters.bucket).toBe('typo');
    const command = await release.upgradeAsTold(FIRST);
    expect(command).toEqual(
      major === 3 ? expect.stringMatching(/^kubectl delete .*backupclass\/mysql/) : undefined,
    );
  },
);

testWithHelm('an upgrade from a chart before 0.5.0 stops, and keeps the Backup', async (release) => {
  await release.upgrade(FIRST);
  const stored = await release.storeBackup();
  await release.kubectl(
    'label configmap minutehand -n minutehand --overwrite app.kubernetes.io/version=0.4.0',
  );
  await expect(release.deploy(CURRENT, FIRST)).rejects.toThrow('upgrade it to 0.10.0 first');
  expect(await release.list(BACKUPS)).toEqual([stored]);
});
