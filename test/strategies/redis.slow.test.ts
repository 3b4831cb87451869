import { once } from 'node:events';
import { truncate } from 'node:fs/promises';
import { type AddressInfo, connect, createServer } from 'node:net';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { runContainers } from '#test/cluster/backups/container.ts';
import { until } from '#test/cluster/support/until.ts';
import { freePort } from '#test/support/free-port.ts';
import { describeWith, podOf, suiteResources } from './pods.ts';

const HOST = '127.0.0.1';
const PASSWORD = 'open $esame';
const failure = (message: RegExp) => ({ exitCode: 1, message: expect.stringMatching(message) });
const without = (...commands: string[]) => commands.flatMap((name) => ['--rename-command', name, '']);
const user = (rules: string) => `--user default on >pass ~* &* +@all ${rules}`.split(' ');
const library = (name: string) =>
  `function load "#!lua name=${name}\\nredis.register_function('${name}', function() return 1 end)"`;
const loop = (count: number, call: string) => `eval "for i = 1, ${count} do redis.call(${call}) end" 0`;

const DATA = [
  'debug populate 1500',
  'set "" ""',
  'set "binary \\x00\\r\\n\\xff" "\\x00\\r\\n\\xfe"',
  'set expiring 1 pxat 4102444800123',
  ...[3, 1200].flatMap((size) => [
    loop(size, `'RPUSH', 'list${size}', i`),
    loop(size, `'SADD', 'set${size}', i`),
    loop(size, `'HSET', 'hash${size}', i, i`),
    loop(size, `'ZADD', 'zset${size}', i / 10, i`),
    loop(size, `'XADD', 'stream${size}', i, 'field', i`),
  ]),
  'zadd scores inf a -inf b 1e100 c',
  'xgroup create stream3 workers 0',
  'xreadgroup group workers one count 2 streams stream3 >',
  library('saved'),
  'select 9',
  'pfadd visitors a b',
];
const STRAY = [
  'set "stray \\"\\x00\\n\\xff" 1',
  'set list3 1',
  library('stray'),
  'select 1',
  'debug populate 50',
];

describeWith(['redis-server', 'redis-cli'], 'the Redis strategy', async () => {
  const { directory, start } = await suiteResources();

  async function startRedis(commands: string[], options: string[] = []) {
    const port = await freePort();
    const restricted = options.includes('--user');
    await start('redis-server', [
      ...`--bind ${HOST} --port ${port} --enable-debug-command yes --repl-diskless-sync-delay 0 --user test on >test ~* +@all`.split(
        ' ',
      ),
      ...(restricted ? [] : ['--requirepass', PASSWORD]),
      ...['--save', '', ...options],
    ]);
    const client = `-h ${HOST} -p ${port} --no-raw --user test --pass test`.split(' ');
    // redis-cli adds the duration to a slow reply.
    const send = async (...lines: string[]) =>
      (await execa('redis-cli', client, { input: lines.join('\n') })).stdout.replace(/\n\([\d.]+s\)/g, '');
    await until('Redis answers', async () => (await send('ping').catch(() => '')) === 'PONG' || undefined);
    expect(await send(...commands)).not.toMatch(/\(error\)|Invalid/);
    return {
      send,
      secret: { REDIS_HOST: HOST, REDIS_PORT: `${port}`, REDISCLI_AUTH: restricted ? 'pass' : PASSWORD },
      /** Redis's own digest of all keys and values, and what it leaves out. The scripts do not use it. */
      state: () =>
        send('debug digest', 'pexpiretime expiring', 'xpending stream3 workers', 'function list withcode'),
    };
  }
  type Server = Awaited<ReturnType<typeof startRedis>>;

  async function run(template: string, file: string, server?: Server, restoreSecret = {}, Check = '') {
    const names = { Name: 'cache', Namespace: 'shop', UID: '', Record: '' };
    const pod = podOf(
      'redis-s3',
      template,
      {
        Parameters: { bucket: 'unused', restoreMode: 'exact' },
        Release: names,
        BackupJob: names,
        Backup: names,
        Verify: { Check },
      },
      { upload: `cp dump ${file}`, download: `cp ${file} dump` },
    );
    const results = await runContainers(
      pod,
      server ? { 'cache-backup': server.secret, 'cache-restore': restoreSecret } : {},
    );
    return results.find(({ name }) => !name.endsWith('load'));
  }
  async function backUp(server: Server) {
    const file = join(await directory(), 'dump');
    return { file, ...(await run('template', file, server)) };
  }
  const restore = (file: string, server: Server, secret = {}) => run('restoreTemplate', file, server, secret);

  /** Returns a Secret for a proxy that runs `action` after the keys were copied and before they are compared. */
  async function beforeComparison(server: Server, action: () => Promise<unknown>) {
    let copied = false;
    let acted: Promise<unknown> | undefined;
    const proxy = createServer(async (client) => {
      if (copied) acted ??= action();
      await acted;
      const upstream = connect(Number(server.secret.REDIS_PORT), HOST);
      for (const socket of [client, upstream]) socket.on('error', () => client.destroy());
      client.on('data', (data) => {
        copied ||= data.includes('REPLACE');
      });
      client.pipe(upstream).pipe(client);
    });
    await once(proxy.listen(0, HOST), 'listening');
    onTestFinished(() => void proxy.close());
    return { REDIS_PORT: `${(proxy.address() as AddressInfo).port}` };
  }

  let source: Server;
  let dump: string;
  beforeAll(async () => {
    source = await startRedis(DATA);
    const result = await backUp(source);
    expect(result).toMatchObject({ exitCode: 0, message: '' });
    dump = result.file;
  });

  test.each<[string, string[], string[]?, object?]>([
    ['default settings', []],
    ['no FLUSHALL, FLUSHDB or CONFIG', without('FLUSHALL', 'FLUSHDB', 'CONFIG')],
    ['no EVAL or FLUSHALL', user('-eval -flushall')],
    [
      'other encodings',
      [
        ...without('CONFIG'),
        ...'--hash-max-listpack-entries 0 --zset-max-listpack-entries 0 --set-max-intset-entries 5000'.split(
          ' ',
        ),
      ],
    ],
    ['full memory', [], ['debug populate 200 big 100000', 'config set maxmemory 8mb']],
    ['a separate user for restores', user('-@write'), [], { REDIS_USER: 'test', REDISCLI_AUTH: 'test' }],
  ])('restores exactly into a server with %s', async (_, options, commands = [], secret = {}) => {
    const target = await startRedis([...STRAY, ...commands], options);
    expect(await restore(dump, target, secret)).toMatchObject({ exitCode: 0, message: '' });
    expect(await target.state()).toBe(await source.state());
  });

  test('the merge mode keeps other functions', async () => {
    const target = await startRedis(STRAY);
    expect(await restore(dump, target, { RESTORE_MODE: 'merge' })).toMatchObject({ exitCode: 0 });
    expect(await target.send('fcall saved 0', 'fcall stray 0')).toBe('(integer) 1\n(integer) 1');
  });

  test('an empty Backup empties the target', async () => {
    const [empty, target] = [await startRedis([]), await startRedis(STRAY)];
    expect(await restore((await backUp(empty)).file, target)).toMatchObject({ exitCode: 0 });
    expect(await target.state()).toBe(await empty.state());
  });

  async function expectRejection(file: string, target: Server, cause: RegExp, secret = {}) {
    const before = await target.state();
    const result = await restore(file, target, secret);
    expect(result).toMatchObject(failure(cause));
    expect(result?.message).toContain('The target was not changed.');
    expect(await target.state()).toBe(before);
  }

  test.each<[string, string[], RegExp, object?]>([
    ['too few databases', ['--databases', '4'], /database 9/],
    ['no EVAL or SYNC', user('-eval -sync'), /could not be compared/],
    ['another password', [], /WRONGPASS/, { REDISCLI_AUTH: 'wrong' }],
    ['a misspelled mode', [], /mode 'exakt'/, { RESTORE_MODE: 'exakt' }],
  ])('rejects a target with %s', async (_, options, cause, secret = {}) => {
    await expectRejection(dump, await startRedis(STRAY, options), cause, secret);
  });

  test.each<[string, () => Promise<Server>, RegExp]>([
    ['no RESTORE', () => startRedis(STRAY, without('RESTORE')), /rejects RESTORE/],
    ['no INFO', () => startRedis(STRAY, without('INFO')), /INFO/],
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
          [`replicaof ${HOST} ${source.secret.REDIS_PORT}`],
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
  ])('a server with %s gets a warning from the backup, and no restore', async (_, make, cause) => {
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
    expect(await restore(file, target)).toMatchObject({ exitCode: 0 });
    expect(await target.state()).toBe(await large.state());
  });

  test('rejects a value that the target would not receive', async () => {
    const { file } = await backUp(await startRedis([loop(40_000, "'SADD', 'big', redis.sha1hex(i)")]));
    await expectRejection(
      file,
      await startRedis(STRAY, ['--proto-max-bulk-len', '1mb']),
      /proto-max-bulk-len/,
    );
  });

  test.each<[string, string[], RegExp, string[]?]>([
    [
      'a change of each type',
      [
        'del key:1',
        'set key:2 x',
        'move key:3 1',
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
    ['a lost key without EVAL', ['del key:1'], /^1 of 1515 keys/, user('-eval')],
    ['a new key', ['select 5', 'set new 1'], /1 keys that are not in the Backup/],
    ['lost permissions', ['acl setuser default -scan'], /cannot be read/],
    ['rejected functions', ['acl setuser default -function'], /functions failed/],
  ])('reports %s, and that the target was changed', async (_, commands, cause, options = []) => {
    const target = await startRedis([], options);
    const result = await restore(
      dump,
      target,
      await beforeComparison(target, () => target.send(...commands)),
    );
    expect(result).toMatchObject(failure(cause));
    expect(result?.message).toContain('The target was changed');
  });

  test('keys may expire at any point of a restore', async () => {
    const server = await startRedis(['set kept 1', loop(5000, "'SET', i, i, 'PX', i * 4")]);
    const { file } = await backUp(server);
    expect(await restore(file, server)).toMatchObject({ exitCode: 0 });
    expect(await server.send('get kept')).toBe('"1"');
  });

  test('hash fields keep their expiry, and may expire during a restore', async ({ skip }) => {
    skip((await source.send('hpttl a fields 1 a')).includes('unknown command'), 'needs Redis 7.4');
    const server = await startRedis([
      'hset kept a 1 b 2',
      'hpexpireat kept 4102444800123 fields 1 a',
      ...["'one'", 'i'].flatMap((key) => [
        loop(3000, `'HSET', ${key}, i, i`),
        loop(3000, `'HPEXPIRE', ${key}, i * 4, 'FIELDS', 1, i`),
      ]),
    ]);
    const { file } = await backUp(server);
    expect(await restore(file, server)).toMatchObject({ exitCode: 0 });
    expect(await server.send('hpexpiretime kept fields 1 a')).toContain('4102444800123');
    const secret = await beforeComparison(server, () => server.send('hpexpire kept 9999999 fields 1 a'));
    expect(await restore(file, server, secret)).toMatchObject(failure(/^1 of/));
  });

  test('a backup reports a wrong password', async () => {
    const secret = { ...source.secret, REDISCLI_AUTH: 'wrong' };
    expect(await backUp({ ...source, secret })).toMatchObject(failure(/WRONGPASS/));
  });

  test('a dump that cannot be loaded fails the restore and its test', async () => {
    const { file } = await backUp(source);
    await truncate(file, 5000);
    await expectRejection(file, await startRedis(STRAY), /cannot load the dump: \w/);
    expect(await run('verifyTemplate', file)).toMatchObject(failure(/cannot load the dump/));
  });

  test.each(['', 'FCALL saved 0\nSELECT 9\nPFCOUNT visitors', 'EVAL "return #ARGV[1] == 2" 0 $$'])(
    'a restore test passes with the check %j',
    async (check) => {
      expect(await run('verifyTemplate', dump, undefined, {}, check)).toMatchObject({
        exitCode: 0,
        message: expect.stringMatching(/^{"restoreSeconds":\d+}$/),
      });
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
    expect(await run('verifyTemplate', dump, undefined, {}, check)).toMatchObject(failure(/check returned/));
  });
});
