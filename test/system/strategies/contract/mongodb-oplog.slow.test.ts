import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { recordedParameters } from '#backups/api/parameters.ts';
import { loadAdvice } from '#backups/storage/load-command.ts';
import { IS_LONG } from '#test/support/test-length.ts';
import { imagePath, PREFIX, startMongodb } from '#test/system/strategies/mongodb.ts';
import { describeWith, openResources, suiteResources } from '#test/system/strategies/pods.ts';
import { passes } from '#test/system/strategies/stored-dumps.ts';
import { ChartSite, statefulSet } from './site.ts';

const PASSED = { ok: true, message: '' };
const REPLAYED = { ok: true, message: expect.not.stringMatching(/oplog|skipped/) };
const ACCOUNTS = Array.from({ length: 200 }, (_, _id) => ({ _id, balance: 100 }));

const add = (_id: number, balance: number, update = 'accounts') => ({
  update,
  updates: [{ q: { _id }, u: { $inc: { balance } } }],
});
const insert = (name: string, ...documents: object[]) => ({ insert: name, documents });
const remove = (name: string, q: object) => ({ delete: name, deletes: [{ q, limit: 0 }] });
const total = (accounts) => accounts.reduce((sum, { balance }) => sum + balance, 0);

describeWith(
  ['helm', 'rclone', 'perl', ...(existsSync(PREFIX) ? [] : ['MongoDB'])],
  'a MongoDB replica set',
  async () => {
    const { directory } = await suiteResources();
    const path = await imagePath(await directory());
    const start = async (...flags: string[]) => startMongodb(await openResources(onTestFinished), ...flags);
    const setupFor = ({ port }, login = {}) => ({
      className: 'mongodb',
      application: statefulSet('1Gi', { image: 'mongo:8' }),
      parameters: 'password' in login ? { secret: 'db' } : {},
      secrets: { db: { host: 'localhost', port, ...login } },
      image: { path },
    });

    /** A set of one member with 200 accounts of 100 each. */
    async function startBank() {
      const server = await start('--replSet=rs0', '--setParameter=enableTestCommands=1');
      await server.initiate([{ _id: 0, host: server.host }]);
      const shop = (command: object) => server.command(command, 'shop');
      await shop(insert('accounts', ...ACCOUNTS));
      const site = await ChartSite.open(setupFor(server), await directory());
      /** The dump has read the first 101 documents of a collection when it asks for more. */
      async function takeDuring(writes: () => Promise<unknown>) {
        const gate = await server.pauseCursors();
        const backup = site.take();
        await gate.reached();
        await writes();
        await gate.resume();
        expect(await backup).toMatchObject(passes());
      }
      const transfer = (from: number, to: number) =>
        server.transaction([add(from, -50), 'shop'], [add(to, 50), 'shop']);
      return { server, shop, site, takeDuring, transfer };
    }

    test('with transfers throughout the dump, a restore and the printed command give the right total', async () => {
      const { server, shop, site, takeDuring, transfer } = await startBank();
      let [isBusy, count] = [true, 0];
      const writer = (async () => {
        for (; isBusy; count++) await transfer(count % 100, 199 - (count % 97));
      })();
      await takeDuring(async () => {
        const before = count;
        await expect.poll(() => count, { timeout: 60_000 }).toBeGreaterThan(before + 20);
      }).finally(() => (isBusy = false));
      await writer;
      const { contents, object } = site.newest();
      expect(contents).toMatchObject({ databases: ['shop'], oplog: true });
      expect((await site.health()).state).toBe('healthy');
      expect(await site.verify()).toEqual(PASSED);
      await shop(remove('accounts', {}));
      expect(await site.restoreNewest()).toMatchObject(REPLAYED);
      expect(total(await server.documents('shop', 'accounts'))).toBe(20_000);

      const spare = await start();
      async function totalAfter({ command }) {
        await execa('sh', ['-c', command], { env: { PATH: path, MONGODB_URI: `mongodb://${spare.host}` } });
        return total(await spare.documents('shop', 'accounts'));
      }
      const parameters = recordedParameters(object);
      expect(await totalAfter(loadAdvice(site.artifactPath(), '', parameters, contents))).toBe(20_000);
      // The documents alone have the second half of some transfers.
      expect(await totalAfter(loadAdvice(site.artifactPath(), '', parameters))).toBeGreaterThan(20_000);
    });

    if (!IS_LONG) return;

    test('a migration and a queue during the dump restore to their end, over later data', async () => {
      const { server, shop, site, takeDuring } = await startBank();
      const odd = 'to/ken*s "a" <b> \\n 100%';
      const index = (key: object, name: string, unique = false) => [{ key, name, unique }];
      const reading = (second: number) => ({
        _id: second,
        at: new Date(1_800_000_000_000 + second * 1000),
      });
      await shop(insert(odd, ...ACCOUNTS.map(({ _id }) => ({ _id, user: _id }))));
      await shop({ createIndexes: odd, indexes: index({ user: 1 }, 'one_each', true) });
      await shop({ createIndexes: 'accounts', indexes: index({ balance: 1 }, 'by_balance') });
      await shop({ create: 'top', viewOn: 'log', pipeline: [] });
      await shop({ create: 'log', capped: true, size: 4096, max: 2 });
      await shop({ create: 'readings', timeseries: { timeField: 'at' } });
      await shop(insert('readings', reading(1)));
      await shop(insert('old', { _id: 1 }));
      await server.insert(1, 'scratch');
      await server.command({ create: 'all', viewOn: 'none', pipeline: [] }, 'reports');
      await takeDuring(async () => {
        await shop(remove(odd, { user: { $lt: 2 } }));
        await shop(insert(odd, { _id: 0, user: 1 }, { _id: 300, user: 0 }));
        // The dump never sees this document.
        await shop(add(150, 1));
        await shop(remove('accounts', { _id: 150 }));
        await shop({ collMod: 'top', viewOn: 'accounts', pipeline: [{ $match: { _id: 7 } }] });
        await shop({ dropIndexes: 'accounts', index: 'by_balance' });
        await shop({ createIndexes: 'accounts', indexes: index({ owner: 1 }, 'by_owner') });
        await shop({ drop: 'old' });
        await server.transaction([insert('new', { _id: 1 }), 'shop'], [insert('items', { _id: 1 }), 'wiki']);
        await shop({ create: 'recent', viewOn: 'new', pipeline: [] });
        await shop({ create: 'events', timeseries: { timeField: 'at' } });
        for (const second of [2, 3, 4])
          for (const name of ['readings', 'events', 'log']) await shop(insert(name, reading(second)));
        await server.command({ dropDatabase: 1 }, 'scratch');
      });
      const names = ['accounts', odd, 'log', 'readings', 'events', 'new', 'recent', 'top'];
      const state = async () => ({
        documents: await Promise.all(names.map((name) => server.documents('shop', name))),
        wiki: await server.ids('wiki'),
        indexes: ((await shop({ listIndexes: 'accounts' })) + (await shop({ listIndexes: odd }))).match(
          /one_each|by_\w+/g,
        ),
      });
      const expected = await state();
      expect(site.newest().contents).toMatchObject({ databases: ['reports', 'shop', 'wiki'], oplog: true });
      expect(await site.verify()).toEqual(PASSED);

      for (const name of ['new', 'events', 'readings']) await shop(insert(name, reading(9)));
      await server.insert(2, 'wiki');
      await server.insert(2, 'scratch');
      expect(await site.restoreNewest({ database: 'wiki' })).toMatchObject(REPLAYED);
      expect(await server.ids('wiki')).toEqual([1]);
      expect(await site.restoreNewest()).toMatchObject(REPLAYED);
      expect(await state()).toEqual(expected);
      expect(await server.ids('scratch')).toEqual([2]);

      await server.command({ dropDatabase: 1 }, 'shop');
      expect(await site.restoreNewest()).toMatchObject(REPLAYED);
      expect(await state()).toEqual(expected);
      expect(await server.documents('shop', 'old')).toEqual([]);

      expect(await site.take()).toMatchObject(passes());
      expect(site.newest().contents.databases).toEqual(['reports', 'scratch', 'shop', 'wiki']);
    });

    test("a replay leaves other databases, users and Percona's collections alone, also within a transaction", async () => {
      const { server, site, takeDuring } = await startBank();
      const run = server.command;
      await run(insert('accounts', { _id: 0, balance: 0 }), 'shop2');
      await run({ createUser: 'gone', pwd: 'x', roles: [] });
      await run({ create: 'pbmLock' });
      await takeDuring(async () => {
        await server.transaction([add(0, -50), 'shop'], [add(0, 50), 'shop2']);
        await run({ createUser: 'intern', pwd: 'x', roles: [] });
        await run({ dropUser: 'gone' });
        await run(insert('pbmLock', { _id: 1 }));
        await run(insert('items', { _id: 1 }));
      });
      await run(add(0, 7), 'shop2');
      await run({ dropUser: 'intern' });
      await run({ createUser: 'gone', pwd: 'y', roles: [] });
      await run(remove('pbmLock', {}));
      await run(remove('items', {}));
      const others = async () => [
        await server.documents('admin', 'system.users'),
        await server.documents('admin', 'pbmLock'),
      ];
      const before = await others();
      const totals = async () => [
        total(await server.documents('shop', 'accounts')),
        total(await server.documents('shop2', 'accounts')),
        await server.ids('admin'),
      ];
      expect(await site.restoreNewest({ database: 'shop' })).toMatchObject(REPLAYED);
      expect(await totals()).toEqual([19_950, 57, undefined]);
      expect(await site.restoreNewest()).toMatchObject(REPLAYED);
      expect(await totals()).toEqual([19_950, 50, [1]]);
      expect(await others()).toEqual(before);
    });

    test('a login that may write replays the oplog, and one with only the role restore loads the dump with a warning', async () => {
      const { shop, site, takeDuring, transfer } = await startBank();
      await takeDuring(async () => {
        await transfer(0, 199);
        await shop(insert('new', { _id: 1 }, { _id: 2 }));
        await shop(remove('new', { _id: 2 }));
        await shop({ create: 'recent', viewOn: 'new', pipeline: [] });
        await shop({ create: 'events', timeseries: { timeField: 'at' } });
        await shop(insert('events', { at: new Date(0) }));
      });

      const key = join(await directory(), 'key');
      await writeFile(key, 'sharedkey', { mode: 0o600 });
      const target = await start('--replSet=rs0', `--keyFile=${key}`);
      await target.initiate([{ _id: 0, host: target.host }]);
      await target.createRoot('root', 'x');
      // Only the first user can be made without a login.
      const agent = await start();
      await agent.command({
        createUser: 'agent',
        pwd: 'x',
        roles: ['backup', 'restore', 'clusterMonitor'],
      });
      const roles = ['backup', 'restore', 'clusterMonitor', 'readWriteAnyDatabase', 'dbAdminAnyDatabase'];
      await agent.command({ createUser: 'writer', pwd: 'x', roles });
      await target.copyUsersFrom(agent.host);

      await site.use(setupFor(target, { username: 'agent', password: 'x' }));
      expect(await site.restoreNewest()).toMatchObject(passes('The replay failed: the login may not'));
      expect(total(await target.documents('shop', 'accounts'))).toBe(20_050);
      for (const username of ['writer', 'root']) {
        await site.use(setupFor(target, { username, password: 'x' }));
        expect(await site.restoreNewest()).toMatchObject(REPLAYED);
        expect(total(await target.documents('shop', 'accounts'))).toBe(20_000);
        expect(await target.documents('shop', 'recent')).toEqual([{ _id: 1 }]);
      }

      // Without writes during the dump, there is nothing to replay.
      await site.use(setupFor(target, { username: 'agent', password: 'x' }));
      expect(await site.take()).toMatchObject(passes());
      expect(site.newest().contents.oplog).toBe(true);
      expect(await site.restoreNewest()).toMatchObject(REPLAYED);

      await target.tool('mongoimport', 'shop', '{"_id":1}', 'added');
      expect(await site.restoreNewest()).toMatchObject(
        passes('newer than the Backup, and stay: shop.added.'),
      );
      await site.use(setupFor(target, { username: 'writer', password: 'x' }));
      expect(await site.restoreNewest()).toMatchObject(REPLAYED);
      expect(await target.documents('shop', 'added')).toEqual([]);
    });

    test('a former member that runs alone gets a plain dump without a warning', async () => {
      const server = await start();
      const members = [{ _id: 0, host: server.host }];
      await server.command(insert('system.replset', { _id: 'rs0', version: 1, members }), 'local');
      await server.insert(1);
      const site = await ChartSite.open(setupFor(server), await directory());
      expect(await site.take()).toMatchObject(passes());
      expect(site.newest().contents).not.toHaveProperty('oplog');
      expect((await site.health()).state).toBe('healthy');
    });

    test('after a rename during the dump, the Backup is a plain dump and says so, and the next one has its oplog', async () => {
      const { server, shop, site, takeDuring } = await startBank();
      await server.insert(1);
      await takeDuring(() => server.command({ renameCollection: 'shop.items', to: 'shop.products' }));
      expect(site.newest().contents).not.toHaveProperty('oplog');
      expect(site.newest().contents.uncertain).toEqual([
        expect.stringMatching(/no single moment.*while renames occur/),
      ]);
      expect(await site.health()).toMatchObject({ reason: 'BackupWarning' });

      await shop({ drop: 'products' });
      expect(await site.restoreNewest()).toMatchObject(REPLAYED);
      expect(await server.documents('shop', 'products')).toEqual([{ _id: 1 }]);

      await server.command({ renameCollection: 'shop.products', to: 'shop.items' });
      expect(await site.take()).toMatchObject(passes());
      expect(site.newest().contents.oplog).toBe(true);
      expect((await site.health()).state).toBe('healthy');
    });
  },
);
