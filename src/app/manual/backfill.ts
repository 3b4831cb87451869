import { applyChangeSet } from '#app/apply/apply.ts';
import type { Call, Loaded } from '#app/load/session.ts';
import { toInstant } from '#app/options.ts';
import { findStoredSchedule } from '#app/query/find-schedule.ts';
import { type ObjectRef, parseScheduleRef } from '#app/query/object-ref.ts';
import { diagnosticError, invalidOptions, rejected, type UseCaseResult } from '#app/result.ts';
import { type Evaluation, withEvaluation } from '#app/tick/tick.ts';
import type { ApplyReport } from '#core/change/applied.ts';
import { toAppliedDocument } from '#core/change/applied-document.ts';
import type { ChangeSetDocument } from '#core/change/change-set-schema.ts';
import { checkChangeSet } from '#core/change/check.ts';
import { toChangeSetDocument } from '#core/change/document.ts';
import {
  type Backfill,
  type BackfillInput,
  MAX_BACKFILL_SLOTS,
  planBackfill,
} from '#core/manual/backfill.ts';
import { diagnosticsAbout } from '#core/model/diagnostic.ts';
import { keyText } from '#core/object/key.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { assertCovered } from './covered.ts';
import { assertNoConflictingOrder } from './order-conflicts.ts';
import { blockedByRunsError, lockForWriting, type RunOptions, startableEntry } from './run.ts';

/** Keeps a mistyped range from starting hundreds of runs. */
const DEFAULT_MAX_CREATES = 10;

/** The range includes both ends, and stops at the current time. */
export type BackfillOptions = RunOptions & { readonly from: Date; readonly to?: Date | undefined };

export interface BackfillDocument extends Pick<Backfill, 'slots' | 'settled' | 'left' | 'unmet'> {
  readonly formatVersion: 1;
  readonly from: string;
  readonly to: string;
  readonly changeSet: ChangeSetDocument;
  readonly applied?: ReturnType<typeof toAppliedDocument>;
}

type Range = Required<
  Pick<BackfillInput, 'from' | 'to' | 'maxCreates' | 'maxCreatesPerLane' | 'despiteRunning'>
>;

export interface AppliedBackfill extends UseCaseResult<BackfillDocument> {
  readonly planned: Backfill;
  readonly range: Range;
  /** Undefined in a client dry run. */
  readonly report: ApplyReport | undefined;
}

function rangeOf({ now, settings }: Loaded, { despiteRunning = false, ...options }: BackfillOptions): Range {
  const from = toInstant(options.from);
  const to = options.to && toInstant(options.to);
  if (to !== undefined && to < from) throw invalidOptions('`to` must not be before `from`');
  if (from > now)
    throw invalidOptions(`\`from\` must not be in the future (the current time is ${formatInstant(now)})`);
  const { maxCreates = DEFAULT_MAX_CREATES, maxCreatesPerLane } = settings;
  return { from, to: instant(Math.min(to ?? now, now)), maxCreates, maxCreatesPerLane, despiteRunning };
}

/** Creates runs for the slots in a range that have none. */
export async function backfill(call: Call<BackfillOptions>, name: string): Promise<AppliedBackfill> {
  const ref = parseScheduleRef(call.ports, name);
  return withEvaluation({ ...call, startsRuns: true }, async (unlocked) => {
    const range = rangeOf(unlocked, call.options);
    const planned = decide(unlocked, ref, range);
    const evaluation =
      planned.reconciliation.changeSet.counts.creates > 0 ? await lockForWriting(unlocked) : unlocked;
    return apply(evaluation, evaluation === unlocked ? planned : decide(evaluation, ref, range), range);
  });
}

function decide(evaluation: Evaluation, ref: ObjectRef, range: Range): Backfill {
  const { tick, now, diagnostics } = evaluation;
  const { changes, source } = findStoredSchedule(evaluation, ref);
  assertCovered(evaluation, source.object);
  const { key, verdict } = changes;
  if (verdict.code === 'observed') {
    const actor = verdict.actor ?? 'another controller';
    throw rejected(
      `${keyText(key)} is managed by ${actor}; only managed schedules can be backfilled`,
      diagnosticsAbout(diagnostics, key),
    );
  }
  const result = planBackfill({
    ...range,
    schedule: changes,
    entry: startableEntry(evaluation, changes),
    observed: tick.observed,
    now,
    graceSeconds: tick.settings.graceSeconds,
  });
  switch (result.state) {
    case 'badTiming':
      throw rejected(`${keyText(key)}: ${result.what}`);
    case 'tooMany':
      throw invalidOptions(
        `the range has more than ${MAX_BACKFILL_SLOTS} slots: narrow it with \`from\` and \`to\``,
      );
    case 'held':
      throw blockedByRunsError(result.entry, result.by);
    case 'planned':
      return result.backfill;
  }
}

async function apply(
  { store, tick, ports, options }: Evaluation,
  planned: Backfill,
  range: Range,
): Promise<AppliedBackfill> {
  const { reconciliation, slots, settled, left, unmet } = planned;
  const { changeSet } = reconciliation;
  // All runs of one schedule target the same application, so checking one is enough.
  const create = changeSet.schedules.flatMap(({ changes }) => changes).find((one) => one.verb === 'create');
  if (create !== undefined && !range.despiteRunning) await assertNoConflictingOrder(store, create.object);
  const settings = { ...tick.settings, maxCreates: range.maxCreates };
  const problems = checkChangeSet(changeSet, { ...tick, settings });
  if (problems.length > 0) throw diagnosticError('SelfCheckFailed', problems);
  const report =
    options.dryRun === 'client'
      ? undefined
      : await applyChangeSet(store, reconciliation, { isStopped: ports.isStopped });
  return {
    status: left > 0 || unmet.length > 0 || report?.partial ? 'partial' : 'complete',
    diagnostics: report?.diagnostics ?? [],
    planned,
    range,
    report,
    document: () => ({
      formatVersion: 1,
      from: formatInstant(range.from),
      to: formatInstant(range.to),
      slots,
      settled,
      left,
      unmet,
      changeSet: toChangeSetDocument(changeSet),
      ...(report && { applied: toAppliedDocument(report) }),
    }),
  };
}
