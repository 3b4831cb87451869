import type { DeleteReason } from '#core/model/change.ts';
import type { OwnedBy } from '#core/run/ownership.ts';
import type { TimingProblem } from '#core/slot/timing.ts';

/**
 * A controller that does not look at a schedule when its expression or time zone changes. It wakes at the next slot
 * of the old or the new expression, at the next write to the object, or when its cache resyncs.
 */
export interface EditTimer {
  /** The longest time between two resyncs. */
  readonly resyncSeconds: number;
}

/** Per-kind behaviour as data, so that the core never branches on a kind. */
export interface KindRules {
  /**
   * Slots that pass while suspended are skipped (`consumed`) or due on resume (`owed`). `none`: the kind
   * cannot be suspended.
   */
  readonly suspendedSlots: 'consumed' | 'owed' | 'none';
  /** A slot blocked by a run is skipped (`consumed`), or `kept` until the run ends or the deadline passes. */
  readonly heldSlots: 'consumed' | 'kept';
  readonly exactlyOnDeadline: 'wanted' | 'expired';
  /** How to report expired slots when a later slot can still start. */
  readonly expiredBacklog: 'skipped' | 'superseded';
  /** `always` also prunes while the timing is invalid or the schedule is terminating. */
  readonly prunes: 'always' | 'whileValid';
  /** Timing errors that are not reported while the schedule is suspended. */
  readonly suspendHides: readonly TimingProblem['code'][];
  /** The default mode. */
  readonly writer: 'manage' | 'observe';
  /** The name of the controller that manages observed objects. */
  readonly otherWriter: string;
  /** The name of the controller that executes the runs, if it is another one. */
  readonly executor?: string;
  /**
   * Set if that controller drops a slot that is later than this, whatever the schedule's deadline. It records no slots,
   * so until then it creates a deleted run again.
   */
  readonly otherWriterDeadlineSeconds?: number;
  /** Set if that controller does not react to an edited expression at once. */
  readonly otherWriterTimer?: EditTimer;
  /** The setting that keeps an edit or a resume from running a past slot. */
  readonly catchUpPrevention?: string;
  readonly maxRunName: number;
  /** Set to `true` on the runs of a backfill, if their executor must tell them from those of a tick. */
  readonly backfillAnnotation?: string;
  /** The only status fields that Minutehand writes. */
  readonly statusFields: readonly string[];
  /** The reason of the condition whose message says why a run could not be created. */
  readonly failedCreateReason?: string;
  /** Ticks that read health publish it in the condition `Healthy`. */
  readonly hasHealthCondition?: true;
  /** The annotations `cron` and `except` apply. The kind must record its anchor as `lastScheduleTime`. */
  readonly hasCalendars?: true;
  /** Set if single schedules can be handed over. Lists what the native controller writes while suspended. */
  readonly handover?: {
    /** The status field that a scheduler writes when it starts or skips a slot. */
    readonly slotField: string;
    /** Status fields that Minutehand leaves to that controller. */
    readonly nativeFields: readonly string[];
    /** Status fields that both Minutehand and the native controller derive from the runs. */
    readonly sharedFields: readonly string[];
    /** The label by which the native history limit finds runs. Without one, it uses the controller reference. */
    readonly historyLabel?: string;
    /** Its value for a schedule's name, if the controller has its own way to shorten one. */
    readonly historyLabelValue?: (name: string) => string;
    /** The status field that lists the active runs, if the controller adds only those that it created itself. */
    readonly activeField?: string;
    /** The admission policy lets `Replace` delete only the runs that Minutehand created. */
    readonly keepsNativeRuns?: true;
  };
  /** Whether the owner-uid annotation proves ownership, in addition to a controller reference. */
  readonly ownedBy: OwnedBy;
  /** Whether unfinished, terminating runs hold a slot. */
  readonly terminatingRuns: 'hold' | 'ignored';
  /** The unfinished runs that Replace may cancel. */
  readonly replaces: 'any' | 'earlierSlots';
  /** Stores the anchor if the installed CRD lacks its status field. */
  readonly anchorAnnotation?: { readonly field: string; readonly annotation: string };
  /** The same for other status fields: annotation names by field. The values are times or counts. */
  readonly statusAnnotations?: Readonly<Record<string, string>>;
  /** Set if deleting a run deletes its data: the spec fields that prevent that. */
  readonly specToKeepData?: Readonly<Record<string, string>>;
  /** Annotations to set before deleting a run, by reason. */
  readonly deleteMarks: Readonly<Partial<Record<DeleteReason, Readonly<Record<string, string>>>>>;
}

/** The rules that can differ between two schedules of one kind, if the kind's API has more than one form. */
export type SlotRules = Pick<KindRules, 'suspendedSlots' | 'heldSlots' | 'exactlyOnDeadline'>;

interface RuledSchedule {
  readonly kind: { readonly rules: KindRules };
  readonly schedule: { readonly slotRules?: SlotRules };
}

export function slotRulesOf({ kind, schedule }: RuledSchedule): SlotRules {
  return schedule.slotRules ?? kind.rules;
}
