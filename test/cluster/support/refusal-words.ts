import type { Answer } from './request.ts';
import { isOlderThan } from './server-version.ts';

interface Cause {
  readonly field?: string;
  readonly message?: string;
}

/**
 * Normalizes a cause for comparison. Drops values printed as whole objects, reports a label derived from the name
 * as the name, and masks uids.
 */
function wordOf({ field = '', message = '' }: Cause): string {
  const text = message
    // Kubernetes 1.34 says "characters" for label values.
    .replace(/63 characters$/, (old) => (field.endsWith('labels') ? '63 bytes' : old))
    // Kubernetes 1.38 has reworded this.
    .replace('must be set when maxFailedIndexes is set', 'when maxFailedIndexes is specified')
    .replace(/Invalid value: \{.*\}: /, 'Invalid value: ')
    .replace(/must be '[0-9a-f]{8}-[0-9a-f-]{27}'/, 'must be the uid of the Job');
  return `${text.endsWith('no more than 63 bytes') ? 'metadata.name' : field}: ${text}`;
}

/** The server's validation errors, one line per cause. */
export function validationErrors({ status, body }: Answer): readonly string[] {
  return status === 422 ? (body.details?.causes ?? []).map(wordOf) : [];
}

/** Before 1.34, a server prints values in Go's syntax, so only the field and the type of error are compared. */
export function comparable(words: Iterable<string>): ReadonlySet<string> {
  return new Set(
    [...words].map((word) => (isOlderThan(34) ? word.replace(/(: Invalid value): .*/s, '$1') : word)),
  );
}
