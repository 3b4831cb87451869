/** Each use once through the command line. `cluster/three-uses` compares them on a real API server. */

import { expect, onTestFinished, test } from 'vitest';
import { fakeApiServer } from '#test/fakes/api-server/fake-api-server.ts';
import { INSTALLED_TYPES } from '#test/support/installation.ts';
import { list, policy } from '#test/support/manifests.ts';
import { plainKubeconfig } from '#test/support/plain-kubeconfig.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const NOW = ['--now', '2026-06-10T03:00:10Z'];
const DUE = policy('nightly', { metadata: { creationTimestamp: '2026-06-10T00:00:00Z' } });

/** Runs the commands on a cluster with a due policy, and returns the number of runs and the policy's last slot. */
async function onCluster(...lines: string[]) {
  const server = await fakeApiServer({ kinds: INSTALLED_TYPES, objects: [DUE] });
  onTestFinished(() => server.close());
  const cwd = await temporaryFolder({ kubeconfig: plainKubeconfig(server.url) });
  for (const line of lines) {
    const { code, stderr } = await runMinutehand([
      ...line.split(' '),
      `--kubeconfig=${cwd}/kubeconfig`,
      ...NOW,
    ]);
    expect(code, stderr).toBe(0);
  }
  const { EtcdDefrag = [], EtcdDefragPolicy } = Object.groupBy(server.objects(), ({ kind }) => kind);
  return { runs: EtcdDefrag.length, lastSlot: EtcdDefragPolicy[0].status?.lastScheduleTime };
}

test('two ticks on a due schedule start one run, and record its slot', async () => {
  expect(await onCluster('reconcile', 'reconcile')).toEqual({ runs: 1, lastSlot: '2026-06-10T03:00:00Z' });
});

test('a manual run starts one run, and leaves the slot due', async () => {
  expect(await onCluster('run etcddefragpolicy/nightly')).toEqual({
    runs: 1,
    lastSlot: undefined,
  });
});

test('the diff of a changed schedule shows both expressions', async () => {
  const cwd = await temporaryFolder({
    'base/a.json': list(policy('nightly')),
    'head/a.json': list(policy('nightly', { spec: { schedule: '0 5 * * *' } })),
  });
  const { code, stdout, stderr } = await runMinutehand(['diff', '--base', 'base', '-f', 'head', ...NOW], {
    cwd,
  });
  expect(code, stderr).toBe(0);
  expect(stdout).toMatch(/0 3 \* \* \*.*0 5 \* \* \*/s);
});
