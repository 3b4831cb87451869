import { type Instant, instant, later, latestOf } from '#core/time/instant.ts';
import { TICK_SECONDS } from '#core/time/units.ts';
import { compacted } from './compact.ts';
import { keyOfRecord } from './recall.ts';
import { recordRuns, runsByKey, type SeriesView, storedCause, withRunRecord } from './record-runs.ts';
import { hasResult, isOfRun, RECENT_RECORDS, type SeriesHistory, type SlotRecord } from './records.ts';
import { RUN_DELETED } from './stored-causes.ts';
import { withStuckRuns } from './stuck-runs.ts';

/** The most slots that one tick records one by one. */
const MAX_SLOTS = 1500;
/** The status and a run may disagree about its end by this many seconds. */
const END_SECONDS = 5;

/** The runs that exist, and the latest failures that a history limit has deleted. */
function firstRecords(view: SeriesView): readonly SlotRecord[] {
  const slots = view.deletedFailures?.().slice(0, RECENT_RECORDS) ?? [];
  const deleted = slots.map((slot): SlotRecord => {
    const cause = slot === view.handled ? storedCause(view.causeOfDeleted(slot)) : undefined;
    return { outcome: 'failed', slot, last: slot, count: 1, cause: cause ?? RUN_DELETED };
  });
  return [...recordRuns([], view, 0), ...deleted].sort((a, b) => a.slot - b.slot);
}

/** Starts a history. It is complete only as far back as no slot lacks a run. */
function begin(view: SeriesView): SeriesHistory {
  const { name, now, next, handled, passedOver = Infinity, success, totals } = view;
  const records = firstRecords(view);
  const slots = records.filter(({ isManual }) => !isManual).map(({ slot }) => slot);
  const covered = instant(Math.min(now, later(handled, slots.at(-1)), passedOver - 1));
  // A schedule may have been stopped for years.
  let through = now;
  for (let back = 0; back < RECENT_RECORDS && through > covered; back++)
    through = later(covered, instant((view.previous(through) ?? 0) - 1));
  let since = instant(through + 1);
  for (const slot of slots.filter((one) => one < passedOver).toReversed()) {
    // A run may be created a little after its slot.
    if ((next(slot) ?? Infinity) < (since > through ? since : (view.previous(since) ?? since))) break;
    since = slot;
  }
  return { name, records, since, through, next: next(through), success, totals };
}

type Progress = Pick<SeriesHistory, 'through' | 'next'>;

/** Skips the slots that an edited expression has in the past, because they never existed. */
function progressAfterEdit(series: SeriesHistory, view: SeriesView): Progress {
  const { through, next: pending = Infinity } = series;
  const { now, editedAt, isManaged } = view;
  if (view.next(through) === series.next) return series;
  // An earlier time belongs to an edit that the history has seen.
  const edited = editedAt !== undefined && editedAt > through ? editedAt : undefined;
  const hasPassed = edited === undefined ? isManaged && pending <= now : pending <= edited;
  if (hasPassed) return series;
  const since = later(through, edited ?? instant(isManaged ? now - TICK_SECONDS : now));
  return { through: since, next: view.next(since) };
}

/** Returns undefined if the slot may still get a run. */
function idleRecord(slot: Instant, records: readonly SlotRecord[], view: SeriesView): SlotRecord | undefined {
  const { now, handled, tolerance } = view;
  const isGivenUp = slot === view.expired || view.isAddedByEdit?.(slot);
  const isPast = (view.next(slot) ?? Infinity) <= now || now - slot > tolerance || isGivenUp;
  const proved = isPast || slot <= handled ? view.whyNoRun(slot, records) : undefined;
  if (proved === undefined && slot > handled && now - slot <= 2 * tolerance) return undefined;
  const { outcome = 'unknown', cause } = proved ?? {};
  return { outcome, slot, last: slot, count: 1, cause: storedCause(cause) };
}

/** Only another controller's run can be later than its slot. */
function hasRun(slot: Instant, starts: readonly Instant[], { next, isManaged }: SeriesView): boolean {
  const end = Math.min(next(slot) ?? Infinity, isManaged ? slot + TICK_SECONDS : Infinity);
  return starts.some((start) => start >= slot && start < end);
}

/** If an edit has removed the slot, the new slots after it are due. Another controller begins at the edit. */
function progressAfter(slot: Instant, { next, previous, isManaged, editedAt }: SeriesView): Progress {
  const through = isManaged || previous(slot) === slot ? slot : later(slot, editedAt);
  return { through, next: next(through) };
}

/** Records the due slots that have no run, up to the first that may still get one. */
function recordIdleSlots(series: SeriesHistory, view: SeriesView): Progress & Pick<SeriesHistory, 'records'> {
  const starts = series.records.filter((one) => !one.isManual && isOfRun(one)).map(({ slot }) => slot);
  const idle: SlotRecord[] = [];
  let { through, next } = progressAfterEdit(series, view);
  while (next !== undefined && next <= view.now && idle.length < MAX_SLOTS) {
    if (!hasRun(next, starts, view)) {
      const record = idleRecord(next, series.records, view);
      if (record === undefined) break;
      idle.push(record);
    }
    ({ through, next } = progressAfter(next, view));
  }
  // This marks the edit as seen. A later one that leaves no time must not be dated back to it.
  if (view.isManaged && (view.editedAt ?? Infinity) < (next ?? Infinity))
    through = later(through, view.editedAt);
  return { records: [...series.records, ...idle].sort((a, b) => a.slot - b.slot), through, next };
}

/** The slots whose runs may have ended since the last tick, and were deleted before this one. */
function unseenEnds(before: SeriesHistory, records: readonly SlotRecord[], view: SeriesView): SlotRecord[] {
  const live = runsByKey(view);
  const lastHandled = view.previous(view.handled) ?? 0;
  const { now, handled } = view;
  const vanished = records.filter(
    (one) => one.outcome === 'running' && !live.has(keyOfRecord(one)) && one.slot <= now,
  );
  const unseen = records.filter((one) => one.outcome === 'unknown' && !one.isManual && one.last <= handled);
  return [
    ...vanished.map((one) => ({ ...one, names: undefined })),
    // The status may have lagged behind the deletion of the last run, so that one is tried again.
    ...unseen
      .filter(({ last }) => last > before.through || last >= lastHandled)
      .map((one) => ({ ...one, slot: one.last, count: 1 })),
  ];
}

/** The run among `ended` to which a new success in the status belongs, if only one can be meant. */
function ownerOfSuccess(
  before: SeriesHistory,
  records: readonly SlotRecord[],
  ended: readonly SlotRecord[],
  { success, successSeconds = 0 }: SeriesView,
): SlotRecord | undefined {
  if (success === undefined || success <= (before.success ?? 0)) return undefined;
  const isSeen = records.some(
    ({ outcome, slot, startedAt = slot, seconds = 0 }) =>
      outcome === 'succeeded' && (slot === success || startedAt + seconds + END_SECONDS >= success),
  );
  const possible = ended.filter(
    ({ slot }) => slot <= success - successSeconds + Math.min(successSeconds, END_SECONDS),
  );
  return isSeen || possible.length > 1 ? undefined : possible[0];
}

/** The outcome of all the `count` runs that ended unseen, if the totals in the status allow only one. */
function outcomeByTotals(
  before: SeriesHistory,
  count: number,
  { totals }: SeriesView,
): SlotRecord['outcome'] {
  if (totals === undefined || before.totals === undefined) return 'unknown';
  const succeeded = totals.succeeded - before.totals.succeeded;
  const failed = totals.failed - before.totals.failed;
  if (succeeded === count && failed === 0) return 'succeeded';
  return failed === count && succeeded === 0 ? 'failed' : 'unknown';
}

/** Takes the outcomes of deleted runs from the schedule's status, where it proves them. */
function recordDeletedRuns(
  before: SeriesHistory,
  seen: readonly SlotRecord[],
  view: SeriesView,
): readonly SlotRecord[] {
  const ended = unseenEnds(before, seen, view);
  if (ended.length === 0) return seen;
  const { success = 0, handled } = view;
  const owner = ownerOfSuccess(before, seen, ended, view);
  const hasNewResult = seen.filter(hasResult).length > before.records.filter(hasResult).length;
  const counted = hasNewResult ? 'unknown' : outcomeByTotals(before, ended.length, view);
  const resolve = (one: SlotRecord): SlotRecord => {
    const { slot, startedAt } = one;
    const seconds =
      view.successSeconds ?? (startedAt && success > startedAt ? success - startedAt : undefined);
    if (one === owner) return { ...one, outcome: 'succeeded', seconds, cause: undefined };
    if (counted === 'succeeded') return { ...one, outcome: counted, cause: undefined };
    const hasStarted = startedAt !== undefined || slot === handled;
    const isFailure =
      counted === 'failed' || (view.recordsEverySuccess && hasStarted && success < slot && !one.isManual);
    if (!isFailure) return { ...one, outcome: 'unknown' };
    const cause = one.cause ?? storedCause(view.causeOfDeleted(slot)) ?? RUN_DELETED;
    return { ...one, outcome: 'failed', cause };
  };
  return ended.reduce((records, one) => {
    const resolved = resolve(one);
    return isOfRun(resolved) ? withRunRecord(records, resolved, view) : records;
  }, seen);
}

function isUpToDate(series: SeriesHistory, view: SeriesView): boolean {
  const { records, next = Infinity, success, totals } = series;
  return (
    view.runs.length === 0 &&
    view.now < next &&
    !(view.isManaged && (view.editedAt ?? 0) > series.through) &&
    view.success === success &&
    view.totals?.failed === totals?.failed &&
    view.totals?.succeeded === totals?.succeeded &&
    !records.some(({ outcome }) => outcome === 'running') &&
    view.next(series.through) === series.next
  );
}

/** Adds what a tick sees to the history of a series. It records no outcome that the objects do not prove. */
export function recordSlots(stored: SeriesHistory | undefined, view: SeriesView): SeriesHistory {
  if (stored !== undefined && isUpToDate(stored, view)) return stored;
  const before = stored ?? begin(view);
  const withRuns = stored ? { ...stored, records: recordRuns(stored.records, view, stored.since) } : before;
  const { records, through, next } = recordIdleSlots(withRuns, view);
  return compacted({
    ...before,
    records: withStuckRuns(before.records, recordDeletedRuns(before, records, view), view),
    through,
    next,
    success: latestOf([before.success, view.success]),
    totals: view.totals,
  });
}
