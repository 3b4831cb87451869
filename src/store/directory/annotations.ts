import type { KubeObject, Metadata } from '#core/object/object.ts';

type Annotations = Metadata['annotations'];

/** For each annotation that a tick overrode, the manifest's value at that time (null if absent). */
export type Annotated = Readonly<Record<string, string | null>>;

/** Reads own properties only, because an annotation may be named `__proto__`. */
function textOf(annotations: Annotations, name: string): string | null {
  return annotations !== undefined && Object.hasOwn(annotations, name) ? (annotations[name] ?? null) : null;
}

/** A null value removes its annotation. */
function updated(before: Annotations, changes: readonly (readonly [string, string | null])[]): Annotations {
  const values = new Map(Object.entries(before ?? {}));
  for (const [name, value] of changes) {
    if (value === null) values.delete(name);
    else values.set(name, value);
  }
  return values.size === 0 ? undefined : Object.fromEntries(values);
}

/** Sets annotations, or removes those that are null. Returns undefined if nothing changes. */
export function withAnnotations(object: KubeObject, changes: Annotated): KubeObject | undefined {
  const { annotations: before, ...metadata } = object.metadata;
  const entries = Object.entries(changes);
  if (entries.every(([name, value]) => textOf(before, name) === value)) return undefined;
  const annotations = updated(before, entries);
  return { ...object, metadata: annotations === undefined ? metadata : { ...metadata, annotations } };
}

/** Returns the manifest's values of the annotations that differ on the live object. */
export function findAnnotationOverrides(declared: Annotations, live: Annotations): Annotated | undefined {
  const names = new Set([...Object.keys(declared ?? {}), ...Object.keys(live ?? {})]);
  const differing = [...names].filter((name) => textOf(declared, name) !== textOf(live, name));
  if (differing.length === 0) return undefined;
  return Object.fromEntries(differing.map((name) => [name, textOf(declared, name)]));
}

/** Drops the overrides of annotations that the manifest has changed since. */
export function dropStaleOverrides(
  annotated: Annotated | undefined,
  declared: Annotations,
): Annotated | undefined {
  if (annotated === undefined) return undefined;
  const holding = Object.entries(annotated).filter(([name, then]) => textOf(declared, name) === then);
  return holding.length === 0 ? undefined : Object.fromEntries(holding);
}

/** Applies the stored overrides to the manifest's annotations. */
export function applyAnnotationOverrides(
  declared: Annotations,
  recorded: Annotations,
  annotated: Annotated | undefined,
): Annotations {
  if (annotated === undefined) return declared;
  const overrides = Object.keys(annotated).map((name) => [name, textOf(recorded, name)] as const);
  return updated(declared, overrides);
}
