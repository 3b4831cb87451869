import type { BeforeWrite } from '#test/cluster/world/command-line.ts';
import type { TestNamespace } from './place.ts';
import type { State } from './state.ts';

/** One action of a tick, small enough to show which RBAC permissions it needs. */
export interface Behaviour {
  /** Completes the test title "a tick that ...". */
  readonly does: string;
  /** The configuration says `cronJob: manage`. */
  readonly managesCronJobs?: true;
  /** The permissions that it needs. Of the lists that every tick sends, names only the relevant ones. */
  readonly needs: readonly string[];
  readonly plant: (place: TestNamespace) => Promise<void>;
  /** A concurrent change between two writes of the tick. */
  readonly meanwhile?: (place: TestNamespace) => BeforeWrite;
  readonly wants: State;
  /** The permissions for writes that are left to the next tick. Default: none. */
  readonly leaves?: readonly string[];
}
