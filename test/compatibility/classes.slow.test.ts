/** Uses the Backups that releases took of PostgreSQL 15, Redis 7.0, MariaDB 10.11, SQLite and a directory, and their strategies. */

import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { BACKUP, RESTORE_JOB } from '#backups/api/resources.ts';
import { locate, MISSING, PATH } from '#test/cluster/backups/services.ts';
import { missingReason, readAssets } from '#test/cluster/support/assets.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { withRepetitions } from '#test/support/test-length.ts';
import { backupFacts } from './backups.ts';
import { chartClasses, contents, DESK, objectsOf, PLANS, plan, startClassSite } from './class-site.ts';
import { missingFacts, NEWEST, RELEASED, released, releasesSince, unpacked } from './interfaces.ts';
import { testedReleases } from './tested-releases.ts';

const ROOT = resolve(import.meta.dirname, '../..');
const stack = new AsyncDisposableStack();
let shop: Awaited<ReturnType<typeof startClassSite>>;
let classes: object[];

/** Changes all data, runs a restore for each list of arguments, and returns the data. */
async function restored(restores: string[]) {
  await shop.write('changed');
  // Two of the applications share a PostgreSQL server, so they take turns.
  const isLedger = (line: string) => line.startsWith('ledger');
  for (const lines of Map.groupBy(restores, isLedger).values()) {
    for (const line of lines)
      await shop.site.minutehand(
        `restore backup/${line}${isLedger(line) ? ' --parameter discardExcluded=true' : ''} --yes --without-undo`,
      );
    expect(await shop.site.work()).toEqual([]);
  }
  expect(await shop.site.phases(RESTORE_JOB)).toEqual(restores.map(() => 'Succeeded'));
  return shop.read();
}

/** Runs the waiting restore tests, and returns how many passed. */
async function passedTests(since: number) {
  expect(await shop.site.sweep()).toEqual([]);
  return JSON.parse(await shop.site.minutehand('get backups -o json')).backups.filter(
    ({ verification }) =>
      verification?.result === 'Passed' && Date.parse(verification.completedAt) > since * 1000,
  ).length;
}

async function expectRoundTrip(plans: object[], expected: object) {
  await shop.write('new');
  await shop.add(plans);
  expect(await shop.site.nextSlot()).toEqual([]);
  expect(await passedTests(0)).toBe(plans.length);
  expect(await restored((await shop.site.list(BACKUP)).map(({ metadata }) => metadata.name))).toEqual(
    expected,
  );
}

function defineRelease(release: string) {
  test("its Backups are listed, restored and tested with their Plans and today's chart", async () => {
    const all = [...PLANS, 'desk'];
    await shop.reset(classes);
    await shop.add(all.map((name) => plan(name)));
    await shop.site.kubectl('annotate plans --all minutehand.dev/suspend=true');
    const backups = await shop.addReleasedBackups(release, all);
    expect(missingFacts(released(`${release}/get-backups`), await backupFacts(shop.site))).toEqual([]);
    expect(await restored(PLANS.map((name) => backups[name]))).toEqual(contents('thé'));
    const since = shop.site.now;
    for (const name of PLANS) await shop.site.minutehand(`verify backup/${backups[name]}`);
    expect(await passedTests(since)).toBe(PLANS.length);
  });

  const storages = withRepetitions([], release === NEWEST ? ['s3', 'volume'] : []);
  test.each(storages)('a copy of its %s strategies backs up, tests and restores', async (storage) => {
    const objects = Object.values<string>(unpacked('interfaces/strategies')).flatMap(objectsOf);
    const copies = objects.filter(({ kind }) => kind === 'BackupClass');
    if (storage === 'volume')
      for (const { strategyRef, parameters } of copies.flatMap(({ spec }) => spec.strategies)) {
        strategyRef.name = strategyRef.name.replace('s3', storage);
        Object.assign(parameters, { bucket: undefined, claim: 'backups' });
      }
    await shop.reset([...copies, ...objects.filter(({ kind }) => kind === 'JobBackupStrategy')]);
    await expectRoundTrip(
      [
        plan('orders', 'postgres-s3'),
        plan('sessions', 'redis-s3'),
        plan('forum', 'mariadb-s3'),
        plan('wiki', 'sqlite-s3'),
      ],
      { ...contents('new'), ledger: 'ledger changed', files: 'changed' },
    );
  });
}

function defineSpecialRestores(release: string) {
  test('its Backups are restored without their Plans', async () => {
    await shop.reset(classes);
    expect(await restored(Object.values(await shop.addReleasedBackups(release, PLANS)))).toEqual(
      contents('thé'),
    );
  });

  test("its MariaDB Backup with a row over the server's packet limit is restored whole", async () => {
    await shop.reset(classes);
    const { desk } = await shop.addReleasedBackups(release, ['desk']);
    await shop.mariadb.sql(DESK);
    const state = () =>
      shop.mariadb.sql('USE desk; CHECKSUM TABLE attachments, tickets, users; SELECT @@max_allowed_packet');
    const original = await state();
    await shop.mariadb.sql('DELETE FROM desk.attachments; DROP TABLE desk.users');
    await restored([desk]);
    expect(await state()).toBe(original);
    await shop.mariadb.sql('DROP DATABASE desk');
  });

  test('the parameters database and into restore one database of its Backups', async () => {
    await shop.reset(classes);
    const { orders, forum } = await shop.addReleasedBackups(release, ['orders', 'forum']);
    const restores = [
      `${orders} --parameter database=orders --parameter into=ledger`,
      `${forum} --parameter database=forum`,
    ];
    expect(await restored(restores)).toEqual({
      ...contents('changed'),
      ledger: 'orders thé',
      forum: contents('thé').forum,
    });
  });
}

function define() {
  beforeAll(async () => {
    shop = await startClassSite(stack, ROOT);
    classes = await chartClasses(ROOT);
  });
  afterAll(() => stack.disposeAsync());

  describe.each(testedReleases('0.3.0'))('%s', defineRelease);
  describe.each(withRepetitions([], releasesSince('0.3.0')))('%s', defineSpecialRestores);

  test.each(testedReleases('0.6.0'))(
    'an import of the bucket of %s gives each Backup its writer',
    async (release) => {
      await shop.reset(classes);
      await shop.add(PLANS.map((name) => plan(name)));
      await shop.addReleasedBackups(release, PLANS);
      const identities = async () =>
        (await shop.site.points()).map(({ key, uri, writer, contents }) => ({ key, uri, writer, contents }));
      const recorded = await identities();
      expect(recorded[0].writer).toMatch(/^[0-9a-f]{8}$/);
      await shop.site.kubectl('delete backups --all');

      // The site's bucket also has the Backups of the other tests.
      const source = await temporaryFolder({});
      await execa`tar -xzf ${join(RELEASED, release, 'bucket.tar.gz')} -C ${source} --exclude=desk-*`;
      vi.stubEnv('PATH', PATH);
      onTestFinished(() => void vi.unstubAllEnvs());
      await shop.site.minutehand(`import backups --source ${source} --writer ${recorded[0].writer}`);
      expect(await identities()).toEqual(recorded);
    },
  );

  test.each(withRepetitions([], ['0.3.0']))(
    "the Plans and chart values of %s back up, test and restore with today's chart",
    async () => {
      await shop.reset(classes);
      await expectRoundTrip(
        PLANS.map((name) => plan(name)),
        contents('new'),
      );
    },
  );
}

const missing = [
  ...MISSING,
  ...['helm', 'mariadbd', 'mariadb-dump', 'sqlite3'].filter((name) => !locate(name)),
];
const reason = missing.length > 0 ? `needs ${missing.join(', ')}` : missingReason(readAssets());
if (reason === undefined) describe('the classes of the releases', define);
else test.skip(`the classes of the releases: ${reason}`);
