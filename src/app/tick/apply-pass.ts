/** One pass of a tick: check a decision, and apply it. The main pass starts the due runs. A follow-up and a sweep may come after it. */

import { applyChangeSet } from '#app/apply/apply.ts';
import type { Isolation } from '#app/apply/slow-namespaces.ts';
import type { Optional } from '#app/options.ts';
import { diagnosticError, MinutehandError } from '#app/result.ts';
import { dropUnsafeChanges } from '#core/change/check.ts';
import type { Store } from '#store/port.ts';
import type { HeldLease } from './lease.ts';
import type { EvaluateOptions, Evaluation } from './tick.ts';
import type { TickLimits } from './tick-limits.ts';
import type { AppliedPass, LaterPass } from './tick-result.ts';
import { withheldWrites } from './withheld-writes.ts';

export type CheckedPass = Omit<AppliedPass, 'report'>;

export type ApplyOptions = Optional<{
  lease: HeldLease;
  isolation: Isolation;
  toleratesRejections: boolean;
  toleratesNamespaceOutage: boolean;
  /** Removes the health conditions that earlier ticks wrote, and fails if a schedule lacks a permission. */
  isHealthOff: boolean;
}>;

/** What all passes of one tick share. */
export interface PassContext {
  readonly store: Store;
  readonly request: EvaluateOptions;
  readonly limits: TickLimits;
  readonly options: ApplyOptions;
}

type PassCallbacks = Optional<{
  onSchedule: (done: number, total: number) => void;
  /** Called when only the writes of slow namespaces are left. */
  onWaiting: () => void;
}>;

/** Withholds the changes that fail the self-check. A saved plan must pass as a whole. */
export function checkPass(evaluation: Evaluation): CheckedPass {
  const { tick, input, saved } = evaluation;
  const { changeSet, problems } = dropUnsafeChanges(tick.reconciliation.changeSet, tick);
  const diagnostics = [...tick.diagnostics, ...problems];
  const isUnsafeSavedPlan = saved && problems.length > 0;
  if (changeSet === undefined || isUnsafeSavedPlan)
    throw diagnosticError('SelfCheckFailed', [...input.diagnostics, ...diagnostics]);
  const reconciliation = { ...tick.reconciliation, changeSet };
  const passedSelfCheck = problems.length === 0;
  return { ...evaluation, tick: { ...tick, reconciliation, diagnostics }, passedSelfCheck };
}

export async function applyPass(
  { store, limits, options }: PassContext,
  checked: CheckedPass,
  callbacks: PassCallbacks = {},
): Promise<AppliedPass> {
  const { lease, isolation, isHealthOff = true } = options;
  const { toleratesRejections = false, toleratesNamespaceOutage = false } = options;
  await lease?.renewIfDue();
  const report = await applyChangeSet(store, checked.tick.reconciliation, {
    ...limits,
    ...callbacks,
    isWithheld: withheldWrites(checked, !isHealthOff),
    toleratesRejections,
    toleratesNamespaceOutage,
    // Reused budget goes to writes outside the change set, which neither a saved plan nor the self-check has covered.
    reuseBudget: !checked.saved && checked.passedSelfCheck,
    isolation,
  });
  return { ...checked, report, diagnostics: checked.store.diagnostics() };
}

/**
 * Decides, checks and applies a pass after the main one. An error is returned and not thrown, because the runs that the
 * main pass has started must still be reported.
 * @returns undefined if there was nothing to decide
 */
export async function runLaterPass(
  context: PassContext,
  decide: () => Promise<Evaluation | undefined>,
): Promise<LaterPass | undefined> {
  let pass: LaterPass | undefined;
  try {
    const decided = await decide();
    pass = decided && (await applyPass(context, checkPass(decided)));
  } catch (error) {
    if (!(error instanceof MinutehandError)) throw error;
    pass = error;
  }
  context.request.onPhaseEnd?.('apply');
  return pass;
}
