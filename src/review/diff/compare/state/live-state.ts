import { AFTER_RESULT_ANNOTATION, NEXT_SLOT_ANNOTATION } from '#core/object/annotations.ts';
import { isObject } from '#core/object/canonical.ts';
import type { Json, JsonObject, KubeObject, Metadata } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import {
  type FieldOwnership,
  fieldOwnershipOf,
  isAtomicMap,
  itemKeyOf,
  listMergeKeys,
  ownershipOfField,
  ownershipOfItem,
  similarItem,
  wasFieldApplied,
} from './field-ownership.ts';

/** Adds the annotations that ticks write, which are not in Git. A declared one wins, as it does in an apply. */
function withTickRecords(declared: Metadata, live: Metadata): Metadata {
  const isRecord = (key: string): boolean => key === NEXT_SLOT_ANNOTATION || key === AFTER_RESULT_ANNOTATION;
  const records = Object.entries(live.annotations ?? {}).filter(([key]) => isRecord(key));
  if (records.length === 0) return declared;
  return { ...declared, annotations: { ...Object.fromEntries(records), ...declared.annotations } };
}

/** Adds the live object's uid, creation time, records and status to a manifest. */
export function withLiveState({ status: _status, ...declared }: KubeObject, live: KubeObject): KubeObject {
  const { uid, resourceVersion, generation, creationTimestamp, deletionTimestamp } = live.metadata;
  const { managedFields, finalizers } = live.metadata;
  const metadata = {
    ...withTickRecords(declared.metadata, live.metadata),
    ...omitUndefined({ uid, resourceVersion, generation, creationTimestamp, deletionTimestamp }),
    ...omitUndefined({ managedFields, finalizers }),
  };
  return { ...declared, metadata, ...omitUndefined({ status: live.status }) };
}

/** Whether two values are equivalent, for example after defaulting. */
export type AtomicValueEquivalence = (key: string, live: Json, declared: Json) => boolean;

interface Merging {
  readonly claims: FieldOwnership;
  /** The name of the field being merged, ignoring list indexes. */
  readonly key: string;
  readonly isSame: AtomicValueEquivalence;
}

/** Keeps the stored form of an atomic value if it differs only by API defaults. */
function replaced(live: Json, declared: Json, { key, isSame }: Merging): Json {
  return isSame(key, live, declared) ? live : declared;
}

function mergeLists(live: readonly Json[], declared: readonly Json[], merging: Merging): Json {
  const fields = listMergeKeys(merging.claims);
  const byKey = new Map(live.map((item) => [itemKeyOf(item, fields), item]));
  if (byKey.has(undefined) || byKey.size < live.length) return replaced(live, declared, merging);
  const meant = new Set(declared.map((item) => itemKeyOf(item, fields)));
  const others = live.filter((item) => !meant.has(itemKeyOf(item, fields)));
  return declared.map((item) => {
    const known = byKey.get(itemKeyOf(item, fields)) ?? similarItem(others, item, fields);
    if (known === undefined) return item;
    return merge(known, item, { ...merging, claims: ownershipOfItem(merging.claims, known, fields) });
  });
}

/** An empty mapping looks atomic in the claims, but other managers' keys in it must be kept. */
function replacesWhole(declared: JsonObject, { claims }: Merging): boolean {
  return Object.keys(declared).length > 0 && isAtomicMap(claims);
}

/** Keeps fields that are neither declared nor previously applied. A declared null keeps the stored default. */
function keptOf(live: JsonObject, declared: JsonObject, claims: FieldOwnership): Record<string, Json> {
  const isKept = ([key]: readonly [string, Json]): boolean =>
    (declared[key] ?? null) !== null || !wasFieldApplied(claims, key);
  return Object.fromEntries(Object.entries(live).filter(isKept));
}

function merge(live: Json, declared: Json, merging: Merging): Json {
  if (Array.isArray(live) && Array.isArray(declared)) return mergeLists(live, declared, merging);
  if (!isObject(live) || !isObject(declared)) return declared;
  const { claims, isSame } = merging;
  if (replacesWhole(declared, merging)) return replaced(live, declared, merging);
  const merged = keptOf(live, declared, claims);
  for (const [key, value] of Object.entries(declared)) {
    if (value === null) continue;
    const known = merged[key];
    merged[key] =
      known === undefined
        ? value
        : merge(known, value, { claims: ownershipOfField(claims, key), key, isSame });
  }
  return merged;
}

/**
 * Simulates an apply: sets the declared fields, removes previously applied fields that are no longer
 * declared, and keeps the rest.
 */
export function simulateApply(
  live: KubeObject,
  manifest: KubeObject,
  isSame: AtomicValueEquivalence,
): KubeObject {
  const { metadata, status: _status, ...declared } = manifest;
  const { metadata: known, status, ...rest } = live;
  const claims = fieldOwnershipOf(live);
  const merging = { claims, key: '', isSame };
  const merged = merge(rest as JsonObject, declared as JsonObject, merging) as JsonObject;
  const inMetadata = ownershipOfField(claims, 'metadata');
  const part = (name: 'labels' | 'annotations'): JsonObject => {
    const within = { claims: ownershipOfField(inMetadata, name), key: name, isSame };
    const value = merge({ ...known[name] }, { ...metadata[name] }, within) as JsonObject;
    return Object.keys(value).length === 0 ? {} : { [name]: value };
  };
  const { labels: _labels, annotations: _annotations, ...kept } = known;
  return {
    ...(merged as unknown as KubeObject),
    metadata: { ...kept, ...part('labels'), ...part('annotations') },
    ...(status === undefined ? {} : { status }),
  };
}
