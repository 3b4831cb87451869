import type { ChangeSet, ScheduleChanges } from '#core/change/change-set.ts';
import { effectiveVerdict } from '#core/model/verdict.ts';
import { keyId } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { baseSlotOf } from '#core/slot/search.ts';
import type { Timing } from '#core/slot/timing.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { DAY } from '#core/time/units.ts';
import { formatLocal, offsetAt, type Zone } from '#core/time/zone.ts';
import { type EntryList, triggersOf } from './entries.ts';
import { type CompiledTrigger, mergedSlots, type TriggerSlot, triggerDstNotes } from './triggers.ts';

export interface ForecastSlot {
  readonly slot: Instant;
  /** RFC 3339 in the schedule's zone. */
  readonly local: string;
  /** Seconds east of UTC. */
  readonly offset: number;
  /** The slot before jitter. Unset without jitter. */
  readonly base?: Instant;
  /** If set, the slot is somewhere between `slot` and this time, depending on the object's future uid. */
  readonly until?: Instant;
  /** Set if a DST change skips, repeats or moves this slot. */
  readonly note?: string;
  /** The names of the expressions that give this slot, if the object has several. */
  readonly expressions?: readonly string[];
}

export interface ForecastWindow {
  readonly count: number;
  /** No slot later than this. */
  readonly upTo?: Instant;
}

/** Returns the slots strictly after an instant, in order, within the window. */
export function forecast(
  triggers: readonly CompiledTrigger[],
  after: Instant,
  { count, upTo }: ForecastWindow,
): readonly ForecastSlot[] {
  return describeSlots(triggers, mergedSlots(triggers, after, upTo, count), after);
}

/** The slot before jitter, if Minutehand adds the jitter and the slot is exact. */
function baseOf({ compiled, slotProgress, range }: CompiledTrigger, slot: Instant): Instant | undefined {
  return slotProgress && compiled.spread && !range ? baseSlotOf(compiled, slot)?.base : undefined;
}

/** Adds the local time, jitter and DST notes to slots that are in order. */
export function describeSlots(
  all: readonly CompiledTrigger[],
  slots: readonly TriggerSlot[],
  after: Instant,
): readonly ForecastSlot[] {
  const [first] = all;
  if (first === undefined) return [];
  const times = slots.map(({ slot }) => slot);
  const notes = new Map(all.flatMap((trigger) => [...notesBySlot(trigger, times, after)]));
  return slots.map(({ slot, until, triggers }) =>
    omitUndefined({
      slot,
      until,
      local: formatLocal(first.compiled.zone, slot),
      offset: offsetAt(first.compiled.zone, slot),
      base: baseOf(first, slot),
      note: notes.get(slot),
      expressions: all.length > 1 ? triggers.map(({ name }) => name) : undefined,
    }),
  );
}

/** Attaches DST notes to their slots. A note on a skipped time goes to the first slot after the change. */
function notesBySlot(
  trigger: CompiledTrigger,
  slots: readonly Instant[],
  after: Instant,
): ReadonlyMap<Instant, string> {
  const found = new Map<Instant, string>();
  const last = slots.at(-1);
  if (last === undefined || (trigger.slotProgress && trigger.range)) return found;
  // Search a day beyond the list, so that both occurrences of a repeated hour get the note.
  const notes = triggerDstNotes([trigger], instant(after - DAY), instant(last + DAY));
  const bases = new Map(slots.map((slot) => [baseOf(trigger, slot) ?? slot, slot]));
  for (const note of notes) {
    const named = note.instants.flatMap((base) => bases.get(base) ?? []);
    const isSkipped = named.length === 0 && note.at > after;
    for (const slot of isSkipped ? slots.filter((one) => one >= note.at).slice(0, 1) : named) {
      const before = found.get(slot);
      found.set(slot, before === undefined ? note.what : `${before}; ${note.what}`);
    }
  }
  return found;
}

export interface ScheduleForecast {
  /** The cluster or overlay of a repository. */
  readonly target?: string;
  readonly type: ResourceType;
  readonly key: ObjectKey;
  readonly zone: Zone | undefined;
  /** Set if the slots' local times are in another zone than the schedule's. */
  readonly displayZone?: Zone;
  /** A suspended schedule still lists the slots that it would have. */
  readonly suspended: boolean;
  /** Another controller runs the schedule. */
  readonly observed: boolean;
  readonly slots: readonly ForecastSlot[];
  /** Set if there are no slots. */
  readonly why?: string;
}

/** The next slots of every schedule of a tick, in the order of its change set. */
export function forecastSchedules(
  { changeSet, entries }: EntryList & { readonly changeSet: ChangeSet },
  window: ForecastWindow,
): readonly ScheduleForecast[] {
  return changeSet.schedules.map((schedule): ScheduleForecast => {
    const { type, key } = schedule;
    const entry = entries.get(keyId(key));
    const triggers = triggersOf(entry);
    const timing = triggers[0]?.compiled;
    const slots = forecast(triggers, changeSet.now, window);
    const found = {
      type,
      key,
      zone: timing?.zone,
      suspended: entry?.schedule.suspended ?? false,
      observed: schedule.verdict.code === 'observed',
      slots,
    };
    return slots.length > 0 ? found : { ...found, why: emptyForecastReason(schedule, timing) };
  });
}

/** The reason of a schedule whose next slot is after the window. */
export const NONE_IN_WINDOW = 'none within this time';

export function emptyForecastReason({ verdict }: ScheduleChanges, timing: Timing | undefined): string {
  const { code, detail, next } = effectiveVerdict(verdict);
  if (timing !== undefined && code !== 'invalid')
    return next === undefined ? 'no further slot' : NONE_IN_WINDOW;
  return detail ?? (code === 'deleting' ? 'it is being deleted' : code);
}
