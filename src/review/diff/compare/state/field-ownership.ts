import { LAST_APPLIED_ANNOTATION } from '#core/object/annotations.ts';
import { isObject } from '#core/object/canonical.ts';
import type { Json, JsonObject, KubeObject } from '#core/object/object.ts';
import { parseJson } from '#core/object/parse-json.ts';

/** Previously applied fields. An apply removes those that the manifest no longer declares. */
export interface FieldOwnership {
  /** `fieldsV1` of every manager that applied. */
  readonly sets: readonly JsonObject[];
  /** `fieldsV1` of the other managers, used only to learn the structure of the fields. */
  readonly others: readonly JsonObject[];
  readonly lastApplied: Json | undefined;
}

export function fieldOwnershipOf({ metadata }: KubeObject): FieldOwnership {
  const sets: JsonObject[] = [];
  const others: JsonObject[] = [];
  for (const { operation, subresource, fieldsV1 } of metadata.managedFields ?? []) {
    if (fieldsV1 === undefined) continue;
    (operation === 'Apply' && subresource === undefined ? sets : others).push(fieldsV1);
  }
  const lastApplied = metadata.annotations?.[LAST_APPLIED_ANNOTATION];
  return { sets, others, lastApplied: lastApplied === undefined ? undefined : parseJson(lastApplied) };
}

/** Narrows the claims to one field, given by its `fieldsV1` key. */
function within(claims: FieldOwnership, member: string, lastApplied: Json | undefined): FieldOwnership {
  const at = (sets: readonly JsonObject[]): JsonObject[] =>
    sets.flatMap((set) => (isObject(set[member]) ? [set[member]] : []));
  return { sets: at(claims.sets), others: at(claims.others), lastApplied };
}

export function ownershipOfField(claims: FieldOwnership, key: string): FieldOwnership {
  const { lastApplied } = claims;
  return within(claims, `f:${key}`, isObject(lastApplied) ? lastApplied[key] : undefined);
}

export function wasFieldApplied({ sets, lastApplied }: FieldOwnership, key: string): boolean {
  return (
    sets.some((set) => Object.hasOwn(set, `f:${key}`)) ||
    (isObject(lastApplied) && Object.hasOwn(lastApplied, key))
  );
}

/** Whether a map is atomic, like a node selector: no manager owns an individual key. */
export function isAtomicMap({ sets, others }: FieldOwnership): boolean {
  const hasParts = (set: JsonObject): boolean => Object.keys(set).some((member) => member !== '.');
  return sets.length > 0 && !sets.some(hasParts) && !others.some(hasParts);
}

/** Reads a list's merge keys from entries such as `k:{"containerPort":80,"protocol":"TCP"}`. Defaults to `name`. */
export function listMergeKeys({ sets, others }: FieldOwnership): readonly string[] {
  const members = [...sets, ...others].flatMap(Object.keys);
  const member = members.find((one) => one.startsWith('k:'));
  const key = member === undefined ? undefined : parseJson(member.slice(2));
  return isObject(key) ? Object.keys(key) : ['name'];
}

/** Returns an item's `fieldsV1` key, or undefined if it has none of the key fields. */
export function itemKeyOf(item: Json, fields: readonly string[]): string | undefined {
  if (!isObject(item)) return undefined;
  const key = fields.flatMap((field): [string, Json][] => {
    const value = item[field] ?? null;
    return value === null ? [] : [[field, value]];
  });
  return key.length === 0 ? undefined : JSON.stringify(Object.fromEntries(key));
}

/** An omitted key field matches any value, because its default is unknown. */
function mayBe(item: Json, other: Json, fields: readonly string[]): boolean {
  if (!isObject(item) || !isObject(other)) return false;
  const both = fields.filter((field) => (item[field] ?? null) !== null && (other[field] ?? null) !== null);
  return both.length > 0 && both.every((field) => item[field] === other[field]);
}

/** Finds the unique item that matches an incomplete key. */
export function similarItem(items: readonly Json[], item: Json, fields: readonly string[]): Json | undefined {
  const similar = fields.length === 1 ? [] : items.filter((one) => mayBe(one, item, fields));
  return similar.length === 1 ? similar[0] : undefined;
}

export function ownershipOfItem(
  claims: FieldOwnership,
  item: Json,
  fields: readonly string[],
): FieldOwnership {
  const key = itemKeyOf(item, fields);
  const { lastApplied } = claims;
  const items = Array.isArray(lastApplied) ? (lastApplied as readonly Json[]) : [];
  const exact = items.find((one) => itemKeyOf(one, fields) === key);
  return within(claims, `k:${key}`, exact ?? similarItem(items, item, fields));
}
