/** Uses the releases' Backups of MongoDB, their undo Backups, and the restore tests in their run history. */
import { existsSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { nameOf } from '#test/backups/driver/support/site.ts';
import { watchSite } from '#test/backups/driver/support/watch-site.ts';
import { PREFIX, startMongodb } from '#test/system/strategies/mongodb.ts';
import { describeWith, suiteResources } from '#test/system/strategies/pods.ts';
import { jsonFacts, releasesSince, unpacked } from './interfaces.ts';
import { completeRestore, type MongodbRecording, mongodbSetup } from './record-mongodb.ts';
import { BALANCES } from './record-oplog.ts';
import { openStoredBackups } from './stored-backups.ts';

const PROGRAMS = ['helm', 'rclone', ...(existsSync(PREFIX) ? [] : ['MongoDB'])];

describeWith(PROGRAMS, 'MongoDB', async () => {
  const resources = await suiteResources();
  const server = await startMongodb(resources);
  const setup = await mongodbSetup(server.port, await resources.directory());

  describe.each(releasesSince('0.7.0'))('the Plan of %s', (release) => {
    const { backups, history, restore, restoreTests }: MongodbRecording = unpacked(`${release}/mongodb`);
    const open = async () => openStoredBackups(backups, await resources.directory(), setup);

    test('its undo Backup is restored by name, and its ordinary Backup for the Plan', async () => {
      const site = await open();
      const { run } = watchSite(site);
      await completeRestore(site, run, `backup/${restore.restores[0].undo.backup} --without-undo`);
      expect(await server.ids()).toEqual([1, 2]);
      const result = await completeRestore(site, run, 'plan/nightly --backup-first');
      expect(await server.ids(), JSON.stringify(result)).toEqual([1]);
      expect(jsonFacts(result)).toEqual(expect.arrayContaining(jsonFacts(restore)));
    });

    test('its Backup passes a test, which the history adds to the recorded ones', async () => {
      const site = await open();
      for (const object of history) site.store.put(object);
      const { run, tick } = watchSite(site);
      await run('verify plan/nightly -n shop');
      await site.work();
      await tick();
      const current = JSON.parse(await run('explain plan/nightly -n shop -o json')).history.restoreTests;
      expect(current).toMatchObject([...restoreTests, { backup: nameOf(site.backups()[0]) }]);
      expect(current.map(({ result }) => result)).toEqual(['Failed', 'Passed', 'Passed']);
    });
  });
});

describeWith([...PROGRAMS, 'perl'], 'a replica set', async () => {
  const resources = await suiteResources();
  const server = await startMongodb(resources, '--replSet=rs0');
  await server.initiate([{ _id: 0, host: server.host }]);
  const setup = await mongodbSetup(server.port, await resources.directory());

  test.each(releasesSince('0.11.0'))(
    'its dump by %s passes a test, and its restore replays the oplog',
    async (release) => {
      await server.command({ dropDatabase: 1 }, 'shop');
      const site = await openStoredBackups(unpacked(`${release}/oplog`), await resources.directory(), setup);
      expect(await site.verify()).toMatchObject({ ok: true });
      expect(await site.restoreNewest()).toMatchObject({ ok: true });
      expect((await server.documents('shop', 'accounts')).map(({ balance }) => balance)).toEqual(BALANCES);
    },
  );
});
