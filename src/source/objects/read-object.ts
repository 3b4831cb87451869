import { isObject } from '#core/object/canonical.ts';
import type { FieldPath, JsonObject, KubeObject } from '#core/object/object.ts';
import { placeholderIn } from '#core/object/placeholder.ts';
import type { Fault } from '#source/text/problem.ts';
import { dropNullMetadata, isMetadata, metadataTypeMismatches } from './metadata.ts';
import { asNonEmptyString } from './object-key.ts';

/** An error that makes an object unusable, with its path. */
export interface ObjectProblem extends Fault {
  readonly path: FieldPath;
}

export type ObjectReading = { readonly object: KubeObject } | { readonly faults: readonly ObjectProblem[] };

function invalidObject(code: Fault['code'], path: FieldPath, what: string, fix: string): ObjectReading {
  return { faults: [{ code, path, what, fix }] };
}

function checkType(value: JsonObject): ObjectReading | undefined {
  for (const field of ['apiVersion', 'kind']) {
    if (asNonEmptyString(value[field]) !== undefined) continue;
    const what = value[field] === undefined ? `the object has no ${field}` : `${field} is not a string`;
    return invalidObject(
      'NotAnObject',
      [field],
      what,
      'set both, for example apiVersion: batch/v1 and kind: CronJob',
    );
  }
  const apiVersion = asNonEmptyString(value['apiVersion']) ?? '';
  if (/^(?:[^/]+\/)?[^/]+$/.test(apiVersion)) return undefined;
  return invalidObject(
    'NotAnObject',
    ['apiVersion'],
    `apiVersion "${apiVersion}" is not GROUP/VERSION`,
    'use batch/v1, for example',
  );
}

/** A placeholder in a name makes the object's identity unknown. */
function checkPlaceholders(value: JsonObject): ObjectReading | undefined {
  const paths = [['apiVersion'], ['kind'], ['metadata', 'name'], ['metadata', 'namespace']];
  for (const path of paths) {
    const [field = '', inner] = path;
    const outer = value[field];
    const found = inner === undefined ? outer : isObject(outer) ? outer[inner] : undefined;
    const placeholder = typeof found === 'string' ? placeholderIn(found) : undefined;
    if (placeholder === undefined) continue;
    const { what, why, fix } = placeholder;
    return {
      faults: [{ code: 'TemplateSyntax', path, what: `${path.join('.')} contains ${what}`, why, fix }],
    };
  }
  return undefined;
}

function checkName(metadata: JsonObject): ObjectReading | undefined {
  if (metadata['name'] !== undefined && metadata['name'] !== '') return undefined;
  const what =
    asNonEmptyString(metadata['generateName']) === undefined
      ? 'metadata.name is missing'
      : 'the object has metadata.generateName and no name';
  return invalidObject(
    'InvalidMetadata',
    ['metadata', 'name'],
    what,
    'set metadata.name, which identifies the object between ticks',
  );
}

/** Validates a mapping's apiVersion, kind, name and metadata types. */
export function readObject(value: JsonObject): ObjectReading {
  const early = checkType(value) ?? checkPlaceholders(value);
  if (early !== undefined) return early;
  const { apiVersion, kind } = value;
  if (typeof apiVersion !== 'string' || typeof kind !== 'string') return { faults: [] };
  if (!isObject(value['metadata'])) {
    return invalidObject(
      'InvalidMetadata',
      ['metadata'],
      'the object has no metadata',
      'add metadata with at least a name',
    );
  }
  const metadata = dropNullMetadata(value['metadata']);
  const unnamed = checkName(metadata);
  if (unnamed !== undefined) return unnamed;
  if (isMetadata(metadata)) return { object: { ...value, apiVersion, kind, metadata } };
  const faults = metadataTypeMismatches(metadata).map(
    ({ path, what }): ObjectProblem => ({
      code: 'InvalidMetadata',
      path: ['metadata', ...path],
      what,
      why: 'the API server rejects the object',
      fix: /not a string$/.test(what) ? 'put the value in quotes' : 'use a value of that type',
    }),
  );
  return { faults };
}
