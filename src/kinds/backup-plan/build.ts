import { applicationOf } from '#backups/reference.ts';
import { BACKUP_JOB } from '#backups/resources.ts';
import type { KubeObject } from '#core/object/object.ts';
import { controllerReference } from '#core/object/owner.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { type NamedRun, runAnnotations } from '#core/run/marks.ts';
import type { Instant } from '#core/time/instant.ts';
import type { PlanSpec } from './schema.ts';

/**
 * Uses the slot in Unix minutes, as Cozystack does, so that a second create conflicts instead of duplicating
 * the run.
 */
export function runName(plan: string, slot: Instant): string {
  return `${plan}-${Math.floor(slot / 60)}`;
}

export function buildRun(plan: KubeObject, spec: PlanSpec, run: NamedRun): KubeObject {
  const { name, namespace } = plan.metadata;
  return {
    apiVersion: apiVersionOf(BACKUP_JOB),
    kind: BACKUP_JOB.kind,
    metadata: {
      name: run.name,
      ...(namespace === undefined ? {} : { namespace }),
      annotations: runAnnotations(plan, run.slot),
      ownerReferences: [controllerReference(plan)],
    },
    spec: {
      planRef: { name },
      // Fills in the default apiGroup if it is missing or empty.
      applicationRef: { ...applicationOf(spec.applicationRef) },
      backupClassName: spec.backupClassName,
    },
  };
}
