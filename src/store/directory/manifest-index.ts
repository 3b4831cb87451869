import { typeId } from '#core/model/observed.ts';
import { compareKeys, keyOf } from '#core/object/key.ts';
import type { ObjectKey, SourcedObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';

/** A namespaced object without a namespace is in `default`, as for kubectl without a context. */
function namespaceOf(source: SourcedObject): string {
  return source.object.metadata.namespace || 'default';
}

function keyIn(source: SourcedObject, type: ResourceType): ObjectKey {
  const namespace = type.namespaced ? namespaceOf(source) : '';
  return { group: type.group, kind: type.kind, namespace, name: source.object.metadata.name };
}

/** The first of two duplicate manifests wins. The manifest reader reports the duplicate. */
export function indexManifests(manifests: readonly SourcedObject[]) {
  const kinds = Map.groupBy(manifests, ({ object }) => typeId(keyOf(object)));
  const names = Map.groupBy(manifests, ({ object }) => `${typeId(keyOf(object))}/${object.metadata.name}`);
  return {
    size: manifests.length,
    ofType: (type: ResourceType) =>
      (kinds.get(typeId(type)) ?? [])
        .map((source) => ({ key: keyIn(source, type), source }))
        .sort((a, b) => compareKeys(a.key, b.key)),
    namespaces: () => [...new Set(manifests.map(namespaceOf))],
    at: (key: ObjectKey) =>
      names
        .get(`${typeId(key)}/${key.name}`)
        ?.find((source) => key.namespace === '' || namespaceOf(source) === key.namespace),
  };
}

export type ManifestIndex = ReturnType<typeof indexManifests>;
