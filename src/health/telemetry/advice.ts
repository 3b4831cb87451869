import { type Diagnostic, isError } from '#core/model/diagnostic.ts';
import { keyId } from '#core/object/key.ts';
import type { TickOutcome } from './tick-record.ts';

/** Drops diagnostics that the log would repeat every minute: those about absent kinds and observed schedules. */
export function withoutRepetitiveDiagnostics(
  diagnostics: readonly Diagnostic[],
  { changeSet }: TickOutcome,
): readonly Diagnostic[] {
  const observed = new Set(
    changeSet.schedules.flatMap(({ key, verdict }) => (verdict.code === 'observed' ? keyId(key) : [])),
  );
  return diagnostics.filter((one) => {
    // With an invalid handover, no controller may be running the schedule.
    if (isError(one) || one.code === 'InvalidHandover') return true;
    return one.code !== 'KindAbsent' && !(one.object && observed.has(keyId(one.object)));
  });
}
