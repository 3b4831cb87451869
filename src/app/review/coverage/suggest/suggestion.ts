import type { Application } from '#backups/api/reference.ts';
import type { Inventory } from '#core/kind/backup-rules.ts';
import type { Live } from '#core/kind/driver.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import type { Scheduler } from '#health/next-run/scheduler.ts';
import type { UnrenderedInput } from '#review/coverage/unrendered.ts';

/** The label of each suggested Plan, so that `run -l` can select them. */
export const SUGGESTED_LABELS = { backup: 'nightly' } as const;

export const EXEMPT = 'annotate it with minutehand.dev/backup: exempt';
export const RENDER = 'repeat this command on the cluster, or on the repository with --repo and --fetch';

/** What is known about one cluster. */
export interface SuggestInput {
  readonly inventory: Inventory;
  readonly charts: readonly UnrenderedInput[];
  /** The workloads, the CronJobs and the objects of database operators. On a cluster, also the pods. */
  readonly workloads: readonly KubeObject[];
  /** CloudNativePG's Database objects. */
  readonly databases: readonly KubeObject[];
  /** Whether the object is in the namespace `default` only because the input states none. */
  readonly lacksNamespace: (key: ObjectKey) => boolean;
  /** Why some workloads of a namespace may be missing. */
  readonly whyIncomplete: (namespace: string) => string | undefined;
  readonly lookUp: Live['object'];
  readonly scheduler: Scheduler;
  readonly isSelected: (object: KubeObject) => boolean;
}

/** A Plan that has no name and no time yet. */
export interface Choice {
  readonly application: Application;
  readonly className: string;
  /** Set for the class `files`. */
  readonly dataClaim?: string;
  readonly notes?: readonly string[];
}

/** Why there is no Plan, and what the user can do. */
export interface Refusal {
  readonly why: string;
  readonly fix: string;
}
