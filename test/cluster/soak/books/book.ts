import type { Json, JsonObject, KubeObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { SeededRandom } from '#test/cluster/soak/dice.ts';

/** The expected effect of one successful tick on a book's schedules. */
export interface SlotOutcome {
  readonly creates: readonly KubeObject[];
  /** The names of the unfinished runs that are replaced. */
  readonly victims: readonly string[];
}

/** One schedule and its expected status. */
export interface ModelledSchedule {
  readonly type: ResourceType;
  readonly namespace: string;
  readonly name: string;
  /** Expected times by status path, such as `nextSchedule.at`. Undefined means that the field must be absent. */
  readonly anchors: () => Readonly<Record<string, string | undefined>>;
}

/** A user's edit of a schedule, as a merge patch for its spec. */
export interface Edit {
  readonly member: ModelledSchedule;
  readonly spec: JsonObject;
}

/**
 * A reference model for a group of related schedules. It follows the documented rules and the simulated user and
 * operator actions, and never reads the cluster.
 */
export interface ScheduleModel {
  readonly members: readonly ModelledSchedule[];
  readonly runType: ResourceType;
  /** The runs that must exist, by name. */
  readonly runs: Map<string, KubeObject>;
  /** Applies one tick to the model, except for pruning. */
  readonly settle: (now: number) => SlotOutcome;
  /** The names of finished runs that a history limit, time to live or retention should delete. */
  readonly outdated: (now: number) => readonly string[];
  /** The status of a started run. Undefined if the kind has none. */
  readonly begun: ((at: number) => Json) | undefined;
  readonly ended: (run: KubeObject, at: number, succeeded: boolean) => Json;
  readonly isEnded: (run: KubeObject) => boolean;
  readonly edit: ((dice: SeededRandom) => Edit | undefined) | undefined;
}

export function runNamespace({ members }: ScheduleModel): string {
  return members[0]?.namespace ?? '';
}

/** An id that is unique across kinds and namespaces. */
export function runId(type: ResourceType, namespace: string, name: string): string {
  return `${type.plural} ${namespace}/${name}`;
}
