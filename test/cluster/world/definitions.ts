import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parseAllDocuments } from 'yaml';
import type { Endpoint } from '#test/cluster/support/request.ts';
import { request } from '#test/cluster/support/request.ts';
import { until } from '#test/cluster/support/until.ts';
import { MERGE, mustRequest } from './api.ts';

const ROOT = join(import.meta.dirname, '..', '..', '..');
/** The bundled CRDs, for clusters without the operators' own. */
export const BUNDLED_CRD_DIRECTORY = join(ROOT, 'policies', 'crd');
const DEFINITIONS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';

interface Schema {
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly items?: Schema;
  readonly [field: string]: unknown;
}

export interface Definition {
  readonly kind: string;
  readonly metadata: { readonly name: string };
  readonly spec: {
    readonly group: string;
    readonly names: { readonly plural: string };
    readonly versions: readonly {
      readonly name: string;
      readonly schema: { readonly openAPIV3Schema: Schema };
    }[];
  };
}

/** Many files of a worker install the same CRDs. */
const parsed = new Map<string, readonly Definition[]>();

function definitionsIn(text: string): readonly Definition[] {
  return parseAllDocuments(text)
    .map((document) => document.toJS() as Definition)
    .filter(({ kind }) => kind === 'CustomResourceDefinition');
}

export async function readDefinitions(folder: string): Promise<readonly Definition[]> {
  const files = (await readdir(folder)).filter((name) => name.endsWith('.yaml')).sort();
  const texts = await Promise.all(files.map((name) => readFile(join(folder, name), 'utf8')));
  return structuredClone(texts.flatMap((text) => parsed.getOrInsertComputed(text, definitionsIn)));
}

/** Creates the CRDs and waits until each is served. */
export async function install(server: Endpoint, definitions: readonly Definition[]): Promise<void> {
  for (const definition of definitions) await mustRequest(server, 'POST', DEFINITIONS, definition);
  for (const { spec } of definitions) {
    for (const { name } of spec.versions) {
      const path = `/apis/${spec.group}/${name}/${spec.names.plural}`;
      await until(`${path} is served`, async () => {
        const { status } = await request(server, 'GET', path);
        return status === 200 ? true : undefined;
      });
    }
  }
}

function without(schema: Schema, path: readonly string[]): Schema {
  const { items, properties = {} } = schema;
  if (items !== undefined) return { ...schema, items: without(items, path) };
  const [head = '', ...rest] = path;
  const { [head]: child, ...others } = properties;
  if (child === undefined) throw new Error(`the definition has no ${path.join('.')}`);
  return {
    ...schema,
    properties: rest.length === 0 ? others : { ...properties, [head]: without(child, rest) },
  };
}

/** Removes these status fields from a CRD. */
export function withoutStatusFields(definition: Definition, paths: readonly string[]): Definition {
  const versions = definition.spec.versions.map((version) => {
    const { openAPIV3Schema } = version.schema;
    const left = paths.reduce(
      (schema, path) => without(schema, ['status', ...path.split('.')]),
      openAPIV3Schema,
    );
    return { ...version, schema: { openAPIV3Schema: left } };
  });
  return { ...definition, spec: { ...definition.spec, versions } };
}

/** Makes `conditions` an atomic list with a single owner, instead of a map list. */
export function withPlainConditions(definition: Definition): Definition {
  const versions = definition.spec.versions.map((version) => {
    const { openAPIV3Schema: schema } = version.schema;
    const status = schema.properties?.['status'];
    const conditions = status?.properties?.['conditions'];
    if (conditions === undefined) throw new Error('the definition has no status.conditions');
    const { 'x-kubernetes-list-type': _type, 'x-kubernetes-list-map-keys': _keys, ...plain } = conditions;
    const left = { ...status, properties: { ...status?.properties, conditions: plain } };
    return {
      ...version,
      schema: { openAPIV3Schema: { ...schema, properties: { ...schema.properties, status: left } } },
    };
  });
  return { ...definition, spec: { ...definition.spec, versions } };
}

/** Replaces the schema of one field of the spec. */
export function withSpecField(definition: Definition, name: string, field: Schema): Definition {
  const versions = definition.spec.versions.map((version) => {
    const { openAPIV3Schema: schema } = version.schema;
    const before = schema.properties?.['spec'];
    const spec = { ...before, properties: { ...before?.properties, [name]: field } };
    return {
      ...version,
      schema: { openAPIV3Schema: { ...schema, properties: { ...schema.properties, spec } } },
    };
  });
  return { ...definition, spec: { ...definition.spec, versions } };
}

/** Replaces an installed CRD. The server may use the old schema for a moment longer. */
export async function replaceDefinition(server: Endpoint, { metadata, spec }: Definition): Promise<void> {
  const patch = { spec: { versions: spec.versions } };
  await mustRequest(server, 'PATCH', `${DEFINITIONS}/${metadata.name}`, patch, MERGE);
}
