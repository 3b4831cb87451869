import { createdAt } from '#core/decide/stuck-run.ts';
import { triggersOf } from '#core/forecast/entries.ts';
import { mergedSlots } from '#core/forecast/triggers.ts';
import type { RunPhase } from '#core/run/phase.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import type { SlotOutcome } from '#health/history/records.ts';
import type { DueSlot } from '#health/past/due-slots.ts';
import type { EventSummary } from '#health/past/events.ts';
import { type PastSlot, type PastSource, pastSlots } from '#health/past/past-slots.ts';

/**
 * `foretold`: a future slot. `settled`: a past slot without an existing run. Future slots of suspended or
 * observed schedules use those codes instead.
 */
export type SlotCode = DueSlot['code'] | 'foretold' | 'settled';

export interface TimelineSlot {
  readonly slot: Instant;
  readonly code: SlotCode;
  /** From the run history, which outlasts the runs. */
  readonly outcome?: SlotOutcome;
  readonly cause?: string;
  /** The end of the slot's range. The exact time is known once the object has a uid. */
  readonly until?: Instant;
  /** The worst phase among the slot's runs. */
  readonly phase?: RunPhase;
  readonly runs?: readonly string[];
  /** The superseding slot. */
  readonly by?: Instant;
  /** The event that explains a slot without a run. */
  readonly told?: Pick<EventSummary, 'reason' | 'note'>;
}

/** The interval [from, end). */
export interface TimelineWindow {
  readonly from: Instant;
  readonly end: Instant;
}

/** The worst first. */
const PHASES: readonly RunPhase[] = ['failed', 'unknown', 'running', 'pending', 'inert', 'succeeded'];

function stateOf({ runs, due, event }: PastSlot): Omit<TimelineSlot, 'slot'> {
  if (runs.length > 0 && (due === undefined || due.code === 'ran' || due.code === 'fired')) {
    const phase = PHASES.find((one) => runs.some((run) => run.phase === one)) ?? 'unknown';
    return { code: 'ran', phase, runs: runs.map(({ object }) => object.metadata.name) };
  }
  if (due) return { code: due.code, ...(due.by && { by: due.by }), ...(due.runs && { runs: due.runs }) };
  return { code: 'settled', ...(event && { told: { reason: event.reason, note: event.note } }) };
}

function futureSlotCode({ entry, verdict }: PastSource): SlotCode {
  if (entry.schedule.suspended) return 'suspended';
  return verdict.code === 'observed' ? 'observed' : 'foretold';
}

/** Returns the window's slots in order. */
export function slotsInWindow(source: PastSource, { from, end }: TimelineWindow): readonly TimelineSlot[] {
  const { entry, now } = source;
  const created = createdAt(entry.schedule.object) ?? -Infinity;
  const past = pastSlots(source, from, instant(Math.min(end - 1, now)))
    .filter(({ slot, runs, due, record }) => slot > created || runs.length > 0 || due || record)
    .map((one) => ({
      slot: one.slot,
      ...stateOf(one),
      ...(one.until && { until: one.until }),
      ...(one.record && { outcome: one.record.outcome }),
      ...(one.record?.cause && { cause: one.record.cause }),
    }));
  const code = futureSlotCode(source);
  // A range can begin before the time after which it is searched.
  const first = entry.decision ? from : (past.at(-1)?.slot ?? -Infinity) + 1;
  const future = mergedSlots(triggersOf(entry), instant(Math.max(now, from - 1)), instant(end - 1))
    .filter(({ slot }) => slot >= first)
    .map(({ slot, until }) => (until === undefined ? { slot, code } : { slot, until, code }));
  return [...past, ...future];
}

/** Whether a run starts, or may have started, at this slot. */
export function startsRun({ code, outcome }: TimelineSlot): boolean {
  if (code === 'settled') return outcome !== 'missed' && outcome !== 'skipped';
  switch (code) {
    case 'ran':
    case 'fired':
    case 'foretold':
    case 'observed':
      return true;
    case 'empty':
    case 'held':
    case 'expired':
    case 'superseded':
    case 'suspended':
    case 'waiting':
    case 'invalid':
    case 'unreadable':
    case 'conflict':
    case 'failed':
    case 'deferred':
    case 'deleting':
      return false;
  }
}
