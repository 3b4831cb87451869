import { mkdir, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { failure, library, loop, type Site, SUCCESS, user, warning, without } from './redis-site.ts';

const AOF = ['--save', '', '--appendonly', 'yes'];
/** Starts a child process that needs five seconds for the previous data. */
const slowly = (command: string) => [
  'debug populate 50',
  'config set rdb-key-save-delay 100000',
  command,
  'config set rdb-key-save-delay 0',
];

/** Tests that a restore is on disk when it succeeds without a warning. */
export function definePersistence({ startRedis, backUp, restore }: Site) {
  let dump: string;
  let state: string;
  beforeAll(async () => {
    const source = await startRedis([loop(50, "'SET', i, i"), library('saved')]);
    [dump, state] = [(await backUp(source)).file, await source.state()];
  });

  test.each<[string, string[], string[]?]>([
    ['snapshots', [], ['set old 1', 'save']],
    ['snapshots enabled and CONFIG disabled', without('CONFIG')],
    ['an older snapshot in progress', without('FLUSHALL'), slowly('bgsave')],
    ['snapshots and a rewrite in progress', [], slowly('bgrewriteaof')],
    ['an append-only file', AOF],
    ['an append-only file and no CONFIG or BGSAVE', [...AOF, ...without('CONFIG', 'BGSAVE')]],
    [
      'fsync suspended during an AOF rewrite',
      [...AOF, '--no-appendfsync-on-rewrite', 'yes'],
      slowly('bgrewriteaof'),
    ],
  ])('a restore into a server with %s survives kill -9', async (_, options, commands = []) => {
    const target = await startRedis(commands, options);
    expect(await restore(dump, target)).toMatchObject(SUCCESS);
    await target.killAndRestart();
    expect(await target.state()).toBe(state);
  });

  // The kernel keeps unsynchronized writes after kill -9, so this looks for the rewrite.
  test('with appendfsync no, a restore rewrites the file and creates no snapshot', async () => {
    const target = await startRedis([], [...AOF, '--appendfsync', 'no']);
    expect(await restore(dump, target)).toMatchObject(SUCCESS);
    expect(await target.send('info persistence')).toMatch(/aof_rewrite_in_progress:0.*aof_rewrites:1/s);
    expect(await readdir(target.data)).toEqual(['appendonlydir']);
  });

  test.each<[string, string[], RegExp]>([
    ['persistence turned off', ['--save', ''], /not on disk, because .* turned off/],
    [
      'persistence turned off and no CONFIG',
      ['--save', '', ...without('CONFIG')],
      /not on disk.*cannot tell/,
    ],
  ])('a restore into a server with %s warns and creates no snapshot', async (_, options, text) => {
    const target = await startRedis([], options);
    expect(await restore(dump, target)).toMatchObject(warning(text));
    expect([await target.state(), await readdir(target.data)]).toEqual([state, []]);
  });

  test.each<[string, string[], RegExp]>([
    ['BGSAVE denied', user('-bgsave'), /not on disk: NOPERM/],
    ['BGSAVE renamed', without('BGSAVE'), /not on disk: ERR unknown command/],
    [
      'no fsync or BGREWRITEAOF',
      [...AOF, '--appendfsync', 'no', ...user('-bgrewriteaof')],
      /may not be on disk.*NOPERM/,
    ],
  ])('a restore into a server with %s warns', async (_, options, text) => {
    const target = await startRedis([], options);
    expect(await restore(dump, target)).toMatchObject(warning(text));
    expect(await target.state()).toBe(state);
  });

  test('a failing snapshot gives a warning, and the next restore changes nothing', async () => {
    const target = await startRedis([], without('FLUSHALL'));
    await mkdir(join(target.data, 'dump.rdb'));
    expect(await restore(dump, target)).toMatchObject(warning(/not on disk: BGSAVE failed/));
    expect(await restore(dump, target)).toMatchObject(failure(/MISCONF.*was not changed/));
    expect(await target.state()).toBe(state);
  });

  test('a restore fails if the server is killed during the snapshot', async () => {
    const target = await startRedis(['config set rdb-key-save-delay 100000']);
    const result = restore(dump, target);
    await target.shows('rdb_bgsave_in_progress:1');
    await target.killAndRestart();
    expect(await result).toMatchObject(failure(/before it had saved the keys.*was changed/));
  });
}
