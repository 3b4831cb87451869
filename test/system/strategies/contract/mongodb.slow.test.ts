import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { until } from '#test/cluster/support/until.ts';
import { freePort } from '#test/support/free-port.ts';
import { describeWith, suiteResources } from '#test/system/strategies/pods.ts';
import { fails, passes } from '#test/system/strategies/stored-dumps.ts';
import { ChartSite, statefulSet } from './site.ts';

const PREFIX = join(process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'), 'minutehand/tools/mongodb');

const int32 = (value) => Buffer.from(Int32Array.of(value).buffer).toString('latin1');

/** Encodes strings and lists of strings. */
function bson(document: object): string {
  const fields = Object.entries(document)
    .map(([key, value]) =>
      Array.isArray(value)
        ? `\x04${key}\0${bson(value)}`
        : `\x02${key}\0${int32(value.length + 1)}${value}\0`,
    )
    .join('');
  return `${int32(fields.length + 5)}${fields}\0`;
}

/** Sends createUser as an OP_MSG, because the packages have no shell. */
async function createRoot(port: string, pwd: string) {
  const body = bson({ createUser: 'root', pwd, roles: ['root'], $db: 'admin' });
  const socket = connect(Number(port), '127.0.0.1');
  socket.write(`${[body.length + 21, 1, 0, 2013, 0].map(int32).join('')}\0${body}`, 'latin1');
  await once(socket, 'data');
  socket.destroy();
}

describeWith(
  ['helm', 'rclone', ...(existsSync(PREFIX) ? [] : ['MongoDB'])],
  "the manual's MongoDB class",
  async () => {
    const { directory, start } = await suiteResources();

    test("backs up with the workload's Secret, passes its test and restores a collection", async () => {
      // The pod's user may be unable to enter the directory of the originals.
      const [copy, port] = [join(await directory(), 'image'), `${await freePort()}`];
      await execa('cp', ['-alT', PREFIX, copy]).catch(() => execa('cp', ['-aT', PREFIX, copy]));
      await start(`${copy}/bin/mongod`, [
        '--dbpath',
        await directory(),
        '--bind_ip=127.0.0.1',
        `--port=${port}`,
        '--nounixsocket',
      ]);
      const tool = async (name, db, collection, document = {}) =>
        (
          await execa(`${copy}/bin/${name}`, [`--host=127.0.0.1:${port}`, '-d', db, '-c', collection], {
            input: JSON.stringify(document),
          })
        ).stdout;
      await until('MongoDB starts', () =>
        tool('mongoimport', 'shop', 'items', { _id: 1 }).catch(() => undefined),
      );
      await createRoot(port, 'sesame');
      const [, values] = /```yaml\n(.*?)```/s.exec(await readFile('docs/backups/other-databases.md', 'utf8'));
      const secretKeyRef = { name: 'login', key: 'root' };
      const login = { host: '127.0.0.1', port, root: 'sesame' };
      const setup = {
        className: 'mongodb',
        values: parse(values).backups,
        application: statefulSet('1Gi', {
          env: [{ name: 'MONGO_INITDB_ROOT_PASSWORD', valueFrom: { secretKeyRef } }],
        }),
        secrets: { login },
        image: { path: `${copy}/bin:/usr/bin:/bin` },
      };
      const site = await ChartSite.open(setup, await directory());
      expect(await site.take()).toMatchObject(passes());
      expect(await site.verify()).toEqual({ ok: true, message: '' });
      await tool('mongoimport', 'shop', 'items', { _id: 2 });
      expect(await site.restoreNewest()).toMatchObject(passes());
      expect(await tool('mongoexport', 'shop', 'items')).toBe('{"_id":1}');
      login.root = 'wrong';
      expect(await site.take()).toMatchObject(fails('Authentication failed'));
    });
  },
);
