/**
 * Explains the common mistakes in the chart's values, after Helm has rejected them: an unknown key, a wrong type, an
 * unknown choice and a wrong form. Helm names neither their lines nor a fix, so this follows the chart's JSON Schema.
 */

import { isDurationPattern } from '#app/session/config/config-schema.ts';
import type { Ports } from '#app/session/ports.ts';
import { isObject } from '#core/object/canonical.ts';
import type { FieldPath, Json, JsonObject } from '#core/object/object.ts';
import { itemsAt, memberAt, objectAt, textAt } from '#core/object/value-at.ts';
import { nearestName } from '#core/text/nearest-name.ts';
import { unitAdvice } from '#core/time/duration.ts';
import { parseDocuments } from '#source/parse-data.ts';
import { BUILT_CHART } from '#source/program-archive.ts';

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

function missingUnit(value: Json, schema: Json, path: FieldPath): Mistake | undefined {
  const fix = isDurationPattern(textAt(schema, 'pattern')) ? unitAdvice(value) : undefined;
  return fix === undefined ? undefined : { path, what: `${nameOf(path)} has no unit`, fix };
}

function wrongForm(value: Json, schema: Json, path: FieldPath): Mistake | undefined {
  // A value that may also be empty has its form in the first alternative.
  const form = textAt(schema, 'pattern') === undefined ? objectAt(schema, 'anyOf', 0) : schema;
  const pattern = textAt(form, 'pattern');
  if (typeof value !== 'string' || pattern === undefined || value === '' || new RegExp(pattern).test(value))
    return undefined;
  const examples = itemsAt(form, 'examples').join(', ');
  const fix = examples ? `use a value such as ${examples}` : 'see the reference of the configuration';
  return {
    path,
    what: `${nameOf(path)} ${isDurationPattern(pattern) ? 'is not a duration' : 'has the wrong form'}`,
    fix,
  };
}

function unknownKey(key: string, known: JsonObject, path: FieldPath): Mistake {
  const nearest = nearestName(key, Object.keys(known));
  const fix = nearest ? `did you mean "${nearest}"?` : "remove it; the chart's README lists all values";
  return { path, what: `the chart has no value ${nameOf(path)}`, fix };
}

/** As in JSON Schema: the member's schema, or true if anything is allowed, or false if the key is not. */
function ruleOf(schema: Json, key: string | number): Json {
  if (typeof key === 'number') return objectAt(schema, 'items');
  return memberAt(objectAt(schema, 'properties'), key) ?? memberAt(schema, 'additionalProperties') ?? true;
}

function mistakesOfMembers(value: JsonObject, schema: Json, path: FieldPath): readonly Mistake[] {
  const known = objectAt(schema, 'properties');
  return Object.entries(value).flatMap(([key, member]) => {
    const rule = ruleOf(schema, key);
    return rule === false ? unknownKey(key, known, [...path, key]) : mistakesIn(member, rule, [...path, key]);
  });
}

const CHECKS = [missingUnit, wrongType, unknownChoice, wrongForm];

function mistakesIn(value: Json, schema: Json, path: FieldPath): readonly Mistake[] {
  // In Helm, null removes a default.
  if (value === null) return [];
  const own = CHECKS.values()
    .map((check) => check(value, schema, path))
    .find(Boolean);
  if (own !== undefined) return [own];
  if (isObject(value)) return mistakesOfMembers(value, schema, path);
  if (!Array.isArray(value)) return [];
  return value.flatMap((item, index) => mistakesIn(item, ruleOf(schema, index), [...path, index]));
}

export async function readValuesSchema(ports: Pick<Ports, 'readText'>): Promise<Json> {
  return JSON.parse(await ports.readText(`${BUILT_CHART}/values.schema.json`));
}

/** Helm's line for a value that fails a pattern, and for a number in place of a string. */
const WRONG_FORM = /at '\/([^']*)': (?:'(.*)' does not match pattern .*|got number, want string)$/gm;

/** Replaces the regular expressions in Helm's error with the form that each value needs. */
export function withCauses(problem: string, schema: Json): string {
  return problem.replace(WRONG_FORM, (line, pointer: string, text: string | undefined) => {
    const path = pointer.split('/').map((key) => (/^\d+$/.test(key) ? Number(key) : key));
    const rule = path.reduce(ruleOf, schema);
    // Helm does not repeat a number.
    if (text === undefined)
      return isDurationPattern(textAt(rule, 'pattern'))
        ? `${nameOf(path)} has no unit; add s, m, h or d`
        : line;
    const mistake = missingUnit(text, rule, path) ?? wrongForm(text, rule, path);
    return mistake ? `${mistake.what}; ${mistake.fix}` : line;
  });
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
