/** The README's Plan, on a small database that loses its volume and is migrated again. */

import { readFile } from 'node:fs/promises';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { ROW_COUNTS } from '#test/backups/support/row-counts.ts';
import { databaseWorkload } from '#test/cluster/backups/guide.ts';
import { MISSING, PATH, startServices } from '#test/cluster/backups/services.ts';
import { until } from '#test/cluster/support/until.ts';
import { describeOnServer } from '#test/cluster/support/with-server.ts';
import { describeWith, suiteResources } from '#test/system/strategies/pods.ts';
import { NIGHTLY, startCluster } from './cluster.ts';

/** A checkout of Healthchecks with its packages in `.venv`. Without it, the test imitates its measured tables. */
const CHECKOUT = process.env['MINUTEHAND_TEST_HEALTHCHECKS'];

const USE_HEALTHCHECKS = `
from hc.accounts.views import _make_user
from hc.api.models import Channel, Check
for number in range(3):
    project = _make_user(f"user{number}@example.org").project_set.get()
    for name in "abc":
        check = Check.objects.create(project=project, name=name)
        check.assign_all_channels()
        for _ in range(3):
            check.ping("192.0.2.1", "https", "GET", "curl", b"", "success", None)`;

/** Creates the database hc, as the migrations leave it or after some use. */
async function deploy({ sql, secrets }, state: 'fresh' | 'light'): Promise<void> {
  await sql('CREATE DATABASE hc');
  if (CHECKOUT === undefined) {
    for (const [table, rows] of Object.entries(ROW_COUNTS['healthchecks'][state]))
      await sql(
        `CREATE TABLE ${table} (id serial PRIMARY KEY, note text);
        INSERT INTO ${table} (note) SELECT md5('${table}' || n) FROM generate_series(1, ${rows}) n`,
        'hc',
      );
    return;
  }
  const { PGHOST, PGPORT, PGPASSWORD } = secrets['orders-backup'];
  const env = { DB: 'postgres', DB_HOST: PGHOST, DB_PORT: PGPORT, DB_PASSWORD: PGPASSWORD };
  const manage = (...words: string[]) =>
    execa(`${CHECKOUT}/.venv/bin/python`, ['manage.py', ...words], { cwd: CHECKOUT, env });
  await manage('migrate');
  if (state === 'light') await manage('shell', '-c', USE_HEALTHCHECKS);
}

async function readmePlan() {
  const blocks = (await readFile('README.md', 'utf8')).split(/^```.*\n/m);
  const plan = parse(blocks.find((block) => block.includes('\nkind: Plan\n')));
  plan.metadata.annotations['minutehand.dev/retention'] = 'daily=2';
  plan.spec.schedule.cron = NIGHTLY;
  return plan;
}

async function define() {
  const resources = await suiteResources();

  test("the chat hears of it, the last full Backup survives ten nights, the alert's command restores every row, and an import has the tallies", async () => {
    const services = await startServices(resources.start);
    onTestFinished(() => services.stop());
    const login = services.secrets['orders-backup'];
    async function rows(): Promise<string[]> {
      const { stdout } = await execa('pg_dump', ['--data-only', 'hc'], { env: { ...login, PATH } });
      return stdout
        .split('\n')
        .filter((line) => !/^(\\(un)?restrict|--)/.test(line))
        .sort();
    }
    const secrets = {
      'backup-s3': services.secrets['backup-s3'],
      login: { host: login.PGHOST, port: login.PGPORT, admin: login.PGPASSWORD },
    };
    const cluster = await startCluster('backups/production', secrets, []);
    const objects = [databaseWorkload('db-postgresql', 'POSTGRES_PASSWORD'), await readmePlan()];
    await until('Plans are served', () => cluster.apply(objects).catch(() => undefined));
    const backups = async () => (await cluster.json('get backups -n shop')).backups;

    await deploy(services, 'light');
    const original = await rows();
    for (const night of [1, 2]) await cluster.night(night);
    expect(await cluster.status()).toMatchObject([{ health: 'healthy' }]);
    const [full] = await backups();

    await services.losePostgres();
    await deploy(services, 'fresh');
    await cluster.night(3);
    const [empty] = await backups();
    expect(empty.sizeBytes).toBeGreaterThan(full.sizeBytes / 2);
    const heard = JSON.stringify(cluster.alerts());
    expect(heard).toMatch(/\d+ of the \d+ tables with data in the database hc lost most of their rows/);

    for (let night = 4; night <= 13; night++) await cluster.night(night);
    expect(await cluster.status()).toMatchObject([{ health: 'failing', reason: 'DataLoss' }]);
    const kept = await backups();
    expect(kept.map(({ verdict }) => verdict)).toEqual([...Array(3).fill('after-loss'), 'good', 'good']);
    expect(kept[3]).toMatchObject({ name: full.name, keptFor: expect.arrayContaining(['loss']) });

    const [, command] = /run minutehand (restore [^,;"]*)/.exec(heard);
    expect(command).toBe(`restore backup/${full.name} -n shop`);
    await cluster.complete(`${command} --wait 1h --yes`);
    expect(await rows()).toEqual(original);
    await cluster.night(14);
    expect(await cluster.status()).toMatchObject([{ health: 'healthy' }]);

    const stored = async ({ items }) =>
      (await items('backups')).map(({ metadata: { annotations } }) =>
        ['contents', 'floors'].map((key) => annotations[`minutehand.dev/${key}`]),
      );
    const last = await stored(cluster);
    expect(last.flat().filter((text) => text?.includes('Z hc='))).not.toEqual([]);
    await cluster.lose();
    const rebuilt = await startCluster('backups/production', secrets, []);
    await until('Plans are served', () => rebuilt.apply(objects).catch(() => undefined));
    await rebuilt.complete('import backups --own');
    expect(await stored(rebuilt)).toEqual(last);
  }, 1_800_000);
}

describeOnServer('an emptied database', () => describeWith(['helm', ...MISSING], 'on PostgreSQL', define));
