/** The use case of `backfill`. */

import { announceNotices, assertCanWait, type WaitOptions } from '#app/health/status/wait.ts';
import { withStoredHistory } from '#app/session/history/command-history.ts';
import type { Call, Loaded } from '#app/session/load/session.ts';
import { toInstant } from '#app/session/options.ts';
import { invalidOptions, notice, parseOption, type UseCaseResult } from '#app/session/result.ts';
import { type ObjectRef, parseScheduleRef } from '#app/tick/select/object-ref.ts';
import type { Evaluation } from '#app/tick/tick.ts';
import { withEvaluation } from '#app/tick/with-evaluation.ts';
import { toAppliedDocument } from '#core/change/applied-document.ts';
import type { ChangeSetDocument } from '#core/change/change-set-schema.ts';
import { toChangeSetDocument } from '#core/change/document.ts';
import { timingOf } from '#core/decide/entry-timing.ts';
import type { Entry } from '#core/decide/settle.ts';
import type { Backfill } from '#core/manual/backfill.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
import { readRangeEnd, readTime } from '#core/time/written-time.ts';
import { openZone, type Zone } from '#core/time/zone.ts';
import type { ScheduleHistory } from '#health/history/records.ts';
import { type BackfillSlot, backfillSlots, succeededRunsOf } from '#health/past/backfill-slots.ts';
import { backfillInOrder } from './backfill-in-order.ts';
import {
  applyBackfill,
  type BackfillOutcome,
  decideBackfill,
  type Range,
  uncreatedSlots,
} from './backfill-step.ts';
import { findStartable, lockForWriting, type RunOptions } from './run.ts';

/** Keeps a mistyped range from starting hundreds of runs. */
const DEFAULT_MAX_CREATES = 10;

/** The range includes both ends, and stops at the current time. */
export type BackfillOptions = RunOptions &
  WaitOptions & {
    /** A text such as `2026-11-29` is that whole day in the schedule's zone. */
    readonly from: Date | string;
    readonly to?: Date | string | undefined;
    /** Starts runs although an exclusion covers the present. `despiteRunning` includes this. */
    readonly despiteExclusion?: boolean | undefined;
    /** Also runs the slots that have succeeded, if their runs are gone. */
    readonly repeat?: boolean | undefined;
  };

export interface BackfillDocument extends Pick<Backfill, 'slots' | 'settled' | 'left' | 'unmet'> {
  readonly formatVersion: 1;
  readonly from: string;
  readonly to: string;
  /** Each slot in the range, with its outcome before the backfill and the names of the runs that it had. */
  readonly slotDetails: readonly {
    readonly slot: string;
    readonly outcome: BackfillSlot['outcome'];
    readonly cause?: string;
    readonly runs: readonly string[];
    readonly action: BackfillSlot['action'];
  }[];
  /** The range that continues the backfill, if runs are left. */
  readonly nextFrom?: string;
  readonly nextTo?: string;
  /** With `waitSeconds`: the slots whose runs succeeded. */
  readonly succeeded?: readonly string[];
  /** With `waitSeconds`: why the backfill ended early. */
  readonly stopped?: string;
  readonly changeSet: ChangeSetDocument;
  readonly applied?: ReturnType<typeof toAppliedDocument>;
}

export interface AppliedBackfill extends UseCaseResult<BackfillDocument>, BackfillOutcome {
  readonly key: ObjectKey;
  readonly range: Range;
  readonly zone: Zone | undefined;
  readonly slotDetails: readonly BackfillSlot[];
  /** The range that continues the backfill. */
  readonly rest: Pick<Range, 'from' | 'to'> | undefined;
}

interface Subject {
  readonly entry: Entry;
  readonly history: ScheduleHistory | undefined;
  /** Why the run history could not be read in full. */
  readonly historyProblem: string | undefined;
}

function rangeOf(
  { now, settings }: Loaded,
  options: BackfillOptions,
  entry: Entry,
): Omit<Range, 'succeededRuns'> {
  const { despiteRunning = false, despiteExclusion = false } = options;
  const zone = timingOf(entry.decision)?.zone ?? openZone('UTC');
  const read = (name: string, time: Date | string, ofText: typeof readRangeEnd): Instant =>
    typeof time === 'string' ? parseOption(`\`${name}\``, () => ofText(time, zone)) : toInstant(time);
  const from = read('from', options.from, readTime);
  const to = options.to === undefined ? undefined : read('to', options.to, readRangeEnd);
  if (to !== undefined && to < from) throw invalidOptions('`to` must not be before `from`');
  if (from > now)
    throw invalidOptions(`\`from\` must not be in the future (the current time is ${formatInstant(now)})`);
  const { maxCreates = DEFAULT_MAX_CREATES, maxCreatesPerLane } = settings;
  const end = instant(Math.min(to ?? now, now));
  return { from, to: end, maxCreates, maxCreatesPerLane, despiteRunning, despiteExclusion };
}

/** Creates runs for the slots in a range that have none, and are not known to have succeeded. */
export async function backfill(call: Call<BackfillOptions>, name: string): Promise<AppliedBackfill> {
  assertCanWait(call);
  const ref = parseScheduleRef(call.ports, name);
  return withEvaluation({ ...call, names: [name], startsRuns: true }, async (evaluation) => {
    const { waitSeconds, maxCreates, repeat } = call.options;
    const subject = await readSubject(evaluation, ref);
    const bounds = rangeOf(evaluation, call.options, subject.entry);
    const succeededRuns = (slot: Instant): number =>
      repeat ? 0 : succeededRunsOf(subject.entry, subject.history, slot);
    const range = { ...bounds, succeededRuns };
    if (!repeat) warnAboutUnreadHistory(evaluation, subject);
    if (waitSeconds === undefined) {
      const preview = decideBackfill(evaluation, ref, range);
      return toResult(subject, range, await backfillAtOnce(evaluation, ref, range, preview));
    }
    // The default limit and a tick's budget guard against many runs at once, which cannot happen here.
    const whole = { ...range, maxCreates: maxCreates ?? Number.MAX_SAFE_INTEGER };
    const listing = decideBackfill(evaluation, ref, { ...whole, maxCreates: 0, despiteRunning: true });
    return toResult(subject, whole, await backfillInOrder(evaluation, ref, whole, listing, waitSeconds));
  });
}

/** The schedule before the backfill. A run history that cannot be read only leaves outcomes unknown. */
async function readSubject(evaluation: Evaluation, ref: ObjectRef): Promise<Subject> {
  const entry = findStartable(evaluation, ref);
  const { object } = entry.schedule;
  const { history } = await withStoredHistory(evaluation);
  return {
    entry,
    history: history?.get(keyId(keyOf(object)), object.metadata.uid),
    historyProblem: history?.problem?.message,
  };
}

function warnAboutUnreadHistory(evaluation: Evaluation, { historyProblem }: Subject): void {
  if (historyProblem === undefined) return;
  const message = `slots that have succeeded may run again, if their runs are gone: ${historyProblem}`;
  evaluation.notices.push(notice(message, 'warning'));
  announceNotices(evaluation);
}

async function backfillAtOnce(
  unlocked: Evaluation,
  ref: ObjectRef,
  range: Range,
  preview: Backfill,
): Promise<BackfillOutcome> {
  const hasCreates = preview.reconciliation.changeSet.counts.creates > 0;
  const evaluation = hasCreates ? await lockForWriting(unlocked) : unlocked;
  const planned = evaluation === unlocked ? preview : decideBackfill(evaluation, ref, range);
  return { planned, report: await applyBackfill(evaluation, planned, range) };
}

/** The rest spans only slots that still lack a run. A wider range would repeat runs that get pruned meanwhile. */
function restOf({ planned, report }: BackfillOutcome): AppliedBackfill['rest'] {
  const slots = [...uncreatedSlots(report), ...planned.leftSlots].sort((a, b) => a - b);
  const [from] = slots;
  return from === undefined ? undefined : { from, to: slots.at(-1) ?? from };
}

function toSlotDocument({
  slot,
  outcome,
  cause,
  runs,
  action,
}: BackfillSlot): BackfillDocument['slotDetails'][number] {
  const names = runs.map(({ name }) => name);
  return { slot: formatInstant(slot), outcome, ...(cause && { cause }), runs: names, action };
}

function toResult({ entry, history }: Subject, range: Range, outcome: BackfillOutcome): AppliedBackfill {
  const { planned, report, awaited } = outcome;
  const { reconciliation, slots, settled, left, unmet } = planned;
  const rest = restOf(outcome);
  const slotDetails = backfillSlots(planned, entry, history);
  const isPartial = left > 0 || unmet.length > 0 || report?.partial || awaited?.stopped !== undefined;
  return {
    ...outcome,
    status: isPartial ? 'partial' : 'complete',
    diagnostics: report?.diagnostics ?? [],
    key: keyOf(entry.schedule.object),
    range,
    zone: timingOf(entry.decision)?.zone,
    slotDetails,
    rest,
    document: () => ({
      formatVersion: 1,
      from: formatInstant(range.from),
      to: formatInstant(range.to),
      slots,
      settled,
      left,
      unmet,
      slotDetails: slotDetails.map(toSlotDocument),
      ...(rest && { nextFrom: formatInstant(rest.from), nextTo: formatInstant(rest.to) }),
      ...(awaited && { succeeded: awaited.succeeded.map(formatInstant) }),
      ...(awaited?.stopped && { stopped: awaited.stopped }),
      changeSet: toChangeSetDocument(reconciliation.changeSet),
      ...(report && { applied: toAppliedDocument(report) }),
    }),
  };
}
