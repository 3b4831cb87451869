/** The Job driver's Jobs carry their scripts, so each has about 100 KB. No schedule's decision or health uses them. */

import type { Reader } from '#app/session/load/list.ts';
import { PLAN } from '#backups/api/resources.ts';
import type { ScheduleKind } from '#core/kind/kind.ts';
import { type Observed, objectsOf, typeId } from '#core/model/observed.ts';
import type { SourcedObject } from '#core/object/object.ts';
import { valueAt } from '#core/object/value-at.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { MODE_LABEL } from '#kubernetes/pods/strategy-pod.ts';

/** A Job without labels gets those of its pods. */
const LABEL_PATHS = [
  ['jobTemplate', 'metadata', 'labels', MODE_LABEL],
  ['jobTemplate', 'spec', 'template', 'metadata', 'labels', MODE_LABEL],
];

/** True of a CronJob whose template was copied from one of the driver's Jobs. */
function setsLabel({ object }: SourcedObject): boolean {
  return LABEL_PATHS.some((path) => valueAt(object.spec, path) !== undefined);
}

function hasNoPlans(observed: Observed): boolean {
  const listing = observed.get(typeId(PLAN));
  return listing?.state === 'read' ? listing.objects.length === 0 : listing?.state === 'absent';
}

/**
 * Returns a reader whose lists of Jobs may lack the driver's. The driver must not decide from them.
 * @param observed has the schedules
 */
export function withoutDriverJobs(
  reader: Reader,
  kinds: readonly ScheduleKind[],
  observed: Observed,
): Reader {
  // A selector has a cost: the first page no longer tells whether the list is too long.
  if (hasNoPlans(observed)) return reader;
  const owners = kinds.filter(({ run }) => run === JOB);
  if (owners.some(({ resource }) => objectsOf(observed, resource).some(setsLabel))) return reader;
  return { store: reader.store, reads: { ...reader.reads, unwanted: { type: JOB, label: MODE_LABEL } } };
}
