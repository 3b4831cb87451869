/** Keeps the runs that a health check reads small. */

import { RECENT_RECORDS } from '#analysis/history/records.ts';
import type { ScheduleKind } from '#core/kind/kind.ts';
import { isObject, sameValue } from '#core/object/canonical.ts';
import { compareText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { controllerOf } from '#core/object/owner.ts';

/** Up to this many runs, a list keeps the older successes that only a history needs. */
const FEW_RUNS = 5000;

/** Drops pod templates, and shares the fields that consecutive runs have in common. */
export function runCompactor(): (run: KubeObject) => KubeObject {
  const previous = new Map<string, unknown>();
  const shared = <T>(field: string, value: T): T => {
    if (!sameValue(previous.get(field), value)) previous.set(field, value);
    return previous.get(field) as T;
  };
  return ({ apiVersion, kind, metadata, spec, status = null }) => {
    const { template: _template, selector: _selector, ...rest } = isObject(spec) ? spec : {};
    const { name, namespace = '', uid = '', labels = {}, annotations = {}, ownerReferences = [] } = metadata;
    const { creationTimestamp = '', deletionTimestamp } = metadata;
    const kept = {
      name,
      namespace: shared('namespace', namespace),
      uid,
      creationTimestamp,
      annotations,
      labels: shared('labels', labels),
      ownerReferences: shared('owners', ownerReferences),
    };
    return {
      apiVersion: shared('apiVersion', apiVersion),
      kind,
      metadata: deletionTimestamp === undefined ? kept : { ...kept, deletionTimestamp },
      spec: shared('spec', rest),
      status,
    };
  };
}

/** Drops the older successes of each schedule from a page, and the successes of other controllers. */
export function recentOnly(
  kind: ScheduleKind,
  startsHistory: boolean,
): (page: readonly KubeObject[]) => readonly KubeObject[] {
  const isSuccess = (run: KubeObject): boolean => kind.phaseOf(run) === 'succeeded';
  const isForeign = (run: KubeObject): boolean =>
    (controllerOf(run)?.kind ?? kind.resource.kind) !== kind.resource.kind;
  const createdAt = (run: KubeObject | undefined): string => run?.metadata.creationTimestamp ?? '';
  let total = 0;
  return (page) => {
    const own = page.filter((run) => !(isForeign(run) && isSuccess(run)));
    total += own.length;
    const groups = [...Map.groupBy(own, (run) => kind.runKeys(run)[0] ?? run).values()];
    return groups.flatMap((runs, index) => {
      // The last schedule of a page may have an active run on the next one.
      const isIdle =
        index < groups.length - 1 && runs.every((run) => ['succeeded', 'failed'].includes(kind.phaseOf(run)));
      const successes = runs.filter(isSuccess).sort((a, b) => compareText(createdAt(b), createdAt(a)));
      // Creation times are whole seconds, so they do not order the runs of one second.
      const oldest = createdAt(
        successes[isIdle && !startsHistory && total > FEW_RUNS ? 0 : RECENT_RECORDS - 1],
      );
      return runs.filter((run) => !isSuccess(run) || createdAt(run) >= oldest);
    });
  };
}
