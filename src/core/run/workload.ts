import type { KubeObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { RunPhase } from './phase.ts';

/** A type that executes runs, such as a Job. */
export interface Workload {
  readonly resource: ResourceType;
  readonly phaseOf: (object: KubeObject) => RunPhase;
}
