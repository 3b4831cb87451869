import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { type ApiServer, startApiServer } from '#test/cluster/support/api-server.ts';
import { withDistantSlot } from '#test/cluster/support/distant-slot.ts';
import { until } from '#test/cluster/support/until.ts';
import { describeOnServer } from '#test/cluster/support/with-server.ts';
import { runInProcess } from '#test/cluster/world/command-line.ts';
import { HELM } from '#test/support/helm.ts';
import { guideCommands, PLAN, VALUES } from './guide.ts';
import type { Secrets } from './kubelet.ts';
import { MISSING, startServices } from './services.ts';
import { SERVER_OPTIONS } from './site.ts';

const DATABASES = ['billing', 'orders', 'wiki'];

let server: ApiServer;
let services: Awaited<ReturnType<typeof startServices>>;
let secrets: Secrets;
const { kubectl, items, install, minutehand, work } = guideCommands(() => server);
const sqlIn = (name: string, text: string) => services.sql(text, name);

function define() {
  beforeAll(async () => {
    server = await startApiServer(SERVER_OPTIONS);
    services = await startServices(server.start);
    const { PGHOST: host, PGPORT: port, PGPASSWORD } = services.secrets['orders-backup'];
    secrets = {
      'backup-s3': services.secrets['backup-s3'],
      'db-postgresql': { host, port, 'postgres-password': PGPASSWORD },
    };
    for (const name of DATABASES) {
      await services.sql(`CREATE DATABASE ${name}`);
      await sqlIn(name, `CREATE TABLE notes AS SELECT '${name}' AS text`);
    }
    await sqlIn('orders', 'CREATE TABLE items AS SELECT 1 AS id');
    await kubectl('create namespace shop');
    await kubectl('create serviceaccount default');
    for (const name of Object.keys(secrets)) await kubectl(`create secret generic ${name}`);
    await kubectl('label namespace shop pod-security.kubernetes.io/enforce=restricted');
    const hard = {
      'requests.cpu': '2',
      'requests.memory': '4Gi',
      'limits.cpu': '8',
      'limits.memory': '8Gi',
      'requests.ephemeral-storage': '5Gi',
    };
    const used = Object.fromEntries(Object.keys(hard).map((key) => [key, '0']));
    await kubectl('create -f -', {
      apiVersion: 'v1',
      kind: 'ResourceQuota',
      metadata: { name: 'team' },
      spec: { hard },
    });
    await kubectl(`patch quota team --subresource=status -p ${JSON.stringify({ status: { hard, used } })}`);
    const labels = { app: 'db' };
    const template = { metadata: { labels }, spec: { containers: [{ name: 'server', image: 'postgres' }] } };
    const spec = { serviceName: 'db', selector: { matchLabels: labels }, template };
    await kubectl('create -f -', {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: { name: 'db-postgresql' },
      spec,
    });
  });
  afterAll(async () => {
    await services?.stop();
    await server?.stop();
  });

  test('the values and Plan of the guide give a tested Backup of three databases, under a quota and the restricted level', async () => {
    expect((VALUES + PLAN).trimEnd().split('\n').length).toBeLessThanOrEqual(25);
    await install(VALUES.replace('backups/production', 'backups'));
    const plan = parse(withDistantSlot(PLAN));
    await until('Plans are served', () => kubectl('apply -f -', plan).catch(() => undefined));
    await minutehand('run plan/db -n shop');
    await work(secrets);
    expect(JSON.parse(await minutehand('get backups -n shop -o json')).backups).toMatchObject([
      {
        phase: 'Ready',
        verification: { result: 'Passed' },
        notes: expect.stringContaining('billing, orders, wiki'),
      },
    ]);
    expect((await items('quota'))[0].status.used['requests.cpu']).not.toBe('0');
  });

  test.each([
    ['order', true],
    ['orders', false],
  ])('a dry run for the database %s warns that the Backup lacks it: %s', async (name, warns) => {
    const line = `restore backup/${(await items('backups'))[0].metadata.name} --yes --without-undo -n shop --parameter database=${name} --dry-run=client`;
    const { code, stderr } = await runInProcess([...line.split(' '), '--kubeconfig', server.kubeconfig]);
    expect([code, stderr.includes(`does not list the database ${name}`)]).toEqual([0, warns]);
  });

  test('one command restores one of the databases', async () => {
    for (const name of DATABASES) await sqlIn(name, 'DELETE FROM notes');
    const confirmation = await minutehand(
      `restore backup/${(await items('backups'))[0].metadata.name} --yes --without-undo -n shop --parameter database=orders`,
    );
    expect(confirmation).toContain('Overwrites:  only the database orders in StatefulSet db-postgresql');
    await work(secrets);
    expect(await Promise.all(DATABASES.map((name) => sqlIn(name, 'TABLE notes')))).toEqual([
      '',
      'orders',
      '',
    ]);
  });

  test("a second restore test replaces the first one's Job, with the chart's account", async () => {
    const tests = async () =>
      (await items('jobs')).map(({ metadata }) => metadata.name).filter((name) => name.endsWith('-verify'));
    const [first] = await tests();
    await minutehand(`verify backup/${(await items('backups'))[0].metadata.name} -n shop`);
    await work(secrets);
    expect(await tests()).toEqual([expect.not.stringContaining(first)]);
  });

  test("a later backup deletes the finished Jobs with the chart's account, which may not delete a running one", async () => {
    const names = async () =>
      (await items('jobs'))
        .map(({ metadata }) => metadata.name)
        .filter((name) => /-(backup|restore)$/.test(name));
    expect(await names()).toHaveLength(2);
    await kubectl('create -f -', {
      apiVersion: 'backups.cozystack.io/v1alpha1',
      kind: 'BackupJob',
      metadata: { name: 'later' },
      spec: { ...parse(PLAN).spec, schedule: undefined },
    });
    await kubectl('annotate plan db minutehand.dev/suspend=true');
    const account = await server.kubeconfigFor(await server.tokenFor('minutehand', 'minutehand-reconcile'));
    const now = `${new Date(Date.now() + 3_700_000).toISOString().slice(0, 19)}Z`;
    await minutehand(`reconcile --config ${join(server.folder, 'config.yaml')} --now ${now}`, account);
    expect(await names()).toEqual(['later-backup']);
    expect(await items('backups,backupjobs,restorejobs')).toHaveLength(4);
    await expect(
      kubectl('delete job later-backup --as system:serviceaccount:minutehand:minutehand-reconcile'),
    ).rejects.toThrow('finished Jobs of a backup');
  });

  test('with --wait, the warning about an unknown capacity is printed once, before the result', async () => {
    const line = `restore backup/${(await items('backups'))[0].metadata.name} --yes --without-undo -n shop --name waited --despite-running --wait 1s`;
    const { code, stderr } = await runInProcess([...line.split(' '), '--kubeconfig', server.kubeconfig]);
    await kubectl('delete restorejob waited');
    expect([code, stderr.match(/--parameter capacity/g).length]).toEqual([3, 1]);
    expect(stderr).toMatch(/^warning: the capacity/);
  });

  test('a capacity that only the Plan states ends that warning', async () => {
    await kubectl('annotate plan db minutehand.dev/parameter.capacity=20Gi');
    const { name } = (await items('backups')).find(({ spec }) => spec.planRef).metadata;
    const line = `restore backup/${name} --yes --without-undo -n shop --despite-running --dry-run=client`;
    const { code, stderr } = await runInProcess([...line.split(' '), '--kubeconfig', server.kubeconfig]);
    await kubectl('annotate plan db minutehand.dev/parameter.capacity-');
    expect([code, stderr]).toEqual([0, expect.not.stringContaining('--parameter capacity')]);
  });

  test("an upgrade removes a class, and applies the administrator's settings", async () => {
    await kubectl('create serviceaccount backup');
    await install(`backups:
  bucket: backups
  storageImage: registry.example/rclone:1
  pods:
    serviceAccountName: backup
    nodeSelector: { pool: batch }
    securityContext: { runAsUser: 1000650000 }
    resources: { requests: { cpu: 200m } }
    workVolume: { emptyDir: { sizeLimit: 2Gi } }
  classes:
    postgres: { pods: { activeDeadlineSeconds: 600, caBundle: { configMap: trust } } }`);
    await kubectl('create -f -', {
      apiVersion: 'backups.cozystack.io/v1alpha1',
      kind: 'BackupJob',
      metadata: { name: 'second' },
      spec: { ...parse(PLAN).spec, schedule: undefined },
    });
    await minutehand(`reconcile --config ${join(server.folder, 'config.yaml')}`);
    const { spec } = JSON.parse(await kubectl('get job second-backup -o json'));
    expect(spec.activeDeadlineSeconds).toBe(600);
    expect(spec.template.spec).toMatchObject({
      serviceAccountName: 'backup',
      nodeSelector: { pool: 'batch', 'kubernetes.io/os': 'linux' },
      securityContext: { runAsUser: 1000650000, runAsNonRoot: true },
      containers: [
        { image: 'registry.example/rclone:1', resources: { requests: { cpu: '200m', memory: '128Mi' } } },
      ],
    });
    expect(spec.template.spec.containers[0].env).toContainEqual({
      name: 'RCLONE_CA_CERT',
      value: '/ca/ca.crt',
    });
    expect(spec.template.spec.volumes).toContainEqual({ name: 'work', emptyDir: { sizeLimit: '2Gi' } });
    await install('backups: { bucket: backups, classes: { mariadb: null } }');
    expect(await kubectl('get backupclasses -o name')).not.toMatch(/mariadb/);
  });
}

const missing = [...MISSING, ...(HELM ? [] : ['helm'])];
if (missing.length > 0) test.skip(`backups from the chart: needs ${missing.join(', ')}`);
else describeOnServer('backups from the chart', () => describe('in three steps', define));
