import type { KubeObject } from '#core/object/object.ts';
import type { JobEvaluation } from '#schedules/managed-job/evaluation.ts';

/** An evaluation with its steps grouped by verb. */
export interface ByVerb extends JobEvaluation {
  readonly creates: readonly KubeObject[];
  readonly deletes: readonly KubeObject[];
  /** Pods whose finalizer is removed. */
  readonly releases: readonly KubeObject[];
  readonly deleteJob: boolean;
}

export function byVerb(evaluation: JobEvaluation): ByVerb {
  const { steps } = evaluation;
  return {
    ...evaluation,
    creates: steps.flatMap((step) => (step.verb === 'create' ? step.pods : [])),
    deletes: steps.flatMap((step) => (step.verb === 'delete' ? [step.pod] : [])),
    releases: steps.flatMap((step) => (step.verb === 'release' ? [step.pod] : [])),
    deleteJob: steps.some(({ verb }) => verb === 'deleteJob'),
  };
}
