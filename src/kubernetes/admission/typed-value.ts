import { Duration } from '@marcbachmann/cel-js/evaluator';
import { isObject } from '#core/object/canonical.ts';
import type { Json, JsonObject } from '#core/object/object.ts';
import { asListType } from './cel/equality.ts';
import { propertySchema, type Schema, schemaAt, stringItems } from './schema.ts';

const KEYWORDS: ReadonlySet<string> = new Set([
  ...['true', 'false', 'null', 'in', 'as', 'break', 'const', 'continue', 'else', 'for', 'function', 'if'],
  ...['import', 'let', 'loop', 'package', 'namespace', 'return', 'var', 'void', 'while'],
]);

const SIGNS: Readonly<Record<string, string>> = {
  __: '__underscores__',
  '.': '__dot__',
  '-': '__dash__',
  '/': '__slash__',
};

/** Escapes a property name for CEL. Returns undefined if CEL cannot address it. */
function escapeCelFieldName(name: string): string | undefined {
  if (KEYWORDS.has(name)) return `__${name}__`;
  if (!/^[A-Za-z_./-][A-Za-z0-9_./-]*$/.test(name)) return undefined;
  return name.replace(/__|[./-]/g, (sign) => SIGNS[sign] ?? sign);
}

/** Prefix for map entries that count in comparisons but that expressions cannot read. */
const HIDDEN = '\0';

/** Converts JSON without a schema. Whole numbers become integers, as on the API server. */
export function plainValue(value: Json | undefined): unknown {
  if (typeof value === 'number') return Number.isSafeInteger(value) ? BigInt(value) : value;
  if (Array.isArray(value)) return value.map(plainValue);
  if (!isObject(value)) return value ?? null;
  return new Map(Object.entries(value).map(([name, member]) => [name, plainValue(member)]));
}

/** Null fields count as absent. Fields outside the schema are hidden from expressions. */
function fieldsOf(value: JsonObject, schema: Schema): ReadonlyMap<string, unknown> {
  const fields = new Map<string, unknown>();
  for (const [name, member] of Object.entries(value)) {
    const property = propertySchema(schema, name);
    const escaped = escapeCelFieldName(name);
    if (member === null || property === undefined || escaped === undefined)
      fields.set(HIDDEN + name, plainValue(member));
    else fields.set(escaped, typedValue(member, property));
  }
  return fields;
}

function entriesOf(value: JsonObject, schema: Schema): ReadonlyMap<string, unknown> {
  const values = schemaAt(schema, 'additionalProperties');
  return new Map(
    Object.entries(value).map(([key, member]) =>
      values === undefined ? [HIDDEN + key, plainValue(member)] : [key, typedValue(member, values)],
    ),
  );
}

function listOf(value: readonly Json[], schema: Schema): readonly unknown[] {
  const items = schemaAt(schema, 'items') ?? {};
  const list = value.map((item) => typedValue(item, items));
  const type = schema['x-kubernetes-list-type'];
  if (type === 'set') return asListType(list, { is: 'set' });
  if (type !== 'map') return list;
  const keys = stringItems(schema['x-kubernetes-list-map-keys']).map((key) => escapeCelFieldName(key) ?? key);
  return asListType(list, { is: 'map', keys });
}

const NANOSECONDS: Readonly<Record<string, number>> = {
  ns: 1,
  us: 1e3,
  µs: 1e3,
  ms: 1e6,
  s: 1e9,
  m: 60e9,
  h: 3600e9,
};

function durationOf(text: string): Duration | undefined {
  if (!/^[-+]?(?:\d{1,9}(?:\.\d{1,9})?(?:ns|us|µs|ms|s|m|h))+$/.test(text)) return undefined;
  let total = 0;
  for (const [, amount, unit = ''] of text.matchAll(/([\d.]+)([a-zµ]+)/g))
    total += Number(amount) * (NANOSECONDS[unit] ?? 0);
  const nanoseconds = Math.round(text.startsWith('-') ? -total : total);
  return new Duration(Math.trunc(nanoseconds / 1e9), nanoseconds % 1e9);
}

function bytesOf(text: string): Uint8Array | undefined {
  try {
    return Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0));
  } catch {
    return undefined;
  }
}

/** Converts a string according to its `format`. Schema validation reports malformed strings. */
function textValue(text: string, format: Json | undefined): unknown {
  switch (format) {
    case 'date':
    case 'date-time': {
      const date = new Date(text);
      return Number.isNaN(date.getTime()) ? text : date;
    }
    case 'duration':
      return durationOf(text) ?? text;
    case 'byte':
      return bytesOf(text) ?? text;
    default:
      return text;
  }
}

/** Converts JSON to the CEL type that its schema gives it. */
export function typedValue(value: Json, schema: Schema): unknown {
  if (typeof value === 'string') return textValue(value, schema['format']);
  if (typeof value === 'number') return schema['type'] === 'number' ? value : plainValue(value);
  if (Array.isArray(value)) return listOf(value, schema);
  if (!isObject(value)) return value;
  return isObject(schema['properties']) ? fieldsOf(value, schema) : entriesOf(value, schema);
}
