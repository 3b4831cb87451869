import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parse } from 'yaml';
import { blocksOf, sectionOf } from '#test/cluster/readme/blocks.ts';
import { type Newcomer, newcomerAt } from '#test/cluster/readme/newcomer.ts';
import { type ApiServer, startApiServer } from '#test/cluster/support/api-server.ts';
import { withDistantSlot } from '#test/cluster/support/distant-slot.ts';
import { until } from '#test/cluster/support/until.ts';
import { describeOnServer } from '#test/cluster/support/with-server.ts';
import { HELM, NO_VALIDATION } from '#test/support/helm.ts';
import { startReceiver } from '#test/support/receiver.ts';
import { withRepetitions } from '#test/support/test-length.ts';
import { guideCommands, postgresWorkload } from './guide.ts';
import { runJobs, type Secrets } from './kubelet.ts';
import { MISSING, startServices } from './services.ts';
import { SERVER_OPTIONS } from './site.ts';

const blocksIn = (page: string, heading: string) =>
  blocksOf(sectionOf(readFileSync(page, 'utf8'), heading)).map(({ text }) => text);
const [SECRET, , PLAN] = blocksIn('docs/backups/backups.md', 'Set up');
const [TRIAL, LOOP] = blocksIn('docs/guides/installation.md', 'A trial without an image');
const SET_UP = SECRET + TRIAL;
const BACK_UP = 'kubectl apply -f plan.yaml; minutehand run plan/db -n shop --wait 30m';
const ONE_TICK = LOOP.replace(/sleep \d+/, 'break');

let server: ApiServer;
let services: Awaited<ReturnType<typeof startServices>>;
let newcomer: Newcomer;
const secrets: Secrets = {};
const { kubectl, items, minutehand, installedAccount } = guideCommands(() => server);

const inMinutes = (minutes: number) =>
  `${new Date(Date.now() + minutes * 60_000).toISOString().slice(0, 19)}Z`;
const backups = async () => JSON.parse(await minutehand('get backups -n shop -o json')).backups;
const quickly = (commands: string) => commands.replace(/helm (install|upgrade)/, `$& ${NO_VALIDATION}`);

async function readSecret(name: string, namespace: string): Promise<Record<string, string>> {
  const { data } = JSON.parse(await kubectl(`get secret ${name} -n ${namespace} -o json`));
  return Object.fromEntries(Object.entries<string>(data).map(([key, value]) => [key, atob(value)]));
}

/** Runs a tick, and then the pods that it asks for. */
async function work(tick: string): Promise<void> {
  await newcomer.run(tick);
  expect(await runJobs(server, 'shop', secrets, inMinutes(0))).toEqual([]);
}

async function workUntilTested(): Promise<void> {
  async function round() {
    await work(ONE_TICK);
    return (await backups())[0]?.verification?.result === 'Passed' || undefined;
  }
  await until('a BackupJob exists', async () => (await items('backupjobs'))[0], 90_000);
  await until('a restore test passes', round, 180_000);
}

function define() {
  beforeAll(async () => {
    server = await startApiServer(SERVER_OPTIONS);
    services = await startServices(server.start);
    newcomer = await newcomerAt(server);
    const { PGHOST: host, PGPORT: port, PGPASSWORD: admin } = services.secrets['orders-backup'];
    secrets['login'] = { host, port, admin };
    await services.sql('CREATE DATABASE orders');
    await services.sql('CREATE TABLE items AS SELECT 7 AS id', 'orders');
    for (const name of ['shop', 'other']) await kubectl(`create namespace ${name}`);
    await kubectl('create serviceaccount default');
    await kubectl('create secret generic login');
    await kubectl('create service clusterip db-postgresql --tcp=5432');
    await kubectl('create -f -', postgresWorkload());
  });
  afterAll(async () => {
    await services?.stop();
    await server?.stop();
  });

  test("installs without an image, and Helm's notes show the same loop", async () => {
    const commands = SET_UP.replace(
      'https://s3.example.com',
      services.secrets['backup-s3'].RCLONE_S3_ENDPOINT,
    )
      .replace('=KEY', '=key')
      .replace('=SECRET', '=secret');
    const notes = await newcomer.run(quickly(commands));
    secrets['backup-s3'] = await readSecret('backup-s3', 'shop');
    expect(notes).toContain(/^while .*/m.exec(LOOP)[0]);
    expect(notes).toMatch(/Backups end when.*minutehand install.*helm uninstall/s);
    expect(notes).not.toContain('WARNING');
  });

  test('gives a Backup that passes its restore test, without a warning', { timeout: 300_000 }, async () => {
    await work(ONE_TICK);
    await newcomer.run(`cat >plan.yaml <<'END'\n${withDistantSlot(PLAN)}END`);
    const [output] = await Promise.all([newcomer.run(BACK_UP), workUntilTested()]);
    expect(output).not.toContain('warning');
    expect(await backups()).toMatchObject([{ phase: 'Ready', verification: { result: 'Passed' } }]);
  });

  test('status finds nothing wrong while the loop runs, and names the loop after it has stopped', async () => {
    await work(ONE_TICK);
    await minutehand('status -A --fail-on unhealthy,unknown');
    expect(await minutehand(`status -A -o json --now ${inMinutes(6)}`)).toContain(
      'run minutehand reconcile -n shop in a loop',
    );
  });

  test('a due Plan in another namespace stays untouched, even by a tick with -A', async () => {
    const plan = parse(PLAN.replace('shop', 'other').replace('0 3 *', '* * *'));
    await kubectl('create -n other -f -', plan);
    const later = `--now ${inMinutes(2)}`;
    const unlimited = await newcomer.run(`echo {} >all.yaml; minutehand plan --config all.yaml ${later}`);
    expect(unlimited).toMatch(/fired +Plan other\/db/);
    const objects = () => kubectl('get plans,backupjobs,jobs,events -n other -o yaml');
    const before = await objects();
    await newcomer.run(ONE_TICK.replace('reconcile', `$& ${later}`));
    await minutehand(`reconcile -A ${later}`);
    expect(await objects()).toBe(before);
    await kubectl('delete plan db -n other');
  });

  test("the full installation restores the trial's Backup with its own account, and sends a heartbeat", {
    timeout: 300_000,
  }, async () => {
    const { url, received } = await startReceiver();
    const before = await items('backups');
    const install = `minutehand install --yes --wait 0s --slack ${url}/hook --set heartbeat.url=${url}/UUID`;
    expect(await newcomer.run(install)).not.toContain('WARNING');
    expect(await items('backups')).toEqual(before);
    expect(await kubectl('get cronjob/minutehand configmap/minutehand -n minutehand -o yaml')).not.toMatch(
      /\/UUID|trial/,
    );

    const [{ spec }] = await items('cronjobs -n minutehand');
    expect(spec.suspend).toBe(false);
    const { name, valueFrom } = spec.jobTemplate.spec.template.spec.containers[0].env.at(-1);
    const secret = await readSecret(valueFrom.secretKeyRef.name, 'minutehand');
    const { config, account } = await installedAccount();
    const tick = `${name}=${secret[valueFrom.secretKeyRef.key]} minutehand reconcile --config ${config} --kubeconfig ${account}`;
    await services.sql('DELETE FROM items', 'orders');
    await minutehand('restore plan/db -n shop --yes --without-undo');
    await work(tick);
    expect(await services.sql('TABLE items', 'orders')).toBe('7');
    expect(received.map(({ path }) => path)).toEqual(['/UUID']);
  });

  test.each(
    withRepetitions(
      [['heartbeat.url=', true]],
      [['heartbeat.url=,extraArgs={--ping=http://ping.example}', false]],
    ),
  )("with %s, Helm's notes warn that backups have no heartbeat: %s", async (values, warns) => {
    const upgrade = `helm upgrade minutehand charts/minutehand -n minutehand --reuse-values --set '${values}'`;
    const output = await newcomer.run(quickly(`${upgrade} --dry-run=server`));
    expect(output.includes('WARNING: There is no heartbeat')).toBe(warns);
  });

  test('an uninstall keeps the Backup', async () => {
    await newcomer.run('helm uninstall minutehand -n minutehand; kubectl delete -f plan.yaml');
    expect(await items('cronjobs,plans,backupclasses -A')).toEqual([]);
    expect(await backups()).toMatchObject([{ phase: 'Ready' }]);
  });
}

const missing = [...MISSING, ...(HELM ? [] : ['helm'])];
if (missing.length > 0) test.skip(`the trial: needs ${missing.join(', ')}`);
else describeOnServer('the trial', define);
