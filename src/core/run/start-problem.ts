import type { Diagnostic } from '#core/model/diagnostic.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';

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
   */
  readonly effect: 'fails' | 'ignored' | 'stopped' | 'late' | 'doubt';
  /** Set if the problem is that this object was not found. Manifests need not declare it. */
  readonly missing?: ObjectKey | undefined;
}

/** An object that a run needs in its namespace. Any one of the names is enough. */
export interface Need extends Partial<Pick<StartProblem, 'fix' | 'effect'>> {
  /** Default: the core group. */
  readonly group?: string;
  readonly kind: string;
  readonly names: readonly string[];
}

/** What a driver would do with an order that does not exist yet. */
export interface Rehearsal {
  /** The Job that it would create. Undefined after a problem, or if an input could not be read. */
  readonly job?: KubeObject | undefined;
  readonly problems: readonly StartProblem[];
  /** In addition to the objects that the Job's pod refers to. */
  readonly needs?: readonly Need[];
  /** The object that assigns the order to this driver. Without it, another driver may be meant. */
  readonly assignedBy?: KubeObject | undefined;
}

export function isCertainProblem({ effect }: StartProblem): boolean {
  return effect !== 'doubt' && effect !== 'late';
}

export function startProblemText(problems: readonly StartProblem[]): string {
  return problems.flatMap(({ what, fix }) => (fix ? [what, fix] : what)).join('; ');
}
