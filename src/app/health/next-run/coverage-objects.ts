/** Lists the claims and workloads that the check of the next run shares with `coverage`. */

import { listTypes } from '#app/session/load/list.ts';
import { dataTypesOf } from '#core/kind/backup-rules.ts';
import { PERSISTENT_VOLUME, STORAGE_CLASS } from '#core/kind/claim-storage.ts';
import type { BaseKind } from '#core/kind/kind.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { listingOf, type Observed, objectsOf, typeId } from '#core/model/observed.ts';
import { observedOf } from '#core/model/referents.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject, SourcedObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { memberAt, textMembers } from '#core/object/value-at.ts';
import { CRON_JOB } from '#review/coverage/annotations.ts';
import { WORKLOAD_TYPES } from '#review/coverage/inventory.ts';
import { whyUnread } from '#review/coverage/links.ts';
import type { CollectedObject } from '#source/rendered-target.ts';
import type { Store } from '#store/port.ts';

/** All types that coverage reads from manifests. */
function coverageTypes(kinds: readonly BaseKind[]): readonly ResourceType[] {
  const own = kinds.flatMap(({ resource, backups }) => (backups ? [resource, ...backups.types] : []));
  return [...dataTypesOf(kinds), ...WORKLOAD_TYPES, CRON_JOB, PERSISTENT_VOLUME, STORAGE_CLASS, ...own];
}

/** The kinds that rendering a repository must keep (its `collect` option) for coverage to be assessed. */
export function kindsNeededForCoverage(kinds: readonly BaseKind[]): readonly string[] {
  const referenced = kinds.flatMap(({ backups }) => backups?.referencedKinds ?? []);
  return [...new Set([...coverageTypes(kinds).map(({ kind }) => kind), ...referenced])];
}

/** Keeps an object with invalid metadata, because an unknown variable can make a name invalid. */
export function fromCollected({ key: { namespace, name }, value, placeOf }: CollectedObject): SourcedObject {
  const [labels = {}, annotations = {}] = ['labels', 'annotations'].map((field) =>
    textMembers(memberAt(value['metadata'], field)),
  );
  const metadata = { namespace, name, labels, annotations };
  return {
    object: { ...value, apiVersion: String(value['apiVersion']), kind: String(value['kind']), metadata },
    placeOf,
  };
}

/** Groups manifests by type, and gives each the namespace that the API server would. */
export function observeManifests(sources: readonly SourcedObject[], kinds: readonly BaseKind[]): Observed {
  const types = new Map(coverageTypes(kinds).map((type) => [typeId(type), type]));
  const referenced = new Set(kindsNeededForCoverage(kinds).map((kind) => kind.replace(/\/.*/, '')));
  return observedOf(
    sources.flatMap((source) => {
      const { object } = source;
      const type = types.get(typeId(keyOf(object)));
      if (!referenced.has(object.kind)) return [];
      const namespace = type?.namespaced === false ? '' : object.metadata.namespace || 'default';
      return { ...source, object: { ...object, metadata: { ...object.metadata, namespace } } };
    }),
  );
}

/** Keeps only the pod fields that coverage reads, because the pod list is large. */
function compactPod({ apiVersion, kind, metadata, spec, status }: KubeObject): KubeObject {
  const [containers = null, volumes = null] = ['containers', 'volumes'].map((field) => memberAt(spec, field));
  return {
    apiVersion,
    kind,
    metadata,
    spec: { containers, volumes },
    status: { phase: memberAt(status, 'phase') ?? null },
  };
}

/** Lists the coverage types that are not in `known`. A kind's extra types are listed only if it has schedules. */
export async function listCoverageObjects(
  store: Store,
  kinds: readonly BaseKind[],
  known: Observed,
  more: readonly ResourceType[] = [],
): Promise<Observed> {
  const add = async (observed: Observed, types: readonly ResourceType[]): Promise<Observed> => {
    const lists = await listTypes(
      { store },
      types.filter((type) => !observed.has(typeId(type))),
      ({ kind }) => ({ optional: true, records: 'none', ...(kind === 'Pod' && { compact: compactPod }) }),
    );
    return new Map([...observed, ...lists]);
  };
  const backupKinds = kinds.filter(({ backups }) => backups !== undefined);
  const first = await add(known, [
    ...dataTypesOf(kinds),
    ...more,
    ...backupKinds.map(({ resource }) => resource),
  ]);
  const used = backupKinds.filter(({ resource }) => objectsOf(first, resource).length > 0);
  const extra = used.flatMap(({ backups }) => [...(backups?.types ?? []), ...(backups?.optionalTypes ?? [])]);
  return add(first, distinctBy(extra, typeId));
}

/** Lists the runs that record what they included, for the kinds that have schedules. */
export function listRuns(store: Store, kinds: readonly BaseKind[], known: Observed): Promise<Observed> {
  const used = kinds.filter(({ resource }) => objectsOf(known, resource).length > 0);
  const types = used.flatMap(({ backups }) => backups?.records?.type ?? []);
  return listTypes({ store }, types, () => ({ optional: true, records: 'none' }));
}

/** @param records the result of `listRuns` */
export function unreadableRecordNotes(records: Observed): readonly Diagnostic[] {
  return [...records].flatMap(([id, listing]): Diagnostic | [] =>
    listing.state === 'unreadable'
      ? {
          code: 'EvidenceUnreadable',
          severity: 'note',
          what: `${id} could not be read, so a success counts for all data that its schedule selects: ${listing.fault?.reason ?? listing.reason}`,
          fix: 'bind the current ClusterRoles minutehand-read and minutehand-coverage',
        }
      : [],
  );
}

export function unreadableDataErrors(observed: Observed, kinds: readonly BaseKind[]): readonly Diagnostic[] {
  const fix = 'bind the ClusterRoles minutehand-read and minutehand-coverage from policies/rbac';
  return dataTypesOf(kinds).flatMap((type): readonly Diagnostic[] => {
    const listing = listingOf(observed, type);
    if (listing.state !== 'unreadable') return [];
    const what = whyUnread(observed, type) ?? listing.reason;
    return [{ code: 'ListUnreadable', severity: 'error', what, ...(listing.fault?.denied && { fix }) }];
  });
}
