/** What `status` says of a schedule beside the chart's objects. cluster/chart-limits does this on a real API server. */

import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { JOB_NAME_LABEL } from '#core/run/phase.ts';
import { POD } from '#kubernetes/api/resources.ts';
import { cronJob } from '#test/cluster/world/objects.ts';
import { fakeApiServer } from '#test/fakes/api-server/fake-api-server.ts';
import { HELM, helmChart, renderedObjects } from '#test/support/helm.ts';
import { INSTALLED_TYPES } from '#test/support/installation.ts';
import { plainKubeconfig } from '#test/support/plain-kubeconfig.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const HANDOVER = { annotations: { 'minutehand.dev/scheduler': 'minutehand' } };
const at = (time: string) => `2027-03-02T${time}:00Z`;

/** A schedule that has succeeded an hour ago. */
function nightly(isHandedOver: boolean): KubeObject {
  const spec = { suspend: isHandedOver, schedule: '0 3 * * *', timeZone: 'UTC' };
  const owner = { manager: 'minutehand', operation: 'Apply', subresource: 'status' };
  const fieldsV1 = { 'f:status': { 'f:lastScheduleTime': {}, 'f:lastSuccessfulTime': {} } };
  const metadata = { ...(isHandedOver && HANDOVER), managedFields: [{ ...owner, fieldsV1 }] };
  const status = { lastScheduleTime: at('03:00'), lastSuccessfulTime: at('03:01') };
  return { ...cronJob('default/nightly', { metadata, spec }), status };
}

async function install(values: string, schedule: KubeObject) {
  const manifest = await helmChart(['template', '--namespace=ops'], values);
  const own = renderedObjects(manifest, 'ConfigMap|CronJob|ClusterRoleBinding');
  const server = await fakeApiServer({ kinds: [...INSTALLED_TYPES, POD], objects: [...own, schedule] });
  onTestFinished(server.close);
  const named = (wanted: string) =>
    own.find(({ kind, metadata }) => kind === wanted && metadata.name === 'minutehand');
  const cwd = await temporaryFolder({
    kubeconfig: plainKubeconfig(server.url),
    'config.yaml': named('ConfigMap').data['config.yaml'],
  });
  const flags = ['cronjob/nightly', '--now', at('04:00'), '--kubeconfig', join(cwd, 'kubeconfig')];
  return {
    put: server.put,
    run: (line: string) => runMinutehand([...line.split(' '), ...flags], { cwd }),
    tickSucceededAt: (lastSuccessfulTime: string | undefined) =>
      server.edit(keyOf(named('CronJob')), (ticks) => ({ ...ticks, status: { lastSuccessfulTime } })),
  };
}

function endedTick(exitCode: number, finishedAt: string): KubeObject {
  const labels = { 'app.kubernetes.io/name': 'minutehand', [JOB_NAME_LABEL]: 'minutehand-1' };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { namespace: 'ops', name: 'minutehand-1-abcde', labels },
    spec: { serviceAccountName: 'minutehand-reconcile', containers: [{ name: 'tick', image: 'a' }] },
    status: { containerStatuses: [{ name: 'tick', state: { terminated: { exitCode, finishedAt } } }] },
  };
}

describe.skipIf(!HELM)('a nightly schedule beside the chart (needs helm)', () => {
  test.each([
    ['handover: [cronJob]\nworkloadNamespaces: [default]', 'healthy', 'succeeded'],
    ['config: {cronJob: manage}', 'healthy', 'succeeded'],
    ['handover: [cronJob]\nworkloadNamespaces: [listed]', 'invalid', "add default to the chart's value"],
    ['handover: [cronJob]\nconfig: {namespaces: [listed]}', 'invalid', 'ticks ignore it'],
    ['handover: [cronJob]\nconfig: {selector: team=a}', 'invalid', 'ticks ignore it'],
    ['handover: [cronJob]\nsuspend: true', 'unknown', 'CronJob is suspended'],
    ['handover: [cronJob]\nextraArgs: [--dry-run=server]', 'unknown', 'only previews changes'],
    ['config: {cronJob: manage}\nextraArgs: [--dry-run, server]', 'unknown', 'only previews changes'],
    ['handover: []', 'invalid', "add cronJob to the chart's value handover"],
  ])('with %j, one that has just succeeded is %s', async (values, health, message) => {
    const { run, tickSucceededAt } = await install(values, nightly(true));
    tickSucceededAt(at('03:59'));
    // With --config, the excluded schedules are not read at all.
    for (const more of message === 'ticks ignore it' ? [''] : ['', ' --config config.yaml']) {
      const { stdout } = await run(`status -n default -o json${more}`);
      expect(JSON.parse(stdout).schedules).toMatchObject([
        { health, message: expect.stringContaining(message) },
      ]);
    }
    const explained = await run('explain -n default -o json');
    expect(explained.stderr).not.toContain('ticks ignore this schedule');
  });

  test.each([
    ['handed over', 'handover: [cronJob]', true, true],
    ['managed', 'config: {cronJob: manage}', false, true],
    ['observed', 'handover: [cronJob]', false, false],
  ])(
    'failing ticks make it unknown unless it is observed or they exit with 3: %s',
    async (_, values, isHandedOver, isOurs) => {
      const { put, run, tickSucceededAt } = await install(values, nightly(isHandedOver));
      for (const [lastTick, problem] of [
        [at('03:55'), undefined],
        [at('03:54'), `no tick has succeeded since ${at('03:54')}`],
        [undefined, 'no tick has succeeded yet'],
      ]) {
        tickSucceededAt(lastTick);
        const { code, stdout } = await run('status -A -o json --fail-on unknown');
        expect([code, JSON.parse(stdout).schedules]).toMatchObject(
          isOurs && problem
            ? [3, [{ reason: 'NoScheduler', message: expect.stringContaining(problem) }]]
            : [0, [{ health: 'healthy' }]],
        );
      }
      expect((await run('explain -A')).stdout).not.toContain('Nothing is scheduling it');

      for (const [exitCode, clock, isRunning] of [
        [1, '03:59', false],
        [3, '03:50', false],
        [3, '03:59', true],
      ] as const) {
        put(endedTick(exitCode, at(clock)));
        const { stdout } = await run('status -A -o json');
        expect(JSON.parse(stdout).schedules).toMatchObject([
          { reason: isOurs && !isRunning ? 'NoScheduler' : 'Succeeded' },
        ]);
      }
    },
  );
});
