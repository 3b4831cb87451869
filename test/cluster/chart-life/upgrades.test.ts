import { expect } from 'vitest';
import { BACKUPS, CLASSES, CRDS, CURRENT, FIRST, NONE, released, SECOND, testWithHelm } from './release.ts';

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
  'turning backups on in a release of 0.4.0 stops with the command that adds the two CRDs',
  async (release) => {
    await release.deploy(released('0.4.0'), NONE);
    await release.upgrade(NONE);
    expect(await release.upgradeAsTold(FIRST)).toMatch(
      /^kubectl apply .*_backupclasses.*_jobbackupstrategies/,
    );
  },
);

testWithHelm(
  "an upgrade that removes a class of 0.4.0's first revision stops, and the class goes",
  async (release, major) => {
    await release.deploy(released('0.4.0'), FIRST);
    const command = await release.upgradeAsTold(SECOND);
    expect(command).toMatch(
      major === 4 ? /^kubectl delete backupclass\/sqlite$/ : /backupclass\/postgres-17/,
    );
    expect(JSON.stringify(await release.list(CLASSES))).not.toContain('helm.sh/hook');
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

for (const [version, count] of [
  ['0.4.0', 17],
  ['0.3.0', 0],
] as const)
  testWithHelm(
    `a rollback to the first revision of ${version} leaves ${count} classes and strategies, and an upgrade follows`,
    async (release) => {
      await release.deploy(released(version), FIRST);
      await release.upgradeAsTold(FIRST);
      await release.helm('rollback', ['1']);
      expect(Object.keys(await release.uids())).toHaveLength(count);
      await release.upgradeAsTold(FIRST);
    },
  );

testWithHelm(
  'an upgrade from a later revision of 0.4.0 can be rolled back, and keeps a class mongodb from outside the chart',
  async (release) => {
    for (const values of [FIRST, FIRST]) await release.deploy(released('0.4.0'), values);
    const stored = await release.storeBackup();
    const before = await release.live();
    await release.upgrade(SECOND);
    await release.helm('rollback', ['2']);
    expect(await release.live()).toEqual(before);
    expect(await release.list(BACKUPS)).toEqual([stored]);

    const spec = { strategies: before.mysql.strategies };
    const own = { apiVersion: stored.apiVersion, kind: 'BackupClass', metadata: { name: 'mongodb' }, spec };
    await release.kubectl('create -f -', own);
    await release.deploy(CURRENT, SECOND);
    expect((await release.live()).mongodb).toEqual(spec);
  },
);
