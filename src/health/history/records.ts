import type { Verification } from '#core/kind/restore-evidence.ts';
import type { LogTail } from '#core/model/container-log.ts';
import type { Instant } from '#core/time/instant.ts';

/** The stored format uses the positions, so add new outcomes at the end. */
export const SLOT_OUTCOMES = ['succeeded', 'failed', 'running', 'missed', 'skipped', 'unknown'] as const;
export type SlotOutcome = (typeof SLOT_OUTCOMES)[number];

/** One slot or manual run, or several consecutive ones with the same outcome. */
export interface SlotRecord {
  readonly outcome: SlotOutcome;
  /** The first slot. For a manual run, or one of another operator, the time of its creation. */
  readonly slot: Instant;
  readonly last: Instant;
  readonly count: number;
  readonly isManual?: boolean | undefined;
  /** Set if a tick saw the run. */
  readonly startedAt?: Instant | undefined;
  /** The longest duration. */
  readonly seconds?: number | undefined;
  /** The reason for the outcome, or the warning or long delay of a success. It is masked, untrusted text. */
  readonly cause?: string | undefined;
  /** The end of the failed container's log. Records are alike even if it differs. */
  readonly logTail?: LogTail | undefined;
  /** The number of runs, if the slot had several. */
  readonly width?: number | undefined;
  /** The names of the runs, until they have finished. */
  readonly names?: readonly string[] | undefined;
}

export interface RunTotals {
  readonly succeeded: number;
  readonly failed: number;
}

/** The records of one series of slots, such as K8up's backups or its checks. */
export interface SeriesHistory {
  readonly name: string;
  /** Oldest first. */
  readonly records: readonly SlotRecord[];
  /** Every slot from `since` up to `through` has a record. */
  readonly since: Instant;
  readonly through: Instant;
  /** The first slot after `through`. */
  readonly next: Instant | undefined;
  /** The last success and the totals in the schedule's status. A change shows the outcome of a deleted run. */
  readonly success: Instant | undefined;
  readonly totals: RunTotals | undefined;
}

/** A doubt about the next run that ticks have seen. */
export interface DoubtRecord {
  /** The hash of its text. */
  readonly id: number;
  readonly seenAt: Instant;
  /** An earlier check did not find it. */
  readonly isNew: boolean;
}

/** One restore test, or the last of `count` with the same result. Its message is masked, untrusted text. */
export interface TestRecord extends Verification {
  /** The time from the request to the result. */
  readonly seconds: number;
  readonly count: number;
  /** When the first of them ended. */
  readonly first: Instant;
}

export interface ScheduleHistory {
  /** The start of the schedule's uid. */
  readonly uid: string;
  /** The schedule's resource version if it was healthy or suspended when its runs were last read, or else empty. */
  readonly version: string;
  /** The time since which its health has been `unknown`. */
  readonly unknownSince: Instant | undefined;
  /** Since when ticks have found it suspended. It is `parked` if they have not seen it running before. */
  readonly suspension?: Instant | 'parked' | undefined;
  /** Undefined until a tick has checked the next run in full. */
  readonly doubts?: readonly DoubtRecord[] | undefined;
  /** The first is the one that summaries describe. */
  readonly series: readonly SeriesHistory[];
  /** Oldest first. Restore tests are not runs, so health and summaries ignore them. */
  readonly tests?: readonly TestRecord[] | undefined;
}

/** The number of newest records that are never merged with others. */
export const RECENT_RECORDS = 20;

export function shortUid(uid = ''): string {
  return uid.slice(0, 13);
}

export function seriesNamed(history: ScheduleHistory | undefined, name: string): SeriesHistory | undefined {
  return history?.series.find((series) => series.name === name);
}

export function hasResult({ outcome }: SlotRecord): boolean {
  return outcome === 'succeeded' || outcome === 'failed';
}

/** Whether the record is of a run, and not of slots for which none was seen. */
export function isOfRun(record: SlotRecord): boolean {
  return hasResult(record) || record.startedAt !== undefined;
}

/** Unless the history is current, the message says what health was judged by instead. */
export interface HistoryState {
  readonly state: 'current' | 'stale' | 'missing' | 'damaged' | 'unreadable';
  readonly message?: string;
}
