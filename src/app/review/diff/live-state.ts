/** Gives the manifests of `diff` the state that they would have in the cluster. */

import type { Input } from '#app/session/load/input.ts';
import { typeId } from '#core/model/observed.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { SourcedObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { equalsIgnoringDefaults } from '#kubernetes/api/api-defaults.ts';
import type { AssumedState } from '#review/diff/compare/state/assume-settled.ts';
import { simulateApply, withLiveState } from '#review/diff/compare/state/live-state.ts';
import { withNextSlot, withoutOutdatedEditTimes } from '#review/diff/compare/state/next-slot.ts';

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

/**
 * Merges the manifests with their live state, and adds the undeclared live objects that exist on this side.
 * @param mode whether a manifest replaces the live object's spec, or is applied on top of it
 */
export function overlayLive(
  declared: readonly SourcedObject[],
  live: ReadonlyMap<string, SourcedObject>,
  mode: 'declared' | 'applied',
  isKept: (source: SourcedObject) => boolean,
): readonly SourcedObject[] {
  const ids = new Set(declared.map(idOf));
  const merged = declared.map((source) => {
    const known = live.get(idOf(source));
    if (known === undefined) return source;
    const object =
      mode === 'declared'
        ? withLiveState(source.object, known.object)
        : simulateApply(known.object, source.object, equalsIgnoringDefaults);
    return { ...source, object: withoutOutdatedEditTimes(object, known.object) };
  });
  return [...merged, ...[...live.values()].filter((source) => !ids.has(idOf(source)) && isKept(source))];
}

/** Adds the assumed status, creation time and next-slot record to manifests. */
export function withAssumedStatus(
  sources: readonly SourcedObject[],
  assumed: ReadonlyMap<string, AssumedState>,
): readonly SourcedObject[] {
  return sources.map((source) => {
    const found = assumed.get(idOf(source));
    if (found === undefined) return source;
    const { object } = source;
    const { creationTimestamp = found.creationTimestamp } = object.metadata;
    const metadata = {
      ...withNextSlot(object.metadata, found.nextSlot),
      ...omitUndefined({ creationTimestamp }),
    };
    return { ...source, object: { ...object, metadata, ...omitUndefined({ status: found.status }) } };
  });
}
