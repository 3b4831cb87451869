import { readFileSync } from 'node:fs';
import { parseAllDocuments } from 'yaml';
import { apply, kubectl, SHOP } from './cluster.ts';
import { soon } from './manifests.ts';

const EXAMPLES = 'examples/strategies';

/**
 * Applies a shipped strategy and its BackupClass unedited, and the example's StatefulSet and Plan under a name. The
 * StatefulSet has no replicas. The Plan has a slot soon, and no restore tests yet.
 */
export async function createPlan(name: string, strategy: string): Promise<void> {
  await kubectl(`apply --server-side -f ${EXAMPLES}/rbac.yaml -f ${EXAMPLES}/${strategy}.yaml`);
  const objects = parseAllDocuments(readFileSync(`${EXAMPLES}/statefulsets.yaml`, 'utf8')).map((one) =>
    one.toJS(),
  );
  const find = (kind: string, wanted: string) =>
    objects.find((one) => one.kind === kind && one.metadata.name === wanted);
  const plan = objects.find(({ spec }) => spec.backupClassName === strategy);
  const application = find('StatefulSet', plan.spec.applicationRef.name);
  for (const { metadata } of [plan, application]) Object.assign(metadata, { name, namespace: SHOP });
  application.spec.replicas = 0;
  plan.spec.applicationRef.name = name;
  plan.spec.schedule.cron = soon();
  delete plan.metadata.annotations['minutehand.dev/verify'];
  await apply(find('BackupClass', strategy), application, plan);
}
