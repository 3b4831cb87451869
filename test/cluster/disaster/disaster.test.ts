import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { MISSING } from '#test/cluster/backups/services.ts';
import { describeOnServer } from '#test/cluster/support/with-server.ts';
import { withRepetitions } from '#test/support/test-length.ts';
import { describeWith, suiteResources } from '#test/system/strategies/pods.ts';
import { HOSTED, nightOf, PLANS, RENAMED, startCluster, UNHARMED } from './cluster.ts';
import { SURVIVORS, startDatabases } from './databases.ts';

const GUIDE = readFileSync('docs/backups/disaster-recovery.md', 'utf8');
const [, IMPORT, RESTORE] = /minutehand (import .*)\n +minutehand (restore .*)/.exec(GUIDE);
const forEachPlan = (value) => Object.fromEntries(PLANS.map((name) => [name, value]));

function nightsByPlan(backups) {
  const nightsOf = (name) =>
    backups
      .filter((one) => one.plan === name && !one.name.endsWith('-undo'))
      .map(({ takenAt }) => nightOf(takenAt));
  return Object.fromEntries(PLANS.map((name) => [name, nightsOf(name).sort()]));
}

async function reasons(cluster) {
  const schedules = (await cluster.status()).filter(({ name }) => PLANS.includes(name));
  return Object.fromEntries(schedules.map(({ name, reason }) => [name, reason]));
}

async function define() {
  const resources = await suiteResources();
  let databases: Awaited<ReturnType<typeof startDatabases>>;
  beforeAll(async () => {
    databases = await startDatabases(resources);
  });
  afterAll(() => databases?.stop());

  const directory = () => join(databases.bucket, 'production');

  /** The records in the bucket whose dump is there too. */
  function stored() {
    const files = globSync(join(directory(), 'shop/*'));
    const records = files.filter((file) => file.endsWith('.json') && files.includes(file.slice(0, -5)));
    return records.map((file) => {
      expect(readFileSync(file.slice(0, -5), 'latin1').slice(0, 6)).toBe('RCLONE');
      const record = JSON.parse(readFileSync(file, 'utf8'));
      return { ...record, ...record.backup, plan: record.backup.planRef.name };
    });
  }

  const newCluster = () => startCluster('backups/production', databases.secrets);

  /** Runs three good nights and loses the cluster. Returns the last data. */
  async function runProduction() {
    const production = await newCluster();
    for (const night of [1, 2, 3]) {
      await databases.fill(`night ${night}`, 5 + night);
      if (night === 3) await production.apply(HOSTED);
      await production.night(night);
    }
    expect(await reasons(production)).toEqual(forEachPlan('Succeeded'));
    await production.lose();
    return databases.state();
  }

  /** Runs the guide's restore with a wiki server that has no database, and then repeats the guide's commands. */
  async function recoverTwice(cluster, original) {
    await databases.wiki('DROP DATABASE app');
    const { stdout, failures } = await cluster.complete(`${RESTORE} --yes`);
    expect(failures).toEqual([expect.stringContaining('The server has no database')]);
    expect(stdout.match(/\w+(?= is skipped)/g)).toEqual(SURVIVORS);
    expect(stdout.match(/\w+(?=-\d+-undo)/g)).toEqual(['orders', 'sessions']);
    expect(await databases.state()).toEqual(original);

    await databases.wiki("INSERT INTO app.pages (body) VALUES ('after the recovery')");
    const current = await databases.state();
    await cluster.complete(IMPORT);
    expect((await cluster.complete(`${RESTORE} --yes`)).stdout).toContain('nothing to restore');
    expect(await databases.state()).toEqual(current);
    expect(await databases.inSurvivors('TABLE entries')).toEqual(['in no Backup', 'in no Backup']);
    expect(JSON.stringify(cluster.alerts())).not.toContain('-undo');
  }

  /** Restores the wiki's oldest Backup by mistake, and runs the printed undo command. */
  async function undoWrongRestore(cluster) {
    await databases.wiki('CREATE TABLE app.drafts AS SELECT * FROM app.pages');
    const [before, alerts] = [await databases.state(), cluster.alerts()];
    const wrong = stored().find(({ plan, takenAt }) => plan === 'wiki' && nightOf(takenAt) === 2);
    const { stdout } = await cluster.complete(`restore backup/${wrong.name} -n shop --yes --wait 1h`);
    expect((await databases.state()).wiki).not.toEqual(before.wiki);
    const [, undo] = /To undo it: minutehand (.*) --kubeconfig/.exec(stdout);
    await cluster.complete(`${undo} --yes --wait 1h`);
    expect([await databases.state(), cluster.alerts()]).toEqual([before, alerts]);
  }

  test('alerts after its first empty night, gets all data back with two commands, and keeps the good Backups', async () => {
    const original = await runProduction();
    await databases.loseVolumes();
    const rebuilt = await newCluster();
    await rebuilt.night(4);
    const alerts = rebuilt.alerts();
    for (const name of PLANS)
      expect(alerts).toContainEqual(
        expect.objectContaining({
          name,
          reason: 'EarlierBackups',
          message: expect.stringContaining('minutehand import backups'),
        }),
      );
    await rebuilt.night(5);
    await rebuilt.apply([...HOSTED, ...UNHARMED]);
    await rebuilt.night(6);
    await databases.inSurvivors("TRUNCATE entries; INSERT INTO entries VALUES ('in no Backup')");
    expect(await reasons(rebuilt)).toEqual(forEachPlan('EarlierBackups'));
    const early = await rebuilt.minutehand(`${RESTORE} --yes`);
    expect(early).toMatchObject({ code: 1, stderr: expect.stringContaining('minutehand import backups') });

    const imported = await rebuilt.minutehand(IMPORT);
    expect(imported).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('minutehand restore --lost'),
    });
    expect(await rebuilt.items('restorejobs')).toEqual([]);
    await recoverTwice(rebuilt, original);

    // Without the empty Backups, daily=3 would keep the nights 2, 3 and 7.
    await rebuilt.night(7);
    await rebuilt.work();
    const preview = await rebuilt.json('import backups --own --dry-run=client');
    expect(nightsByPlan(preview.expiring)).toEqual(forEachPlan([1]));
    expect((await rebuilt.minutehand('import backups --own')).code).toBe(0);
    await rebuilt.work();
    expect(nightsByPlan(stored())).toEqual(forEachPlan([2, 3, 5, 6, 7]));
    await undoWrongRestore(rebuilt);
    expect(await reasons(rebuilt)).toEqual(forEachPlan('Succeeded'));
  }, 1_800_000);

  // Both clusters reach the same servers, so the test sets the data that each cluster would see.
  test('a rehearsal and the later move end with every row, and a survivor that has grown keeps its rows', async () => {
    const plans = withRepetitions(['sessions'], ['orders', 'wiki']);
    const data = async () => Object.entries(await databases.state()).filter(([name]) => plans.includes(name));
    const old = await startCluster('backups/moving', databases.secrets, plans);
    await old.apply(UNHARMED);
    await databases.fill('morning', 5);
    await databases.inSurvivors("INSERT INTO entries VALUES ('first')");
    const morning = await data();
    await old.night(1);

    const target = await startCluster('backups/moving', databases.secrets, plans);
    await target.apply(UNHARMED);
    await target.complete('suspend --all -n shop');
    await databases.loseVolumes();
    await databases.inSurvivors('INSERT INTO entries SELECT md5(n::text) FROM generate_series(1, 500) n');
    const grown = await databases.inSurvivors('TABLE entries');
    target.wait(2);
    await target.complete(`${RESTORE} --yes`, 1);
    await target.complete(IMPORT);
    const rehearsal = await target.complete(`${RESTORE} --yes`, 3);
    expect(rehearsal.stdout).toMatch(/^In the cluster https:\S+ \(context \S+\):/);
    expect(rehearsal.stderr).toContain('Plan shop/visits: the application has probably survived');
    // The wiki's one table may be a drained queue, because the size has not halved.
    for (const [command] of rehearsal.stdout.matchAll(/restore backup\/wiki.*(?= --kubeconfig)/g))
      await target.complete(`${command} --yes`);
    expect(await data()).toEqual(morning);

    await databases.fill('evening', 7);
    const evening = await data();
    old.wait(10);
    for (const name of plans) await old.complete(`run plan/${name} -n shop --wait 1h`);
    await old.lose();

    await databases.fill('morning', 5);
    target.wait(10);
    await target.complete(IMPORT);
    const move = await target.complete(`${RESTORE} --yes`, 1);
    const undoIn = ({ stderr }) => /its undo Backup (visits-\S+)/.exec(stderr)[1];
    expect(undoIn(move)).not.toBe(undoIn(rehearsal));
    expect(await data()).toEqual(morning);
    for (const [command] of move.stdout.matchAll(/restore backup\/\S+-manual .*(?= --kubeconfig)/g))
      await target.complete(`${command} --yes`);
    expect(await data()).toEqual(evening);
    expect(await databases.inSurvivors('TABLE entries')).toEqual(grown);
    const { restores } = await target.json(`${RESTORE} --yes --without-undo`);
    expect(restores.filter(({ state }) => state !== 'skipped')).toMatchObject([{ plan: 'visits' }]);
    await target.complete('import backups --own');
  }, 1_800_000);

  test('a rebuild with a renamed, a surviving and a lost database ends with every row, by the printed commands', async () => {
    const old = await startCluster('backups/renamed', databases.secrets, ['orders', 'wiki']);
    await old.apply(UNHARMED);
    await databases.fill('before', 3);
    const { orders, wiki } = await databases.state();
    await old.night(1);
    await old.lose();

    await databases.loseVolumes();
    await databases.inSurvivors("INSERT INTO entries VALUES ('one more')");
    const survived = await databases.inSurvivors('TABLE entries');
    const rebuilt = await startCluster('backups/renamed', databases.secrets, ['wiki']);
    await rebuilt.apply([...UNHARMED, ...RENAMED]);
    await rebuilt.complete('suspend --all -n shop');
    rebuilt.wait(2);
    await rebuilt.complete(IMPORT);
    const { stdout, stderr } = await rebuilt.complete(`${RESTORE} --yes`, 1);
    expect(stderr).toMatch(/visits: .* is from the same data directory/);
    // Its one table may be a drained queue, because the size has not halved.
    expect(stderr).toMatch(/wiki: .* some tables have lost most of their rows/);
    expect(stderr).toMatch(/orders: .* is of StatefulSet orders, but the Plan names StatefulSet orders-pg/);

    for (const command of stdout.match(/restore backup\/(orders|wiki).*(?= --kubeconfig)/g))
      await rebuilt.complete(`${command} --yes`);
    const [, time] = /visits: .*accept-size: "(.*)"/.exec(stderr);
    const [, visits] = structuredClone(UNHARMED);
    visits.metadata.annotations['minutehand.dev/accept-size'] = time;
    await rebuilt.apply([visits]);
    expect((await rebuilt.complete(`${RESTORE} --yes`)).stdout).toContain('nothing to restore');
    expect(await databases.state()).toMatchObject({ orders, wiki });
    expect(await databases.inSurvivors('TABLE entries')).toEqual(survived);

    const { backups } = await rebuilt.json('get backups -n shop');
    const identities = (plan) =>
      new Set(backups.filter((one) => one.plan === plan).map((one) => one.contents.identity));
    expect(['orders', 'visits', 'wiki'].map((plan) => identities(plan).size)).toEqual([2, 1, 2]);
  }, 1_800_000);
}

describeOnServer('a disaster', () =>
  describeWith(['helm', 'mariadbd', ...MISSING], 'a rebuilt cluster', define),
);
