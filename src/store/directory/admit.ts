import { sameValue } from '#core/object/canonical.ts';
import type { KubeObject, Metadata, ObjectKey } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import { type Annotated, applyAnnotationOverrides, dropStaleOverrides } from './annotations.ts';
import { derivedUid } from './digest.ts';

/** An object as an API server would store it after applying its manifest. */
export interface MergedManifest {
  readonly object: KubeObject;
  /** The object still has to be written to the state directory. */
  readonly pending: boolean;
  /** The uid and status come from the state directory, not from the manifest. */
  readonly recorded: boolean;
  /** Annotations that still override the manifest. */
  readonly annotated?: Annotated | undefined;
}

type StoredObject = Pick<MergedManifest, 'object' | 'annotated'>;

/** The placeholder resourceVersion of an object that is not stored yet. It is never written. */
const UNRECORDED = '0';

export function uidForKey(key: ObjectKey, created: string, more: readonly string[] = []): string {
  return derivedUid([key.group, key.kind, key.namespace, key.name, created, ...more]);
}

/** Returns the uid that the manifest determines, or undefined if it has neither uid nor creationTimestamp. */
export function declaredUid(manifest: KubeObject, key: ObjectKey): string | undefined {
  const { uid, creationTimestamp } = manifest.metadata;
  return uid ?? (creationTimestamp === undefined ? undefined : uidForKey(key, creationTimestamp));
}

function inNamespace(metadata: Metadata, namespace: string): Metadata {
  const { namespace: _declared, ...rest } = metadata;
  return namespace === '' ? rest : { ...rest, namespace };
}

function admitNew(manifest: KubeObject, key: ObjectKey, now: Instant): MergedManifest {
  const creationTimestamp = manifest.metadata.creationTimestamp ?? formatInstant(now);
  const metadata: Metadata = {
    ...inNamespace(manifest.metadata, key.namespace),
    uid: manifest.metadata.uid ?? uidForKey(key, creationTimestamp),
    generation: manifest.metadata.generation ?? 1,
    resourceVersion: manifest.metadata.resourceVersion ?? UNRECORDED,
    creationTimestamp,
  };
  return { object: { ...manifest, metadata }, pending: true, recorded: false };
}

/** Compares the manifest's fields other than the spec. */
function sameDeclaration(a: KubeObject, b: KubeObject): boolean {
  return (
    a.apiVersion === b.apiVersion &&
    sameValue(a.metadata.labels ?? {}, b.metadata.labels ?? {}) &&
    sameValue(a.metadata.annotations ?? {}, b.metadata.annotations ?? {})
  );
}

function admitKnown(
  manifest: KubeObject,
  { object: recorded, annotated: before }: StoredObject,
): MergedManifest {
  const specChanged = !sameValue(manifest.spec, recorded.spec);
  const { status: _ignored, ...declared } = manifest;
  const { labels, annotations: given } = manifest.metadata;
  const annotated = dropStaleOverrides(before, given);
  const annotations = applyAnnotationOverrides(given, recorded.metadata.annotations, annotated);
  // The labels and annotations come from the manifest, and all other metadata from the stored object.
  const { labels: _labels, annotations: _annotations, ...kept } = recorded.metadata;
  const generation = (kept.generation ?? 0) + (specChanged ? 1 : 0);
  const metadata = { ...kept, ...omitUndefined({ labels, annotations }), generation };
  const object: KubeObject = { ...declared, metadata, ...omitUndefined({ status: recorded.status }) };
  const pending = specChanged || !sameDeclaration(object, recorded) || !sameValue(annotated, before);
  return { object, pending, recorded: true, annotated };
}

/**
 * Merges a manifest with its stored state. The manifest supplies labels, annotations and spec; the state
 * supplies the other metadata and the status. An annotation that a tick changed stays changed until the
 * manifest changes it. A different uid means a new object. A spec change increments the generation.
 */
export function mergeManifestWithState(
  manifest: KubeObject,
  recorded: StoredObject | undefined,
  key: ObjectKey,
  now: Instant,
): MergedManifest {
  const uid = manifest.metadata.uid;
  const isKnown = recorded !== undefined && (uid === undefined || uid === recorded.object.metadata.uid);
  return isKnown ? admitKnown(manifest, recorded) : admitNew(manifest, key, now);
}
