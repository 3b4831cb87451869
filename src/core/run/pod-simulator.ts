import type { KubeObject } from '#core/object/object.ts';
import type { Instant } from '#core/time/instant.ts';

/** How the container of a simulated pod ends. */
export interface SimulatedPodExit {
  readonly exitCode: number;
  /** The pod was evicted, so it failed regardless of its exit code. */
  readonly disrupted?: true;
}

export interface SimulatedPodState {
  /** The completion index, if the order is indexed. */
  readonly place?: number;
  readonly phase: 'running' | 'succeeded' | 'failed';
  readonly createdAt?: Instant;
  readonly endedAt?: Instant;
  readonly exitCode?: number;
  /** The pod failed because of a disruption. */
  readonly disrupted?: true;
  readonly restarts: number;
  readonly runsSince?: Instant;
  /** The time at which a failed container restarts. */
  readonly restartsAt?: Instant;
}

/** Simulates the kubelet's writes to an order's pods. Its functions are pure. */
export interface PartPlay {
  /** Whether the driver runs this order's pods. */
  readonly isPlayed: (order: KubeObject) => boolean;
  /** The number of completion indexes: 0 if the order is not indexed, or infinity if unknown. */
  readonly places: (order: KubeObject) => number;
  readonly read: (part: KubeObject) => SimulatedPodState;
  /** Returns the pod as started at `at`. */
  readonly begun: (part: KubeObject, at: Instant) => KubeObject;
  readonly ended: (part: KubeObject, at: Instant, end: SimulatedPodExit) => KubeObject;
  /** Returns the pod waiting for a container restart, or undefined if the failure ends the pod. */
  readonly failed: (part: KubeObject, at: Instant, end: SimulatedPodExit) => KubeObject | undefined;
  /** Returns the pod after its container has restarted. */
  readonly restarted: (part: KubeObject, at: Instant) => KubeObject;
  /** Returns the pod as terminating. */
  readonly stopping: (part: KubeObject, at: Instant) => KubeObject;
  /** Returns a terminating pod after its containers have stopped. */
  readonly stopped: (part: KubeObject, at: Instant) => KubeObject;
  /** Whether the pod's result is counted, so that the pod is no longer needed. */
  readonly isSpent: (part: KubeObject) => boolean;
}
