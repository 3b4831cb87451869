import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { recordedParameters } from '#backups/api/parameters.ts';
import { loadAdvice } from '#backups/storage/load-command.ts';
import { PREFIX, startMongodb } from '#test/system/strategies/mongodb.ts';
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
    // The pod's user may be unable to enter the directory of the originals.
    const copy = join(await directory(), 'image');
    await execa('cp', ['-alT', PREFIX, copy]).catch(() => execa('cp', ['-aT', PREFIX, copy]));
    const path = `${copy}/bin:/usr/bin:/bin`;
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
      expect(await site.restoreNewest({ database: 'wikki' })).toMatchObject({
        ok: false,
        outcome: 'unchanged',
      });
      expect(await site.restoreNewest({ database: 'wiki' })).toMatchObject(passes());
      expect([await server.ids(), await server.ids('wiki')]).toEqual([[1, 2], [1]]);
      expect(await site.restoreNewest()).toMatchObject({
        ok: true,
        message: expect.stringContaining('skipped 1 '),
      });
      expect(await server.ids()).toEqual([1]);

      await server.command({ dropDatabase: 1 }, 'shop');
      const { command } = loadAdvice(site.artifactPath(), '', recordedParameters(site.newest().object));
      await execa('sh', ['-c', command], { env: { PATH: path, MONGODB_URI: `mongodb://${server.host}` } });
      expect(await server.ids()).toEqual([1]);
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
        ...fails('from Secret login'),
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
