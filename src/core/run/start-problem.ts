import type { Diagnostic } from '#core/model/diagnostic.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import type { Instant } from '#core/time/instant.ts';

/** A reason why the next run of a schedule cannot start, or may not. */
export interface StartProblem extends Partial<Pick<Diagnostic, 'code' | 'severity' | 'path'>> {
  readonly what: string;
  readonly fix?: string | undefined;
  /**
   * - `fails`: no run can succeed, not even a manual one.
   * - `ignored`: the installation leaves the schedule out.
   * - `stopped`: no tick is running, unless ticks are started in another way.
   * - `late`: no tick has succeeded recently.
   * - `doubt`: the outcome depends on a Secret or a server.
   * - `outage`: the status of the storage reports a problem, which may pass by itself.
   */
  readonly effect: 'fails' | 'ignored' | 'stopped' | 'late' | 'doubt' | 'outage';
  /** Marks a doubt that nearly always stops the run. It raises an alarm if it is newer than the last success. */
  readonly isLikely?: boolean | undefined;
  /** Marks a reference that the manifests suggest is a mistake. */
  readonly isSuspect?: boolean | undefined;
  /** The problem is with the place where the backups are stored. */
  readonly isOfStorage?: boolean | undefined;
  /** The schedule has other sources or repositories, whose backups may work. */
  readonly isPartial?: boolean | undefined;
  /** When an outage began, or when the object that causes a doubt was last written. */
  readonly since?: Instant | undefined;
  /** When another object that is involved in a doubt was last written. */
  readonly editedAt?: Instant | undefined;
  /** The message of an outage. It is untrusted text, masked and shortened. */
  readonly cause?: string | undefined;
  /** Set if the problem is that a ConfigMap or a Secret lacks this key. */
  readonly missingKey?: string | undefined;
  /** Set if the problem is that this object was not found. Manifests need not declare it. */
  readonly missing?: ObjectKey | undefined;
}

/** An object that a run needs. Any one of the names is enough. */
export interface Need extends Partial<Pick<StartProblem, 'fix' | 'effect' | 'isLikely' | 'isOfStorage'>> {
  /** Default: the core group. */
  readonly group?: string;
  readonly kind: string;
  readonly names: readonly string[];
  /** Default: the namespace of the schedule. */
  readonly namespace?: string;
  /** A key that the ConfigMap or Secret must have. */
  readonly key?: string;
  /** Names the object in a message, such as `its Secret restic`. */
  readonly label?: string;
}

/** What a driver would do with an order that does not exist yet. */
export interface Rehearsal {
  /** Checks the surroundings of the Job. It can be called again once more objects have been read. */
  readonly doubts?: () => readonly StartProblem[];
  /** The Job that it would create. Undefined after a problem, or if an input could not be read. */
  readonly job?: KubeObject | undefined;
  readonly problems: readonly StartProblem[];
  /** In addition to the objects that the Job's pod refers to. */
  readonly needs?: readonly Need[];
  /** Says where the settings of the pod are, for a rule that rejects it. */
  readonly podFix?: string;
  /** The object that assigns the order to this driver. Without it, another driver may be meant. */
  readonly assignedBy?: KubeObject | undefined;
}

export function isCertainProblem({ effect }: StartProblem): boolean {
  return effect !== 'doubt' && effect !== 'late' && effect !== 'outage';
}

export function startProblemText(problems: readonly StartProblem[]): string {
  return problems.flatMap(({ what, fix }) => (fix ? [what, fix] : what)).join('; ');
}
