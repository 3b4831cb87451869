import { type FieldDiff, fieldDiffs, pointerKeys } from '#core/change/field-diff.ts';
import type { Mask } from '#core/mask/mask.ts';
import {
  AFTER_RESULT_ANNOTATION,
  LAST_APPLIED_ANNOTATION,
  NEXT_SLOT_ANNOTATION,
} from '#core/object/annotations.ts';
import { isObject, sameValue } from '#core/object/canonical.ts';
import type { Json, JsonObject, KubeObject } from '#core/object/object.ts';
import { pointerOf, textMember, valueAt } from '#core/object/value-at.ts';
import { type ManifestEdit, manifestEdit } from './manifest-edit.ts';

/** Annotations and labels that tools write and users do not declare. */
const KEPT_BY_TOOLS = [
  LAST_APPLIED_ANNOTATION,
  NEXT_SLOT_ANNOTATION,
  AFTER_RESULT_ANNOTATION,
  'kustomize.toolkit.fluxcd.io/checksum',
  'kustomize.toolkit.fluxcd.io/name',
  'kustomize.toolkit.fluxcd.io/namespace',
  'helm.toolkit.fluxcd.io/name',
  'helm.toolkit.fluxcd.io/namespace',
  'meta.helm.sh/release-name',
  'meta.helm.sh/release-namespace',
  'argocd.argoproj.io/tracking-id',
  'argocd.argoproj.io/installation-id',
  'argocd.argoproj.io/instance',
];

/** Helm and Argo CD add these labels to a stored object, but users declare them too. */
const ADDED_LABELS = ['app.kubernetes.io/instance', 'app.kubernetes.io/managed-by'];

export type ValueEquivalence = (keys: readonly string[], before: Json, after: Json) => boolean;

export interface FieldDiffRules {
  readonly mask: Mask;
  readonly sameMeaning: ValueEquivalence;
  /** API defaults by JSON pointer. */
  readonly defaults: Readonly<Record<string, Json>>;
}

function without(marks: Readonly<Record<string, string>> | undefined, names: readonly string[]): JsonObject {
  return Object.fromEntries(Object.entries(marks ?? {}).filter(([name]) => !names.includes(name)));
}

function isEmpty(value: Json): boolean {
  return isObject(value) && Object.keys(value).length === 0;
}

/** Drops the status and all metadata except labels, annotations and owners. */
function declaredPart(
  { metadata, status: _status, kind: _kind, ...rest }: KubeObject,
  added: readonly string[],
): JsonObject {
  const { labels, annotations, ownerReferences } = metadata;
  const declared: Record<string, Json> = {
    labels: without(labels, [...KEPT_BY_TOOLS, ...added]),
    annotations: without(annotations, KEPT_BY_TOOLS),
    ownerReferences: (ownerReferences ?? []) as unknown as Json,
  };
  for (const [name, value] of Object.entries(declared))
    if (isEmpty(value) || (Array.isArray(value) && value.length === 0)) delete declared[name];
  return { ...(rest as JsonObject), metadata: declared };
}

function isDefault({ path, before, after }: FieldDiff, defaults: FieldDiffRules['defaults']): boolean {
  const value = Object.hasOwn(defaults, path) ? defaults[path] : undefined;
  if (value === undefined || (before !== undefined && after !== undefined)) return false;
  return sameValue(before ?? after ?? null, value);
}

/** `null` and an empty mapping are equivalent to an omitted field. */
function isOmitted(value: Json | undefined): boolean {
  return value === undefined || value === null || isEmpty(value);
}

function isReal(diff: FieldDiff, { defaults, sameMeaning }: FieldDiffRules): boolean {
  const { path, before, after } = diff;
  if (isDefault(diff, defaults) || (isOmitted(before) && isOmitted(after))) return false;
  return before === undefined || after === undefined || !sameMeaning(pointerKeys(path), before, after);
}

/** A removed list item is only in `before`. All other parts of the path are in the new object. */
function withNames(diff: FieldDiff, fresh: Json): FieldDiff {
  const keys = pointerKeys(diff.path);
  const named = keys.map((key, index) => {
    if (!Array.isArray(valueAt(fresh, keys.slice(0, index)))) return key;
    const item =
      index === keys.length - 1 ? (diff.after ?? diff.before) : valueAt(fresh, keys.slice(0, index + 1));
    const name = textMember(item, 'name');
    return name ? `[${name}]` : key;
  });
  return { ...diff, namedPath: pointerOf(named) };
}

/** The declared parts of both sides. */
function declaredParts(before: KubeObject, after: KubeObject): readonly [JsonObject, JsonObject] {
  const { uid, labels, annotations } = before.metadata;
  const isStored =
    uid !== undefined ||
    Object.keys({ ...labels, ...annotations }).some((name) => KEPT_BY_TOOLS.includes(name));
  const added = isStored ? ADDED_LABELS.filter((name) => after.metadata.labels?.[name] === undefined) : [];
  return [declaredPart(before, added), declaredPart(after, [])];
}

function withoutEmptyMetadata({ metadata = {}, ...rest }: JsonObject): JsonObject {
  return isEmpty(metadata) ? rest : { ...rest, metadata };
}

/** The content of a new object. */
export function declaredAddition(object: KubeObject): ManifestEdit {
  const { apiVersion: _, ...content } = declaredPart(object, []);
  return manifestEdit(undefined, withoutEmptyMetadata(content));
}

export interface DeclaredEdit {
  /** The semantically different fields, masked and sorted by path. */
  readonly fields: readonly FieldDiff[];
  /** Set if there are any. */
  readonly edit?: ManifestEdit;
}

export function declaredEdit(
  before: KubeObject | undefined,
  after: KubeObject | undefined,
  rules: FieldDiffRules,
): DeclaredEdit {
  if (before === undefined || after === undefined) return { fields: [] };
  const [old, fresh] = declaredParts(before, after);
  if (sameValue(old, fresh)) return { fields: [] };
  const fields = fieldDiffs(old, fresh, rules.mask)
    .filter((diff) => isReal(diff, rules))
    .map((diff) => withNames(diff, fresh));
  if (fields.length === 0) return { fields };
  return { fields, edit: manifestEdit(withoutEmptyMetadata(old), withoutEmptyMetadata(fresh)) };
}
