/**
 * One pass of a tick: check a decision, and apply its changes. The self-check is a second look at the planned changes,
 * which drops the unsafe ones.
 *
 * Every tick has a main pass, which starts the due runs. Two more may come after it, through `runLaterPass`: a
 * follow-up, which gives each new BackupJob its Job, and a sweep (sweep-pass.ts), which deletes old objects.
 */

import type { Optional } from '#app/session/options.ts';
import { diagnosticError, MinutehandError } from '#app/session/result.ts';
import { applyChangeSet } from '#app/tick/apply/apply.ts';
import type { Isolation } from '#app/tick/apply/slow-namespaces.ts';
import type { HeldLease } from '#app/tick/lease.ts';
import type { EvaluateOptions, Evaluation } from '#app/tick/tick.ts';
import type { TickLimits } from '#app/tick/tick-limits.ts';
import type { AppliedPass, LaterPass } from '#app/tick/tick-result.ts';
import { dropUnsafeChanges } from '#core/change/check.ts';
import type { Store } from '#store/port.ts';
import { withheldWrites } from './withheld-writes.ts';

export type CheckedPass = Omit<AppliedPass, 'report'>;

export type ApplyOptions = Optional<{
  /** The tick's lock, which is renewed before the writes. */
  lease: HeldLease;
  /** Keeps a namespace with slow writes from delaying the others. */
  isolation: Isolation;
  /** A write that is rejected because of its namespace or object is a warning, and not a failure. */
  toleratesRejections: boolean;
  /** The same for an admission webhook that is down in only one namespace. */
  toleratesNamespaceOutage: boolean;
  /**
   * Whether the tick has neither health checks nor notifications. If true, run-tick.ts removes the health conditions
   * that earlier ticks wrote. If false, a schedule's missing permission can be left to an alert (withheld-writes.ts).
   * If it is not set, neither happens.
   */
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
  /** Called when only the next-slot records and the writes of slow namespaces are left. */
  followUp: () => Promise<unknown>;
}>;

/**
 * Drops the changes that fail the self-check. A saved plan is the output of an earlier `plan`, and must be applied as
 * it was reviewed, so for it this throws instead. It also throws if the self-check leaves no usable change set.
 */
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
  const { lease, isolation } = options;
  const hasHealth = options.isHealthOff === false;
  const { toleratesRejections = false, toleratesNamespaceOutage = false } = options;
  await lease?.renewIfDue();
  const report = await applyChangeSet(store, checked.tick.reconciliation, {
    ...limits,
    ...callbacks,
    isWithheld: withheldWrites(checked, hasHealth),
    toleratesRejections,
    toleratesNamespaceOutage,
    // If the budget allows 10 creates and one is rejected, an 11th that had to wait can take its place. That create is
    // outside the checked change set, so this is allowed only without a saved plan, and after a clean self-check.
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
