import { POD } from '#kubernetes/api/resources.ts';
import type { Endpoint } from '#test/cluster/support/request.ts';
import { request } from '#test/cluster/support/request.ts';
import { listAll, MERGE } from '#test/cluster/world/api.ts';

interface LivePod {
  readonly metadata: {
    readonly name: string;
    readonly labels?: Readonly<Record<string, string>>;
    readonly deletionTimestamp?: string;
    readonly deletionGracePeriodSeconds?: number;
  };
  readonly spec: { readonly nodeName?: string };
  readonly status: { readonly phase: string };
}

/** A pod either exits with this code or keeps running. */
export type PodOutcome = { readonly exitCode: number } | 'runs';

/** Chooses a pod's outcome from its Job's name and its index, if any. */
export type PodOutcomes = (job: string, index: number | undefined) => PodOutcome;

const NODE = 'made-up-node';

/** Tolerates a pod that has been deleted in the meantime. */
async function send(server: Endpoint, method: string, path: string, body: object, contentType?: string) {
  const sent = await request(server, method, path, {
    body,
    ...(contentType === undefined ? {} : { contentType }),
  });
  if (sent.status >= 300 && sent.status !== 404 && sent.status !== 409)
    throw new Error(`${method} ${path}: ${sent.status} ${sent.text}`);
}

function containerStatus(state: object, ready: boolean): object {
  return { name: 'worker', image: 'worker:1', imageID: '', ready, restartCount: 0, state };
}

function now(): string {
  return new Date().toISOString().replace(/\.\d+/, '');
}

function ended(exitCode: number): object {
  const terminated = {
    exitCode,
    reason: exitCode === 0 ? 'Completed' : 'Error',
    startedAt: now(),
    finishedAt: now(),
  };
  return {
    phase: exitCode === 0 ? 'Succeeded' : 'Failed',
    conditions: [{ type: 'Ready', status: 'False', lastTransitionTime: now() }],
    containerStatuses: [containerStatus({ terminated }, false)],
  };
}

function running(): object {
  return {
    phase: 'Running',
    conditions: [{ type: 'Ready', status: 'True', lastTransitionTime: now() }],
    containerStatuses: [containerStatus({ running: { startedAt: now() } }, true)],
  };
}

/** Advances a pod by one step: bound, running, finished. A terminating pod is stopped and then removed. */
async function move(server: Endpoint, namespace: string, pod: LivePod, fates: PodOutcomes): Promise<void> {
  const { name, labels = {}, deletionTimestamp, deletionGracePeriodSeconds } = pod.metadata;
  const path = `/api/v1/namespaces/${namespace}/pods/${name}`;
  const status = (body: object) => send(server, 'PATCH', `${path}/status`, { status: body }, MERGE);
  const isOver = ['Succeeded', 'Failed'].includes(pod.status.phase);
  if (deletionTimestamp !== undefined) {
    if (!isOver) await status(ended(137));
    if (deletionGracePeriodSeconds !== 0) await send(server, 'DELETE', path, { gracePeriodSeconds: 0 });
    return;
  }
  if (isOver) return;
  if (pod.spec.nodeName === undefined) {
    const target = { apiVersion: 'v1', kind: 'Node', name: NODE };
    const binding = { apiVersion: 'v1', kind: 'Binding', metadata: { name }, target };
    return send(server, 'POST', `${path}/binding`, binding);
  }
  if (pod.status.phase === 'Pending') return status(running());
  const index = labels['batch.kubernetes.io/job-completion-index'];
  const job = labels['batch.kubernetes.io/job-name'] ?? '';
  const fate = fates(job, index === undefined ? undefined : Number(index));
  if (fate !== 'runs') await status(ended(fate.exitCode));
}

/** Simulates the scheduler and kubelet by advancing every pod in the namespace by one step. */
export async function advancePods(server: Endpoint, namespace: string, fates: PodOutcomes): Promise<void> {
  const pods = (await listAll(server, POD, namespace)) as unknown as readonly LivePod[];
  for (const pod of pods) await move(server, namespace, pod, fates);
}
