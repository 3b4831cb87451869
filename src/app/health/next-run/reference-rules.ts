/** Gives the check of references in a repository its knowledge of particular kinds. */

import type { Manifest } from '#core/model/manifest.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import type { Need } from '#core/run/start-problem.ts';
import { podNeeds } from '#health/next-run/pod-needs.ts';
import { fieldOf } from '#review/merge/inventory.ts';
import type { ReferenceRules } from '#review/references/declarations.ts';
import { SECRET_GENERATORS, secretProviders } from '#schedules/operators/references/providers.ts';
import { workflowNeeds } from '#schedules/operators/references/workflow-needs.ts';

const CERTIFICATE = 'Certificate';

function asObject({ value }: Manifest): KubeObject {
  return value as unknown as KubeObject;
}

function cronJobNeeds(cronJob: Manifest): readonly Need[] {
  return podNeeds(fieldOf(cronJob, 'spec.jobTemplate.spec.template.spec'));
}

function secretsOf(source: Manifest): readonly ObjectKey[] {
  const { kind, namespace, name } = source.key;
  const own = { group: '', kind: 'Secret', namespace, name };
  if (kind === CERTIFICATE) return [{ ...own, name: String(fieldOf(source, 'spec.secretName') ?? name) }];
  const providers = secretProviders({ declared: (type) => (type.kind === kind ? [asObject(source)] : []) });
  return (providers ?? []).map(({ key }) => key);
}

export const REFERENCE_RULES: ReferenceRules = {
  scheduleNeeds: new Map([
    ['CronJob', cronJobNeeds],
    ['CronWorkflow', (workflow) => workflowNeeds(asObject(workflow))],
  ]),
  secretKinds: [...SECRET_GENERATORS.map(({ kind }) => kind), CERTIFICATE],
  secretsOf,
};
