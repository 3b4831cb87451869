/** Checks the fields of a SnapshotSchedule that record which slots are done. */

import type { Finding } from '#core/kind/kind.ts';
import { isObject } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { readTimeValue, type TimeField } from '#core/object/time-field.ts';
import { invalidField } from '#kubernetes/api/issue.ts';
import type { SlotField } from './pin.ts';

function invalidTime(path: readonly string[], field: TimeField | undefined, why: string): Finding[] {
  if (field?.state !== 'garbage') return [];
  const what = `${path.join('.')} is ${field.shown}, which is not an RFC 3339 time`;
  const fix = 'use a time such as 2026-11-29T03:00:00Z, or remove the field';
  return [{ code: 'InvalidTimestamp', severity: 'error', path, what, why, fix }];
}

/** Reports an invalid pin or creation time. Neither starts a run. */
export function timeFindings({ metadata }: KubeObject, pin: SlotField | undefined): Finding[] {
  const created = readTimeValue(metadata.creationTimestamp);
  const why = 'the next slot is recomputed, and past slots do not run';
  return [
    ...invalidTime(['status', 'nextSchedule', 'at'], pin?.at, why),
    ...invalidTime(['metadata', 'creationTimestamp'], created, 'the creation time is unknown'),
  ];
}

/** Rejects a non-object status. Treating it as empty would lose the record of handled slots. */
export function invalidStatus({ status }: KubeObject): Finding[] {
  if (isObject(status ?? {})) return [];
  const what = `status is ${JSON.stringify(status).slice(0, 60)}, which is not an object`;
  const fix = 'restore the status, or remove it if the schedule never ran';
  const why = 'the last handled slot is unknown, so a slot could run twice';
  return [{ ...invalidField(['status'], what, fix), why }];
}
