import { copyFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { freePort } from '#test/support/free-port.ts';
import { IS_LONG, withRepetitions } from '#test/support/test-length.ts';
import { describeWith } from '#test/system/strategies/pods.ts';
import { REDIS_7_ALPINE, REDIS_8, VALKEY } from '#test/system/strategies/redis-images.ts';
import { describeOn, HOST, siteOf, whileCopying } from '#test/system/strategies/redis-site.ts';
import { describeContract, documentedCommands, ROLES, type Role } from './contract.ts';
import { prepareServer, REDIS, type RedisSubject } from './redis.ts';
import { ChartSite, statefulSet } from './site.ts';

const OK = { ok: true };
const fails = (text: RegExp) => ({ ok: false, message: expect.stringMatching(text) });
type Given = (change?: (subject: RedisSubject) => unknown) => Promise<RedisSubject & { site: ChartSite }>;

describeWith(['helm', 'rclone'], 'Redis and Valkey', () => {
  const others = Object.entries({ 'redis-8': REDIS_8, 'valkey-9': VALKEY });
  for (const [name, spec] of withRepetitions([['redis-7', REDIS_7_ALPINE]], others))
    describeOn([spec], spec.name, async () => {
      const servers = await siteOf(spec);
      const prepare = (role: Role) => prepareServer(name, servers, role);
      // The application's user has the fewest rights, so it comes first.
      describeContract(name, { ...REDIS, prepare }, servers.directory, ROLES.toReversed());
      if (!IS_LONG) return;

      const given: Given = async (change) => {
        const subject = await prepare('the administrator');
        await change?.(subject);
        return { ...subject, site: await ChartSite.open(subject.setup, await servers.directory()) };
      };
      test("the manual's commands restore a server that has an append-only file", async () => {
        const { site, start, state } = await given();
        await site.take();
        const [target, cwd] = [
          await start(['set old 1'], ['--appendonly', 'yes']),
          await servers.directory(),
        ];
        await copyFile(site.artifactPath(), join(cwd, 'dump'));
        const commands = await documentedCommands(REDIS.page, 'Restore without Minutehand');
        await execa('sh', ['-ec', commands], { cwd, env: { DATA: target.data } });
        await target.killAndRestart();
        expect(await target.state()).toBe(await state());
      });
      if (name === 'redis-8') defineCases(given);
    });
});

function defineCases(given: Given) {
  test('a check with two commands on one line fails', async () => {
    const { site } = await given();
    await site.take();
    expect(await site.verify('EXISTS absent; EXISTS key:1')).toMatchObject(fails(/its own line/));
  });

  test("a missing Secret is named with its parameter, and the workload's own Secret is found", async () => {
    const { site, setup, secret } = await given();
    await site.use({ ...setup, secrets: { db: { host: HOST, port: secret.port } } });
    expect(await site.take()).toMatchObject(fails(/NOAUTH.*Secret db.*minutehand.dev\/parameter.secret/));
    const env = [
      { name: 'REDIS_PASSWORD', valueFrom: { secretKeyRef: { name: 'cache-redis', key: 'password' } } },
    ];
    await site.use({
      ...setup,
      application: statefulSet('1Gi', { env }),
      secrets: { 'cache-redis': secret },
    });
    expect(await site.take()).toMatchObject(OK);
  });

  test("a server that ignores its workload's REDIS_PASSWORD is backed up and restored", async () => {
    const { site, setup, secret } = await given(({ server }) => server.send('acl setuser default nopass'));
    const env = [
      { name: 'REDIS_PASSWORD', valueFrom: { secretKeyRef: { name: 'unused', key: 'password' } } },
    ];
    await site.use({ ...setup, application: statefulSet('1Gi', { env }), secrets: { unused: secret } });
    expect(await site.take()).toMatchObject(OK);
    expect(await site.restoreNewest()).toMatchObject(OK);
  });

  test("a killed restore's working copy is skipped in a later Backup, and removed by the next restore", async () => {
    const subject = await given();
    const { site, state } = subject;
    const original = await state();
    await site.take();
    await REDIS.interrupt(subject, (kill) => site.restoreNewest({}, kill));
    expect((await site.take()).output).toContain('working copy in the databases 14 15');
    expect(await site.restoreNewest()).toMatchObject(OK);
    expect(await state()).toBe(original);
  });

  test('a memory limit below one copy refuses; below two it needs eraseFirst, and a cut connection puts the keys back', async () => {
    const { site, setup, server, secret, change, state } = await given((one) =>
      one.server.send('debug populate 200 big 100000', 'debug populate 15000 small'),
    );
    const limit = (memory: string) =>
      site.use({
        ...setup,
        application: statefulSet('1Gi', { image: 'redis:8', resources: { limits: { memory } } }),
      });
    await site.take();
    await change();
    const old = await state();
    await limit('16Mi');
    expect(await site.restoreNewest()).toMatchObject(fails(/limited to 16 MiB.*was not changed/));
    await limit('32Mi');
    expect(await site.restoreNewest()).toMatchObject(
      fails(/lacks \d+ MiB of memory.*eraseFirst=true.*was not changed/),
    );
    expect(await state()).toBe(old);
    secret.port = await whileCopying(server, () => 'cut');
    const output = expect.stringContaining('memory for both copies');
    expect(await site.restoreNewest({ eraseFirst: 'true' })).toMatchObject({
      ...fails(/put back.*was not changed/),
      output,
    });
    expect(await state()).toBe(old);
  });

  test('a stated capacity that holds the snapshots is too small for an append-only file', async () => {
    const { site, start } = await given();
    await site.take();
    expect(await site.restoreNewest({ capacity: '300Ki' })).toMatchObject(OK);
    await start([], ['--appendonly', 'yes']);
    expect(await site.restoreNewest({ capacity: '300Ki' })).toMatchObject(
      fails(/missing.*--parameter capacity/),
    );
  });

  test.each<[string, string, (subject: RedisSubject) => Promise<unknown>]>([
    ['a search index', 'uncertain', ({ server }) => server.send('ft.create products schema name text')],
    [
      'a cluster node',
      'missing',
      async ({ start }) => start([], ['--cluster-enabled', 'yes', '--cluster-port', `${await freePort()}`]),
    ],
    [
      'a replica whose primary is silent',
      'stale',
      async ({ server, secret, start }) => {
        await server.send('config set repl-ping-replica-period 50');
        const replica = await start(
          [`replicaof ${HOST} ${secret.port}`],
          '--masterauth pass --repl-ping-replica-period 1'.split(' '),
        );
        await replica.shows('master_last_io_seconds_ago:4');
      },
    ],
  ])('the Backup of %s records %s data', async (_, kind, change) => {
    const { site } = await given(change);
    expect(await site.take()).toMatchObject(OK);
    expect(site.newest().contents[kind]).toHaveLength(1);
  });
}
