/** The chart of 0.10.0 and the released program make a trial with a Backup, which the current `install` resumes. */
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parse } from 'yaml';
import { blocksOf, sectionOf } from '#test/cluster/readme/blocks.ts';
import { type Newcomer, newcomerAt } from '#test/cluster/readme/newcomer.ts';
import { type ApiServer, startApiServer } from '#test/cluster/support/api-server.ts';
import { withDistantSlot } from '#test/cluster/support/distant-slot.ts';
import { until } from '#test/cluster/support/until.ts';
import { describeOnServer } from '#test/cluster/support/with-server.ts';
import { unpackProgram } from '#test/compatibility/program.ts';
import { HELM, NO_VALIDATION } from '#test/support/helm.ts';
import { startReceiver } from '#test/support/receiver.ts';
import { withRepetitions } from '#test/support/test-length.ts';
import { guideCommands, postgresWorkload } from './guide.ts';
import { runJobs, type Secrets } from './kubelet.ts';
import { MISSING, startServices } from './services.ts';
import { SERVER_OPTIONS } from './site.ts';

const SET_UP = sectionOf(readFileSync('docs/backups/backups.md', 'utf8'), 'Set up');
const [SECRET, , PLAN] = blocksOf(SET_UP).map(({ text }) => text);
const CHART = resolve('test/fixtures/released-charts/0.10.0.tgz');
const VALUES = "--set suspend=true --set 'config.namespaces={shop}' --set backups.bucket=backups/production";
const TRIAL = `helm install minutehand ${CHART} -n minutehand --create-namespace --wait ${VALUES}`;
const UPGRADE = 'helm upgrade minutehand charts/minutehand -n minutehand';

let server: ApiServer;
let services: Awaited<ReturnType<typeof startServices>>;
let newcomer: Newcomer;
/** The command that runs the released program. */
let released: string;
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
    await work(`${released} reconcile -n shop`);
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
    released = `${process.execPath} ${await unpackProgram(join(server.folder, 'released'))}`;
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

  test('the released trial takes a Backup that passes its restore test', { timeout: 300_000 }, async () => {
    const secret = SECRET.replace('https://s3.example.com', services.secrets['backup-s3'].RCLONE_S3_ENDPOINT)
      .replace('=KEY', '=key')
      .replace('=SECRET', '=secret');
    expect(await newcomer.run(quickly(secret + TRIAL))).toContain('This is a trial');
    secrets['backup-s3'] = await readSecret('backup-s3', 'shop');
    await newcomer.run(`cat >plan.yaml <<'END'\n${withDistantSlot(PLAN)}END`);
    await newcomer.run(`kubectl apply -f plan.yaml; ${released} run plan/db -n shop`);
    await workUntilTested();
    expect(await backups()).toMatchObject([{ phase: 'Ready', verification: { result: 'Passed' } }]);
  });

  test.each(withRepetitions(['--reuse-values'], ['--reset-then-reuse-values', VALUES]))(
    'helm upgrade %s names the command to run, and changes nothing',
    async (flags) => {
      const objects = () => kubectl('get plans,backups,backupclasses,cronjobs,configmaps,secrets -A -o yaml');
      const before = await objects();
      expect(await newcomer.run(quickly(`${UPGRADE} ${flags} 2>&1 || echo stopped`))).toMatch(
        /no longer offers a trial; run minutehand install, .*stopped/s,
      );
      expect(await objects()).toBe(before);
    },
  );

  test('install keeps the Plan and the Backup, restores it with its own account, and sends a heartbeat', {
    timeout: 300_000,
  }, async () => {
    const { url, received } = await startReceiver();
    const before = await items('plans,backups');
    const install = `minutehand install --yes --wait 0s --slack ${url}/hook --set heartbeat.url=${url}/UUID`;
    expect(await newcomer.run(install)).not.toContain('WARNING');
    expect(await items('plans,backups')).toEqual(before);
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

  test('the installation leaves a due Plan in another namespace alone, and may create no Job there', async () => {
    await kubectl('create -n other -f -', parse(PLAN.replace('shop', 'other').replace('0 3 *', '* * *')));
    const later = `--now ${inMinutes(2)}`;
    const unlimited = await newcomer.run(`echo {} >all.yaml; minutehand plan --config all.yaml ${later}`);
    expect(unlimited).toMatch(/fired +Plan other\/db/);
    const objects = () => kubectl('get plans,backupjobs,jobs,events -n other -o yaml');
    const before = await objects();
    await minutehand(`reconcile -A ${later}`);
    expect(await objects()).toBe(before);
    const account = '--as=system:serviceaccount:minutehand:minutehand-reconcile';
    const answers = `for one in shop other; do kubectl auth can-i create jobs -n $one ${account} || true; done`;
    expect(await newcomer.run(answers)).toMatch(/^yes\nno\b/);
    await kubectl('delete plan db -n other');
  });

  test.each(
    withRepetitions(
      [['heartbeat.url=', true]],
      [['heartbeat.url=,extraArgs={--ping=http://ping.example}', false]],
    ),
  )("with %s, Helm's notes warn that backups have no heartbeat: %s", async (values, warns) => {
    const upgrade = `${UPGRADE} --reuse-values --set '${values}'`;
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
