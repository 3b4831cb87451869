/**
 * For code that must read an object before it can update it: the run history (save-history.ts) and the notification
 * state (state.ts). If the read fails, they report a failed write, so their callers handle only one type of failure.
 */

import type { FailedRead, WriteFailure } from './port.ts';

/**
 * Converts a failed read into the failure of the write that needed it. The kind is always `transient`, which means
 * that a retry may succeed. `isDenied` is kept, so that the caller can name the missing permission.
 */
export function writeFailureOf({ message, isDenied }: FailedRead): WriteFailure {
  const failure: WriteFailure = { kind: 'transient', message };
  return isDenied ? { ...failure, isDenied } : failure;
}
