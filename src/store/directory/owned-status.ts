import { FIELD_MANAGER, isMinutehandStatusEntry } from '#core/kind/writer.ts';
import { isObject, sameValue } from '#core/object/canonical.ts';
import type { Json, JsonObject, KubeObject, ManagedFieldsEntry } from '#core/object/object.ts';
import { parseJson } from '#core/object/parse-json.ts';
import { memberAt, valueAt } from '#core/object/value-at.ts';
import { withAnnotations } from './annotations.ts';

export type StatusApplyResult =
  | { readonly state: 'applied'; readonly object: KubeObject }
  | { readonly state: 'unchanged' }
  | { readonly state: 'conflict'; readonly manager: string; readonly field: string };

/** Returns the `fieldsV1` node of a top-level status field, if the entry owns it. */
function ownedNode(entry: ManagedFieldsEntry, field: string): JsonObject | undefined {
  const status = entry.fieldsV1?.['f:status'];
  if (!isObject(status) || !Object.hasOwn(status, `f:${field}`)) return undefined;
  const node = status[`f:${field}`];
  return isObject(node) ? node : {};
}

/** The names that our previous status apply set below this `fieldsV1` path. */
function ownedNames(entries: readonly ManagedFieldsEntry[], ...path: string[]): string[] {
  const node = valueAt(entries.find(isMinutehandStatusEntry)?.fieldsV1, path);
  if (!isObject(node)) return [];
  return Object.keys(node).flatMap((key) => (key.startsWith('f:') ? [key.slice(2)] : []));
}

/** One step of a `fieldsV1` path: `f:` a member, `k:` the list item with these keys, `v:` a list value, `i:` an index. */
function select(value: Json | undefined, step: string): Json | undefined {
  const rest = step.slice(2);
  if (step.startsWith('f:')) return isObject(value) ? memberAt(value, rest) : undefined;
  if (!Array.isArray(value)) return undefined;
  const list: readonly Json[] = value;
  if (step.startsWith('i:')) return list[Number(rest)];
  const wanted = parseJson(rest);
  if (step.startsWith('v:')) return list.find((item) => sameValue(item, wanted));
  if (!isObject(wanted)) return undefined;
  return list.find(
    (item) => isObject(item) && Object.keys(wanted).every((key) => sameValue(item[key], wanted[key])),
  );
}

function changesOwnedPart(node: JsonObject, live: Json | undefined, wanted: Json | undefined): boolean {
  const steps = Object.entries(node).filter(([step]) => step !== '.');
  if (steps.length === 0) return !sameValue(live, wanted);
  return steps.some(([step, child]) =>
    changesOwnedPart(isObject(child) ? child : {}, select(live, step), select(wanted, step)),
  );
}

function findConflict(
  live: JsonObject,
  fields: JsonObject,
  others: readonly ManagedFieldsEntry[],
): StatusApplyResult | undefined {
  for (const [field, wanted] of Object.entries(fields)) {
    const owner = others.find((entry) => {
      const node = ownedNode(entry, field);
      return node !== undefined && changesOwnedPart(node, select(live, `f:${field}`), wanted);
    });
    if (owner !== undefined)
      return { state: 'conflict', manager: owner.manager ?? 'unknown', field: `.status.${field}` };
  }
  return undefined;
}

type Texts = Readonly<Record<string, string>>;

function nodesOf(members: JsonObject): JsonObject {
  return Object.fromEntries(Object.keys(members).map((name) => [`f:${name}`, {}]));
}

/** managedFields omits empty nodes. */
function owning(step: string, node: JsonObject): JsonObject {
  return Object.keys(node).length === 0 ? {} : { [step]: node };
}

function withOurEntry(
  entries: readonly ManagedFieldsEntry[],
  fields: JsonObject,
  annotations: Texts,
): readonly ManagedFieldsEntry[] {
  const others = entries.filter((entry) => !isMinutehandStatusEntry(entry));
  const fieldsV1 = {
    ...owning('f:metadata', owning('f:annotations', nodesOf(annotations))),
    ...owning('f:status', nodesOf(fields)),
  };
  if (Object.keys(fieldsV1).length === 0) return others;
  const entry = { manager: FIELD_MANAGER, operation: 'Apply', subresource: 'status', fieldsV1 };
  const at = entries.findIndex(isMinutehandStatusEntry);
  return at < 0 ? [...others, entry] : [...others.slice(0, at), entry, ...others.slice(at)];
}

function withStatus(
  object: KubeObject,
  status: JsonObject,
  entries: readonly ManagedFieldsEntry[],
): KubeObject {
  const { status: _before, ...rest } = object;
  const { managedFields: _entries, ...metadata } = object.metadata;
  return {
    ...rest,
    metadata: entries.length === 0 ? metadata : { ...metadata, managedFields: entries },
    ...(Object.keys(status).length === 0 ? {} : { status }),
  };
}

/** Replaces the annotations that our status applies own. */
function annotatedObject(object: KubeObject, annotations: Texts): KubeObject {
  const owned = ownedNames(object.metadata.managedFields ?? [], 'f:metadata', 'f:annotations');
  const gone = Object.fromEntries(owned.map((name) => [name, null]));
  return withAnnotations(object, { ...gone, ...annotations }) ?? object;
}

/**
 * Emulates a server-side apply of top-level status fields. A field that only we own is removed if
 * it is omitted. Changing another manager's field is a conflict unless forced. The caller updates the
 * resource version.
 */
export function applyOwnedStatus(
  object: KubeObject,
  fields: JsonObject,
  annotations: Texts = {},
  force = false,
): StatusApplyResult {
  const entries = object.metadata.managedFields ?? [];
  const live = isObject(object.status) ? object.status : {};
  const others = entries.filter((entry) => !isMinutehandStatusEntry(entry));
  const conflict = force ? undefined : findConflict(live, fields, others);
  if (conflict !== undefined) return conflict;
  const dropped = ownedNames(entries, 'f:status').filter(
    (field) =>
      !Object.hasOwn(fields, field) && others.every((entry) => ownedNode(entry, field) === undefined),
  );
  const kept = Object.entries(live).filter(([field]) => !dropped.includes(field));
  const status: JsonObject = { ...Object.fromEntries(kept), ...fields };
  const managedFields = withOurEntry(entries, fields, annotations);
  const changed = withStatus(annotatedObject(object, annotations), status, managedFields);
  return sameValue(changed, object) ? { state: 'unchanged' } : { state: 'applied', object: changed };
}
