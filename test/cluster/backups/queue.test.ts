import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readyReasonOf } from '#backups/api/ready-reasons.ts';
import { BACKUP_JOB } from '#backups/api/resources.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { DUMP_CLASS, plannedDatabase } from '#test/backups/driver/support/small-plans.ts';
import { mustKubectl } from '#test/cluster/support/install-policies.ts';
import { untilPoliciesAreInForce } from '#test/cluster/support/policies-in-force.ts';
import { describeOnServer, sharedServer } from '#test/cluster/support/with-server.ts';
import { createNamespace, listAll, MERGE, mustRequest, pathOf } from '#test/cluster/world/api.ts';
import { runInProcess } from '#test/cluster/world/command-line.ts';
import { HELM, helmChart, NO_VALIDATION } from '#test/support/helm.ts';

const VALUES =
  'backups: { bucket: backups }\nhealth: { enabled: true }\nconfig: { budgets: { maxRunningBackups: 1 } }\n';
const NAMESPACES = ['a', 'b', 'c'];

/** Installs the chart and three hourly, tested Plans. A quota rejects every Job in the namespace `a`. */
async function install() {
  const server = await sharedServer();
  const kubectl = (line: string, input?: object) => mustKubectl(server, line.split(' '), input);
  await helmChart(
    [
      'install',
      NO_VALIDATION,
      'minutehand',
      '-n',
      'minutehand',
      '--create-namespace',
      '--kubeconfig',
      server.kubeconfig,
    ],
    VALUES,
  );
  await untilPoliciesAreInForce(server);
  const config = join(server.folder, 'config.yaml');
  await writeFile(
    config,
    await kubectl('get configmap minutehand -n minutehand -o jsonpath={.data.config\\.yaml}'),
  );
  const account = await server.kubeconfigFor(await server.tokenFor('minutehand', 'minutehand-reconcile'));
  for (const name of NAMESPACES) await createNamespace(server, name);
  await kubectl('create quota jobs -n a --hard=count/jobs.batch=0');
  const none = { 'count/jobs.batch': '0' };
  await mustRequest(
    server,
    'PATCH',
    '/api/v1/namespaces/a/resourcequotas/jobs/status',
    { status: { hard: none, used: none } },
    MERGE,
  );
  const annotations = { 'minutehand.dev/verify': 'each' };
  const items = [
    ...DUMP_CLASS,
    ...NAMESPACES.flatMap((one) => plannedDatabase(one, '0 * * * *', { annotations })),
  ];
  await kubectl('create -f -', { apiVersion: 'v1', kind: 'List', items });

  const slot = (Math.floor(Date.now() / 3_600_000) + 1) * 3600;
  const timeAt = (minute: number) => formatInstant(instant(slot + minute * 60));
  const run = (line: string, minute: number, kubeconfig = server.kubeconfig) =>
    runInProcess([
      ...line.split(' '),
      '--kubeconfig',
      kubeconfig,
      '--config',
      config,
      '--now',
      timeAt(minute),
    ]);
  const unfinished = async () =>
    (await listAll(server, JOB, '')).filter(({ status }) => !status.completionTime);
  return {
    server,
    kubectl,
    run,
    /** Returns the namespace and mode of the unfinished Jobs. */
    async tick(minute: number, line = 'reconcile'): Promise<string> {
      const { stdout, stderr } = await run(line, minute, account);
      expect(stdout + stderr).not.toMatch(/ValidatingAdmissionPolicy|cannot (patch|list|get)|SelfCheck/);
      return (await unfinished())
        .map(({ metadata }) => `${metadata.namespace} ${metadata.name.split('-').at(-1)}`)
        .join();
    },
    async finish(minute: number): Promise<void> {
      const conditions = ['SuccessCriteriaMet', 'Complete'].map((type) => ({ type, status: 'True' }));
      const status = { startTime: timeAt(minute), completionTime: timeAt(minute), succeeded: 1, conditions };
      for (const { metadata } of await unfinished())
        await mustRequest(server, 'PATCH', pathOf({ type: JOB, ...metadata }, 'status'), { status }, MERGE);
    },
  };
}

describeOnServer("the backup queue with the chart's account and admission policies", () => {
  test.skipIf(!HELM)(
    'with a limit of 1 and a full quota in one namespace, each waiting backup and test runs once, and the history keeps the tests',
    async () => {
      const { server, kubectl, run, tick, finish } = await install();
      expect(await tick(50)).toBe('');
      expect(await tick(51)).toBe('b backup');
      await kubectl('delete quota jobs -n a');
      expect(await tick(52, 'reconcile -n c')).toBe('b backup');
      const explained = JSON.parse((await run('explain plan/db -n c -o json', 52)).stdout);
      expect(explained.orders[0].detail).toContain('maxRunningBackups is 1, used by BackupJob b/db-');

      // The next slot comes while a and c still wait. The dump of b began before it, so b needs another.
      expect(await tick(60)).toBe('b backup');
      const turns: string[] = [];
      for (let minute = 61; minute < 70; minute++) {
        await finish(minute);
        turns.push(await tick(minute));
      }
      expect(turns.filter(Boolean)).toEqual([
        'a backup',
        'c backup',
        'b backup',
        'b verify',
        'a verify',
        'c verify',
        'b verify',
      ]);
      for (const namespace of ['a', 'c'])
        expect((await listAll(server, BACKUP_JOB, namespace)).map(readyReasonOf)).toEqual([
          'BackupCompleted',
          'Superseded',
        ]);

      await kubectl('delete backups.backups.cozystack.io --all -n b');
      await tick(70);
      const { history } = JSON.parse((await run('explain plan/db -n b -o json', 70)).stdout);
      const tested = (await listAll(server, BACKUP_JOB, 'b')).map(({ metadata }) => metadata.name);
      expect(history.restoreTests).toMatchObject(tested.map((backup) => ({ backup, result: 'Passed' })));
    },
  );
});
