/** Clusters in memory run the real storage containers on one volume. */
import { randomUUID } from 'node:crypto';
import { chmod, mkdir, readdir, rm, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import { keyOf } from '#core/object/key.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { backupJob } from '#test/backups/driver/support/given.ts';
import { containersOf, SHIPPED, StorageCluster } from '#test/backups/driver/support/storage-site.ts';
import { runContainers } from '#test/cluster/backups/container.ts';
import { describeWith, suiteResources } from './pods.ts';

const HOUR = 3600;

class Writer extends StorageCluster {
  readonly #volume: string;
  readonly #start = this.now;

  constructor(volume: string, clusterName: string, annotations = {}) {
    super(annotations, SHIPPED);
    this.#volume = volume;
    this.settings = { ...this.settings, clusterName };
    for (const object of [this.first('JobBackupStrategy'), this.first('Plan')]) {
      this.store.remove(keyOf(object));
      this.store.put({ ...object, metadata: { ...object.metadata, uid: randomUUID() } });
    }
  }

  protected override runPod(job) {
    const command = ['sh', '-ec', `echo rows >dump; touch -d @${this.now} dump`];
    const containers = containersOf(job).map((one) =>
      one.name === 'dump' ? { name: 'dump', image: '', command } : one,
    );
    const { metadata, spec } = job.spec.template;
    const pod = { ...spec, annotations: metadata.annotations, initContainers: [], containers };
    return runContainers(pod, {}, { backups: this.#volume });
  }

  /** Runs ticks at this hour, and returns the Plan's health. */
  async at(hour: number) {
    this.now = instant(this.#start + hour * HOUR);
    await this.work();
    return this.health();
  }

  backUpAt(hour: number) {
    const at = instant(this.#start + hour * HOUR);
    const metadata = {
      name: `nightly-${at}-manual`,
      uid: randomUUID(),
      creationTimestamp: formatInstant(at),
    };
    this.store.put(backupJob({}, { metadata }));
    return this.at(hour);
  }
}

const quiet = { reason: expect.stringMatching(/^(Succeeded|NoOutcome)$/), warnings: [] };

describeWith(['rclone', 'busybox'], 'what a pod reports about its directory', async () => {
  const { directory } = await suiteResources();

  test('a rebuilt cluster reports the earlier Backups after its first has expired, and no second writer', async () => {
    const volume = await directory();
    const [lost, rebuilt] = [
      new Writer(volume, 'prod'),
      new Writer(volume, 'prod', { retention: 'latest=1' }),
    ];
    for (const hour of [0, 1]) expect(await lost.backUpAt(hour)).toMatchObject(quiet);
    const files = await readdir(join(volume, 'shop'));
    const alarm = {
      state: 'failing',
      reason: 'EarlierBackups',
      message: expect.stringMatching(/2 earlier.*import backups -n shop/),
      warnings: [],
    };
    expect(await rebuilt.backUpAt(2)).toMatchObject(alarm);
    // A copy of the bucket gives old files new times.
    for (const file of files) await utimes(join(volume, 'shop', file), new Date(), new Date());
    expect(await rebuilt.backUpAt(3)).toMatchObject(alarm);
    expect(rebuilt.backups()).toHaveLength(1);
    for (const file of files) await rm(join(volume, 'shop', file));
    expect(await rebuilt.backUpAt(4)).toMatchObject(quiet);
  });

  test.each([
    [
      'files of the Plan nightly-2',
      ['nightly-2-29000000.0123abcd.pgdump', 'nightly-2-29000000.0123abcd.pgdump.json'],
      false,
    ],
    [
      'an unfinished upload',
      ['nightly-29000000.0123abcd.pgdump', 'nightly-29000000.0123abcd.pgdump.sha256'],
      false,
    ],
    ['an unfinished deletion', ['nightly-29000000.0123abcd.pgdump.json'], false],
    ['an artifact of 0.2.0', ['nightly-29000000.pgdump', 'nightly-29000000.pgdump.sha256'], true],
  ])('a first upload beside %s, %j, reports earlier Backups: %s', async (_, files, isReported) => {
    const volume = await directory();
    await mkdir(join(volume, 'shop'));
    await chmod(join(volume, 'shop'), 0o777);
    for (const file of files) await writeFile(join(volume, 'shop', file), 'x');
    expect(await new Writer(volume, 'prod').backUpAt(0)).toMatchObject(
      isReported ? { reason: 'EarlierBackups' } : quiet,
    );
  });

  test.each(['backUpAt', 'at'] as const)(
    'a second writer is reported within a day (%s), until two days after its last Backup',
    async (step) => {
      const volume = await directory();
      const [production, staging] = [new Writer(volume, 'prod'), new Writer(volume, 'stage')];
      await production.backUpAt(0);
      await staging.backUpAt(1);
      const { writer } = restorePointOf(staging.first('Backup'));
      const warnings = [expect.stringContaining(`${writer} (stage) also stores`)];
      expect(await production[step](step === 'at' ? 21 : 2)).toMatchObject({ warnings });
      expect(await production.backUpAt(22)).toMatchObject({ warnings });
      expect(await production.at(50)).toMatchObject(quiet);
    },
  );
});
