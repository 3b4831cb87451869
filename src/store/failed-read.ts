import type { FailedRead, WriteFailure } from './port.ts';

/** The failure of a write that was not tried, because the object could not be read before it. */
export function writeFailureOf({ message, isDenied }: FailedRead): WriteFailure {
  return { kind: 'transient', message, ...(isDenied && { isDenied }) };
}
