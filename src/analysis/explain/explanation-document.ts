import type { SlotOutcome } from '#analysis/history/records.ts';
import type { DueSlot } from '#analysis/past/due-slots.ts';
import type { EventSummary } from '#analysis/past/events.ts';
import { toObjectDocument } from '#core/change/change-document.ts';
import { toVerdictDocument } from '#core/change/verdict-document.ts';
import { type ForecastSlotDocument, toForecastSlotDocument } from '#core/forecast/forecast-document.ts';
import type { Finding } from '#core/kind/kind.ts';
import type { FieldPath } from '#core/object/object.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import type { ObjectDocument, VerdictDocument } from '#schemas/schema-parts.ts';
import type {
  DueExplanation,
  Explanation,
  LastRun,
  ManualRun,
  MissingRunReason,
  PreviousSlot,
  RetentionExplanation,
  RulesExplanation,
  RunSummary,
} from './explanation.ts';

export interface SlotOutcomeDocument {
  readonly slot: string;
  readonly code: DueSlot['code'];
  readonly lateSeconds: number;
  readonly by?: string;
  readonly runs?: readonly string[];
  readonly wantedUntil?: string;
}

/** The JSON output of `explain`. Missing values are null. */
export interface ExplanationDocument extends ObjectDocument {
  readonly formatVersion: 1;
  readonly now: string;
  readonly suspended: boolean;
  /** The native scheduler, if the schedule is handed over. */
  readonly handedOverFrom?: string;
  /** Set if no tick seems to run for a handed-over schedule. */
  readonly unscheduled?: { readonly why: string; readonly handBack: string };
  readonly timing: {
    readonly expression: string;
    readonly timeZone: string;
    /** Set if the time zone is invalid. */
    readonly timeZoneProblem?: string;
    /** The expression with `H` resolved, if that differs. */
    readonly resolved?: string;
    readonly timeZoneFrom: Explanation['timing']['zoneOrigin']['from'];
    readonly timeZoneSource?: string;
    readonly timeZonePath?: FieldPath;
    readonly dst: 'clean' | 'safe';
    readonly jitterSeconds: number;
    readonly jitterSource?: string;
  };
  readonly rules: Omit<RulesExplanation, 'deadlineSeconds'> & { readonly deadlineSeconds: number | null };
  readonly retention: readonly RetentionDocument[];
  readonly anchor: { readonly at: string; readonly from: Explanation['anchor']['from'] };
  readonly proved: string | null;
  readonly lastRun: (Omit<LastRun, 'slot' | 'finishedAt'> & LastRunTimes) | null;
  readonly byHand: readonly (Omit<ManualRun, 'madeAt' | 'finishedAt'> & ManualTimes)[];
  readonly lastSuccess: string | null;
  readonly failures?: number;
  readonly active: readonly string[];
  readonly owed: (Omit<DueExplanation, 'oldest' | 'latest' | 'fates'> & DueTimes) | null;
  readonly verdict: VerdictDocument;
  readonly removed: readonly string[];
  readonly events: readonly EventSummary[];
  readonly previous: readonly PastSlotDocument[];
  readonly next: readonly ForecastSlotDocument[];
  readonly mayDiffer: readonly Finding[];
}

export interface PastSlotDocument extends ForecastSlotDocument {
  /** Omitted if the slot has no runs. */
  readonly runs?: readonly RunSummary[];
  /** From the run history, which outlasts the runs. */
  readonly outcome?: SlotOutcome;
  readonly cause?: string;
  /** Set if none of the slot's runs exists. */
  readonly absence?: {
    readonly code: MissingRunReason['code'];
    readonly fate?: DueSlot['code'];
    readonly by?: string;
    readonly reason?: string;
    readonly note?: string;
  };
}

/** `keeps` is null if all runs are kept. */
type RetentionDocument = Pick<RetentionExplanation, 'kind' | 'name' | 'keeper' | 'surplus'> & {
  readonly keeps: Readonly<Record<string, number>> | null;
};

interface LastRunTimes {
  readonly slot: string;
  readonly finishedAt: string | null;
}

interface ManualTimes {
  readonly madeAt: string | null;
  readonly finishedAt: string | null;
}

interface DueTimes {
  readonly oldest: string;
  readonly latest: string;
  readonly fates: readonly SlotOutcomeDocument[];
}

function orNull(at: Instant | undefined): string | null {
  return at === undefined ? null : formatInstant(at);
}

function toSlotOutcome({ slot, code, lateSeconds, by, runs, wantedUntil }: DueSlot): SlotOutcomeDocument {
  return {
    slot: formatInstant(slot),
    code,
    lateSeconds,
    ...(by === undefined ? {} : { by: formatInstant(by) }),
    ...(runs === undefined ? {} : { runs }),
    ...(wantedUntil === undefined ? {} : { wantedUntil: formatInstant(wantedUntil) }),
  };
}

function toTiming({
  expression,
  resolved,
  jitterFrom,
  zoneName,
  zoneProblem,
  zoneOrigin,
  dst,
  jitterSeconds,
}: Explanation['timing']): ExplanationDocument['timing'] {
  return {
    expression,
    ...(resolved === undefined ? {} : { resolved }),
    timeZone: zoneName,
    ...(zoneProblem === undefined ? {} : { timeZoneProblem: zoneProblem }),
    timeZoneFrom: zoneOrigin.from,
    ...(zoneOrigin.from === 'field' ? { timeZonePath: zoneOrigin.path } : {}),
    ...(zoneOrigin.from === 'referent' ? { timeZoneSource: zoneOrigin.words } : {}),
    dst,
    jitterSeconds,
    ...(jitterFrom === undefined ? {} : { jitterSource: jitterFrom }),
  };
}

function toDue(owed: DueExplanation | undefined): ExplanationDocument['owed'] {
  if (owed === undefined) return null;
  const { count, oldest, latest, fates } = owed;
  return {
    count,
    oldest: formatInstant(oldest),
    latest: formatInstant(latest),
    fates: fates.map(toSlotOutcome),
  };
}

function toAbsence(absence: MissingRunReason): PastSlotDocument['absence'] {
  if (absence.code !== 'owed' || absence.by === undefined) return absence as PastSlotDocument['absence'];
  return { ...absence, by: formatInstant(absence.by) };
}

function toPastSlot({ runs, absence, record, ...slot }: PreviousSlot): PastSlotDocument {
  const absenceDocument = absence === undefined ? undefined : toAbsence(absence);
  return {
    ...toForecastSlotDocument(slot),
    ...(runs.length === 0 ? {} : { runs }),
    ...(record && { outcome: record.outcome }),
    ...(record?.cause && { cause: record.cause }),
    ...(absenceDocument === undefined ? {} : { absence: absenceDocument }),
  };
}

export function toExplanationDocument(explanation: Explanation): ExplanationDocument {
  const { apiVersion, key, now, suspended, rules, anchor, lastRun, active, removed, mayDiffer } = explanation;
  return {
    formatVersion: 1,
    ...toObjectDocument(apiVersion, key),
    now: formatInstant(now),
    suspended,
    ...(explanation.handedOverFrom && { handedOverFrom: explanation.handedOverFrom }),
    ...(explanation.unscheduled && { unscheduled: explanation.unscheduled }),
    timing: toTiming(explanation.timing),
    rules: { ...rules, deadlineSeconds: rules.deadlineSeconds ?? null },
    retention: explanation.retention.map(({ kind, name, keeps, keeper, surplus }) => ({
      kind,
      name,
      keeps: keeps ?? null,
      keeper,
      surplus,
    })),
    anchor: { at: formatInstant(anchor.at), from: anchor.from },
    proved: orNull(explanation.proved),
    lastRun:
      lastRun === undefined
        ? null
        : { ...lastRun, slot: formatInstant(lastRun.slot), finishedAt: orNull(lastRun.finishedAt) },
    byHand: explanation.byHand.map((run) => ({
      ...run,
      madeAt: orNull(run.madeAt),
      finishedAt: orNull(run.finishedAt),
    })),
    lastSuccess: orNull(explanation.lastSuccess),
    ...(explanation.failures === undefined ? {} : { failures: explanation.failures }),
    active,
    owed: toDue(explanation.owed),
    verdict: toVerdictDocument(explanation.verdict),
    removed,
    events: explanation.events,
    previous: explanation.previous.map(toPastSlot),
    next: explanation.next.map(toForecastSlotDocument),
    mayDiffer,
  };
}
