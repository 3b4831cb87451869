import { isObject } from '#core/object/canonical.ts';
import type { FieldPath, Json, JsonObject, KubeObject, Metadata } from '#core/object/object.ts';
import { placeholderIn } from '#core/object/placeholder.ts';
import { textAt } from '#core/object/value-at.ts';
import type { Fault } from '#source/text/problem.ts';
import { asNonEmptyString } from './object-key.ts';

/** An error that makes an object unusable, with its path. */
interface ObjectProblem extends Fault {
  readonly path: FieldPath;
}

/** A value of the wrong type, by its path below `metadata`. */
type TypeMismatch = Pick<ObjectProblem, 'path' | 'what'> & { readonly needsString?: boolean };

type Check = (value: Json | undefined, path: FieldPath) => readonly TypeMismatch[];

function shown(value: Json | undefined): string {
  if (value === undefined) return 'missing';
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'a list';
  if (typeof value === 'object') return 'a mapping';
  return typeof value === 'string'
    ? `the string ${JSON.stringify(value.slice(0, 60))}`
    : `the ${typeof value} ${value}`;
}

function mismatch(value: Json | undefined, path: FieldPath, wanted: string): readonly TypeMismatch[] {
  return [{ path, what: `metadata.${path.join('.')} is ${shown(value)}, not ${wanted}` }];
}

function typed(accepts: (value: unknown) => boolean, wanted: string): Check {
  return (value, path) => (accepts(value) ? [] : mismatch(value, path, wanted));
}

function optional(check: Check): Check {
  return (value, path) => (value === undefined ? [] : check(value, path));
}

const text: Check = (value, path) =>
  typeof value === 'string'
    ? []
    : mismatch(value, path, 'a string').map((one) => ({ ...one, needsString: true }));
const flag = typed((value) => typeof value === 'boolean', 'true or false');

const texts: Check = (value, path) =>
  isObject(value)
    ? Object.entries(value).flatMap(([key, entry]) => text(entry, [...path, key]))
    : mismatch(value, path, 'a mapping of strings');

function listOf(check: Check): Check {
  return (value, path) =>
    Array.isArray(value)
      ? value.flatMap((item: Json, index) => check(item, [...path, index]))
      : mismatch(value, path, 'a list');
}

function fields(checks: Readonly<Record<string, Check>>): Check {
  return (value, path) =>
    isObject(value)
      ? Object.entries(checks).flatMap(([key, check]) => check(value[key], [...path, key]))
      : mismatch(value, path, 'a mapping');
}

/** Type checks for the ObjectMeta fields that `Metadata` declares. */
const CHECKS: Readonly<Record<string, Check>> = {
  name: text,
  generateName: text,
  namespace: text,
  uid: text,
  resourceVersion: text,
  generation: typed(Number.isSafeInteger, 'a whole number'),
  creationTimestamp: text,
  deletionTimestamp: text,
  labels: texts,
  annotations: texts,
  finalizers: listOf(text),
  ownerReferences: listOf(
    fields({
      apiVersion: text,
      kind: text,
      name: text,
      uid: text,
      controller: optional(flag),
      blockOwnerDeletion: optional(flag),
    }),
  ),
  managedFields: listOf(
    fields({
      manager: optional(text),
      operation: optional(text),
      subresource: optional(text),
      time: optional(text),
      fieldsV1: optional(fields({})),
    }),
  ),
};

function withoutNulls(value: Json): Json {
  return isObject(value)
    ? Object.fromEntries(Object.entries(value).filter(([, entry]) => entry !== null))
    : value;
}

function withoutNull([key, value]: readonly [string, Json]): readonly [string, Json] {
  if ((key === 'labels' || key === 'annotations') && isObject(value)) {
    return [key, Object.fromEntries(Object.entries(value).map(([name, entry]) => [name, entry ?? '']))];
  }
  const entries = key === 'ownerReferences' || key === 'managedFields';
  return entries && Array.isArray(value) ? [key, value.map(withoutNulls)] : [key, value];
}

/** For these server-assigned fields, an empty string means unset. */
const SERVER_ASSIGNED = new Set(['uid', 'resourceVersion']);

/** Like the API server, treats null as unset, or as an empty string in a string map. */
function dropNullMetadata(metadata: JsonObject): JsonObject {
  const present = Object.entries(metadata).filter(
    ([key, value]) => value !== null && !(value === '' && SERVER_ASSIGNED.has(key)),
  );
  return Object.fromEntries(present.map(withoutNull));
}

function metadataTypeMismatches(metadata: JsonObject): readonly TypeMismatch[] {
  return Object.entries(metadata).flatMap(([key, value]) =>
    Object.hasOwn(CHECKS, key) ? (CHECKS[key]?.(value, [key]) ?? []) : [],
  );
}

function isMetadata(metadata: JsonObject): metadata is JsonObject & Metadata {
  return typeof metadata['name'] === 'string' && metadataTypeMismatches(metadata).length === 0;
}

type ObjectReading = { readonly object: KubeObject } | { readonly faults: readonly ObjectProblem[] };

function invalidObject(code: Fault['code'], path: FieldPath, what: string, fix: string): ObjectReading {
  return { faults: [{ code, path, what, fix }] };
}

function missingType(value: JsonObject, field: 'apiVersion' | 'kind'): ObjectReading {
  const what = value[field] === undefined ? `the object has no ${field}` : `${field} is not a string`;
  const fix = 'set both, for example apiVersion: batch/v1 and kind: CronJob';
  return invalidObject('NotAnObject', [field], what, fix);
}

/** A placeholder in a name makes the object's identity unknown. */
function checkPlaceholders(value: JsonObject): ObjectReading | undefined {
  const paths = [['apiVersion'], ['kind'], ['metadata', 'name'], ['metadata', 'namespace']];
  for (const path of paths) {
    const found = textAt(value, ...path);
    const placeholder = found === undefined ? undefined : placeholderIn(found);
    if (placeholder === undefined) continue;
    const { what, why, fix } = placeholder;
    return {
      faults: [{ code: 'TemplateSyntax', path, what: `${path.join('.')} contains ${what}`, why, fix }],
    };
  }
  return undefined;
}

/** Validates a mapping's apiVersion, kind, name and metadata types. */
export function readObject(value: JsonObject): ObjectReading {
  const [apiVersion, kind] = [value['apiVersion'], value['kind']].map(asNonEmptyString);
  if (apiVersion === undefined) return missingType(value, 'apiVersion');
  if (kind === undefined) return missingType(value, 'kind');
  if (!/^(?:[^/]+\/)?[^/]+$/.test(apiVersion)) {
    const what = `apiVersion "${apiVersion}" is not GROUP/VERSION`;
    return invalidObject('NotAnObject', ['apiVersion'], what, 'use batch/v1, for example');
  }
  const templated = checkPlaceholders(value);
  if (templated !== undefined) return templated;
  if (!isObject(value['metadata'])) {
    const fix = 'add metadata with at least a name';
    return invalidObject('InvalidMetadata', ['metadata'], 'the object has no metadata', fix);
  }
  const metadata = dropNullMetadata(value['metadata']);
  if (metadata['name'] === undefined || metadata['name'] === '') {
    const what = asNonEmptyString(metadata['generateName'])
      ? 'the object has metadata.generateName and no name'
      : 'metadata.name is missing';
    const fix = 'set metadata.name, which identifies the object between ticks';
    return invalidObject('InvalidMetadata', ['metadata', 'name'], what, fix);
  }
  if (isMetadata(metadata)) return { object: { ...value, apiVersion, kind, metadata } };
  const faults = metadataTypeMismatches(metadata).map(
    ({ path, what, needsString }): ObjectProblem => ({
      code: 'InvalidMetadata',
      path: ['metadata', ...path],
      what,
      why: 'the API server rejects the object',
      fix: needsString ? 'put the value in quotes' : 'use a value of that type',
    }),
  );
  return { faults };
}
