import type { KubeObject } from '#core/object/object.ts';
import { isControlledBy } from '#core/object/owner.ts';
import type { RunsCapability } from './kind.ts';

/**
 * The name of the object that executes a run: the name that the operator recorded, else that of a candidate which the
 * run controls, else the name that follows from the run's.
 */
export function workloadName(
  { workload, jobSuffix = '' }: RunsCapability,
  run: KubeObject,
  candidates: readonly KubeObject[] = [],
): string {
  const recorded = workload?.recordedName?.(run);
  if (recorded !== undefined) return recorded;
  const { name, uid } = run.metadata;
  const usual = name + jobSuffix;
  const owned = candidates.filter((one) => isControlledBy(one, uid)).map(({ metadata }) => metadata.name);
  return owned.includes(usual) ? usual : (owned[0] ?? usual);
}

export function workloadNamespace({ workload }: Pick<RunsCapability, 'workload'>, run: KubeObject): string {
  return workload?.namespaceOf?.(run) ?? run.metadata.namespace ?? '';
}
