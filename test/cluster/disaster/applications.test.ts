/** Real applications with the Plans of `coverage --suggest`, from their first Backups to their recovery. */

import { existsSync, readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { MISSING, startServices } from '#test/cluster/backups/services.ts';
import { blocksOf, sectionOf } from '#test/cluster/readme/blocks.ts';
import { until } from '#test/cluster/support/until.ts';
import { describeOnServer } from '#test/cluster/support/with-server.ts';
import { TOOLS } from '#test/support/other-version.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { describeWith, openResources } from '#test/system/strategies/pods.ts';
import { contentOf, readableCopy, USERS } from './applications/application.ts';
import { GITEA, gitea } from './applications/gitea.ts';
import { startNode } from './applications/node.ts';
import { NODE_RED, nodeRed } from './applications/node-red.ts';
import { radicale } from './applications/radicale.ts';
import { synapse } from './applications/synapse.ts';
import { BETWEEN_NIGHTS, startCluster } from './cluster.ts';

const PYTHON = join(TOOLS, 'python-applications');
const FIRST_ITEMS = ['first', 'second', 'third'];
const FIRST_BACKUPS = 'run plans -l backup=nightly -A --wait 1h';
const GUIDE = readFileSync('docs/backups/applications.md', 'utf8');
const blockIn = (section: string, language: string): string =>
  blocksOf(sectionOf(GUIDE, section)).find((one) => one.language === language).text;
const RECOVERY = blockIn('Recover on a new cluster', 'sh').trim().replaceAll('minutehand ', '').split('\n');
const STOP = parse(blockIn('Take the first Backups', 'yaml').replace('wiki', 'synapse'));

const eachUser = (applications, act) =>
  Promise.all(applications.map((one) => Array.fromAsync(USERS, (user) => act(one, user))));

async function startSite() {
  const resources = await openResources(onTestFinished);
  const services = await startServices(resources.start);
  onTestFinished(() => services.stop());
  const python = join(await readableCopy(PYTHON, resources), 'bin/python');
  const { PGHOST: host, PGPORT: port, PGPASSWORD: admin } = services.secrets['orders-backup'];
  const secrets = {
    'backup-s3': services.secrets['backup-s3'],
    'backup-encryption': { PASSPHRASE: 'kept outside the cluster' },
    login: { host, port, admin },
  };

  /** Returns once all applications answer. */
  async function newCluster(applications) {
    const claims = Object.fromEntries(applications.map(({ name, data }) => [`${name}-data`, data]));
    const cluster = await startCluster('backups/production', secrets, [], claims);
    await cluster.apply(applications.flatMap((one) => one.objects));
    for (const name of Object.keys(claims))
      await cluster.kubectl(
        `patch pvc ${name} --subresource=status --type=merge -p {"status":{"phase":"Bound"}}`,
      );
    const node = await startNode(cluster.server, applications);
    await node.allRun();
    return { ...cluster, node };
  }

  /** Also lets each user store the first items. */
  async function firstCluster(applications) {
    const cluster = await newCluster(applications);
    await eachUser(applications, async (one, user) => {
      await one.register(user);
      for (const title of FIRST_ITEMS) await one.write(user, title);
    });
    return cluster;
  }
  return { resources, services, python, newCluster, firstCluster };
}

/** @param annotations further ones, by the name of their Plan */
async function applyPlans(cluster, yaml: string, annotations = {}) {
  const plans = parseAllDocuments(yaml).map((one) => one.toJS());
  for (const { metadata, spec } of plans) {
    Object.assign(metadata.annotations, annotations[metadata.name]);
    // The suggested hour may come before the first night, and both clusters would then run that slot.
    spec.schedule.cron = BETWEEN_NIGHTS;
  }
  await until('Plans are served', () => cluster.apply(plans).catch(() => undefined));
}

/** No controller runs the ticks' own CronJob here, so it is always late. */
const alertsOf = (cluster) => cluster.alerts().filter(({ kind }) => kind === 'Plan');

function define() {
  test("after the loss of the cluster, the guide's two commands bring three applications back, leave a survivor running, and print the choice for a fifth", async () => {
    const { resources, services, python, newCluster, firstCluster } = await startSite();
    const chat = await synapse(python, services, resources);
    const lost = [await gitea(resources), await nodeRed(resources), chat];
    const [survivor, fifth] = [
      await radicale(python, resources),
      await radicale(python, resources, 'contacts'),
    ];
    const all = [...lost, survivor, fifth];
    const old = await firstCluster(all);
    const { stdout: yaml } = await old.complete('coverage --suggest');
    expect(yaml).not.toMatch(/No Plan|Secret|workloadNamespaces/);
    const file = join(await resources.directory(), 'plans.yaml');
    await writeFile(file, yaml);
    expect(await runMinutehand(['validate', '-f', file])).toMatchObject({ code: 0 });
    const annotations = {
      'synapse-db': STOP,
      'contacts-data': { 'minutehand.dev/verify-check': 'test ! -e broken' },
    };
    await applyPlans(old, yaml, annotations);

    /** Runs a command while all users write. */
    let count = 0;
    async function underWrites(line: string) {
      const running = old.complete(line);
      const before = count;
      while (!(await Promise.race([running, setTimeout(3000)]))) {
        const title = `item-${count++}`;
        await eachUser(lost, (one, user) => one.write(user, title));
      }
      expect(count - before).toBeGreaterThan(0);
      return (await running).failures;
    }
    expect(await underWrites(FIRST_BACKUPS)).toEqual([]);
    await old.work();
    expect(await old.status()).toMatchObject(Array(6).fill({ message: 'the last run succeeded' }));
    expect((await old.json('coverage --suggest')).suggestions).toEqual([]);
    expect(alertsOf(old)).toEqual([]);
    const stored = [...FIRST_ITEMS, ...Array.from({ length: count }, (_, index) => `item-${index}`)];
    await writeFile(join(fifth.data, 'broken'), '');
    // The nightly times have this order too.
    await old.complete('run plan/synapse-db -n shop --wait 1h');
    await underWrites('run plans gitea-data node-red-data synapse-data contacts-data -n shop --wait 1h');

    await old.node.stop();
    await old.lose();
    await services.losePostgres();
    await chat.initializeDatabase();
    for (const one of [...lost, fifth]) await one.newVolume();
    const rebuilt = await newCluster(all);
    await eachUser(lost, async (one, user) => expect(await one.read(user).catch(() => [])).toEqual([]));
    await eachUser([survivor], (one, user) => one.write(user, 'in-no-backup'));
    await applyPlans(rebuilt, yaml, annotations);
    rebuilt.wait(2);

    expect(RECOVERY).toHaveLength(2);
    await rebuilt.complete(RECOVERY[0]);
    const failedTests = [];
    await rebuilt.work(failedTests);
    expect(failedTests).toHaveLength(1);
    rebuilt.node.events.length = 0;
    const { stdout } = await rebuilt.complete(RECOVERY[1], 3, { confirm: async () => true });
    await rebuilt.node.allRun();
    const restarts = lost.flatMap(({ name }) => [`start ${name}`, `stop ${name}`]);
    expect(rebuilt.node.events.toSorted(), stdout).toEqual(restarts.sort());
    expect(stdout).toContain('Plan shop/radicale-data was left alone');
    expect(stdout.match(/To restore the one of .* backup\/contacts-data-/g)).toHaveLength(2);
    await eachUser(lost, async (one, user) => {
      expect(await one.read(user)).toEqual(expect.arrayContaining(stored));
      await one.write(user, 'afterwards');
    });
    await eachUser([survivor], async (one, user) => expect(await one.read(user)).toContain('in-no-backup'));

    const heard = alertsOf(rebuilt).length;
    for (const night of [2, 3]) await rebuilt.night(night);
    const ofOthers = alertsOf(rebuilt)
      .slice(heard)
      .filter(({ name }) => name !== 'contacts-data');
    expect(ofOthers, JSON.stringify(ofOthers)).toEqual([]);

    const [, choice] = /To restore the one of .*?: minutehand (.*) --kubeconfig/.exec(stdout);
    await rebuilt.complete(`${choice} --yes`, 3);
    await rebuilt.node.allRun();
    await eachUser([fifth], async (one, user) => expect((await one.read(user)).sort()).toEqual(FIRST_ITEMS));
  }, 1_800_000);

  test("if only a volume is lost, the chat hears of it, and the alert's command brings the data back", async () => {
    const { resources, python, firstCluster } = await startSite();
    const applications = [await gitea(resources), await radicale(python, resources)];
    const cluster = await firstCluster(applications);
    await applyPlans(cluster, (await cluster.complete('coverage --suggest')).stdout);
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
    await cluster.complete(`${command} --yes`);
    await cluster.node.allRun();
    await eachUser(applications, async (one, user) =>
      expect((await one.read(user)).sort()).toEqual(FIRST_ITEMS),
    );
  }, 1_800_000);
}

describeOnServer(
  'whole applications',
  () => {
    const missing = [GITEA, NODE_RED, join(PYTHON, 'bin/radicale')].filter((path) => !existsSync(path));
    describeWith(
      ['helm', 'git', 'zstd', ...MISSING, ...missing],
      'Gitea, Node-RED, Radicale and Synapse',
      define,
    );
  },
  { also: ['kube-controller-manager'] },
);
