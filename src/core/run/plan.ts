import type { KubeObject } from '#core/object/object.ts';

/** The run for one target of a slot. */
export interface PlannedRun {
  /** Empty if the slot has only one run. */
  readonly target: string;
  readonly name: string;
  /** Builds the object on demand. */
  readonly build: () => KubeObject;
}

/** A target that cannot start now. The slot stays due. */
export interface BlockedTarget {
  readonly code: 'held' | 'unreadable';
  /** Becomes the verdict's reason. */
  readonly reason?: string;
  readonly target: string;
  readonly what: string;
}

/** A skipped target. The slot completes without it. */
export interface OmittedTarget {
  readonly reason: string;
  readonly severity: 'error' | 'warning' | 'note';
  readonly target: string;
  readonly what: string;
}

export interface RunPlan {
  /** In creation order. */
  readonly runs: readonly PlannedRun[];
  readonly blocked: readonly BlockedTarget[];
  readonly omitted: readonly OmittedTarget[];
}

/** A target whose run is prevented by a name conflict, a referent or a budget. */
export type UnmetTarget =
  | { readonly state: 'taken'; readonly target: string; readonly name: string }
  | { readonly state: 'leaving'; readonly target: string; readonly name: string }
  | { readonly state: 'deferred'; readonly target: string; readonly name: string; readonly budget: string }
  | { readonly state: 'blocked'; readonly target: string; readonly blocker: BlockedTarget };

export function singleRunPlan(name: string, build: () => KubeObject): RunPlan {
  return { runs: [{ target: '', name, build }], blocked: [], omitted: [] };
}
