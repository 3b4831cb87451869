/** The one account of past slots. It joins the run history, which `status` shows, with runs, events and the verdict. */

import { isAddedByEdit } from '#core/forecast/added-by-edit.ts';
import { type AnyEntry, triggersOf } from '#core/forecast/entries.ts';
import { type CompiledTrigger, mergedSlots, previousSlot } from '#core/forecast/triggers.ts';
import { compareText } from '#core/object/key.ts';
import type { Run } from '#core/run/phase.ts';
import { withoutLowerBound } from '#core/slot/timing.ts';
import { formatInstant, type Instant, instant, latestOf } from '#core/time/instant.ts';
import type { ScheduleHistory, SlotOutcome, SlotRecord } from '#health/history/records.ts';
import { type Decided, type DueSlot, dueSlots } from './due-slots.ts';
import type { ScheduleEvent } from './events.ts';

export interface PastSource<E = AnyEntry> extends Decided<E> {
  /** From the schedule's health, which has added the existing runs to the stored history. */
  readonly history?: ScheduleHistory | undefined;
  /** The events about the schedule, the latest first. */
  readonly events?: readonly ScheduleEvent[] | undefined;
}

export interface PastSlot {
  readonly slot: Instant;
  /** The end of the slot's range, if the exact time is unknown. */
  readonly until: Instant | undefined;
  /** The runs that still exist, sorted by name. */
  readonly runs: readonly Run[];
  readonly record: SlotRecord | undefined;
  readonly due: DueSlot | undefined;
  /** The latest event that mentions a slot without a run. */
  readonly event: ScheduleEvent | undefined;
}

/** Another operator's run is recorded at its creation. After this many seconds, it is shown apart from its slot. */
const ON_TIME_SECONDS = 300;
const WORST_FIRST: readonly SlotOutcome[] = [
  'failed',
  'missed',
  'running',
  'succeeded',
  'skipped',
  'unknown',
];

/** The schedule's expressions, regardless of its anchor. */
export function pastTriggers(entry: AnyEntry): readonly CompiledTrigger[] {
  if (entry.decision === undefined) return entry.triggers;
  // An object without a uid has no past slots.
  return triggersOf(entry).flatMap(({ slotProgress: _, ...trigger }) =>
    trigger.range ? [] : { ...trigger, compiled: withoutLowerBound(trigger.compiled) },
  );
}

/** If several series share a slot, it gets the worst of their records. */
function recordsBySlot(
  { entry, history }: PastSource,
  from: Instant,
  upTo: Instant,
): Map<Instant, SlotRecord> {
  const found = new Map<Instant, SlotRecord>();
  for (const { name, records } of history?.series ?? []) {
    const triggers = pastTriggers(entry).filter((one) => one.name === name || history?.series.length === 1);
    const slotAt = (at: Instant): Instant => {
      const slot = entry.decision ? at : latestOf(triggers.map((one) => previousSlot(one, at)));
      return slot !== undefined && at - slot <= ON_TIME_SECONDS ? slot : at;
    };
    const slotsOf = ({ slot, last, count, isManual }: SlotRecord): readonly Instant[] => {
      if (isManual || last < from || slot > upTo + ON_TIME_SECONDS) return [];
      const [after, end] = [instant(Math.max(slot, from - 1)), instant(Math.min(last, upTo))];
      const between = count > 2 ? mergedSlots(triggers, after, end).map((one) => one.slot) : [];
      return [slotAt(slot), ...between, slotAt(last)];
    };
    // A late run comes after the record of several slots that contains its own, and replaces it.
    const own = new Map(records.flatMap((record) => slotsOf(record).map((slot) => [slot, record] as const)));
    for (const [slot, record] of own) {
      const other = found.get(slot) ?? record;
      if (WORST_FIRST.indexOf(record.outcome) <= WORST_FIRST.indexOf(other.outcome)) found.set(slot, record);
    }
  }
  return found;
}

function isAboutSlot({ note, failedSlot }: ScheduleEvent, slot: Instant): boolean {
  return failedSlot === slot - (slot % 60) || note.includes(formatInstant(slot));
}

/** Returns the slots in [from, upTo] in order, including those that ran under an earlier expression. */
export function pastSlots(source: PastSource, from: Instant, upTo: Instant): readonly PastSlot[] {
  const { entry, history, events = [] } = source;
  const triggers = pastTriggers(entry);
  if (upTo < from || triggers.length === 0) return [];
  const due = entry.decision && dueSlots({ ...source, entry });
  const dueAt = (slot: Instant) =>
    due && slot >= due.oldest && slot <= due.latest ? due.at(slot) : undefined;
  const runs = Map.groupBy(entry.decision ? entry.runs : [], (run) => (run.manual ? undefined : run.slot));
  const records = recordsBySlot(source, from, upTo);
  // A complete history has every slot, so it overrules an expression that was edited since.
  const isRecorded = (slot: Instant): boolean =>
    history?.series.length === triggers.length &&
    history.series.every(({ since, through }) => since <= slot && slot <= through);
  const matched = new Map(
    mergedSlots(triggers, instant(from - 1), upTo)
      .filter(({ slot }) => !(isRecorded(slot) || isAddedByEdit(entry, slot)) || dueAt(slot))
      .map(({ slot, until }) => [slot, until]),
  );
  // A pinned slot is due even if the expression does not match it.
  return [...new Set([...matched.keys(), ...runs.keys(), ...records.keys(), due?.latest])]
    .filter((slot): slot is Instant => slot !== undefined && slot >= from && slot <= upTo)
    .sort((a, b) => a - b)
    .map((slot) => ({
      slot,
      until: matched.get(slot),
      runs: (runs.get(slot) ?? []).sort((a, b) =>
        compareText(a.object.metadata.name, b.object.metadata.name),
      ),
      record: records.get(slot),
      due: dueAt(slot),
      event: runs.has(slot) ? undefined : events.find((event) => isAboutSlot(event, slot)),
    }));
}
