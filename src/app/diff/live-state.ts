import type { AssumedState } from '#analysis/diff/assume-settled.ts';
import { simulateApply, withLiveState } from '#analysis/diff/live-state.ts';
import { equalsIgnoringDefaults } from '#api/api-defaults.ts';
import type { Input } from '#app/load/input.ts';
import { type Observed, typeId } from '#core/model/observed.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { ObjectKey, SourcedObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';

/** Defaults the namespace of namespaced objects, and removes it from cluster-scoped ones. */
export function withDefaultNamespaces(input: Input, types: readonly ResourceType[]): Input {
  const byId = new Map(types.map((type) => [typeId(type), type]));
  const place = (source: SourcedObject): SourcedObject => {
    const { object } = source;
    const type = byId.get(typeId(keyOf(object)));
    if (type === undefined) return source;
    const { namespace, ...rest } = object.metadata;
    const own = type.namespaced ? { namespace: namespace || 'default' } : {};
    return { ...source, object: { ...object, metadata: { ...rest, ...own } } };
  };
  return { ...input, objects: input.objects.map(place) };
}

export function idOf({ object }: SourcedObject): string {
  return keyId(keyOf(object));
}

/** Indexes the objects of a cluster or capture by `keyId`. */
export function indexLiveObjects(observed: Observed): ReadonlyMap<string, SourcedObject> {
  const found = new Map<string, SourcedObject>();
  for (const listing of observed.values())
    if (listing.state === 'read') for (const source of listing.objects) found.set(idOf(source), source);
  return found;
}

/** Whether a manifest replaces the live object's spec, or is applied on top of it. */
export type MergeMode = 'declared' | 'applied';

export interface OverlayRequest {
  readonly declared: readonly SourcedObject[];
  readonly live: ReadonlyMap<string, SourcedObject>;
  readonly mode: MergeMode;
  /** Whether an undeclared live object exists on this side. */
  readonly isKept: (source: SourcedObject) => boolean;
}

function mergeWithLive({ mode, live }: OverlayRequest, source: SourcedObject): SourcedObject {
  const known = live.get(idOf(source));
  if (known === undefined) return source;
  const object =
    mode === 'declared'
      ? withLiveState(source.object, known.object)
      : simulateApply(known.object, source.object, equalsIgnoringDefaults);
  return { ...source, object };
}

/** Merges the manifests with their live state, and adds the undeclared live objects. */
export function overlayLive(request: OverlayRequest): readonly SourcedObject[] {
  const { declared, live, isKept } = request;
  const ids = new Set(declared.map(idOf));
  const rest = [...live].filter(([id, source]) => !ids.has(id) && isKept(source)).map(([, source]) => source);
  return [...declared.map((source) => mergeWithLive(request, source)), ...rest];
}

/** Adds the assumed status and creation time to manifests. */
export function withAssumedStatus(
  sources: readonly SourcedObject[],
  assumed: ReadonlyMap<string, AssumedState>,
): readonly SourcedObject[] {
  return sources.map((source) => {
    const found = assumed.get(idOf(source));
    if (found === undefined) return source;
    const { object } = source;
    const { creationTimestamp = found.creationTimestamp } = object.metadata;
    return {
      ...source,
      object: { ...object, metadata: { ...object.metadata, creationTimestamp }, status: found.status },
    };
  });
}

export function sourcedObjectIds(sources: readonly SourcedObject[]): ReadonlySet<string> {
  return new Set(sources.map(idOf));
}

export function keysOfMalformedObjects({ unusable }: Input): readonly ObjectKey[] {
  return unusable.map(({ key }) => ({ ...key, namespace: key.namespace || 'default' }));
}
