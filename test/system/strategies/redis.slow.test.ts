import { truncate } from 'node:fs/promises';
import { beforeAll, expect, test } from 'vitest';
import { until } from '#test/cluster/support/until.ts';
import { freePort } from '#test/support/free-port.ts';
import {
  HOST_REDIS,
  type ImageSpec,
  REDIS_7_ALPINE,
  REDIS_8,
  VALKEY,
  VALKEY_ALPINE,
} from './redis-images.ts';
import { definePersistence } from './redis-persistence.ts';
import {
  beforeComparison,
  DATA,
  describeOn,
  failure,
  HOST,
  library,
  loop,
  PASSED,
  PASSWORD,
  type Server,
  STRAY,
  SUCCESS,
  siteOf,
  user,
  warning,
  whileCopying,
  without,
} from './redis-site.ts';

for (const spec of [HOST_REDIS, REDIS_7_ALPINE, REDIS_8, VALKEY, VALKEY_ALPINE])
  describeOn([spec], `the Redis strategy on ${spec.name}`, () => define(spec));

async function define(spec: ImageSpec) {
  const site = await siteOf(spec);
  const { startRedis, backUp, restore, verify, expectRejection } = site;
  definePersistence(site);

  let source: Server;
  let dump: string;
  beforeAll(async () => {
    source = await startRedis(DATA);
    const result = await backUp(source);
    expect(result).toMatchObject({ exitCode: 0, message: '' });
    dump = result.file;
  });

  test.each<[string, string[], string[]?, object?]>([
    ['FLUSHALL, FLUSHDB and CONFIG disabled', without('FLUSHALL', 'FLUSHDB', 'CONFIG')],
    ['EVAL and FLUSHALL denied', user('-eval -flushall')],
    [
      'other encodings',
      [
        ...without('CONFIG'),
        ...'--hash-max-listpack-entries 0 --zset-max-listpack-entries 0 --set-max-intset-entries 5000'.split(
          ' ',
        ),
      ],
    ],
    ['all databases in use', [], Array.from({ length: 16 }, (_, at) => `select ${at}\nset a 1`)],
    ['a separate user for restores', user('-@write'), [], { REDIS_USER: 'test', REDISCLI_AUTH: 'test' }],
  ])('restores exactly into a server with %s', async (_, options, commands = [], secret = {}) => {
    const target = await startRedis([...STRAY, ...commands], options);
    const isKnownToSave = !['FLUSHALL', 'CONFIG'].every((name) => options.includes(name));
    expect(await restore(dump, target, secret)).toMatchObject(
      isKnownToSave ? SUCCESS : warning(/not on disk/),
    );
    expect(await target.state()).toBe(await source.state());
  });

  test('a restore into a server with full memory needs eraseFirst, and says that it was not atomic', async () => {
    const target = await startRedis([...STRAY, 'debug populate 200 big 100000', 'config set maxmemory 8mb']);
    const message = expect.stringMatching(/^note: .*not atomic.*MiB of memory/);
    await expectRejection(dump, target, /eraseFirst=true/);
    await expectRejection(dump, target, /eraseFirst=true/, {}, { eraseFirst: 'false' });
    expect(await restore(dump, target, {}, { eraseFirst: 'true' })).toMatchObject({ exitCode: 0, message });
    expect(await target.state()).toBe(await source.state());
  });

  test('the merge mode keeps other functions', async () => {
    const target = await startRedis(STRAY);
    expect(await restore(dump, target, { RESTORE_MODE: 'merge' })).toMatchObject({ exitCode: 0 });
    expect(await target.send('fcall saved 0', 'fcall stray 0')).toBe('(integer) 1\n(integer) 1');
  });

  test("a RestoreJob's mode wins over the Secret's", async () => {
    const target = await startRedis(STRAY);
    expect(await restore(dump, target, { RESTORE_MODE: 'merge' }, { restoreMode: 'exact' })).toMatchObject(
      SUCCESS,
    );
    expect(await target.state()).toBe(await source.state());
  });

  test('an empty Backup empties the target', async () => {
    const [empty, target] = [await startRedis([]), await startRedis(STRAY)];
    expect(await restore((await backUp(empty)).file, target)).toMatchObject({ exitCode: 0 });
    expect(await target.state()).toBe(await empty.state());
  });

  test.each<[string, string[], RegExp, object?]>([
    ['too few databases', ['--databases', '4'], /database 9/],
    ['no INFO', without('INFO'), /INFO/],
    ['no EVAL or SYNC', user('-eval -sync'), /could not be compared/],
    ['another password', [], /WRONGPASS/, { REDISCLI_AUTH: 'wrong' }],
    ['a misspelled mode', [], /mode 'exakt'/, { RESTORE_MODE: 'exakt' }],
  ])('rejects a target with %s', async (_, options, cause, secret = {}) => {
    await expectRejection(dump, await startRedis(STRAY, options), cause, secret);
  });

  test.each<[string, () => Promise<Server>, RegExp]>([
    ['no RESTORE', () => startRedis(STRAY, without('RESTORE')), /rejects RESTORE/],
    ['no FUNCTION RESTORE', () => startRedis(STRAY, user('-function|restore')), /FUNCTION RESTORE/],
    ['a read-only user', () => startRedis(STRAY, user('-@write')), /NOPERM/],
    [
      'cluster mode',
      async () => startRedis([], ['--cluster-enabled', 'yes', '--cluster-port', `${await freePort()}`]),
      /Cluster/,
    ],
    [
      'a primary',
      async () => {
        const replica = await startRedis(
          [`replicaof ${HOST} ${source.secret['REDIS_PORT']}`],
          ['--masterauth', PASSWORD],
        );
        await until(
          'the replica is in sync',
          async () => (await replica.send('role')).includes('"connected"') || undefined,
        );
        return replica;
      },
      /is a replica/,
    ],
  ])('a server with %s is backed up with a warning, and rejects the restore', async (_, make, cause) => {
    const server = await make();
    const { exitCode, message, file } = await backUp(server);
    expect([exitCode, message]).toEqual([0, expect.stringMatching(`^warning: .*${cause.source}`)]);
    await expectRejection(file, server, cause);
  });

  test('60,000 keys are restored only if they fit into maxmemory', async () => {
    const large = await startRedis(['debug populate 60000 key 400', 'config set maxmemory 16mb']);
    const { file, message } = await backUp(large);
    expect(message).toMatch(/^warning: .*maxmemory is 16 MiB/);
    const target = await startRedis(STRAY, ['--maxmemory', '16mb']);
    await expectRejection(file, target, /16 MiB.*noeviction/);
    await target.send('config set maxmemory-policy allkeys-lru');
    await expectRejection(file, target, /16 MiB.*allkeys-lru/);
    const needed = /about (\d+) MiB/.exec(`${(await restore(file, target))?.message}`)?.[1];
    await target.send(`config set maxmemory ${needed}mb`);
    // The old keys need room too.
    const more = /lacks (\d+) MiB/.exec((await restore(file, target)).message)?.[1] ?? 0;
    await target.send(`config set maxmemory ${Number(needed) + Number(more)}mb`);
    expect(await restore(file, target)).toMatchObject({ exitCode: 0 });
    expect(await target.state()).toBe(await large.state());
  });

  test("rejects a value above the target's proto-max-bulk-len", async () => {
    const { file } = await backUp(await startRedis([loop(40_000, "'SADD', 'big', redis.sha1hex(i)")]));
    await expectRejection(
      file,
      await startRedis(STRAY, ['--proto-max-bulk-len', '1mb']),
      /proto-max-bulk-len/,
    );
  });

  test.each<[string, string[], RegExp, string[]?]>([
    [
      'a concurrent change to each data type',
      [
        'select 15',
        'del key:1',
        'set key:2 x',
        'move key:3 14',
        'pexpireat expiring 4102444800124',
        'lset list1200 1100 x',
        'srem set1200 7',
        'sadd set1200 x',
        'hset hash1200 1 2 2 1',
        'zincrby zset1200 1e-9 1100',
        'xdel stream1200 1100',
        'xack stream3 workers 1',
      ],
      /^10 of 1515 keys/,
    ],
    [
      'a key deleted concurrently, without EVAL',
      ['del key:1', 'select 15', 'del key:1'],
      /^1 of 1515 keys/,
      user('-eval'),
    ],
    [
      'a key added concurrently, without SWAPDB',
      ['select 5', 'set new 1'],
      /1 keys that are not in.*put back/,
      user('-swapdb'),
    ],
    [
      'a key deleted concurrently, without MULTI or EVAL',
      ['del key:1'],
      /^1 of.*put back/,
      user('-multi -eval'),
    ],
    ['lost permissions', ['acl setuser default -scan'], /cannot be read/],
    ['rejected functions', ['acl setuser default -function'], /Swapping the keys in failed/],
  ])('a restore fails for %s, and leaves the previous data', async (_, commands, cause, options = []) => {
    const target = await startRedis(STRAY, options);
    await expectRejection(
      dump,
      target,
      cause,
      await beforeComparison(target, () => target.send(...commands)),
      { eraseFirst: 'true' },
    );
  });

  test('a rejected transaction, after a key with a long name was deleted, does not claim that nothing changed', async () => {
    const options = [...without('FLUSHALL', 'FLUSHDB'), ...user('-swapdb')];
    const target = await startRedis([`set "${'\\xff'.repeat(40_000)}" 1`], options);
    const REDIS_PORT = await whileCopying(target, () => target.send('acl setuser default -restore'));
    expect(await restore(dump, target, { REDIS_PORT })).toMatchObject(failure(/keys back failed/));
  });

  test('a merge of a function whose name is taken fails, and leaves the previous data', async () => {
    const target = await startRedis(['set old 1', library('saved').replace('name=saved', 'name=other')]);
    await expectRejection(dump, target, /did not take the functions/, { RESTORE_MODE: 'merge' });
  });

  test('a restore succeeds while keys are expiring', async () => {
    const server = await startRedis(['set kept 1', loop(5000, "'SET', i, i, 'PX', i * 4")]);
    const { file } = await backUp(server);
    expect(await restore(file, server)).toMatchObject({ exitCode: 0 });
    expect(await server.send('get kept')).toBe('"1"');
  });

  test('the backup of a replica that has lost its primary fails', async () => {
    const primary = await startRedis([]);
    const replica = await startRedis([`replicaof ${HOST} ${primary.secret['REDIS_PORT']}`]);
    expect(await backUp(replica)).toMatchObject(failure(/has lost its primary/));
  });

  test('a dump that cannot be loaded fails the restore and its test', async () => {
    const { file } = await backUp(source);
    await truncate(file, 5000);
    await expectRejection(file, await startRedis(STRAY), /cannot load the dump: \w/);
    expect(await verify(file)).toMatchObject(failure(/cannot load the dump/));
  });

  test.each(['', 'FCALL saved 0\nSELECT 9\nPFCOUNT visitors', 'EVAL "return #ARGV[1] == 2" 0 $$'])(
    'a restore test passes with the check %j',
    async (check) => {
      expect(await verify(dump, check)).toMatchObject(PASSED);
    },
  );

  test.each([
    'GET absent',
    'EXISTS absent\nPING',
    'GET ""',
    'KEYS absent*',
    'MGET key:1 absent',
    'GET list3',
    'GET "open',
    ' ',
  ])('a restore test fails with the check %j', async (check) => {
    expect(await verify(dump, check)).toMatchObject(failure(/check returned/));
  });
}
