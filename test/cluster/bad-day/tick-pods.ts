/** Stands in for the nodes of the pods that the real controllers create for the chart's CronJob. */

import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { bind, configMapData, listPods, tellState } from '#test/cluster/readme/pods.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { kubeconfigText } from '#test/cluster/support/kubeconfig.ts';
import { until } from '#test/cluster/support/until.ts';
import { MERGE, mustRequest } from '#test/cluster/world/api.ts';
import { sharedBundle } from '#test/support/build-bundle.ts';

const NAMESPACE = 'minutehand';
const CORE = `/api/v1/namespaces/${NAMESPACE}`;

const slotOf = ({ metadata }) => Number(metadata.name.split('-')[1]) * 60;

/** Waits for the pod of a tick that was scheduled at this time or later. */
export function awaitTickPod(server: ApiServer, from: number) {
  async function find() {
    await sleep(500);
    return (await listPods(server, NAMESPACE)).find((pod) => slotOf(pod) >= from);
  }
  return until('the CronJob controller starts a tick', find, 130_000);
}

/** Binds the first tick's pod to a node without a kubelet and evicts it. Returns the path of the terminating pod. */
export async function loseTickPod(server: ApiServer): Promise<string> {
  // The controller catches up on a missed minute at once.
  const status = { lastScheduleTime: new Date(Date.now() - 120_000).toISOString() };
  await mustRequest(
    server,
    'PATCH',
    `/apis/batch/v1/namespaces/${NAMESPACE}/cronjobs/minutehand/status`,
    { status },
    MERGE,
  );
  const pod = await awaitTickPod(server, 0);
  await bind(server, pod, 'lost');
  const path = `${CORE}/pods/${pod.metadata.name}`;
  await mustRequest(server, 'DELETE', path);
  return path;
}

/**
 * Returns a function that runs the pod's container as a process, with its arguments, files, account and deadline.
 * @param address where the pod reaches the API server
 */
export async function containerOf(server: ApiServer, pod, address) {
  const cwd = join(server.folder, 'tick');
  await mkdir(cwd);
  const { 'config.yaml': config } = await configMapData(server, NAMESPACE, 'minutehand');
  const { data } = await mustRequest(server, 'GET', `${CORE}/secrets/minutehand-notifications`);
  const token = await server.tokenFor(NAMESPACE, pod.spec.serviceAccountName);
  await writeFile(join(cwd, 'config.yaml'), config.replace('/notifications/', `${cwd}/`));
  await writeFile(join(cwd, 'url'), atob(data.url));
  await writeFile(join(cwd, 'kubeconfig'), kubeconfigText(address, token));
  const args = pod.spec.containers[0].args.map((arg) => arg.replace('/config/', ''));
  const variables = pod.spec.containers[0].env.map(({ name, value }) => [name, value]);
  const env = { ...Object.fromEntries(variables), KUBECONFIG: join(cwd, 'kubeconfig') };
  const options = { cwd, env, reject: false, timeout: pod.spec.activeDeadlineSeconds * 1000 };
  return (...flags: string[]) => execa(process.execPath, [sharedBundle(), ...args, ...flags], options);
}

export function reportExit(server: ApiServer, pod, exitCode: number): Promise<void> {
  return tellState(server, pod, exitCode === 0 ? 'Succeeded' : 'Failed', { terminated: { exitCode } });
}
