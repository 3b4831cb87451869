import { beforeAll, describe, type ExpectStatic, test, vi } from 'vitest';
import type { StatusDocument } from '#health/status/status-schema.ts';
import { makeAccount } from '#test/cluster/roles/accounts.ts';
import { mustKubectl, POLICIES } from '#test/cluster/support/install-policies.ts';
import { describeOnServer, sharedServer } from '#test/cluster/support/with-server.ts';
import { createNamespace } from '#test/cluster/world/api.ts';
import { BUNDLED_CRD_DIRECTORY, install, readDefinitions } from '#test/cluster/world/definitions.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { finished, unfinished } from './cron-job.ts';
import { crashed, DONE, OOM_KILLED, waiting } from './kubelet.ts';
import { operatorDefinitions } from './operators.ts';
import { namespaceReader } from './readers.ts';
import { NAME, Site } from './site.ts';
import { HOUR, MINUTE, type Situation } from './situation.ts';
import { SITUATIONS } from './situations/index.ts';

/*
 * Broken and good schedules of every kind, each in its own namespace. Kubernetes' controllers and Minutehand's
 * ticks are real. The test writes what a kubelet or another operator would, and dates earlier runs in etcd.
 * Set MINUTEHAND_TEST_CRDS to a directory with the operators' CRDs to validate the fixtures against them.
 */

vi.setConfig({ maxConcurrency: 24, testTimeout: 300_000, hookTimeout: 300_000 });

const ALARMS = ['invalid', 'stuck', 'overdue', 'failing'];
const CONTROLLERS = ['cronjob', 'job', 'ttl-after-finished', 'resourcequota', 'garbage-collector'];

let sites = 0;
let readRole = '';

/** A slot that is not live lies hours back, so that the Job controller sees its history as past. */
async function newSite(live: boolean): Promise<Site> {
  const server = await sharedServer();
  const namespace = `site-${++sites}`;
  await createNamespace(server, namespace);
  const minute = Math.floor(Date.now() / 1000 / MINUTE) * MINUTE;
  return new Site(server, namespace, live ? minute : minute - 6 * HOUR);
}

function run(site: Site, after: number, kubeconfig: string, argv: readonly string[], config?: object) {
  const flags = ['--kubeconfig', kubeconfig, '--now', site.time(site.began + after)];
  if (config === undefined) return runMinutehand([...argv, ...flags]);
  return runMinutehand([...argv, ...flags, '--config', 'config.yaml'], {
    readText: async () => JSON.stringify(config),
  });
}

async function status(
  expect: ExpectStatic,
  ...[site, after, kubeconfig, flags, config]: Parameters<typeof run>
) {
  const { stdout, stderr } = await run(site, after, kubeconfig, ['status', '-o', 'json', ...flags], config);
  expect(stdout, stderr).not.toBe('');
  const { schedules }: StatusDocument = JSON.parse(stdout);
  expect(schedules).toMatchObject([{ namespace: site.namespace, name: NAME }]);
  const [row] = schedules as readonly { health: string; message: string; cause?: string }[];
  return { health: row?.health, text: `${row?.message} ${row?.cause ?? ''}`.trim() };
}

async function check(expect: ExpectStatic, situation: Situation): Promise<void> {
  const site = await newSite(situation.live ?? false);
  await situation.plant(site);
  const { health, text } = await status(
    expect,
    site,
    situation.after,
    readRole,
    ['-n', site.namespace],
    situation.config,
  );
  const row = `${health}: ${text}`;
  if ('cause' in situation) {
    expect(situation.isDoubt ? ['unknown'] : ALARMS, row).toContain(health);
    for (const part of situation.cause) expect(text, row).toMatch(part);
  } else if (situation.expected === 'healthy') expect(health, row).toBe('healthy');
  else expect(ALARMS, row).not.toContain(health);
}

describeOnServer(
  'schedule health on a real API server',
  () => {
    beforeAll(async () => {
      const server = await sharedServer();
      await install(server, [
        ...(await readDefinitions(BUNDLED_CRD_DIRECTORY)),
        ...(await operatorDefinitions()),
      ]);
      await mustKubectl(server, ['create', '-f', `${POLICIES}/rbac/read.yaml`]);
      await mustKubectl(server, ['create', '-f', '-'], {
        apiVersion: 'rbac.authorization.k8s.io/v1',
        kind: 'ClusterRole',
        metadata: { name: 'declared' },
        rules: [{ apiGroups: ['example.com'], resources: ['dumpplans', 'dumps'], verbs: ['list'] }],
      });
      const subject = '--serviceaccount=reader:reader';
      await mustKubectl(server, [
        'create',
        'clusterrolebinding',
        'declared',
        '--clusterrole=declared',
        subject,
      ]);
      const reader = await makeAccount(server, {
        namespace: 'reader',
        name: 'reader',
        roles: ['minutehand-read'],
      });
      readRole = reader.kubeconfig;
      const controllers = CONTROLLERS.map((name) => `${name}-controller`);
      await server.controllerManager(controllers, ['--kube-api-qps=500', '--kube-api-burst=1000']);
    });

    for (const [kind, situations] of Object.entries(SITUATIONS)) {
      for (const situation of situations) {
        const title = `${kind}, ${'cause' in situation ? 'broken' : 'good'}: ${situation.title} (${situation.source})`;
        test.concurrent(title, ({ expect }) => check(expect, situation));
      }
    }

    describe.concurrent("the end of a failed container's log", () => {
      const LOG = 'connecting\n\u001b[31mFATAL\u001b[0m: no database at postgres://app:hunter2@db\n';
      const LINES = ['FATAL: no database at postgres://app:(masked)@db'];
      async function rowOf(site: Site, kubeconfig = site.server.kubeconfig) {
        const { code, stdout, stderr } = await run(site, HOUR, kubeconfig, [
          'status',
          '-n',
          site.namespace,
          '-o',
          'json',
        ]);
        const notes = stderr.match(/note EvidenceUnreadable/g)?.length ?? 0;
        return { code, notes, logTail: undefined, ...JSON.parse(stdout).schedules[0] };
      }

      test('is in status for a user who may get pods/log, and silently absent otherwise', async ({
        expect,
      }) => {
        const site = await newSite(true);
        await finished(site, { work: crashed(LOG) });
        const row = { code: 0, notes: 0, health: 'failing', cause: expect.stringMatching(/exited with 1$/) };
        expect(await rowOf(site)).toMatchObject({ ...row, logTail: LINES });
        expect(await rowOf(site, readRole)).toMatchObject({ ...row, logTail: undefined });
      });

      test('comes from the previous attempt of a restarted container', async ({ expect }) => {
        const site = await newSite(true);
        const work = { ...waiting('CrashLoopBackOff'), restarts: { count: 3, last: crashed(LOG).exit } };
        await unfinished(site, { work }, { pod: { restartPolicy: 'OnFailure' }, job: { backoffLimit: 6 } });
        expect(await rowOf(site)).toMatchObject({ logTail: LINES });
      });

      test('is replaced by one note if the kubelet hangs', async ({ expect }) => {
        const site = await newSite(true);
        await finished(site, { work: crashed({ hangs: true }) });
        expect(await rowOf(site)).toMatchObject({ code: 0, notes: 1, health: 'failing', logTail: undefined });
      });
    });

    describe.concurrent('a user who can read only one namespace', () => {
      async function outOfMemory(resources?: readonly string[]) {
        const site = await newSite(true);
        await finished(site, { work: OOM_KILLED });
        return { site, kubeconfig: await namespaceReader(site, resources) };
      }
      const WORKLOADS = ['cronjobs', 'jobs', 'pods', 'events'];

      test.for([
        { role: 'minutehand-read', resources: undefined },
        { role: 'a role for workloads', resources: WORKLOADS },
      ])('gets the cause from status -n with $role', async ({ resources }, { expect }) => {
        const { site, kubeconfig } = await outOfMemory(resources);
        const { health, text } = await status(expect, site, HOUR, kubeconfig, ['-n', site.namespace]);
        expect([health, text]).toEqual(['failing', expect.stringContaining('OOMKilled')]);
      });

      test('gets a cause that is only in an event', async ({ expect }) => {
        const site = await newSite(true);
        const quota = SITUATIONS['CronJob']?.find(({ title }) => title === 'the quota of pods is full');
        await quota?.plant(site);
        const kubeconfig = await namespaceReader(site, WORKLOADS);
        expect((await status(expect, site, HOUR, kubeconfig, [])).text).toContain('exceeded quota');
      });

      test("gets the context's namespace from status without -n", async ({ expect }) => {
        const { site, kubeconfig } = await outOfMemory(WORKLOADS);
        expect(await status(expect, site, HOUR, kubeconfig, [])).toMatchObject({ health: 'failing' });
      });

      test('sees the out-of-memory cause of a failed Job in explain', async ({ expect }) => {
        const { site, kubeconfig } = await outOfMemory(WORKLOADS);
        const { code, stdout, stderr } = await run(site, HOUR, kubeconfig, [
          'explain',
          `cronjob/${NAME}`,
          '-n',
          site.namespace,
        ]);
        expect(code, stderr).toBe(0);
        expect(stdout).toContain('OOMKilled');
        expect(stdout).toMatch(/kubectl .*logs/);
      });

      test("gets the Job's condition and a note without access to pods", async ({ expect }) => {
        const { site, kubeconfig } = await outOfMemory(['cronjobs', 'jobs']);
        const flags = ['-n', site.namespace];
        const { health, text } = await status(expect, site, HOUR, kubeconfig, flags);
        expect([health, text]).toEqual(['failing', expect.stringMatching(/backoff ?limit/i)]);
        const { stdout, stderr } = await run(site, HOUR, kubeconfig, ['status', ...flags]);
        expect(stdout + stderr).toMatch(/\bpods\b/i);
      });

      test('sees a working CronJob as healthy without access to pods', async ({ expect }) => {
        const site = await newSite(true);
        await finished(site, { work: DONE });
        const kubeconfig = await namespaceReader(site, ['cronjobs', 'jobs']);
        expect(await status(expect, site, HOUR, kubeconfig, ['-n', site.namespace])).toMatchObject({
          health: 'healthy',
        });
      });
    });
  },
  { also: ['kube-controller-manager'] },
);
