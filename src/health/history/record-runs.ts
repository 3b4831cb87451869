import { startOfRun } from '#core/decide/stuck-run.ts';
import { maskText, newMask } from '#core/mask/mask.ts';
import { memberAt } from '#core/object/value-at.ts';
import { isFinished, type Run } from '#core/run/phase.ts';
import { type Instant, instant, latestOf } from '#core/time/instant.ts';
import { type Cause, causeText, hasPart, jobReasonOf, joinCauses } from '#kubernetes/pods/cause.ts';
import { parseCause } from '#kubernetes/pods/parse-cause.ts';
import { deletedFailure, keyOfRecord, keyOfRun, slotOfRun } from './recall.ts';
import { hasResult, isOfRun, type RunTotals, type SlotRecord } from './records.ts';

export type NoRun = Pick<SlotRecord, 'outcome' | 'cause'>;

interface Explanation extends Pick<SlotRecord, 'logTail'> {
  readonly cause?: Cause | undefined;
}

/** What one tick knows about one series of slots. */
export interface SeriesView {
  readonly name: string;
  readonly now: Instant;
  /** How long a due slot may wait for its run, in seconds. */
  readonly tolerance: number;
  /** The runs that exist. Successful runs that are already recorded may be left out. */
  readonly runs: readonly Run[];
  /** The first slot after a time, and the last one at or before it. */
  readonly next: (after: Instant) => Instant | undefined;
  readonly previous: (at: Instant) => Instant | undefined;
  /** The last edit that may have moved slots, if the object shows it. */
  readonly editedAt: Instant | undefined;
  /** Ticks start the runs, and not another controller. */
  readonly isManaged: boolean;
  /** The scheduler has handled the slots up to this time. */
  readonly handled: Instant;
  /** The oldest slot that this tick has passed over for a later one. */
  readonly passedOver: Instant | undefined;
  /** The slot that this tick has found past its deadline. */
  readonly expired: Instant | undefined;
  /** Whether an edit added the slot, and the first tick after that edit came too late to start it. */
  readonly isAddedByEdit?: (slot: Instant) => boolean;
  /** The last success in the status, its duration, and the numbers of all runs. */
  readonly success: Instant | undefined;
  readonly successSeconds: number | undefined;
  readonly totals: RunTotals | undefined;
  /** The status records every success, so a deleted run without one did not succeed. */
  readonly recordsEverySuccess: boolean;
  /** Says why a slot has no run, if the objects or the tick's decision prove that it has none. */
  readonly whyNoRun: (slot: Instant, records: readonly SlotRecord[]) => NoRun | undefined;
  /** The cause of a failed run, or of the active runs' lack of progress. */
  readonly causeOf: (run: Run) => Explanation | undefined;
  /** The problem of an active run that counts as stuck. */
  readonly stuckRun?: () => Explanation | undefined;
  /** `causeOf` may return a log that the history lacks. */
  readonly readsLogs?: boolean;
  /** The slots since the last success whose runs have failed and are gone, newest first. */
  readonly deletedFailures?: () => readonly Instant[];
  /** The cause of a failure whose run is gone. */
  readonly causeOfDeleted: (slot: Instant) => Cause | undefined;
  /** Adds to the cause of a failed run why its pod is gone, if it is. */
  readonly withGonePod: (found: Explanation, run: Run) => Explanation;
}

const MAX_CAUSE = 300;
/** Another operator's run is created within this many seconds of its slot, unless it is late or manual. */
const ON_TIME_SECONDS = 60;

/** Masks a cause and cuts out its middle: it starts with the container name, and a log ends with the error. */
export function storedCause(cause: Cause | string | undefined): string | undefined {
  const whole = typeof cause === 'string' ? cause : causeText(cause);
  const text = whole && maskText(whole, newMask());
  if (!text || text.length <= MAX_CAUSE) return text || undefined;
  return `${text.slice(0, MAX_CAUSE / 2 - 1)}…${text.slice(-MAX_CAUSE / 2)}`.toWellFormed();
}

type Slots = Pick<SeriesView, 'previous' | 'next'>;

/** The position of a slot in a record. Undefined unless the current expression gives exactly the record's slots. */
function positionIn(one: SlotRecord, slot: Instant, { previous, next }: Slots): number | undefined {
  let position: number | undefined;
  let current = previous(one.slot);
  if (current !== one.slot) return undefined;
  for (let index = 0; index < one.count && current !== undefined; index += 1) {
    if (current === slot) position = index;
    if (current === one.last) return index === one.count - 1 ? position : undefined;
    current = next(current);
  }
  return undefined;
}

/** After an edit, only the first and the last slot of a record are known. Its range stays, so that it loses no other. */
function withoutEnd(one: SlotRecord, slot: Instant): SlotRecord {
  if (slot !== one.slot && slot !== one.last) return one;
  if (one.count > 2) return { ...one, count: one.count - 1 };
  const other = slot === one.slot ? one.last : one.slot;
  return { ...one, slot: other, last: other, count: 1 };
}

/** Splits a record of slots that had no run into those before a slot and those after it. */
function withoutSlot(one: SlotRecord, slot: Instant, slots: Slots): readonly SlotRecord[] {
  if (one.count === 1) return [];
  const position = positionIn(one, slot, slots);
  if (position === undefined) return [withoutEnd(one, slot)];
  const earlier = { ...one, count: position, last: slots.previous(instant(slot - 1)) ?? slot };
  const later = { ...one, count: one.count - position - 1, slot: slots.next(slot) ?? slot };
  return [earlier, later].filter(({ count }) => count > 0);
}

/** Takes the slot of a new run out of a record that had it without one. */
function withoutSlotOf(run: SlotRecord, one: SlotRecord, slots: Slots): readonly SlotRecord[] {
  if (run.isManual || isOfRun(one) || run.slot < one.slot) return [one];
  // An edit may have removed the run's slot from the expression.
  const slot = run.slot === one.slot || run.slot === one.last ? run.slot : slots.previous(run.slot);
  if (slot === undefined || slot < one.slot || slot > one.last) return [one];
  const isItsRun = one.outcome === 'unknown' || run.slot - slot <= ON_TIME_SECONDS;
  return isItsRun ? withoutSlot(one, slot, slots) : [one];
}

/** Completes the cause of a failure that is recorded for the first time. */
function withFinalCause(record: SlotRecord, view: SeriesView): SlotRecord {
  const isOwn = (run: Run): boolean => run.phase === 'failed' && keyOfRun(run) === keyOfRecord(record);
  const live = view.runs.find(isOwn);
  // The cause of a deleted run may date from before its end.
  const recorded = parseCause(record.cause);
  const lacksReason = live === undefined && jobReasonOf(recorded) === undefined;
  const reason = lacksReason ? jobReasonOf(view.causeOfDeleted(record.slot)) : undefined;
  const cause = joinCauses(reason && [{ kind: 'job', reason }], recorded);
  const found = view.withGonePod({ ...record, cause }, live ?? deletedFailure(record.slot));
  return { ...record, cause: storedCause(found.cause) };
}

/** Adds the record of a run. It replaces the run's earlier record, or takes its slot from one that had no run. */
export function withRunRecord(
  records: readonly SlotRecord[],
  record: SlotRecord,
  view: SeriesView,
): readonly SlotRecord[] {
  const isReplaced = (one: SlotRecord): boolean =>
    one.count === 1 && keyOfRecord(one) === keyOfRecord(record);
  const isKnown = records.some((one) => isReplaced(one) && isOfRun(one));
  const kept = records.filter((one) => !isReplaced(one));
  const others = isKnown ? kept : kept.flatMap((one) => withoutSlotOf(record, one, view));
  const hadFailed = records.some((one) => isReplaced(one) && one.outcome === 'failed');
  const isNewFailure = record.outcome === 'failed' && !hadFailed;
  const added = isNewFailure ? withFinalCause(record, view) : record;
  return [...others, added].sort((a, b) => a.slot - b.slot);
}

/** Whether a record of several runs includes the run with this key. */
export function isMerged(records: readonly SlotRecord[], key: number): boolean {
  return records.some(
    (one) =>
      one.count > 1 &&
      isOfRun(one) &&
      (key - keyOfRecord(one)) * (key - keyOfRecord({ ...one, slot: one.last })) <= 0,
  );
}

/** Explains a run that has failed or is active. */
function explained(
  run: Run,
  known: SlotRecord | undefined,
  view: SeriesView,
): Pick<SlotRecord, 'cause' | 'logTail'> {
  if (run.phase === 'failed' && known?.outcome === 'failed') {
    // The pods of an old failure are gone, so its first cause is the best. The latest may still get its log.
    const isLatest = view.runs.every((other) => !isFinished(other) || (slotOfRun(other) ?? 0) <= known.slot);
    const found = view.readsLogs && isLatest ? view.causeOf(run) : undefined;
    return { cause: known.cause, logTail: found?.logTail ?? known.logTail };
  }
  const found = view.causeOf(run);
  // A ready pod has overcome whatever delayed its start.
  const isOutdated =
    Boolean(memberAt(run.object.status, 'ready')) && !hasPart(parseCause(known?.cause), 'exit', 'stop');
  const earlier = known?.outcome === 'running' && !isOutdated ? known : undefined;
  return { cause: storedCause(found?.cause) ?? earlier?.cause, logTail: found?.logTail ?? earlier?.logTail };
}

/** The runs of one slot are one attempt. It fails if any of them fails. */
function recordOf(
  key: number,
  runs: readonly Run[],
  known: SlotRecord | undefined,
  view: SeriesView,
): SlotRecord {
  const slot = instant(Math.min(...runs.map((run) => slotOfRun(run) ?? 0)));
  const startedAt = instant(Math.min(...runs.map((run) => startOfRun(run) ?? slot)));
  const failed = runs.find(({ phase }) => phase === 'failed');
  const active = runs.find((run) => !isFinished(run));
  const end = active ? undefined : latestOf(runs.map(({ finishedAt }) => finishedAt));
  const outcome = failed ? 'failed' : active ? 'running' : 'succeeded';
  const unsuccessful = failed ?? active;
  const warning = runs.find((run) => run.warning)?.warning;
  return {
    outcome,
    slot,
    last: slot,
    count: 1,
    isManual: key < 0 || undefined,
    startedAt,
    seconds: end && Math.max(0, end - startedAt),
    ...(unsuccessful ? explained(unsuccessful, known, view) : { cause: storedCause(warning) }),
    width: runs.length > 1 ? runs.length : undefined,
    names: outcome === 'running' ? runs.map(({ object }) => object.metadata.name) : undefined,
  };
}

/** The existing runs by the key of their record. */
export function runsByKey({ runs }: SeriesView): ReadonlyMap<number, readonly Run[]> {
  const counted = runs.filter((run) => !run.stray && run.phase !== 'inert' && keyOfRun(run) !== 0);
  return Map.groupBy(counted, keyOfRun);
}

/** Turns the record of a waiting run into a skipped slot, once another run has taken its place. */
function skipIfSuperseded(record: SlotRecord, { runs }: SeriesView): SlotRecord {
  if (record.outcome !== 'running') return record;
  const cause = runs.find((run) => keyOfRun(run) === keyOfRecord(record))?.superseded;
  if (cause === undefined) return record;
  return { outcome: 'skipped', slot: record.slot, last: record.slot, count: 1, cause: storedCause(cause) };
}

/** A backfill's success counts from its start, even if its slot is older than the history. Otherwise it would be repeated. */
function recordedFrom(run: Run): number {
  return Math.max(slotOfRun(run) ?? 0, (run.phase === 'succeeded' && startOfRun(run)) || 0);
}

/** @param since runs from before this time are not added, because their records were dropped */
export function recordRuns(
  before: readonly SlotRecord[],
  view: SeriesView,
  since: number,
): readonly SlotRecord[] {
  const singles = new Map(before.filter((one) => one.count === 1).map((one) => [keyOfRecord(one), one]));
  let records: readonly SlotRecord[] = before.map((record) => skipIfSuperseded(record, view));
  for (const [key, runs] of runsByKey(view)) {
    const known = singles.get(key);
    const isDropped = runs.every((run) => isFinished(run) && recordedFrom(run) < since);
    if (known === undefined && (isDropped || isMerged(before, key))) continue;
    // Some of the slot's runs were deleted or not read.
    if (known && hasResult(known) && runs.length < (known.width ?? 1)) continue;
    // An event says less about a deleted run than the record of the run itself.
    if (known?.outcome === 'failed' && runs.every(({ object }) => object.metadata.uid === undefined))
      continue;
    records = withRunRecord(records, recordOf(key, runs, known, view), view);
  }
  return records;
}
