import { apply, kubectl } from './cluster.ts';
import { podSpec, soon } from './manifests.ts';

export function statefulSet(name: string, replicas: number, spec = podSpec({})): object {
  const labels = { server: name };
  const template = { metadata: { labels }, spec: { ...spec, restartPolicy: 'Always' } };
  return {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name },
    spec: { replicas, serviceName: name, selector: { matchLabels: labels }, template },
  };
}

/** Applies a Plan that has a slot soon. Unless its StatefulSet exists, that is created without replicas. */
export async function createPlan(name: string, backupClassName: string, annotations = {}): Promise<void> {
  if (!(await kubectl(`get statefulset/${name} --ignore-not-found`))) await apply(statefulSet(name, 0));
  const applicationRef = { apiGroup: 'apps', kind: 'StatefulSet', name };
  await apply({
    apiVersion: 'backups.cozystack.io/v1alpha1',
    kind: 'Plan',
    metadata: { name, annotations },
    spec: { applicationRef, backupClassName, schedule: { cron: soon() } },
  });
}
