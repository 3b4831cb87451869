import { expect, test } from 'vitest';
import { freePort } from '#test/support/free-port.ts';
import { HOST_REDIS, REDIS_7_ALPINE, REDIS_8, VALKEY, VALKEY_ALPINE } from './redis-images.ts';
import {
  beforeComparison,
  DATA,
  describeOn,
  failure,
  loop,
  PASSED,
  STRAY,
  SUCCESS,
  siteOf,
  user,
  warning,
  whileCopying,
  without,
} from './redis-site.ts';

const FIELD_EXPIRY = ['hset session user 1 other 2', 'hpexpireat session 4102444800123 fields 1 user'];
/** Text that means something to a shell, redis-cli, the protocol, Lua or a command's parser. */
const SPECIAL = [
  '$(exit 1) `exit 1` $PATH * %s %n \\c \\x41',
  '"\' ]] --pipe -x',
  '\r\nSET injected 1\r\n*3\r\n$3\r\nSET\r\n$8\r\ninjected\r\n$1\r\n1\r\n',
  '\nwarning: text\n(error) ERR\n\0',
  '#!lua name=x',
  ...['quit', 'FIELDS', 'REPLACE', 'MATCH', '0', ' '],
].map((text) => `"${Buffer.from(text).toString('hex').replace(/../g, '\\x$&')}"`);
const SPECIAL_DATA = [
  ...SPECIAL.flatMap((text) => [
    ...['select 0', `set ${text} ${text}`, `rpush list ${text}`, `sadd set ${text}`, `zadd zset 1 ${text}`],
    ...['select 1', `hset ${text} ${text} ${text}`],
    ...['select 2', `xadd ${text} 1 ${text} ${text}`, `xgroup create ${text} ${text} 0`],
  ]),
  // Quoted, this name is longer than a line of the protocol.
  `set "${'\\xff'.repeat(40_000)}" 1`,
];

for (const spec of [REDIS_7_ALPINE, VALKEY, HOST_REDIS, REDIS_8, VALKEY_ALPINE])
  describeOn([spec], spec.name, async () => {
    const { startRedis, backUp, restore, verify } = await siteOf(spec);

    // The contract covers the other images.
    if (spec.shell === 'busybox')
      test('all types back up without a warning, pass a restore test, restore exactly and survive kill -9', async () => {
        const [source, target] = [await startRedis(DATA), await startRedis(STRAY)];
        const backup = await backUp(source);
        expect(backup).toMatchObject(SUCCESS);
        expect(await verify(backup.file, 'FCALL saved 0')).toMatchObject(PASSED);
        expect(await restore(backup.file, target)).toMatchObject(SUCCESS);
        await target.killAndRestart();
        expect(await target.state()).toBe(await source.state());
      });

    test('names and values with special characters are erased and restored as they are', async () => {
      const server = await startRedis(SPECIAL_DATA, [
        '--appendonly',
        'yes',
        ...without('FLUSHALL', 'FLUSHDB'),
      ]);
      const [{ file }, state] = [await backUp(server), await server.state()];
      await server.send('select 3', ...SPECIAL_DATA.filter((line) => line.startsWith('set')));
      expect(await restore(file, server)).toMatchObject(SUCCESS);
      await server.killAndRestart();
      expect(await server.state()).toBe(state);
    });

    test('a backup names a wrong password, a denied SYNC and a closed port', async () => {
      const { secret } = await startRedis([], user('-sync'));
      expect(await backUp({ secret: { ...secret, REDISCLI_AUTH: 'wrong' } })).toMatchObject(
        failure(/WRONGPASS/),
      );
      expect(await backUp({ secret })).toMatchObject(failure(/NOPERM/));
      expect(await backUp({ secret: { ...secret, REDIS_PORT: `${await freePort()}` } })).toMatchObject(
        failure(/refused/),
      );
    });

    // Each of the three shells runs these, because they differ in what a trap's commands return.
    if ([HOST_REDIS, REDIS_7_ALPINE, VALKEY].includes(spec))
      test.each([
        ['puts the previous keys back', 'ping', /put back\. The target was not changed/, true],
        ['says so if it cannot put them back', 'acl setuser default -info', /back failed\. .*either/, false],
      ])('a restore in place that gets SIGTERM %s', async (_, command, message, isUnchanged) => {
        const [source, target] = [await startRedis(DATA), await startRedis(STRAY, user('-swapdb'))];
        const [{ file }, before] = [await backUp(source), await target.state()];
        const eviction = new AbortController();
        const REDIS_PORT = await whileCopying(target, async () => {
          await target.send(command);
          eviction.abort('SIGTERM');
        });
        expect(await restore(file, target, { REDIS_PORT }, {}, eviction.signal)).toMatchObject({
          exitCode: 143,
          message: expect.stringMatching(message),
        });
        expect(await target.state()).toBe(isUnchanged ? before : await source.state());
      });

    if (spec === HOST_REDIS) return;

    test('hash fields keep their expiry, and may expire during a restore', async () => {
      const server = await startRedis([
        ...FIELD_EXPIRY,
        ...["'one'", 'i'].flatMap((key) => [
          loop(3000, `'HSET', ${key}, i, i`),
          loop(3000, `'HPEXPIRE', ${key}, i * 4, 'FIELDS', 1, i`),
        ]),
      ]);
      const backup = await backUp(server);
      expect(backup).toMatchObject(SUCCESS);
      expect(await restore(backup.file, server)).toMatchObject({ exitCode: 0 });
      expect(await server.send('hpexpiretime session fields 2 user other')).toBe(
        '1) (integer) 4102444800123\n2) (integer) -1',
      );
      const secret = await beforeComparison(server, () =>
        server.send('select 15', 'hpexpire session 9999999 fields 1 user'),
      );
      expect(await restore(backup.file, server, secret)).toMatchObject(failure(/^1 of/));
    });

    if (spec.tool !== VALKEY.tool) return;

    test.each<[string, string[], string[], object?]>([
      ['no EVAL', FIELD_EXPIRY, user('-eval')],
      [
        'a named user and SYNC from disk',
        FIELD_EXPIRY,
        ['--repl-diskless-sync', 'no'],
        { REDIS_USER: 'test', REDISCLI_AUTH: 'test' },
      ],
      ['no REPLCONF and no field expiry', ['set a 1'], user('-replconf')],
    ])('a server with %s backs up and restores exactly', async (_, commands, options, login = {}) => {
      const server = await startRedis(commands, options);
      const state = await server.state();
      const backup = await backUp({ secret: { ...server.secret, ...login } });
      expect(backup).toMatchObject(SUCCESS);
      await server.send('flushall');
      expect(await restore(backup.file, server)).toMatchObject(SUCCESS);
      expect(await server.state()).toBe(state);
    });
  });

describeOn([REDIS_8], 'modules', async () => {
  const { startRedis, backUp, restore, verify, expectRejection, entryPoint } = await siteOf(REDIS_8);
  const plain = await siteOf({ ...REDIS_8, hasModules: false });
  const SERIES = [
    'select 2',
    'ts.create raw',
    'ts.create hourly',
    'ts.createrule raw hourly aggregation avg 60000',
  ];

  test('vector sets and time series with rules back up, pass a restore test and restore', async () => {
    const [source, target] = [
      await startRedis(['vadd points values 2 1 0 east', ...SERIES]),
      await startRedis(STRAY),
    ];
    const backup = await backUp(source);
    expect(backup).toMatchObject(SUCCESS);
    expect(await verify(backup.file, 'VCARD points')).toMatchObject(PASSED);
    expect(await restore(backup.file, target)).toMatchObject(SUCCESS);
    expect(await target.send('info commandstats')).not.toMatch(/swapdb:calls=[^1]/);
    expect(await target.send('vsim points values 2 1 0', 'select 2', 'ts.info raw')).toMatch(
      /"east".*"hourly"/s,
    );
  });

  test('a target without the module accepts plain keys, but rejects module data', async () => {
    const target = await startRedis(STRAY, [], []);
    await expectRejection(
      (await backUp(await startRedis(SERIES))).file,
      target,
      /module data.*lacks: search/,
    );
    expect(await restore((await backUp(await startRedis(['set a 1']))).file, target)).toMatchObject(SUCCESS);
  });

  test('a restore warns of search indexes, and keeps those of the target', async () => {
    const server = await startRedis(['hset product name tea']);
    const earlier = await backUp(server);
    await server.send('ft.create products schema name text');
    const later = await backUp(server);
    await server.send('set stray 1');
    expect(await restore(later.file, server)).toMatchObject(warning(/search indexes, was not restored/));
    expect(await restore(earlier.file, server)).toMatchObject(SUCCESS);
    expect(await server.send('keys *', 'info modules')).toMatch(/^1\) "product"\n#.*number_of_indexes:1/s);
  });

  test("an image without the server's module warns only if the Backup needs it", async () => {
    const server = await startRedis(['set a 1'], [], [...entryPoint, 'no-indexes']);
    expect(await plain.backUp(server)).toMatchObject(SUCCESS);
    await server.send(...SERIES);
    const backup = await plain.backUp(server);
    expect(backup).toMatchObject(warning(/lacks the server's modules search: .*TSDB-TYPE/));
    await plain.expectRejection(backup.file, server, /TSDB-TYPE.*--parameter image=/);
    expect(await restore(backup.file, server)).toMatchObject(SUCCESS);
  });
});

describeOn([REDIS_7_ALPINE, REDIS_8], 'an image that is older than the server', async () => {
  const [older, newer] = [await siteOf(REDIS_7_ALPINE), await siteOf(REDIS_8)];

  test("a backup fails and names the Plan's annotation", async () => {
    const server = await newer.startRedis(['set a 1']);
    expect(await older.backUp(server)).toMatchObject(
      failure(/cannot read the snapshot.*parameter\.serverVersion/),
    );
  });
});

describeOn([REDIS_7_ALPINE, VALKEY], 'an image of the other product', async () => {
  const [redis, valkey] = [await siteOf(REDIS_7_ALPINE), await siteOf(VALKEY)];

  test("a backup of Valkey's hash field expiry with Redis's image fails and suggests Valkey's image", async () => {
    const server = await valkey.startRedis(FIELD_EXPIRY);
    expect(await redis.backUp(server)).toMatchObject(failure(/server's log. Valkey 9 .* parameter image/));
  });

  test("a restore into Valkey is rejected with Redis's image, and succeeds with Valkey's", async () => {
    const server = await valkey.startRedis(['set a 1']);
    const backup = await redis.backUp(server);
    expect(backup).toMatchObject(warning(/Valkey 9.* does not accept data from the image's Redis 7.4/));
    await redis.expectRejection(backup.file, server, /Valkey 9.*--parameter image=/);
    expect(await valkey.restore(backup.file, server)).toMatchObject(SUCCESS);
  });

  test("a restore test of Valkey's Backup fails with Redis's image, and suggests --parameter image", async () => {
    const { file } = await valkey.backUp(await valkey.startRedis(FIELD_EXPIRY));
    expect(await redis.verify(file)).toMatchObject(failure(/cannot load the dump.*--parameter image=/));
  });
});
