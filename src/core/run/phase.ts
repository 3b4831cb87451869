import type { LogTail } from '#core/model/container-log.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { Instant } from '#core/time/instant.ts';
import type { QueueWait } from './queue-wait.ts';

/**
 * `unknown`: an unrecognized phase, which holds slots and prevents deletion. `inert`: neither active nor a
 * result, such as a discovered Snapshot or one being cleaned up.
 */
export type RunPhase = 'pending' | 'running' | 'succeeded' | 'failed' | 'inert' | 'unknown';

/** The kind-independent view of a run. */
export interface Run {
  readonly object: KubeObject;
  readonly phase: RunPhase;
  /** The phase name in the run's own API. Empty for a new run. */
  readonly phaseText: string;
  readonly terminating: boolean;
  /** A manual run counts for history limits, but does not hold slots and is not replaced. */
  readonly manual: boolean;
  /** The schedule controls the run, but the run lacks its label. It blocks slots and is otherwise ignored. */
  readonly stray?: true;
  /** Waiting for repository capacity, so cancelling it would free none. */
  readonly parked?: true;
  /** The run is not pending, but its status says that it cannot proceed. */
  readonly obstructed?: true;
  /** Set while the run waits for its turn in a driver's queue. */
  readonly queued?: QueueWait | undefined;
  /** Since when the API server has rejected an object that the run needs. */
  readonly rejectedSince?: Instant | undefined;
  /** When the run stopped waiting. The time before that does not count towards its duration limits. */
  readonly admittedAt?: Instant | undefined;
  /** Set on an `inert` run whose work another run does: the message that says so. */
  readonly superseded?: string;
  /** The operator has not begun the run. Its phase may be `running`, so that the wait counts as part of it. */
  readonly unstarted?: true;
  /** The run stored data, so history limits must not delete it. */
  readonly kept?: true;
  readonly createdAt?: Instant;
  /** Set if the run did not begin when its object was created. */
  readonly startedAt?: Instant | undefined;
  /** The operator's error, for a run of a forecast-only kind. */
  readonly message?: string;
  /** A warning that the run reported although it succeeded. */
  readonly warning?: string | undefined;
  /** What the run history knows. With `isGone`, the run was deleted or not read, and has no real object. */
  readonly recorded?: {
    readonly cause: string | undefined;
    readonly isGone: boolean;
    readonly hasFailed?: boolean;
  };
  /** The end of its failed container's log, from the run history. */
  readonly recordedLog?: LogTail | undefined;
  readonly slot?: Instant;
  readonly finishedAt?: Instant;
  /** The sort key for pruning. Runs without it count as newest. */
  readonly historyTime?: Instant;
  readonly removeAt?: Instant;
}

/** A scheduled run that is known only from a status, an event or the history. */
export function inferredRun(object: KubeObject, phase: RunPhase): Run {
  return { object, phase, phaseText: '', terminating: false, manual: false };
}

/** Selects the pods of a run: those with one of the values in the label. */
export interface PodSelector {
  readonly label: string;
  readonly values: readonly string[];
  /** By default, that of the run. */
  readonly namespace?: string;
  /** A run without any of these pods makes no progress. */
  readonly isRequired?: boolean;
}

/** The Job controller sets this label on its pods. */
export const JOB_NAME_LABEL = 'batch.kubernetes.io/job-name';

export function isFinished(run: Run): boolean {
  switch (run.phase) {
    case 'succeeded':
    case 'failed':
    case 'inert':
      return true;
    case 'pending':
    case 'running':
    case 'unknown':
      return false;
  }
}
