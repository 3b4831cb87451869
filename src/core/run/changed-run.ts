/**
 * A changed run is a manual run with other variables or arguments than its schedule's. It may have done anything, such
 * as print its help, so its result does not count for the schedule. The schedule owns it, but does not control it.
 */

import { CHANGED_ANNOTATION, OWNER_UID_ANNOTATION } from '#core/object/annotations.ts';
import type { KubeObject } from '#core/object/object.ts';
import { controllerKeys } from '#core/object/owner.ts';

export interface RunChange {
  /** Added to the container's variables, or in place of those with the same names. */
  readonly env?: Readonly<Record<string, string>> | undefined;
  /** In place of the container's `args`. */
  readonly args?: readonly string[] | undefined;
  /** Required if the pod has several containers. */
  readonly container?: string | undefined;
}

export type RunChangeResult =
  | { readonly ok: true; readonly run: KubeObject }
  /** `problem` is a message for the user. It names options in backticks, and never quotes variables or arguments. */
  | { readonly ok: false; readonly problem: string };

export function changesRun({ env = {}, args }: RunChange): boolean {
  return Object.keys(env).length > 0 || args !== undefined;
}

/**
 * The annotation alone is not enough, because a normal run may inherit it from its schedule's template. A normal run
 * has a controlling owner, and a changed run has none.
 */
export function isChangedRun(run: KubeObject): boolean {
  return run.metadata.annotations?.[CHANGED_ANNOTATION] === 'true' && controllerKeys(run).length === 0;
}

/**
 * A schedule finds its runs in an index, under its uid. Its changed runs are under this other key, so that they stay
 * out of its results.
 */
export function changedRunKey(scheduleUid: string | undefined): string {
  return `changed/${scheduleUid}`;
}

/** Indexes a run by its controller's uid, or as a changed run. */
export function controlledOrChangedKeys(run: KubeObject): readonly string[] {
  if (!isChangedRun(run)) return controllerKeys(run);
  // A manual run has its schedule's uid in this annotation.
  const owner = run.metadata.annotations?.[OWNER_UID_ANNOTATION];
  return owner ? [changedRunKey(owner)] : [];
}

/** Marks a manual run as changed. It keeps its owner, so that it is deleted with the schedule. */
export function markAsChanged(run: KubeObject): KubeObject {
  const { metadata } = run;
  const annotations = { ...metadata.annotations, [CHANGED_ANNOTATION]: 'true' };
  const owners = metadata.ownerReferences ?? [];
  const ownerReferences = owners.map((owner) => ({ ...owner, controller: false }));
  return { ...run, metadata: { ...metadata, annotations, ownerReferences } };
}
