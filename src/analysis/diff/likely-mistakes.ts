import type { Diagnostic, DiagnosticCode } from '#core/model/diagnostic.ts';
import type { UnresolvedChange } from './unresolved-changes.ts';

/**
 * Warnings that are almost always mistakes. A code belongs here only if the manifest does something other than it
 * appears to, and a deliberate choice can be written without the warning.
 */
const MISTAKE_CODES: readonly DiagnosticCode[] = [
  'SecondsFieldFirst',
  'EveryMinute',
  'UnknownField',
  'UnknownKey',
  'UnknownManager',
  'InvalidHandover',
];

export function isLikelyMistake({ severity, code }: Diagnostic): boolean {
  return severity === 'warning' && MISTAKE_CODES.includes(code);
}

/** Whether the change adds a variable that nothing sets to a schedule. */
export function addsUnsetVariable({ reason, change }: UnresolvedChange): boolean {
  return reason === 'unset-variable' && change === 'added';
}
