/** Three real applications with the Plans of `coverage --suggest`, from their first Backups to their recovery. */

import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { MISSING, startServices } from '#test/cluster/backups/services.ts';
import { until } from '#test/cluster/support/until.ts';
import { describeOnServer } from '#test/cluster/support/with-server.ts';
import { TOOLS } from '#test/support/other-version.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { describeWith, openResources } from '#test/system/strategies/pods.ts';
import { contentOf, readableCopy, USERS } from './applications/application.ts';
import { GITEA, gitea } from './applications/gitea.ts';
import { radicale } from './applications/radicale.ts';
import { synapse } from './applications/synapse.ts';
import { startCluster } from './cluster.ts';

const PYTHON = join(TOOLS, 'python-applications');
const FIRST_ITEMS = ['first', 'second', 'third'];
const FIRST_BACKUPS = 'run plans -l backup=nightly -A --wait 1h';

/** Starts the applications, and lets each user store the first items. */
async function startApplications() {
  const resources = await openResources(onTestFinished);
  const services = await startServices(resources.start);
  onTestFinished(() => services.stop());
  const python = join(await readableCopy(PYTHON, resources), 'bin/python');
  const chat = await synapse(python, services, resources);
  const applications = [await gitea(resources), await radicale(python, resources), chat];
  const each = (act) => Promise.all(applications.map(act));
  const eachUser = (act) => each((one) => Array.fromAsync(USERS, (user) => act(one, user)));
  await each((one) => one.start());
  await eachUser(async (one, user) => {
    await one.register(user);
    for (const title of FIRST_ITEMS) await one.write(user, title);
  });

  const { PGHOST: host, PGPORT: port, PGPASSWORD: admin } = services.secrets['orders-backup'];
  const secrets = {
    'backup-s3': services.secrets['backup-s3'],
    'backup-encryption': { PASSPHRASE: 'kept outside the cluster' },
    login: { host, port, admin },
  };
  const claims = Object.fromEntries(applications.map(({ name, data }) => [`${name}-data`, data]));
  const objects = applications.flatMap((one) => one.objects);
  async function newCluster() {
    const cluster = await startCluster('backups/production', secrets, [], claims);
    await cluster.apply(objects);
    for (const name of Object.keys(claims))
      await cluster.kubectl(
        `patch pvc ${name} --subresource=status --type=merge -p {"status":{"phase":"Bound"}}`,
      );
    return cluster;
  }
  return { resources, services, applications, chat, each, eachUser, newCluster };
}

async function applyPlans(cluster, yaml: string) {
  const plans = parseAllDocuments(yaml).map((one) => one.toJS());
  await until('Plans are served', () => cluster.apply(plans).catch(() => undefined));
}

async function scale(cluster, applications, replicas: 0 | 1) {
  for (const { name } of applications)
    await cluster.kubectl(`scale deployment/${name} --replicas=${replicas}`);
  await Promise.all(applications.map((one) => (replicas === 0 ? one.stop() : one.start())));
}

async function expectProtected(cluster) {
  expect(await cluster.status()).toMatchObject(Array(4).fill({ message: 'the last run succeeded' }));
  const { data, suggestions } = await cluster.json('coverage --suggest');
  const reasons = data.map(({ message }) => message);
  expect.soft(reasons, reasons.join('\n')).toEqual(Array(4).fill('a backup selects it'));
  expect(suggestions).toEqual([]);
}

/** No controller runs the ticks' own CronJob here, so it is always late. */
const alertsOf = (cluster) => cluster.alerts().filter(({ kind }) => kind === 'Plan');

function define() {
  test('after the loss of the cluster and its volumes, each user logs in and finds what was stored before the Backups', async () => {
    const { resources, services, applications, chat, each, eachUser, newCluster } = await startApplications();
    const old = await newCluster();
    const { stdout: yaml } = await old.complete('coverage --suggest');
    expect(yaml).not.toMatch(/No Plan|Secret|workloadNamespaces/);
    const file = join(await resources.directory(), 'plans.yaml');
    await writeFile(file, yaml);
    expect(await runMinutehand(['validate', '-f', file])).toMatchObject({ code: 0 });
    await applyPlans(old, yaml);

    /** Runs a command while all users write. */
    let count = 0;
    async function underWrites(line: string) {
      const running = old.complete(line);
      const before = count;
      while (!(await Promise.race([running, setTimeout(1000)]))) {
        const title = `item-${count++}`;
        await eachUser((one, user) => one.write(user, title));
      }
      expect(count - before).toBeGreaterThan(0);
      expect((await running).failures).toEqual([]);
    }
    await underWrites(FIRST_BACKUPS);
    // The nightly times have this order too.
    const stored = [...FIRST_ITEMS, ...Array.from({ length: count }, (_, index) => `item-${index}`)];
    await underWrites('run plan/synapse-db -n shop --wait 1h');
    await underWrites('run plans gitea-data radicale-data synapse-data -n shop --wait 1h');
    await old.work();
    await expectProtected(old);
    expect(alertsOf(old)).toEqual([]);

    await old.lose();
    await each((one) => one.stop());
    await services.losePostgres();
    await chat.initializeDatabase();
    await each((one) => one.newVolume().then(one.start));
    await eachUser((one, user) => expect(one.read(user)).rejects.toThrow());

    const rebuilt = await newCluster();
    await applyPlans(rebuilt, yaml);
    // The empty applications get a night's Backups too.
    await rebuilt.night(2);
    await scale(rebuilt, applications, 0);
    await rebuilt.complete('import backups');
    await rebuilt.complete('restore --lost -A --wait 1h --yes');
    await scale(rebuilt, applications, 1);
    await eachUser(async (one, user) => {
      expect(await one.read(user)).toEqual(expect.arrayContaining(stored));
      await one.write(user, 'afterwards');
    });
    await rebuilt.complete(FIRST_BACKUPS);
    await rebuilt.work();
    await expectProtected(rebuilt);
  }, 1_800_000);

  test("if only a volume is lost, the chat hears of it, and the alert's command brings the data back", async () => {
    const { resources, applications, eachUser, newCluster } = await startApplications();
    const cluster = await newCluster();
    await applyPlans(cluster, (await cluster.complete('coverage --suggest')).stdout);
    // Whether the suggested times come before the first night depends on the time of day.
    await cluster.complete(FIRST_BACKUPS);
    await cluster.work();
    expect(alertsOf(cluster)).toEqual([]);

    const directory = await resources.directory();
    await cluster.complete(`download plan/radicale-data -n shop --to ${directory}/files.tar.zst`);
    const entry = 'collections/collection-root/alice/calendar/first.ics';
    const { stdout } = await execa('tar', ['--zstd', '-xOf', 'files.tar.zst', entry], { cwd: directory });
    expect(stdout.replaceAll('\r\n ', '')).toContain(contentOf('alice', 'first'));

    const [lost] = applications;
    await lost.stop();
    await lost.newVolume();
    await lost.start();
    await cluster.night(2);
    const heard = JSON.stringify(alertsOf(cluster));
    expect(alertsOf(cluster), heard).toMatchObject([{ name: 'gitea-data', reason: 'DataLoss' }]);
    const [, command] = /run minutehand (restore [^,;"]*)/.exec(heard);
    await scale(cluster, [lost], 0);
    await cluster.complete(`${command} --wait 1h --yes`);
    await scale(cluster, [lost], 1);
    await eachUser(async (one, user) => expect((await one.read(user)).sort()).toEqual(FIRST_ITEMS));
  }, 1_800_000);
}

describeOnServer('whole applications', () => {
  const missing = [GITEA, join(PYTHON, 'bin/radicale')].filter((path) => !existsSync(path));
  describeWith(['helm', 'git', 'zstd', ...MISSING, ...missing], 'Gitea, Radicale and Synapse', define);
});
