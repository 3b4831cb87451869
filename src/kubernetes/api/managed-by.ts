import type { Finding } from '#core/kind/kind.ts';
import type { FieldPath, JsonObject } from '#core/object/object.ts';
import { nearestName } from '#core/text/nearest-name.ts';
import { pathText } from './issue.ts';
import { shownValue } from './shown-value.ts';

/** The `spec.managedBy` value of Jobs that Minutehand runs. */
export const MANAGED_BY = 'minutehand.dev/job';

const OUR_DOMAIN = 'minutehand.dev/';
const LETTERS_PER_SLIP = 6;

function isNear(value: string): boolean {
  if (value === MANAGED_BY) return false;
  return (
    value.toLowerCase().startsWith(OUR_DOMAIN) ||
    nearestName(value, [MANAGED_BY], LETTERS_PER_SLIP) !== undefined
  );
}

/**
 * Warns about a misspelled `managedBy`. The API server accepts any value, so the Job would never run.
 * @param spec the Job spec at `path`
 */
export function managerWarnings({ managedBy }: JsonObject, path: FieldPath): readonly Finding[] {
  if (typeof managedBy !== 'string' || !isNear(managedBy)) return [];
  const own = [...path, 'managedBy'];
  return [
    {
      code: 'UnknownManager',
      severity: 'warning',
      path: own,
      what: `${pathText(own)} is ${shownValue(managedBy, own)}, which is not a known controller`,
      why: 'neither Minutehand nor Kubernetes will run the Job',
      fix: `did you mean ${MANAGED_BY}?`,
    },
  ];
}
