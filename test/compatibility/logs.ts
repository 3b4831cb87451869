/** A CronJob with a finished run of two containers, and their logs. */
import type { KubeObject } from '#core/object/object.ts';
import { controllerReference } from '#core/object/owner.ts';
import { JOB_NAME_LABEL } from '#core/run/phase.ts';
import { memberObjects } from '#test/support/group-members.ts';

const CONTAINERS = ['dump', 'upload'];

const [cronJob, job] = memberObjects(
  [{ name: 'dump', cron: '0 3 * * *', last: '03:00', run: { at: '03:00', end: 'Complete' } }],
  'shop',
  '2026-11-29',
);

const pod: KubeObject = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: {
    name: `${job.metadata.name}-abcde`,
    namespace: 'shop',
    labels: { [JOB_NAME_LABEL]: job.metadata.name },
    ownerReferences: [controllerReference(job)],
  },
  spec: { containers: CONTAINERS.map((name) => ({ name, image: 'app:1' })) },
  status: {
    phase: 'Succeeded',
    containerStatuses: CONTAINERS.map((name) => ({ name, state: { terminated: { exitCode: 0 } } })),
  },
};

export const FINISHED_RUN: readonly KubeObject[] = [cronJob, job, pod];

/** Answers a request for a log as the kubelet does. */
export function logAt(url: string): string {
  const query = new URL(url, 'https://node').searchParams;
  const stamp = query.get('timestamps') === 'true' ? '2026-11-29T03:00:05.000000000Z ' : '';
  const lines = [1, 2].map((number) => `${stamp}${query.get('container')}-line-${number}\n`);
  return lines.slice(-Number(query.get('tailLines') ?? lines.length)).join('');
}
