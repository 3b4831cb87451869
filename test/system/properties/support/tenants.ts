import { isObject } from '#core/object/canonical.ts';
import { keyOf } from '#core/object/key.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { textMember } from '#core/object/value-at.ts';
import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
import { type MemoryStore, memoryStore } from '#test/fakes/memory-store.ts';
import { applicationObject, classObject, GROUP, strategyObject } from './orders/objects.ts';
import { APPLICATION } from './timetable.ts';

const CREATED = '2026-06-10T02:59:30Z';

/** The tick that many minutes after 03:00, the first slot of these schedules. */
export function minute(count: number): Instant {
  return instant(Date.parse(CREATED) / 1000 + 40 + 60 * count);
}

export function plan(namespace: string, name: string): KubeObject {
  return {
    apiVersion: `${GROUP}/v1alpha1`,
    kind: 'Plan',
    metadata: { namespace, name, creationTimestamp: CREATED },
    spec: { applicationRef: APPLICATION, backupClassName: 'silver', schedule: { cron: '0 3 * * *' } },
  };
}

export function cronJob(
  namespace: string,
  name: string,
  spec: JsonObject = {},
  job: JsonObject = {},
): KubeObject {
  const template = { spec: { restartPolicy: 'Never', containers: [{ name: 'work', image: 'work:1' }] } };
  return {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: { namespace, name, creationTimestamp: CREATED },
    spec: { schedule: '0 3 * * *', jobTemplate: { spec: { template, ...job } }, ...spec },
  };
}

/** A store with these objects and everything that their backups need. */
export function tenantStore(objects: readonly KubeObject[]): MemoryStore {
  const namespaces = new Set(objects.map(({ metadata }) => metadata.namespace ?? ''));
  const shared = [
    classObject('silver', { binding: 'ours', strategy: 'dump', bucket: 'b' }),
    strategyObject('dump'),
  ];
  return memoryStore({
    objects: [...shared, ...[...namespaces].map(applicationObject), ...objects],
    now: minute(0),
  });
}

export function ofKind(store: MemoryStore, wanted: string): readonly KubeObject[] {
  return store.objects().filter(({ kind }) => kind === wanted);
}

export function phases(store: MemoryStore, kind: string): readonly (string | undefined)[] {
  return ofKind(store, kind).map(({ status }) => textMember(status, 'phase'));
}

/** Simulates the kubelet and the built-in Job controller: all pods and unmanaged Jobs succeed. */
export function finishWorkloads(store: MemoryStore, now: Instant): void {
  const at = formatInstant(now);
  const status = {
    completionTime: at,
    conditions: [{ type: 'Complete', status: 'True', lastTransitionTime: at }],
  };
  for (const job of ofKind(store, 'Job')) {
    if (isObject(job.spec) && job.spec['managedBy'] === undefined)
      store.edit(keyOf(job), (old) => ({ ...old, status }));
  }
  for (const pod of ofKind(store, 'Pod'))
    store.edit(keyOf(pod), (old) => ({ ...old, status: { phase: 'Succeeded' } }));
}
