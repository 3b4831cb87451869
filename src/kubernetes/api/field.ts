import { isObject } from '#core/object/canonical.ts';
import type { FieldPath, Json, JsonObject } from '#core/object/object.ts';
import { type FieldProblem, type Issue, issueAt, wrongType } from './issue.ts';

/**
 * A position in the validated value. The path is a linked list that is built only for an issue, because every
 * tick validates every schedule. zod is many times slower for this.
 */
export interface FieldCursor {
  readonly up: FieldCursor | undefined;
  readonly key: string | number;
  /** The base path and the collected issues of one validation. */
  readonly check: { readonly base: FieldPath; readonly issues: Issue[] };
}

export interface ObjectField extends FieldCursor {
  readonly value: JsonObject;
}

export interface ListField extends FieldCursor {
  readonly value: readonly Json[];
}

const NOTHING: JsonObject = {};

export function isList(value: Json): value is readonly Json[] {
  return Array.isArray(value);
}

export function pathOf({ up, key, check }: FieldCursor, keys: FieldPath): FieldPath {
  return up === undefined ? [...check.base, ...keys] : pathOf(up, [key, ...keys]);
}

/**
 * Records a validation issue.
 * @param keys the path from the field to the invalid value; empty for the field itself
 */
export function report(field: FieldCursor, keys: FieldPath, fault: FieldProblem): void {
  field.check.issues.push(issueAt(pathOf(field, keys), fault));
}

/** Reports a value as invalid if there is a `detail` that says why. */
export function reportInvalid(
  field: FieldCursor,
  keys: FieldPath,
  value: Json,
  detail: string | undefined,
): void {
  if (detail !== undefined) report(field, keys, { kind: 'invalid', value, detail });
}

/** Treats a missing or null value as empty. Reports a non-object and returns undefined. */
export function rootObject(value: Json | undefined, check: FieldCursor['check']): ObjectField | undefined {
  if (value === undefined || value === null) return { up: undefined, key: '', check, value: NOTHING };
  if (isObject(value)) return { up: undefined, key: '', check, value };
  check.issues.push(issueAt(check.base, wrongType(value, 'an object')));
  return undefined;
}

/** Null counts as absent, as the API server drops it. */
export function isAbsent(parent: ObjectField, key: string): boolean {
  const value = parent.value[key];
  return value === undefined || value === null;
}

/** Returns undefined if the field is missing or has the wrong type. A wrong type is reported. */
export function readObject(parent: ObjectField, key: string): ObjectField | undefined {
  const value = parent.value[key];
  if (value === undefined || value === null) return undefined;
  if (isObject(value)) return { up: parent, key, check: parent.check, value };
  report(parent, [key], wrongType(value, 'an object'));
  return undefined;
}

/** Like `readObject`, but a missing object is empty, as for a non-pointer Go struct. */
export function readStruct(parent: ObjectField, key: string): ObjectField | undefined {
  if (isAbsent(parent, key)) return { up: parent, key, check: parent.check, value: NOTHING };
  return readObject(parent, key);
}

/** Returns undefined if the field is missing or has the wrong type. A wrong type is reported. */
export function readList(parent: ObjectField, key: string): ListField | undefined {
  const value = parent.value[key];
  if (value === undefined || value === null) return undefined;
  if (isList(value)) return { up: parent, key, check: parent.check, value };
  report(parent, [key], wrongType(value, 'a list'));
  return undefined;
}

/** Yields the objects of a list, and reports other items as it passes them. Null counts as an empty object. */
export function* readItems(list: ListField | undefined): Iterable<ObjectField> {
  if (list === undefined) return;
  for (let index = 0; index < list.value.length; index++) {
    const value = list.value[index] ?? NOTHING;
    if (isObject(value)) yield { up: list, key: index, check: list.check, value };
    else report(list, [index], wrongType(value, 'an object'));
  }
}
