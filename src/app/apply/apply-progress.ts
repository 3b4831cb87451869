import type { AppliedChange } from '#core/change/applied.ts';
import type { RetentionChanges, ScheduleChanges } from '#core/change/change-set.ts';
import type { Change, OrderChange } from '#core/model/change.ts';
import type { Diagnostic, DiagnosticCode } from '#core/model/diagnostic.ts';
import type { Reconciliation } from '#core/reconcile/reconcile.ts';
import type { Instant } from '#core/time/instant.ts';
import type { Store, WriteFailure, WriteResult } from '#store/port.ts';

/** Protects a schedule's finished runs from deletion in this tick. With `slot`, it protects only that slot's runs. */
export interface RunProtection {
  readonly why: string;
  readonly slot?: Instant;
}

/** The state of applying the changes of one schedule, retention policy or order. */
export interface Progress<Owner = ScheduleChanges | RetentionChanges> {
  readonly store: Store;
  readonly reconciliation: Reconciliation;
  readonly schedule: Owner;
  readonly applied: AppliedChange[];
  readonly diagnostics: Diagnostic[];
  /** Set when writing must stop. Shared by the whole change set. */
  readonly halt: { reason: string | undefined };
  /** By schedule UID. Shared by the whole change set. */
  readonly protectedRuns: Map<string, RunProtection>;
  /** Checked before every write. */
  readonly stopReason: () => string | undefined;
  /** Checked before every write that can wait for a later tick. */
  readonly cleanupStop: () => string | undefined;
}

export function recordChange(
  progress: Progress<unknown>,
  change: Change | OrderChange,
  state: AppliedChange['state'],
  message?: string,
): void {
  progress.applied.push({ change, state, ...(message === undefined ? {} : { message }) });
}

export function reportWriteProblem(
  progress: Progress<unknown>,
  change: Change | OrderChange,
  code: DiagnosticCode & ('WriteFailed' | 'NameTaken' | 'ChangedMeanwhile'),
  { message, fix }: Pick<WriteFailure, 'message' | 'fix'>,
): void {
  progress.diagnostics.push({
    code,
    severity: code === 'ChangedMeanwhile' ? 'warning' : 'error',
    object: change.key,
    what: `${change.verb} of ${change.key.kind} ${change.key.name}: ${message}`,
    ...(fix === undefined ? {} : { fix }),
  });
}

/** Records a failed write. Losing the store's lock stops all further writes. */
export function failWrite(
  progress: Progress<unknown>,
  change: Change | OrderChange,
  failure: WriteFailure,
): void {
  const { kind, message } = failure;
  if (kind === 'lost') progress.halt.reason ??= message;
  recordChange(progress, change, 'failed', message);
  reportWriteProblem(progress, change, kind === 'conflict' ? 'ChangedMeanwhile' : 'WriteFailed', failure);
}

/** Records a write's result, counting a deleted object as success. Returns the error message, if any. */
export function recordWrite(
  progress: Progress<unknown>,
  change: Change | OrderChange,
  result: WriteResult,
): string | undefined {
  if (result.ok) recordChange(progress, change, 'done');
  else if (result.failure.kind === 'gone') recordChange(progress, change, 'unnecessary', 'already deleted');
  else {
    failWrite(progress, change, result.failure);
    return result.failure.message;
  }
  return undefined;
}
