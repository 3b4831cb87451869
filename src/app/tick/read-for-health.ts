import type { ScheduleKind } from '#core/kind/kind.ts';
import { type Listing, type Observed, objectsOf, typeId } from '#core/model/observed.ts';
import { nameId } from '#core/model/partial-listing.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { Store } from '#store/port.ts';
import { recentOnly, runCompactor } from './compact-runs.ts';
import { type HealthRequest, readUnrecordedRuns } from './read-unrecorded-runs.ts';
import { listTypes, readSchedulesAndReferents } from './staged-read.ts';

/** Adds the runs that a tick has seen, and then deleted. */
function withFinishedRuns(listing: Listing, finished: readonly KubeObject[]): Listing {
  if (listing.state !== 'read' || finished.length === 0) return listing;
  const listed = new Set(listing.objects.map(({ object }) => nameId(object.metadata)));
  const more = finished.filter(({ metadata }) => !listed.has(nameId(metadata)));
  return { ...listing, objects: [...listing.objects, ...more.map((object) => ({ object }))] };
}

/** Reads schedules, their referents and some of their runs. A decision made from these must not be applied. */
export async function observeForHealth(store: Store, request: HealthRequest): Promise<Observed> {
  const { kinds, history, reading, afterTick } = request;
  const list: Store['list'] = (type, narrowing) => store.list(type, { ...narrowing, records: 'edits' });
  const first = await readSchedulesAndReferents(
    { ...store, list },
    { kinds, drivers: [], sweeps: () => false },
    { retention: {} },
  );
  const used = kinds.filter(({ resource }) => objectsOf(first, resource).length > 0);
  const readRuns = (kind: ScheduleKind): Promise<Listing> =>
    history?.pages && (afterTick || history.homes.size > 0) && request.origin === 'cluster'
      ? readUnrecordedRuns(store, { ...request, history, kind, observed: first })
      : store.list(kind.run, { compact: runCompactor(), reduce: recentOnly(kind, reading === 'history') });
  const runs = await Promise.all(
    used.map(async (kind): Promise<readonly [string, Listing]> => {
      const finished = afterTick?.finishedRuns.get(kind) ?? [];
      return [typeId(kind.run), withFinishedRuns(await readRuns(kind), finished)];
    }),
  );
  const optional = await listTypes(
    store,
    used.flatMap(({ healthTypes = [] }) => healthTypes),
    ({ namespaced }) => (namespaced ? { compact: runCompactor() } : {}),
  );
  return new Map([...first, ...runs, ...optional]);
}
