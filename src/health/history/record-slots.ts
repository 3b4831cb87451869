import { instant, later, latestOf } from '#core/time/instant.ts';
import { compacted } from './compact.ts';
import { keyOfRecord } from './recall.ts';
import { recordRuns, runsByKey, type SeriesView, storedCause, withRunRecord } from './record-runs.ts';
import { hasResult, isOfRun, RECENT_RECORDS, type SeriesHistory, type SlotRecord } from './records.ts';

/** The most slots that one tick records one by one. */
const MAX_SLOTS = 1500;
/** The status and a run may disagree about its end by this many seconds. */
const END_SECONDS = 5;
const DELETED = 'the run was deleted without a recorded success';

/** The runs that exist, and the latest failures that a history limit has deleted. */
function firstRecords(view: SeriesView): readonly SlotRecord[] {
  const slots = view.deletedFailures?.().slice(0, RECENT_RECORDS) ?? [];
  const deleted = slots.map((slot): SlotRecord => {
    const cause = slot === view.handled ? storedCause(view.causeOfDeleted(slot)) : undefined;
    return { outcome: 'failed', slot, last: slot, count: 1, cause: cause ?? DELETED };
  });
  return [...recordRuns([], view, 0), ...deleted].sort((a, b) => a.slot - b.slot);
}

/** Starts a history. It is complete only as far back as no slot lacks a run. */
function begin(view: SeriesView): SeriesHistory {
  const { name, now, next, handled, success, totals } = view;
  const records = firstRecords(view);
  const slots = records.filter(({ isManual }) => !isManual).map(({ slot }) => slot);
  const covered = instant(Math.min(now, later(handled, slots.at(-1))));
  // A schedule may have been stopped for years.
  let through = now;
  for (let back = 0; back < RECENT_RECORDS && through > covered; back++)
    through = later(covered, instant((view.previous(through) ?? 0) - 1));
  let since = instant(through + 1);
  for (const slot of slots.toReversed()) {
    // A run may be created a little after its slot.
    if ((next(slot) ?? Infinity) < (since > through ? since : (view.previous(since) ?? since))) break;
    since = slot;
  }
  return { name, records, since, through, next: next(through), success, totals };
}

/** Records the due slots that have no run, up to the first that may still get one. */
function recordIdleSlots(
  series: SeriesHistory,
  view: SeriesView,
): Pick<SeriesHistory, 'records' | 'through'> {
  const { now, next, handled, tolerance } = view;
  // The slots that an edited expression had in the past never existed.
  if (next(series.through) !== series.next)
    return { records: series.records, through: later(now, series.through) };
  const starts = series.records.filter((one) => !one.isManual && isOfRun(one)).map(({ slot }) => slot);
  const idle: SlotRecord[] = [];
  let { through } = series;
  for (let slot = series.next; slot !== undefined && slot <= now && idle.length < MAX_SLOTS; ) {
    const [due, following = Infinity] = [slot, next(slot)];
    if (!starts.some((start) => start >= due && start < following)) {
      const isPast = following <= now || now - due > tolerance;
      const proved = isPast || due <= handled ? view.whyNoRun(due, series.records) : undefined;
      if (proved === undefined && due > handled && now - due <= 2 * tolerance) break;
      const { outcome = 'unknown', cause } = proved ?? {};
      idle.push({ outcome, slot, last: slot, count: 1, cause: storedCause(cause) });
    }
    through = slot;
    slot = next(slot);
  }
  return { records: [...series.records, ...idle].sort((a, b) => a.slot - b.slot), through };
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
    const cause = one.cause ?? storedCause(view.causeOfDeleted(slot)) ?? DELETED;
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
  const { records, through } = recordIdleSlots(withRuns, view);
  return compacted({
    ...before,
    records: recordDeletedRuns(before, records, view),
    through,
    next: view.next(through),
    success: latestOf([before.success, view.success]),
    totals: view.totals,
  });
}
