import type { ScheduleKind } from '#core/kind/kind.ts';
import { type Observed, objectsOf } from '#core/model/observed.ts';
import { isObject, sameValue } from '#core/object/canonical.ts';
import { compareText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { controllerOf } from '#core/object/owner.ts';
import type { Store } from '#store/port.ts';
import { listTypes, readSchedulesAndReferents } from './staged-read.ts';

/** Successful runs kept per schedule, for duration estimates and the run history. */
const RECENT_SUCCESSES = 20;

/** Drops pod templates, and shares the fields that consecutive runs have in common. */
function runCompactor(): (run: KubeObject) => KubeObject {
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
function recentOnly(
  kind: ScheduleKind,
  history: boolean,
): (page: readonly KubeObject[]) => readonly KubeObject[] {
  const isSuccess = (run: KubeObject): boolean => kind.phaseOf(run) === 'succeeded';
  const isForeign = (run: KubeObject): boolean =>
    (controllerOf(run)?.kind ?? kind.resource.kind) !== kind.resource.kind;
  return (page) => {
    const own = page.filter((run) => !(isForeign(run) && isSuccess(run)));
    const groups = [...Map.groupBy(own, (run) => kind.runKeys(run)[0] ?? run).values()];
    return groups.flatMap((runs, index) => {
      runs.sort((a, b) =>
        compareText(b.metadata.creationTimestamp ?? '', a.metadata.creationTimestamp ?? ''),
      );
      // The last schedule of a page may have an active run on the next one.
      const isIdle =
        index < groups.length - 1 && runs.every((run) => ['succeeded', 'failed'].includes(kind.phaseOf(run)));
      const kept = new Set(runs.filter(isSuccess).slice(0, isIdle && !history ? 1 : RECENT_SUCCESSES));
      return runs.filter((run) => kept.has(run) || !isSuccess(run));
    });
  };
}

/** Reads schedules, their referents and some of their runs. A decision made from these must not be applied. */
export async function observeForHealth(
  store: Store,
  kinds: readonly ScheduleKind[],
  history: boolean,
): Promise<Observed> {
  const list: Store['list'] = (type, narrowing) => store.list(type, { ...narrowing, records: 'edits' });
  const first = await readSchedulesAndReferents(
    { ...store, list },
    { kinds, drivers: [], sweeps: () => false },
    { retention: {} },
  );
  const used = kinds.filter(({ resource }) => objectsOf(first, resource).length > 0);
  const runs = await listTypes(
    store,
    used.map(({ run }) => run),
    (type) => {
      const kind = used.find(({ run }) => run === type);
      return { compact: runCompactor(), ...(kind && { reduce: recentOnly(kind, history) }) };
    },
  );
  const optional = await listTypes(
    store,
    used.flatMap(({ healthTypes = [] }) => healthTypes),
    ({ namespaced }) => (namespaced ? { compact: runCompactor() } : {}),
  );
  return new Map([...first, ...runs, ...optional]);
}
