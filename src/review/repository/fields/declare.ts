/**
 * Building blocks for declaring other tools' objects. A missing or null field is empty, and other fields are ignored.
 * Scalars are read leniently, because variables and templates can change their type.
 */

import * as z from 'zod/mini';
import { isObject } from '#core/object/canonical.ts';
import type { Json, JsonObject } from '#core/object/object.ts';
import { buildFailed } from '#review/repository/errors.ts';

function orElse<T extends z.ZodMiniType>(empty: Json, schema: T) {
  return z.pipe(
    z.transform((value: unknown): unknown => value ?? empty),
    schema,
  );
}

export const text = orElse(
  '',
  z.pipe(
    z.custom<string | number | boolean>((value) => typeof value !== 'object', 'must be a string'),
    z.transform(String),
  ),
);

/** Undefined unless the field is a boolean. */
export const flag = z.transform((value: unknown) => (typeof value === 'boolean' ? value : undefined));

/** A map that is passed on as it is. */
export const mapField = orElse({}, z.custom<JsonObject>(isObject, 'must be a map'));

export function list<T extends z.ZodMiniType>(item: T) {
  return orElse([], z.array(item, 'must be a list'));
}

export const texts = z.pipe(
  list(text),
  z.transform((all) => all.filter(Boolean)),
);

export function fields<S extends z.core.$ZodShape>(shape: S) {
  return orElse({}, z.object(shape, 'must be a map'));
}

/** For a field whose presence has a meaning. */
export function ifSet<T extends z.ZodMiniType>(schema: T) {
  return z.pipe(
    z.transform((value: unknown): unknown => value ?? undefined),
    z.optional(schema),
  );
}

const results = new WeakMap<JsonObject, Map<z.ZodMiniType, unknown>>();

/** Parses an object only once, because both sides of a diff share the unchanged ones. */
function safeParseCached<T extends z.ZodMiniType>(
  schema: T,
  value: Json | undefined,
): z.util.SafeParseResult<z.output<T>> {
  if (!isObject(value)) return schema.safeParse(value);
  const known = results.getOrInsertComputed(value, () => new Map());
  return known.getOrInsertComputed(schema, () => schema.safeParse(value)) as z.util.SafeParseResult<
    z.output<T>
  >;
}

/** Parses a value, or throws a build error that names the invalid field. */
export function parseAs<T extends z.ZodMiniType>(
  schema: T,
  value: Json | undefined,
  prefix = '',
): z.output<T> {
  const result = safeParseCached(schema, value);
  if (result.success) return result.data;
  const [{ path, message } = { path: [], message: 'is invalid' }] = result.error.issues;
  throw buildFailed(`${[prefix, ...path].filter((step) => step !== '').join('.')} ${message}`);
}
