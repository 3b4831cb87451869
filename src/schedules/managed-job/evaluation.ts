import type { EventDraft, Finding } from '#core/kind/kind.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import type { Instant } from '#core/time/instant.ts';
import type { JobOutcome } from './verdict.ts';

export interface EvaluationInput {
  readonly job: KubeObject;
  /**
   * Must be read after the Job, or a pod that lost its finalizer in between is counted twice. Must be
   * complete, because a missing pod counts as deleted.
   */
  readonly pods: readonly KubeObject[];
  readonly now: Instant;
  /** Jobs with a different `spec.managedBy` are ignored. Defaults to Minutehand's value. */
  readonly managedBy?: string;
  /** Returns the pods' problem. A failure that deletes the pods keeps it in its message. */
  readonly findCause?: () => string | undefined;
}

/** One write. The process may crash after any step. */
export type JobStep =
  /** A batch that is created concurrently. The next batch waits for it. */
  | { readonly verb: 'create'; readonly pods: readonly KubeObject[] }
  /** Removes the tracking finalizer. */
  | { readonly verb: 'release'; readonly pod: KubeObject }
  | { readonly verb: 'delete'; readonly pod: KubeObject }
  /** Writes the status and the backoff annotation together. An undefined `backoff` removes the annotation. */
  | { readonly verb: 'status'; readonly status: JsonObject; readonly backoff: string | undefined }
  /** Deletes with foreground propagation and a uid precondition, after checking a fresh copy. */
  | { readonly verb: 'deleteJob' };

/**
 * `skipped`: another controller manages the Job. `invalid`: the API server would reject it. `unknownMode`:
 * unsupported completionMode.
 */
export type EvaluationState =
  'skipped' | 'invalid' | 'unknownMode' | 'finished' | 'suspended' | 'ending' | 'active';

/** The time until the next action, unless a pod changes first. */
export interface Requeue {
  readonly seconds: number;
  readonly reason: 'deadline' | 'backoff' | 'ttl';
}

export interface JobEvaluation {
  readonly state: EvaluationState;
  /** The errors that caused `invalid` or `unknownMode`, most specific first. */
  readonly findings: readonly Finding[];
  /** The whole status once every step is done. */
  readonly status: JsonObject;
  readonly backoff: string | undefined;
  readonly verdict?: JobOutcome | undefined;
  /** The writes, in the order in which they must be applied. */
  readonly steps: readonly JobStep[];
  /** Emitted after all steps succeed. */
  readonly events: readonly EventDraft[];
  /** The pending timers, earliest first. */
  readonly waits: readonly Requeue[];
}
