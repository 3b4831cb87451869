import { compareText } from './key.ts';
import type { JsonObject } from './object.ts';

export function isObject(value: unknown): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function sameArrays(a: readonly unknown[], b: readonly unknown[]): boolean {
  return a.length === b.length && a.every((item, index) => sameValue(item, b[index]));
}

/** Whether `b` has every member of `a` with an equal value. */
function isSubsetOf(a: JsonObject, b: JsonObject): boolean {
  for (const key of Object.keys(a)) {
    const value = a[key];
    if (value !== undefined && !(Object.hasOwn(b, key) && sameValue(value, b[key]))) return false;
  }
  return true;
}

function hasAll(a: JsonObject, b: JsonObject): boolean {
  for (const key of Object.keys(b))
    if (b[key] !== undefined && !(Object.hasOwn(a, key) && a[key] !== undefined)) return false;
  return true;
}

/** Deep equality of plain data; a member that is `undefined` counts as absent. */
export function sameValue(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (Array.isArray(a)) return Array.isArray(b) && sameArrays(a, b);
  return isObject(a) && isObject(b) && isSubsetOf(a, b) && hasAll(a, b);
}

/** Copies a value with the keys of every object sorted. */
function sorted(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sorted);
  if (!isObject(value)) return value;
  const entries = Object.keys(value)
    .filter((key) => value[key] !== undefined)
    .sort(compareText);
  return Object.fromEntries(entries.map((key) => [key, sorted(value[key])]));
}

/** JSON with sorted keys: the same value gives the same bytes whatever the order of its members. */
export function canonicalJson(value: unknown, indent = 0): string {
  return JSON.stringify(sorted(value), undefined, indent);
}
