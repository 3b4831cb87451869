import type { Phase, SinkReport } from '#analysis/telemetry/tick-record.ts';
import type { AppliedChangeDocument } from '#core/change/applied-document.ts';
import type { ObjectDocument } from '#core/change/change-document.ts';
import type { DiagnosticDocument } from '#core/change/diagnostic-document.ts';
import type { JsonObject } from '#core/object/object.ts';
import { escapeJson } from '#render/text/json.ts';

export const LEVELS = ['info', 'warn', 'error'] as const;
export type Level = (typeof LEVELS)[number];

/** Fields common to all log lines. */
export interface LineHead {
  /** RFC 3339 in UTC, with milliseconds. */
  readonly time: string;
  readonly level: Level;
  /** A human-readable summary. */
  readonly msg: string;
}

type Counts = Readonly<Record<string, number>>;

/** The summary of a tick. Only metric push errors can follow it. Unknown values are omitted. */
export interface TickLine {
  readonly type: 'tick';
  readonly version: string;
  readonly now?: string;
  readonly exitCode: number;
  /** The tick ran to the end, possibly with failed reads or writes. */
  readonly completed: boolean;
  /** Server-side dry run. */
  readonly dryRun?: true;
  readonly shard?: { readonly index: number; readonly count: number };
  /** The fields of `toLagDocument`, plus the seconds since the last completed tick. */
  readonly lag?: JsonObject;
  readonly durationMs: Readonly<Record<Phase | 'total', number>>;
  readonly schedules?: { readonly total: number; readonly verdicts: Counts };
  readonly orders?: { readonly total: number; readonly states: Counts };
  readonly changes?: {
    readonly total: number;
    /** Number of changes by outcome. */
    readonly outcomes: Counts;
    readonly verbs: Counts;
  };
  readonly requests?: {
    readonly total: number;
    readonly verbs: Counts;
    readonly answers: Counts;
    readonly retries: number;
    /** Number of HTTP 429 responses. */
    readonly throttled: number;
  };
  /** The schedules by health. `states` is empty unless health metrics are enabled. */
  readonly health?: { readonly complete: boolean; readonly states: Counts };
  readonly notifications?: readonly SinkReport[];
  readonly diagnostics: { readonly error: number; readonly warning: number; readonly note: number };
}

/** A write and its outcome. One of `schedule`, `order` and `policy` identifies its owner. */
export interface ChangeLine {
  readonly type: 'change';
  readonly schedule?: ObjectDocument;
  readonly order?: ObjectDocument;
  /** The retention policy. */
  readonly policy?: ObjectDocument;
  /** The schedule's verdict after the writes. Set on changes that result from the verdict. */
  readonly verdict?: string;
  /** The order's state after the writes. */
  readonly state?: string;
  /** The reason used in the kind's conditions and events. */
  readonly reason?: string;
  /** The slot of the run or event. For a status write, the verdict's slot. */
  readonly slot?: string;
  /** The delay of the verdict's slot. */
  readonly lateSeconds?: number;
  readonly verb: AppliedChangeDocument['verb'];
  /** The reason for the change. */
  readonly because: string;
  readonly object: ObjectDocument;
  readonly outcome: AppliedChangeDocument['state'];
  readonly message?: string;
}

export interface DiagnosticLine extends DiagnosticDocument {
  readonly type: 'diagnostic';
}

/** Any other message. */
export interface MessageLine {
  readonly type: 'message';
}

export type LogLine<Kind> = Omit<LineHead, 'time'> & Kind;

export type AnyLine =
  | LogLine<TickLine>
  | LogLine<ChangeLine>
  | LogLine<DiagnosticLine>
  | LogLine<MessageLine>;

/** Formats a JSON line with time, level and message first. Control characters are escaped. */
export function lineText(time: string, { level, msg, ...rest }: AnyLine): string {
  return `${escapeJson(JSON.stringify({ time, level, msg, ...rest }))}\n`;
}
