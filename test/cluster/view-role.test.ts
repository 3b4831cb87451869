import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { formatInstant, instant } from '#core/time/instant.ts';
import { backUpAndTest } from '#test/cluster/network/finished-work.ts';
import {
  addPlans,
  dailyAt,
  installChart,
  reportTickSuccess,
  WITH_BACKUPS,
} from '#test/cluster/network/installation.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { areServed, mustKubectl } from '#test/cluster/support/install-policies.ts';
import { request } from '#test/cluster/support/request.ts';
import { until } from '#test/cluster/support/until.ts';
import { describeOnServer, sharedServer } from '#test/cluster/support/with-server.ts';
import { runInProcess } from '#test/cluster/world/command-line.ts';
import { sharedBundle } from '#test/support/build-bundle.ts';
import { HELM } from '#test/support/helm.ts';

const VIEWERS = ['cluster', 'namespace'];
const PLANS = '/apis/backups.cozystack.io/v1alpha1/plans';
const ALL_CRDS = `${WITH_BACKUPS}crds: { install: true }\n`;

let server: ApiServer;
let namespace: string;
let now = instant(Math.floor(Date.now() / 1000));

const kubectl = (line: string, input?: object) => mustKubectl(server, line.split(' '), input);
const manifest = () => join(server.folder, 'report.yaml');

async function runAs(viewer: string, line: string) {
  const kubeconfig = await server.kubeconfigFor(await server.tokenFor('default', viewer));
  const scope = viewer === 'cluster' ? ['-A'] : ['-n', namespace];
  return runInProcess([
    ...line.split(' '),
    ...scope,
    '--kubeconfig',
    kubeconfig,
    '--now',
    formatInstant(now),
  ]);
}

/** Waits for the controller that aggregates the role. */
async function untilListAnswers(path: string, status: number) {
  const token = await server.tokenFor('default', 'cluster');
  const isDone = async () => (await request(server, 'GET', path, { token })).status === status || undefined;
  await until(`${path} answers ${status}`, isDone);
}

/** Gives the namespace a viewer and a CronJob of the same name. */
async function enter(name: string) {
  namespace = name;
  await kubectl(`create rolebinding viewer -n ${name} --clusterrole=view --serviceaccount=default:namespace`);
  const cronJob = `create cronjob ${name} -n ${name} --image=report:1 --schedule=@yearly`;
  await writeFile(manifest(), await kubectl(`${cronJob} --dry-run=client -o yaml`));
  await kubectl(cronJob);
}

function testCommands(...more: string[]) {
  test.each(VIEWERS)(
    'each read-only command exits with 0 and no error for a viewer of the %s',
    async (viewer) => {
      const listing = [
        'status',
        'next',
        'timeline -o json',
        'simulate --for 1h',
        'plan',
        'capture',
        `explain cj/${namespace}`,
      ];
      for (const line of [...listing, 'coverage', 'get handovers', `diff -f ${manifest()}`, ...more]) {
        const { code, stdout, stderr } = await runAs(viewer, line);
        expect.soft(code, `${line}: ${stderr}`).toBe(0);
        expect.soft(stdout + stderr, line).not.toMatch(/ListUnreadable|schedules may be missing/);
        if (listing.includes(line)) expect.soft(stdout, line).toContain(namespace);
      }
    },
  );

  test.each(VIEWERS)('plan replays the capture of a viewer of the %s with exit code 0', async (viewer) => {
    const file = join(server.folder, 'capture.json');
    const captured = await runAs(viewer, 'capture');
    expect(captured.stderr).not.toContain('warning');
    await writeFile(file, captured.stdout);
    const { code, stderr } = await runInProcess(['plan', '--from', file]);
    expect(code, stderr).toBe(0);
  });
}

describeOnServer(
  'the built-in role view',
  () => {
    beforeAll(async () => {
      server = await sharedServer();
      await server.controllerManager(['clusterrole-aggregation']);
      await kubectl('create namespace shop');
      await kubectl('create serviceaccount default -n shop');
      for (const viewer of VIEWERS) await kubectl(`create serviceaccount ${viewer} -n default`);
      await kubectl('create clusterrolebinding viewer --clusterrole=view --serviceaccount=default:cluster');
      await enter('shop');
      await untilListAnswers('/apis/batch/v1/cronjobs', 200);
    });

    describe('with nothing installed', () => testCommands());

    describe.skipIf(!HELM)("with the chart's default values (needs helm)", () => {
      beforeAll(async () => {
        await installChart(server, '{}');
      });
      testCommands();
    });

    describe.skipIf(!HELM)('with all CRDs and a tested Backup (needs helm)', () => {
      beforeAll(async () => {
        const site = await installChart(server, ALL_CRDS);
        await areServed(server);
        await addPlans(site, {
          namespaces: ['mill'],
          perNamespace: 1,
          cron: dailyAt(site.slot),
          isTested: true,
        });
        await enter('mill');
        await backUpAndTest(site, sharedBundle());
        now = instant(site.slot + 240);
        await reportTickSuccess(site, now);
        await untilListAnswers(PLANS, 200);
      });
      testCommands('get backups', 'explain plan/db-0');

      test.each([
        ['cluster', 'status', /EvidenceUnreadable.*Secret/],
        ['namespace', 'status', /EvidenceUnreadable: backupclasses/],
        ['namespace', 'explain', /EvidenceUnreadable: backupclasses/],
      ])(
        'for a viewer of the %s, %s shows the health of the Plan and names what it could not read',
        async (viewer, command, note) => {
          const { stdout, stderr } = await runAs(viewer, `${command} plan/db-0`);
          expect(stdout).toMatch(/^ *healthy |db-0 is healthy/m);
          expect(stderr).toMatch(note);
        },
      );

      test('with an unfinished BackupJob, plan exits with 3 for a viewer of the namespace and names tenants.enabled', async () => {
        await runInProcess(['run', 'plan/db-0', '-n', 'mill', '--kubeconfig', server.kubeconfig]);
        const { code, stderr } = await runAs('namespace', 'plan');
        expect([code, stderr]).toEqual([3, expect.stringContaining('tenants.enabled')]);
      });
    });

    describe.skipIf(!HELM)('with Plans and rbac.aggregateToView: false (needs helm)', () => {
      beforeAll(async () => {
        await installChart(server, `${ALL_CRDS}rbac: { aggregateToView: false }`);
        const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
        await kubectl('create -n mill -f -', {
          apiVersion: 'v1',
          kind: 'PersistentVolumeClaim',
          metadata: { name: 'data' },
          spec,
        });
        await untilListAnswers(PLANS, 403);
      });

      test.each(VIEWERS)('status is incomplete and exits with 3 for a viewer of the %s', async (viewer) => {
        const { code, stdout } = await runAs(viewer, 'status -o json');
        expect([code, JSON.parse(stdout).complete]).toEqual([3, false]);
      });

      test.each(VIEWERS)('the coverage of a volume is unknown for a viewer of the %s', async (viewer) => {
        expect((await runAs(viewer, 'coverage')).stdout).toMatch(/^unknown .*mill\/data/m);
      });
    });
  },
  { also: ['kube-controller-manager'] },
);
