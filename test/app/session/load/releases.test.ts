import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import {
  authorizedInstallation,
  dailySchedule,
  installation,
  storedBackups,
} from '#test/support/installation.ts';
import { cronJob, job, list } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { runOnFakeCluster } from '#test/support/run-on-fake-cluster.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const NOW = '2027-01-12T06:00:20Z';

/** A handed-over CronJob that is named after its namespace, and is due if its time zone is UTC. */
function daily(namespace: string, name = namespace, labels = {}) {
  const status = { lastScheduleTime: '2027-01-11T21:00:00Z', lastSuccessfulTime: '2027-01-11T21:01:00Z' };
  return { ...dailySchedule('CronJob', 6, { name, namespace, labels }), status };
}

const run = (line: string, objects: object[], files = {}) =>
  runOnFakeCluster(line, objects, { now: NOW, files });
const owners = (jobs: string[]) => jobs.map((name) => name.replace(/-\d+$/, '')).sort();
const rows = (stdout: string) => JSON.parse(stdout).schedules.filter(({ name }) => name !== 'minutehand');
const byName = (stdout: string, pick: (row) => unknown) =>
  Object.fromEntries(rows(stdout).map((row) => [row.name, pick(row)]));

const SCHEDULES = [
  daily('shop', 'gold', { tier: 'gold', app: 'web' }),
  daily('shop', 'gold-db', { tier: 'gold', app: 'db' }),
  daily('shop', 'plain', { app: 'web' }),
  daily('outside', 'far', { tier: 'gold', app: 'web' }),
];

describe.each([
  ['its configuration', installation({ namespaces: ['shop'], selector: 'tier=gold' })],
  ["the tick's arguments", installation({}, { args: ['-n', 'shop', '--selector=tier=gold'] })],
])('an installation that %s limits to shop and tier=gold', (_, installed) => {
  const objects = [...installed, ...SCHEDULES];

  test.each([
    ['-A', ['gold', 'gold-db'], 'using the configuration'],
    ['-A -n outside', ['gold', 'gold-db'], 'using the configuration'],
    ['-l app=web', ['gold'], 'using the configuration'],
    ['-n outside', [], 'warning: nothing is selected, because the configuration excludes the namespace'],
    [
      '-l !tier',
      [],
      'warning: no schedule is selected, because -l only narrows the configured selector tier=gold',
    ],
  ])('%s makes reconcile, plan and next cover %j, and reconcile print "%s"', async (flags, names, text) => {
    const tick = await run(`reconcile ${flags}`, objects);
    expect([tick.code, owners(tick.jobs)]).toEqual([0, names]);
    expect(tick.stderr).toContain(text);
    for (const command of ['plan', 'next']) {
      const { stdout } = await run(`${command} ${flags} -o json`, objects);
      expect(rows(stdout).map(({ name }) => name)).toEqual(names);
    }
  });

  test.each(['capture -A', 'capture -l app'])(
    'plan -A on the result of %s has only its schedules',
    async (line) => {
      const { stdout: stdin } = await run(line, objects);
      const { stdout } = await runMinutehand('plan --from - -A -l app=web -o json'.split(' '), { stdin });
      expect(rows(stdout).map(({ name }) => name)).toEqual(['gold']);
    },
  );

  test.each([
    'capture -n outside',
    'adopt cronjob/far -n outside',
    'backfill cronjob/far -n outside --from 2027-01-10T00:00:00Z',
  ])('%s writes nothing, and names --config', async (line) => {
    const { code, writes, stderr } = await run(line, objects);
    expect([code > 0, writes, stderr]).toEqual([true, [], expect.stringMatching(/exclude.*--config/)]);
  });
});

test('-A widens the namespaces of --config', async () => {
  const files = { 'own.yaml': 'namespaces: [shop]' };
  const { jobs } = await run('reconcile -A --config own.yaml', [daily('shop'), daily('outside')], files);
  expect(owners(jobs)).toEqual(['outside', 'shop']);
});

const TOKYO = { namespaces: ['shop'], defaults: { timeZone: 'Asia/Tokyo' }, jobDriver: 'manage' };
const TEAM = { namespaces: ['team'] };
const release = (config: object, options = {}) =>
  authorizedInstallation(config, { namespace: 'ops', ...options });
const teamRelease = (config: object, options = {}) =>
  authorizedInstallation(config, { namespace: 'team-ops', ...options });

describe('a release for shop in Tokyo time, and one for team in UTC', () => {
  const schedules = [daily('shop'), daily('team'), daily('outside')];
  const objects = [...release(TOKYO), ...teamRelease(TEAM), ...schedules];
  const SLOTS = { shop: '2027-01-12T21:00:00Z', team: '2027-01-13T06:00:00Z' };

  test.each(['', ' -A', ' -A -n team'])(
    'next%s uses the zone of each, and leaves out a third namespace',
    async (flags) => {
      const { stdout } = await run(`next --count 1 -o json${flags}`, objects);
      expect(byName(stdout, ({ slots }) => slots[0].slot)).toEqual(SLOTS);
    },
  );

  test('next on their manifests gives the same slots', async () => {
    const { stdout } = await runMinutehand(`next -f - --count 1 -o json --now ${NOW}`.split(' '), {
      stdin: list(...objects),
    });
    expect(byName(stdout, ({ slots }) => slots[0].slot)).toEqual(SLOTS);
  });

  test.each(['simulate --for 24h', 'timeline', 'explain cronjob/shop'])(
    '%s shows the slot in Tokyo time',
    async (line) => {
      expect((await run(`${line} -o json`, objects)).stdout).toContain(SLOTS.shop);
    },
  );

  test('plan fires only the schedule that is due in the zone of its release', async () => {
    const { code, stdout } = await run('plan -o json', objects);
    expect([code, byName(stdout, ({ verdict }) => verdict.code === 'fired')]).toEqual([
      0,
      { shop: false, team: true },
    ]);
  });

  test.each([
    ['reconcile', 64, [], 'several installations: ops/minutehand, team-ops/minutehand; pass -n'],
    ['capture', 64, [], 'pass -n'],
    ['reconcile -n outside', 64, [], 'covers the namespace outside'],
    ['reconcile -n team', 0, ['team'], 'ConfigMap team-ops/minutehand'],
  ])('%s exits with %i, starts %j and prints "%s"', async (line, code, started, text) => {
    const result = await run(line, objects);
    expect([result.code, owners(result.jobs), result.stderr]).toEqual([
      code,
      started,
      expect.stringContaining(text),
    ]);
  });

  test.each([
    ['is running', teamRelease(TEAM)],
    ['is suspended', teamRelease(TEAM, { suspend: true })],
    ['is invalid', teamRelease({ ...TEAM, cronJob: 7 })],
    ['turns CronJobs off', teamRelease({ ...TEAM, cronJob: 'off' })],
  ])('if the second %s, status -A judges each namespace as status -n does', async (state, second) => {
    const all = [...release(TOKYO), ...second, ...schedules];
    const judge = async (flags: string) =>
      byName((await run(`status ${flags} -o json`, all)).stdout, (row) => row);
    const each = { ...(await judge('-n shop')), ...(await judge('-n team')), ...(await judge('-n outside')) };
    expect(await judge('-A')).toEqual(each);
    expect([each.shop.health, each.team.health === 'healthy']).toEqual(['healthy', state === 'is running']);
  });

  test("diff attributes a change of one release's zone to its namespace only", async () => {
    const side = (config: object) =>
      list(...release(TOKYO), ...teamRelease(config), daily('shop'), daily('team'));
    const cwd = await temporaryFolder({
      'a.json': side(TEAM),
      'b.json': side({ ...TEAM, defaults: { timeZone: 'America/Lima' } }),
    });
    const { stdout } = await runMinutehand(`diff --base a.json -f b.json -o json --now ${NOW}`.split(' '), {
      cwd,
    });
    expect(rows(stdout).map(({ name }) => name)).toEqual(['team']);
  });
});

test('two releases that split a namespace by label each judge their own schedules', async () => {
  const { stdout } = await run('next --count 1 -o json', [
    ...release({ ...TOKYO, selector: 'tier=gold' }),
    ...teamRelease({ selector: '!tier' }),
    daily('shop', 'gold', { tier: 'gold' }),
    daily('shop', 'plain'),
  ]);
  expect(byName(stdout, ({ slots }) => slots[0].slot)).toEqual({
    gold: '2027-01-12T21:00:00Z',
    plain: '2027-01-13T06:00:00Z',
  });
});

test.each([
  ['one release', release(TOKYO)],
  ['two releases', [...release(TOKYO), ...teamRelease(TEAM)]],
])('with %s, status -A reports the schedules that none covers as unhealthy', async (_, installed) => {
  const plan = dailySchedule('Plan', 3, { name: 'db', namespace: 'outside', creationTimestamp: NOW });
  const { stdout } = await run('status -A -o json', [
    ...installed,
    daily('outside'),
    cronJob('failing'),
    job('failing-29995560', 'failing', { conditions: [{ type: 'Failed', status: 'True' }] }),
    ...storedBackups().filter(({ kind }) => ['BackupClass', 'JobBackupStrategy'].includes(kind)),
    { ...plan, spec: { ...plan.spec, backupClassName: 'postgres-s3' } },
  ]);
  const excluded = expect.stringMatching(/^(?!healthy).*selector exclude it/);
  expect(byName(stdout, ({ health, message }) => `${health}: ${message}`)).toEqual({
    outside: excluded,
    db: excluded,
    failing: 'failing: the last run failed',
  });
});

describe("the objects of the chart's releases on a real cluster", () => {
  const recorded = (line: string, name: string) =>
    runOnFakeCluster(line, JSON.parse(readFileSync(`test/fixtures/own-release/${name}.json`, 'utf8')), {
      now: '2026-12-29T17:44:30Z',
    });

  test('plan -A has no policy of an excluded namespace', async () => {
    const { code, stdout } = await recorded('plan -A -o json', 'excluded-policy');
    expect([code, rows(stdout)]).toEqual([0, []]);
  });

  test('next with two releases uses the time zone of the one for lab', async () => {
    const { stdout } = await recorded('next --count 1 -o json', 'two-releases');
    expect(byName(stdout, ({ slots }) => slots[0].slot)).toEqual({ ca: '2026-12-29T18:00:00Z' });
  });
});
