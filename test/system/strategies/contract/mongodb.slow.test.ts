import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { recordedParameters } from '#backups/api/parameters.ts';
import { loadAdvice } from '#backups/storage/load-command.ts';
import { imagePath, PREFIX, startMongodb } from '#test/system/strategies/mongodb.ts';
import { describeWith, openResources, suiteResources } from '#test/system/strategies/pods.ts';
import { fails, passes } from '#test/system/strategies/stored-dumps.ts';
import { ChartSite, statefulSet } from './site.ts';

const PASSWORD = 'se$ame @:/%"x';
const PASSED = { ok: true, message: '' };

describeWith(
  ['helm', 'rclone', ...(existsSync(PREFIX) ? [] : ['MongoDB'])],
  'the class mongodb',
  async () => {
    const { directory } = await suiteResources();
    const path = await imagePath(await directory());
    const start = async (...flags: string[]) => startMongodb(await openResources(onTestFinished), ...flags);
    const open = async (port: string, application, login = {}, values = {}) => {
      const secrets = { db: { host: 'localhost', port }, login };
      return ChartSite.open(
        { className: 'mongodb', application, secrets, values, image: { path } },
        await directory(),
      );
    };

    test('a set of one member without a login backs up, passes its test, and restores one database or all', async () => {
      const server = await start('--replSet=rs0');
      await server.initiate([{ _id: 0, host: server.host }]);
      const site = await open(server.port, statefulSet('1Gi', { image: 'mongo:8' }));
      expect(await site.take()).toMatchObject(fails('has no database'));
      await server.insert(1);
      await server.insert(1, 'wiki');
      await server.command({ collMod: 'items', validator: { _id: { $gt: 1 } } }, 'shop');
      await server.command({ create: 'recent', viewOn: 'items', pipeline: [] }, 'shop');
      await server.command({ create: 'readings', timeseries: { timeField: 'at' } }, 'metrics');
      await server.command({ insert: 'system.js', documents: [{ _id: 'total', value: 1 }] }, 'shop');
      expect(await site.take()).toMatchObject(passes());
      expect(site.newest().contents.databases).toEqual(['metrics', 'shop', 'wiki']);
      expect(await site.verify()).toEqual(PASSED);

      await server.insert(2);
      await server.insert(2, 'wiki');
      await server.insert(2, 'other');
      await server.command({ create: 'added' }, 'shop');
      await server.command({ create: 'addedView', viewOn: 'items', pipeline: [] }, 'shop');
      await server.command({ create: 'addedSeries', timeseries: { timeField: 'at' } }, 'shop');
      await server.command({ insert: 'system.js', documents: [{ _id: 'added', value: 1 }] }, 'shop');
      const shop = async () =>
        (await server.command({ listCollections: 1, nameOnly: true }, 'shop')) +
        (await server.command({ find: 'system.js' }, 'shop'));
      expect(await site.restoreNewest({ database: 'wikki' })).toMatchObject({
        ok: false,
        outcome: 'unchanged',
      });
      expect(await site.restoreNewest({ database: 'wiki' })).toMatchObject(passes());
      expect([await server.ids(), await server.ids('wiki')]).toEqual([[1, 2], [1]]);
      expect(await shop()).toContain('added');
      expect(await site.restoreNewest()).toMatchObject({
        ok: true,
        message: expect.not.stringMatching(/skipped|newer/),
      });
      expect([await server.ids(), await server.ids('other')]).toEqual([[1], [2]]);
      expect((await shop()).match(/added|total|recent/g)).toEqual(['recent', 'total']);

      await server.command({ dropDatabase: 1 }, 'shop');
      const { command } = loadAdvice(site.artifactPath(), '', recordedParameters(site.newest().object));
      await execa('sh', ['-c', command], { env: { PATH: path, MONGODB_URI: `mongodb://${server.host}` } });
      expect(await server.ids()).toEqual([1]);
    });

    test('a unique value that a writer moves during the dump restores with every index, a warning and no alert', async () => {
      // The name is no valid file name, and needs escapes in JSON and in a pattern.
      const name = 'to/ken*s "a" <b> \\n 100%';
      const server = await start('--setParameter=enableTestCommands=1');
      const run = (command: object) => server.command(command, 'shop');
      await server.insert(1);
      await run({ createIndexes: 'items', indexes: [{ key: { price: 1 }, name: 'by_price' }] });
      await run({ create: 'readings', timeseries: { timeField: 'at' } });
      await run({ insert: 'system.js', documents: [{ _id: 'total', value: 1 }] });
      const indexes = [
        { key: { user: 1 }, name: 'one_each', unique: true },
        { key: { at: 1 }, name: 'by_time' },
      ];
      await run({ createIndexes: name, indexes });
      await run({ insert: name, documents: Array.from({ length: 200 }, (_, user) => ({ user })) });
      const site = await open(server.port, statefulSet('1Gi', { image: 'mongo:8' }));

      // The dump has read the first 101 documents when it asks for more.
      const gate = await server.pauseCursors();
      const backup = site.take();
      await gate.reached();
      await run({ delete: name, deletes: [{ q: { user: { $lt: 2 } }, limit: 0 }] });
      await run({ insert: name, documents: [{ user: 0 }, { user: 1 }] });
      await gate.resume();
      expect(await backup).toMatchObject(passes());

      expect(await site.verify()).toMatchObject(passes(`existed: 2 in shop.${name}. A skipped`));
      await server.insert(2);
      expect(await site.restoreNewest()).toMatchObject(passes(`2 in shop.${name}`));
      expect(await server.ids()).toEqual([1]);
      expect(await run({ count: name })).toContain('n\0\xc8\0\0\0');
      const restored = (await run({ listIndexes: name })) + (await run({ listIndexes: 'items' }));
      expect(restored.match(/one_each|by_\w+/g).sort()).toEqual(['by_price', 'by_time', 'one_each']);
      expect((await site.health()).state).toBe('healthy');
    });

    test('a collection that is renamed during the dump is recorded as uncertain, and an empty one is not', async () => {
      const server = await start('--setParameter=enableTestCommands=1');
      const documents = Array.from({ length: 200 }, (_, _id) => ({ _id }));
      // mongodump reads four collections at a time, and starts with the largest.
      for (const name of 'abcd') await server.command({ insert: name, documents }, 'shop');
      await server.insert(1);
      await server.command({ create: 'unused' }, 'shop');
      const site = await open(server.port, statefulSet('1Gi', { image: 'mongo:8' }));
      const gate = await server.pauseCursors();
      const backup = site.take();
      await gate.reached();
      await server.command({ renameCollection: 'shop.items', to: 'shop.products' });
      await gate.resume();
      expect(await backup).toMatchObject(passes());
      expect(site.newest().contents.uncertain).toEqual([
        expect.stringContaining(': shop.items to shop.products.'),
      ]);

      expect(await site.take()).toMatchObject(passes());
      expect(site.newest().contents).toEqual({
        databases: ['shop'],
        tallies: [expect.stringMatching(/^shop=/)],
      });
    });

    test("a restore brings back an application's collection in admin, keeps Percona's, and warns about users", async () => {
      const server = await start();
      await server.insert(1, 'admin');
      await server.command({ create: 'pbmLock' });
      const site = await open(server.port, statefulSet('1Gi', { image: 'mongo:8' }));
      expect(await site.take()).toMatchObject(passes());
      expect(site.newest().contents.databases).toEqual(['admin']);
      await server.command({ drop: 'items' });
      await server.command({ create: 'added' });
      await server.command({ insert: 'pbmLock', documents: [{ _id: 'running' }] });
      expect(await site.restoreNewest()).toMatchObject(passes('creates no users'));
      expect(await server.ids('admin')).toEqual([1]);
      expect(await server.command({ find: 'pbmLock' })).toContain('running');
      expect(await server.command({ listCollections: 1, nameOnly: true })).not.toContain('added');
    });

    test("with the official image's login, the Backups of a user's own class and of the chart's both restore", async () => {
      const server = await start('--auth');
      await server.createRoot('boss', PASSWORD);
      await server.insert(1);
      const env = [
        { name: 'MONGO_INITDB_ROOT_USERNAME', value: 'boss' },
        { name: 'MONGO_INITDB_ROOT_PASSWORD', valueFrom: { secretKeyRef: { name: 'login', key: 'root' } } },
      ];
      const login = { root: PASSWORD };
      const { backups } = parse(await readFile('test/fixtures/mongodb/own-class.yaml', 'utf8'));
      const site = await open(server.port, statefulSet('1Gi', { image: 'mongo:8', env }), login, backups);
      expect(await site.take()).toMatchObject(passes());
      expect(recordedParameters(site.newest().object)).not.toHaveProperty('format');

      await site.use({ ...site.setup, values: {} });
      await server.insert(2);
      expect(await site.restoreNewest()).toMatchObject(passes());
      expect(await site.take()).toMatchObject(passes());
      await server.insert(3);
      expect(await site.restoreNewest()).toMatchObject(passes());
      expect(await server.ids()).toEqual([1]);

      login.root = 'wrong';
      expect(await site.restoreNewest()).toMatchObject({
        ...fails('roles backup, restore and clusterMonitor. The login is from Secret login'),
        outcome: 'unchanged',
      });
      login.root = '';
      expect(await site.restoreNewest()).toMatchObject({
        ...fails('requires authentication'),
        outcome: 'unchanged',
      });
    });

    test("Bitnami's replica set, reached through a secondary, backs up, passes its test and restores", async () => {
      const key = join(await directory(), 'key');
      await writeFile(key, 'sharedkey', { mode: 0o600 });
      const primary = await start('--replSet=rs0', `--keyFile=${key}`);
      const secondary = await start('--replSet=rs0', `--keyFile=${key}`);
      await primary.initiate([
        { _id: 0, host: primary.host },
        { _id: 1, host: secondary.host, priority: 0 },
      ]);
      await primary.createRoot('root', PASSWORD);
      await primary.insert(1);
      await primary.awaitLoginOn(secondary.host);
      const application = statefulSet('1Gi', {
        image: 'bitnami/mongodb:8.0.13-debian-12-r0',
        env: [
          { name: 'MONGODB_ROOT_USER', value: 'root' },
          { name: 'MONGODB_ROOT_PASSWORD_FILE', value: '/opt/bitnami/mongodb/secrets/mongodb-root-password' },
        ],
        volumeMounts: [{ name: 'secrets', mountPath: '/opt/bitnami/mongodb/secrets' }],
      });
      application.spec.template.spec.volumes = [{ name: 'secrets', secret: { secretName: 'login' } }];
      const site = await open(secondary.port, application, { 'mongodb-root-password': PASSWORD });
      expect(await site.take()).toMatchObject(passes());
      expect(await site.verify()).toEqual(PASSED);
      await primary.insert(2);
      expect(await site.restoreNewest()).toMatchObject(passes());
      expect(await primary.ids()).toEqual([1]);
    });
  },
);
