import type { KubeObject, ObjectKey, SourcedObject } from './object.ts';
import { groupOf, type ResourceType } from './resource.ts';

export function keyOf(object: KubeObject): ObjectKey {
  return {
    group: groupOf(object.apiVersion),
    kind: object.kind,
    namespace: object.metadata.namespace ?? '',
    name: object.metadata.name,
  };
}

export function keyIn(
  { group, kind }: Pick<ResourceType, 'group' | 'kind'>,
  namespace: string | undefined,
  name: string,
): ObjectKey {
  return { group, kind, namespace: namespace ?? '', name };
}

/** Formats a key as `CronJob harbor/nightly` or `ClusterRepository main`. */
export function keyText(key: ObjectKey): string {
  return key.namespace === '' ? `${key.kind} ${key.name}` : `${key.kind} ${key.namespace}/${key.name}`;
}

/** A unique string for use as a map key. */
export function keyId(key: ObjectKey): string {
  return `${key.group}/${key.kind}/${key.namespace}/${key.name}`;
}

/** Compares by code unit, so that the order does not depend on the locale. */
export function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/** Sorts by namespace, name, group and kind. */
export function compareKeys(a: ObjectKey, b: ObjectKey): number {
  return (
    compareText(a.namespace, b.namespace) ||
    compareText(a.name, b.name) ||
    compareText(a.group, b.group) ||
    compareText(a.kind, b.kind)
  );
}

/** Sorts objects of one type as `compareKeys` does. */
export function compareSources(
  { object: { metadata: a } }: SourcedObject,
  { object: { metadata: b } }: SourcedObject,
): number {
  return compareText(a.namespace ?? '', b.namespace ?? '') || compareText(a.name, b.name);
}
