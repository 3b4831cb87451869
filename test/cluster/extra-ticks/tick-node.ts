/** Stands in for a node that runs the pods of the real Job controller at the same time, and the ticks as processes. */

import { mkdir, symlink } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { type Container, startContainer } from '#test/cluster/readme/container.ts';
import { watchPodChanges } from '#test/cluster/readme/pod-changes.ts';
import { listPods, type Pod, tellState } from '#test/cluster/readme/pods.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';

export interface TickPod {
  readonly pod: Pod;
  readonly container: Container;
}

export interface TickNodeOptions {
  readonly bundle: string;
  /** Runs a pod of the namespace "shop", and writes its status. */
  readonly runWorkload: (pod: Pod) => Promise<unknown>;
  /** Further variables of a tick. */
  readonly env?: () => object;
}

/** The plain variables of the container, and the index of its shard. */
function variablesOf({ metadata, spec }): object {
  const plain = spec.containers[0].env.map(({ name, value }) => [name, value]);
  const index = metadata.annotations?.['batch.kubernetes.io/job-completion-index'];
  return { ...Object.fromEntries(plain), JOB_COMPLETION_INDEX: index };
}

export function endPod(server: ApiServer, pod: Pod, exitCode: number): Promise<void> {
  return tellState(server, pod, exitCode === 0 ? 'Succeeded' : 'Failed', { terminated: { exitCode } });
}

export async function startTickNode(server: ApiServer, { bundle, runWorkload, env }: TickNodeOptions) {
  const images = join(server.folder, 'images');
  const ticks: TickPod[] = [];
  const started = new Map<string, Promise<unknown>>();
  const failures: unknown[] = [];
  const changes = watchPodChanges(server);
  let isStopped = false;

  async function runTick(pod: Pod): Promise<void> {
    const pulled = join(images, pod.metadata.uid);
    const image = join(pulled, 'pushed', pod.spec.containers[0].image);
    await mkdir(dirname(image), { recursive: true });
    await symlink(dirname(bundle), image);
    const container = await startContainer(server, pod, pulled, { ...variablesOf(pod), ...env?.() });
    ticks.push({ pod, container });
    await endPod(server, pod, await container.ended);
  }

  async function work(): Promise<void> {
    while (!isStopped) {
      for (const [namespace, run] of Object.entries({ minutehand: runTick, shop: runWorkload })) {
        const fresh = (await listPods(server, namespace)).filter(
          ({ metadata }) => !started.has(metadata.uid),
        );
        for (const pod of fresh)
          started.set(
            pod.metadata.uid,
            run(pod).catch((error) => failures.push(error)),
          );
      }
      await changes.next();
    }
  }

  const working = work().catch((error) => failures.push(error));
  return {
    ticks,
    /** Throws what went wrong since the start. */
    async stop(): Promise<void> {
      isStopped = true;
      changes.close();
      await working;
      await Promise.all(started.values());
      if (failures.length > 0) throw failures[0];
    },
  };
}
