/**
 * Locates the common mistakes in an export's values.yaml, after Helm has rejected it: an unknown key, a wrong type and
 * an unknown choice. Helm names neither their lines nor a fix, so this walks the values along the chart's JSON Schema.
 */

import { isObject } from '#core/object/canonical.ts';
import type { FieldPath, Json, JsonObject } from '#core/object/object.ts';
import { itemsAt, memberAt, objectAt } from '#core/object/value-at.ts';
import { nearestName } from '#core/text/nearest-name.ts';
import { parseDocuments } from '#source/parse-data.ts';

/** Its texts never quote a value, which may be a secret. */
interface Mistake {
  readonly path: FieldPath;
  readonly what: string;
  readonly fix: string;
}

const TYPE_NAMES: Readonly<Record<string, string>> = {
  array: 'a list',
  boolean: 'true or false',
  integer: 'a whole number',
  number: 'a number',
  object: 'a mapping',
  string: 'a string',
};

/** Writes a path such as `config.namespaces[0]`. */
function nameOf(path: FieldPath): string {
  const parts = path.map((key) => (typeof key === 'number' ? `[${key}]` : `.${key}`));
  return parts.join('').slice(1) || 'the file';
}

function hasType(value: Json, type: string): boolean {
  if (type === 'array') return Array.isArray(value);
  if (type === 'object') return isObject(value);
  return type === 'integer' ? Number.isInteger(value) : typeof value === type;
}

function wrongType(value: Json, schema: Json, path: FieldPath): Mistake | undefined {
  // A schema's `type` is one name, or a list of names.
  const types = [memberAt(schema, 'type') ?? []].flat().map(String);
  if (types.length === 0 || types.some((type) => hasType(value, type))) return undefined;
  const wanted = types.flatMap((type) => TYPE_NAMES[type] ?? []).join(' or ');
  const needsQuotes = types.includes('string') && typeof value !== 'object';
  const fix = needsQuotes ? 'put the value in quotes' : `write ${wanted}`;
  return { path, what: `${nameOf(path)} has the wrong type`, fix };
}

function unknownChoice(value: Json, schema: Json, path: FieldPath): Mistake | undefined {
  const choices = itemsAt(schema, 'enum');
  if (choices.length === 0 || choices.includes(value)) return undefined;
  const nearest = nearestName(String(value), choices.map(String));
  const all = choices.map((choice) => JSON.stringify(choice)).join(', ');
  const fix = nearest ? `did you mean "${nearest}"?` : `use one of ${all}`;
  return { path, what: `${nameOf(path)} has an unknown value`, fix };
}

function unknownKey(key: string, known: JsonObject, path: FieldPath): Mistake {
  const nearest = nearestName(key, Object.keys(known));
  const fix = nearest ? `did you mean "${nearest}"?` : "remove it; the chart's README lists all values";
  return { path, what: `the chart has no value ${nameOf(path)}`, fix };
}

function mistakesOfMembers(value: JsonObject, schema: Json, path: FieldPath): readonly Mistake[] {
  const known = objectAt(schema, 'properties');
  return Object.entries(value).flatMap(([key, member]) => {
    // As in JSON Schema, the rule is the member's schema, or true if anything is allowed, or false if the key is not.
    const rule = memberAt(known, key) ?? memberAt(schema, 'additionalProperties') ?? true;
    return rule === false ? unknownKey(key, known, [...path, key]) : mistakesIn(member, rule, [...path, key]);
  });
}

function mistakesIn(value: Json, schema: Json, path: FieldPath): readonly Mistake[] {
  // In Helm, null removes a default.
  if (value === null) return [];
  const own = wrongType(value, schema, path) ?? unknownChoice(value, schema, path);
  if (own !== undefined) return [own];
  if (isObject(value)) return mistakesOfMembers(value, schema, path);
  if (!Array.isArray(value)) return [];
  const itemSchema = objectAt(schema, 'items');
  return value.flatMap((item, index) => mistakesIn(item, itemSchema, [...path, index]));
}

/**
 * Returns one line of text for each mistake. They are not `Diagnostic`s, because those are printed with the file's own
 * line, which can have a secret URL.
 * @param schema the content of the chart's values.schema.json
 */
export function valueErrors(file: string, text: string, schema: Json): readonly string[] {
  // Helm reads scalars by kubectl's rules, in which "no" and "off" are false.
  const [document] = parseDocuments(file, text, 'kubectl');
  if (document?.value === undefined) return [];
  const mistakes = mistakesIn(document.value, schema, []);
  return mistakes.map(({ path, what, fix }) => `${file}:${document.placeOf(path).line}: ${what}; ${fix}`);
}
