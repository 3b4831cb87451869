import { isObject } from '#core/object/canonical.ts';
import type { JsonObject } from '#core/object/object.ts';
import { objectItems, type Schema, schemaAt, textOf } from './schema.ts';

export interface ParsedCrd {
  readonly name: string;
  readonly group: string;
  readonly kind: string;
  readonly plural: string;
  readonly namespaced: boolean;
  /** The OpenAPI schemas, by API version. */
  readonly schemas: ReadonlyMap<string, Schema>;
  /** Versions with a status subresource. */
  readonly statusVersions: ReadonlySet<string>;
}

/** The only metadata fields that a CRD rule can read. */
const METADATA: Schema = {
  type: 'object',
  properties: { name: { type: 'string' }, generateName: { type: 'string' } },
};

function wholeObject(schema: Schema): Schema {
  const text = { type: 'string' };
  const properties = schemaAt(schema, 'properties') ?? {};
  return { ...schema, properties: { ...properties, apiVersion: text, kind: text, metadata: METADATA } };
}

/** Returns undefined unless the object is a usable CRD. */
export function parseCrd(object: JsonObject): ParsedCrd | undefined {
  const spec = schemaAt(object, 'spec') ?? {};
  const names = schemaAt(spec, 'names') ?? {};
  const [group, kind, plural] = [textOf(spec['group']), textOf(names['kind']), textOf(names['plural'])];
  if (group === undefined || kind === undefined || plural === undefined) return undefined;
  const schemas = new Map<string, Schema>();
  const statusVersions = new Set<string>();
  for (const version of objectItems(spec['versions'])) {
    const name = textOf(version['name']);
    const schema = schemaAt(version, 'schema')?.['openAPIV3Schema'];
    if (name === undefined || !isObject(schema)) continue;
    schemas.set(name, wholeObject(schema));
    if (schemaAt(version, 'subresources')?.['status'] !== undefined) statusVersions.add(name);
  }
  const namespaced = spec['scope'] !== 'Cluster';
  return { name: `${plural}.${group}`, group, kind, plural, namespaced, schemas, statusVersions };
}
