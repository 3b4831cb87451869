import type { Finding } from '#core/kind/kind.ts';
import { isObject } from '#core/object/canonical.ts';
import type { FieldPath, Json, JsonObject } from '#core/object/object.ts';
import { readTime, type TimeField } from '#core/object/time-field.ts';
import { asObject } from '#core/object/value-at.ts';
import { invalidField } from '#kubernetes/api/issue.ts';

/** A position in an object, with the invalid fields found so far. */
export interface FieldReader {
  readonly value: JsonObject;
  readonly path: string;
  readonly problems: Finding[];
}

const MOST_SHOWN = 40;

/** Splits a dotted path. This is safe because Job field names contain no dots. */
function fieldPath(text: string): FieldPath {
  const keys = text.split(/[.[\]]+/).filter((key) => key !== '');
  return keys.map((key) => (/^\d+$/.test(key) ? Number(key) : key));
}

/**
 * Builds the finding for an invalid field.
 * @param field the dotted path that starts the message
 */
export function invalidFieldFinding(field: string, rest: string): Finding {
  return invalidField(fieldPath(field), `${field} ${rest}`);
}

function wrong(reading: FieldReader, key: string, wanted: string): undefined {
  const shown = JSON.stringify(reading.value[key] ?? null).slice(0, MOST_SHOWN);
  reading.problems.push(invalidFieldFinding(`${reading.path}.${key}`, `is ${shown}, not ${wanted}`));
}

/** Reads a non-negative integer. An invalid value is reported and read as undefined. */
export function readNumber(reading: FieldReader, key: string): number | undefined {
  const value = reading.value[key] ?? undefined;
  if (value === undefined) return undefined;
  if (typeof value === 'number' && Number.isSafeInteger(value) && value >= 0) return value;
  return wrong(reading, key, 'a non-negative integer');
}

export function readString(reading: FieldReader, key: string): string | undefined {
  const value = reading.value[key] ?? undefined;
  if (value === undefined || typeof value === 'string') return value;
  return wrong(reading, key, 'a string');
}

export function readFlag(reading: FieldReader, key: string): boolean | undefined {
  const value = reading.value[key] ?? undefined;
  if (value === undefined || typeof value === 'boolean') return value;
  return wrong(reading, key, 'true or false');
}

export function readTimestamp(reading: FieldReader, key: string): TimeField {
  const field = readTime(reading.value, key);
  if (field.state === 'garbage') wrong(reading, key, 'a time');
  return field;
}

/** An absent object is read as an empty one. */
export function readNestedObject(reading: FieldReader, key: string): FieldReader {
  const value = reading.value[key] ?? undefined;
  if (value !== undefined && !isObject(value)) wrong(reading, key, 'an object');
  return { value: asObject(value), path: `${reading.path}.${key}`, problems: reading.problems };
}

/** The objects of a list; an absent list has none. */
export function readObjectList(reading: FieldReader, key: string): readonly FieldReader[] {
  const value = reading.value[key] ?? undefined;
  if (value !== undefined && !Array.isArray(value)) wrong(reading, key, 'a list');
  const { path, problems } = reading;
  return (Array.isArray(value) ? value : []).map((item: Json, at) => {
    if (!isObject(item)) problems.push(invalidFieldFinding(`${path}.${key}[${at}]`, 'is not an object'));
    return { value: asObject(item), path: `${path}.${key}[${at}]`, problems };
  });
}

/** The members of a list that all have one type; an absent list has none. */
function readItems<T extends Json>(
  reading: FieldReader,
  key: string,
  isRight: (item: Json) => item is T,
): readonly T[] {
  const value = reading.value[key] ?? undefined;
  if (value === undefined) return [];
  if (Array.isArray(value) && value.every(isRight)) return value;
  wrong(reading, key, 'a list of the expected type');
  return [];
}

export function readStrings(reading: FieldReader, key: string): readonly string[] {
  return readItems(reading, key, (item) => typeof item === 'string');
}

export function readNumbers(reading: FieldReader, key: string): readonly number[] {
  return readItems(reading, key, (item) => typeof item === 'number');
}
