import type { Referents } from '#core/model/referents.ts';
import type { TimingSource } from '#core/model/timing-source.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { PodSelector, Run } from '#core/run/phase.ts';
import type { Need } from '#core/run/start-problem.ts';
import type { Instant } from '#core/time/instant.ts';
import type { BaseKind, BaseSchedule } from './kind.ts';
import type { EditTimer } from './kind-rules.ts';
/** One cron expression of a forecast-only schedule. */
export interface Trigger {
  readonly name: string;
  /** The expression as the user wrote it. `timing` holds its five-field form. */
  readonly written: string;
  readonly timing: TimingSource;
  /** The seconds within each matching minute, in ascending order. Default: 0. */
  readonly seconds?: readonly number[] | undefined;
  /** A time in a DST gap runs later by the length of the gap. */
  readonly shiftsGap?: boolean | undefined;
  /** Undefined if the operator records nothing about its runs. */
  readonly progress?: RunRecord | undefined;
  /** Set if the operator creates an object for each run. */
  readonly runs?: RunSource | undefined;
}

export interface RunSource {
  readonly type: ResourceType;
  /** A slot has one run for each of its targets. */
  readonly fansOut: boolean;
  /** Even the newest successful run may have been deleted. */
  readonly expires: boolean;
  /** The reason of the Warning event that outlasts a failed run. */
  readonly failureEvent: string | undefined;
  /** Drops the fields that `read` does not need. */
  readonly compact: (run: KubeObject) => KubeObject;
  readonly podsOf: (run: KubeObject) => PodSelector | undefined;
  readonly read: (
    schedule: KubeObject,
    referents: Referents,
  ) =>
    | { readonly state: 'read'; readonly runs: readonly Run[] }
    | { readonly state: 'unreadable'; readonly reason: string };
}

/** A message from an operator's status. Secrets in it are not masked yet. */
export interface StatusMessage {
  readonly message: string;
  readonly since: Instant | undefined;
}

/** Finds the targets that a successful slot left out, among the objects of `type`. */
interface GapCheck {
  readonly type: ResourceType;
  readonly find: (
    runs: readonly Run[],
    slot: Instant,
    referents: Referents,
  ) =>
    | {
        readonly reason: 'TargetSkipped' | 'BackupWarning' | 'Unreadable';
        readonly message: string;
        readonly cause?: string;
      }
    | undefined;
}

/** The operator's own record of a trigger's runs. */
export interface RunRecord {
  /** The operator has handled every slot up to this time. */
  readonly anchor: Instant | undefined;
  /** If false, a run is invisible until it finishes. */
  readonly recordsStarts: boolean;
  readonly recordsSuccess: boolean;
  readonly lastSuccess: Instant | undefined;
  readonly started: Instant | undefined;
  readonly lastSeconds: number | undefined;
  /** The numbers of all runs so far. */
  readonly totals: { readonly succeeded: number; readonly failed: number };
  /** The pods of the active run, if it has no object of its own. */
  readonly pods: PodSelector | undefined;
  readonly active: { readonly since: Instant | undefined } | undefined;
}

/** How an operator treats a slot that an edit or a resume makes due. */
interface CatchUp {
  /** How many seconds late the slot may still run after each kind of change. */
  readonly edit: number;
  readonly resume: number;
  readonly timer?: EditTimer | undefined;
  /** The setting that keeps the slot from running. */
  readonly prevention?: string | undefined;
}

/** An object without triggers and findings is not a schedule. */
export interface ForecastSchedule extends Omit<BaseSchedule, 'timing'> {
  readonly triggers: readonly Trigger[];
  readonly runsOnCreate?: boolean;
  /** Default: a missed slot does not run. */
  readonly catchUp?: CatchUp;
  /** Slots that pass during this suspension do not run on resume. */
  readonly forgetsSlots?: boolean;
  /** Names the field that suspends the schedule, unless that is an ordinary switch. */
  readonly suspendedBecause?: string | undefined;
  /** How many seconds the operator keeps each run and its backup. */
  readonly keepsSeconds?: number | undefined;
  /** The operator has suspended the schedule, not a user. */
  readonly stopped?: boolean;
  /** Set if the status says that the last run failed. */
  readonly failure?: StatusMessage | undefined;
  /** Set if the status says that the operator cannot run the schedule. */
  readonly error?: StatusMessage | undefined;
  /** Set if the status reports a warning about a successful run. */
  readonly warning?: StatusMessage | undefined;
  readonly gaps?: GapCheck;
  /** The objects that its runs need, besides the references of a backup. */
  readonly needs?: readonly Need[];
  /** The operator may skip slots by a rule that Minutehand does not evaluate. */
  readonly conditional?: boolean;
  /** An object whose own triggers this schedule overrides. */
  readonly replaces?: ObjectKey | undefined;
}

/** A kind that another operator runs. Minutehand never writes its objects. */
export interface ForecastKind extends BaseKind<ForecastSchedule> {
  readonly operator: string;
  /** The top-level fields of the spec that hold the expressions, the time zone and the suspension. */
  readonly timingFields: readonly string[];
}
