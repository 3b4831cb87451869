import { EXIT, EXIT_BY_STATUS, type ExitCode } from '#app/session/exit-code.ts';
import type { ResultStatus } from '#app/session/result.ts';
import { type ChangeSet, hasChanges } from '#core/change/change-set.ts';
import type { OrderState } from '#core/kind/driver.ts';
import type { Diagnostic, DiagnosticCode } from '#core/model/diagnostic.ts';
import type { failOnFlags } from './args/flags.ts';
import type { FlagValues } from './define-command.ts';

/** Errors about the store. Every other error about an object means that it is invalid. */
const NOT_INVALID: ReadonlySet<DiagnosticCode> = new Set([
  'NameTaken',
  'StateDamaged',
  'WriteFailed',
  'ListUnreadable',
  'SelfCheckFailed',
]);

function isInvalid({ severity, object, code }: Diagnostic): boolean {
  if (code === 'ObsoleteVersion') return true;
  return severity === 'error' && object !== undefined && !NOT_INVALID.has(code);
}

/** The states of the orders after the tick, without those that failed in earlier ticks. */
type OrderStates = readonly { readonly state: OrderState }[];

type FailOnFlags = FlagValues<typeof failOnFlags>;

function isTripped(changeSet: ChangeSet, orders: OrderStates, flags: FailOnFlags): boolean {
  const { 'fail-on': guards = [] } = flags;
  const isInvalidMet =
    (changeSet.counts.verdicts.invalid ?? 0) > 0 ||
    changeSet.works.some(({ state }) => state === 'invalid') ||
    changeSet.diagnostics.some(isInvalid);
  return (
    (guards.includes('invalid') && isInvalidMet) ||
    (guards.includes('failed') && orders.some(({ state }) => state === 'failed'))
  );
}

function isOverBudget(changeSet: ChangeSet): boolean {
  return (
    (changeSet.counts.verdicts.deferred ?? 0) > 0 ||
    changeSet.diagnostics.some(({ code }) => code === 'BudgetExhausted')
  );
}

export function planExitCode(
  status: ResultStatus,
  changeSet: ChangeSet,
  flags: FailOnFlags & { readonly 'detailed-exitcode'?: boolean },
): ExitCode {
  if (status !== 'complete') return EXIT_BY_STATUS[status];
  if (isTripped(changeSet, changeSet.works, flags) || isOverBudget(changeSet)) return EXIT.partly;
  return flags['detailed-exitcode'] && hasChanges(changeSet) ? EXIT.changes : EXIT.done;
}

/** An exhausted budget is not a failure here: the next tick does the rest. */
export function reconcileExitCode(
  status: ResultStatus,
  changeSet: ChangeSet,
  orders: OrderStates,
  flags: FailOnFlags,
): ExitCode {
  return status === 'complete' && isTripped(changeSet, orders, flags) ? EXIT.partly : EXIT_BY_STATUS[status];
}
