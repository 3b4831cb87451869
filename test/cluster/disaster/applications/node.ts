/** Stands in for the scheduler and the kubelet of the applications' pods, which the real controllers create. */

import { setTimeout } from 'node:timers/promises';
import { onTestFinished } from 'vitest';
import { POD } from '#kubernetes/api/resources.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { until } from '#test/cluster/support/until.ts';
import { listAll, mustRequest, patchStatus, pathOf } from '#test/cluster/world/api.ts';

const namespace = 'shop';

/** Runs each application's process for as long as its pod exists. */
export async function startNode(server: ApiServer, applications) {
  await server.controllerManager(['deployment-controller', 'replicaset-controller']);
  /** The name of the pod in which each application answers. */
  const running = new Map<string, string>();
  /** Such as `stop gitea`. */
  const events: string[] = [];
  let isStopped = false;

  async function serve(application, pod): Promise<void> {
    const where = { type: POD, namespace, name: pod.metadata.name };
    if (pod.metadata.deletionTimestamp) {
      running.delete(application.name);
      await application.stop();
      events.push(`stop ${application.name}`);
      await mustRequest(server, 'DELETE', pathOf(where), { gracePeriodSeconds: 0 });
    } else if (!pod.spec.nodeName) {
      await mustRequest(server, 'POST', `${pathOf(where)}/binding`, {
        metadata: { name: where.name },
        target: { name: 'node' },
      });
      await application.start();
      await patchStatus(server, where, { phase: 'Running' });
      events.push(`start ${application.name}`);
      running.set(application.name, where.name);
    }
  }

  const loop = (async () => {
    for (; !isStopped; await setTimeout(500)) {
      const pods = await listAll(server, POD, namespace);
      const own = (application) => pods.find(({ metadata }) => metadata.labels?.app === application.name);
      await Promise.all(applications.filter(own).map((one) => serve(one, own(one))));
    }
  })();

  async function stop(): Promise<void> {
    if (isStopped) return;
    isStopped = true;
    await loop;
    await Promise.all(applications.map((one) => one.stop()));
  }
  onTestFinished(stop);
  const allRun = () =>
    until('all applications run', () => running.size === applications.length || undefined, 600_000);
  return { events, stop, allRun: () => Promise.race([allRun(), loop]) };
}
