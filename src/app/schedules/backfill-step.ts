/** Decides and writes one batch of a backfill. */

import { diagnosticError, invalidOptions, rejected } from '#app/session/result.ts';
import { applyChangeSet } from '#app/tick/apply/apply.ts';
import { findStoredSchedule } from '#app/tick/select/find-schedule.ts';
import type { ObjectRef } from '#app/tick/select/object-ref.ts';
import type { Evaluation } from '#app/tick/tick.ts';
import type { ApplyReport } from '#core/change/applied.ts';
import { checkChangeSet } from '#core/change/check.ts';
import {
  type AwaitedBackfill,
  type Backfill,
  type BackfillInput,
  createdSlots,
  MAX_BACKFILL_SLOTS,
  planBackfill,
} from '#core/manual/backfill.ts';
import { diagnosticsAbout } from '#core/model/diagnostic.ts';
import { keyText } from '#core/object/key.ts';
import type { Instant } from '#core/time/instant.ts';
import { assertBackfillMayStart, type Overrides } from './backfill-turn.ts';
import { assertCovered } from './covered.ts';
import { assertNoConflictingOrder } from './order-conflicts.ts';
import { blockedByRunsError, startableEntry } from './run.ts';

export type Range = Required<
  Pick<BackfillInput, 'from' | 'to' | 'maxCreates' | 'maxCreatesPerLane' | 'succeededRuns'>
> &
  Overrides;

export interface BackfillOutcome {
  readonly planned: Backfill;
  /** Undefined if no write was attempted. */
  readonly report: ApplyReport | undefined;
  readonly awaited?: AwaitedBackfill;
}

/** Throws `Blocked` if the runs may not start now. */
export function decideBackfill(evaluation: Evaluation, ref: ObjectRef, range: Range): Backfill {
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
  const entry = startableEntry(evaluation, changes);
  const result = planBackfill({
    ...range,
    schedule: changes,
    entry,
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
      assertBackfillMayStart(evaluation, entry, createdSlots(result.backfill), range);
      return result.backfill;
  }
}

/** Returns undefined in a client dry run. */
export async function applyBackfill(
  { store, tick, ports, options }: Evaluation,
  { reconciliation }: Backfill,
  range: Range,
): Promise<ApplyReport | undefined> {
  const { changeSet } = reconciliation;
  // All runs of one schedule target the same application, so checking one is enough.
  const create = changeSet.schedules.flatMap(({ changes }) => changes).find((one) => one.verb === 'create');
  if (create !== undefined && !range.despiteRunning) await assertNoConflictingOrder(store, create.object);
  const settings = { ...tick.settings, maxCreates: range.maxCreates };
  const problems = checkChangeSet(changeSet, { ...tick, settings });
  if (problems.length > 0) throw diagnosticError('SelfCheckFailed', problems);
  if (options.dryRun === 'client') return undefined;
  return applyChangeSet(store, reconciliation, { isStopped: ports.isStopped });
}

/** The slot of each run whose create failed or was skipped. */
export function uncreatedSlots(report: ApplyReport | undefined): readonly Instant[] {
  const applied = report?.schedules.flatMap((schedule) => schedule.applied) ?? [];
  return applied
    .filter(({ state }) => state === 'failed' || state === 'skipped')
    .flatMap(({ change }) => ('slot' in change && change.slot !== undefined ? [change.slot] : []));
}
