import * as z from 'zod/mini';
import { isObject } from '#core/object/canonical.ts';
import type { Json, JsonObject } from '#core/object/object.ts';
import { apiVersionOf, type ResourceType } from '#core/object/resource.ts';
import { CRON_JOB } from '#schedules/cron-job/resources.ts';
import { CronJobSpec } from '#schedules/cron-job/schema.ts';
import { objectSchema } from './crd/definition.ts';
import { CUSTOM_RESOURCES } from './crd/files.ts';
import type { Generated } from './generated.ts';

const DRAFT = 'http://json-schema.org/draft-07/schema#';
/** OpenAPI integer formats, which add nothing to the minimum and maximum. */
const NUMBER_FORMATS: readonly Json[] = ['int32', 'int64'];

/** Allows server-set metadata too, because examples and `kubectl get -o yaml` include it. */
const METADATA: JsonObject = {
  description: 'Name, namespace, labels and annotations of the object.',
  type: 'object',
  required: ['name'],
  properties: {
    name: { type: 'string', minLength: 1, maxLength: 253 },
    namespace: { type: 'string', minLength: 1, maxLength: 63 },
    labels: { type: 'object', additionalProperties: { type: 'string' } },
    annotations: { type: 'object', additionalProperties: { type: 'string' } },
  },
};

function isOpen(schema: JsonObject): boolean {
  return schema['x-kubernetes-preserve-unknown-fields'] === true || !isObject(schema.properties);
}

function typeOf({ type, nullable }: JsonObject): JsonObject {
  if (type === undefined) return {};
  return { type: nullable === true ? [type, 'null'] : type };
}

function each(record: Json | undefined): JsonObject | undefined {
  if (!isObject(record)) return undefined;
  return Object.fromEntries(Object.entries(record).map(([name, one]) => [name, editorSchema(one)]));
}

/** A field with properties but no type is a string or an object. JSON Schema can state that directly. */
function textOrObject({
  description = '',
  maxLength,
  required = [],
  properties = {},
}: JsonObject): JsonObject {
  const text = { type: 'string', minLength: 1, ...(maxLength !== undefined && { maxLength }) };
  return { description, anyOf: [editorSchema({ type: 'object', required, properties }), text] };
}

/** Converts a CRD schema to plain JSON Schema, in which unknown fields are errors instead of being pruned. */
function editorSchema(schema: Json): Json {
  if (!isObject(schema)) return schema;
  if (schema['type'] === undefined && isObject(schema.properties)) return textOrObject(schema);
  const kept = Object.entries(schema).filter(
    ([keyword, value]) =>
      !keyword.startsWith('x-kubernetes-') &&
      !['type', 'nullable', 'properties', 'items'].includes(keyword) &&
      !(keyword === 'format' && NUMBER_FORMATS.includes(value)) &&
      // A nullable enum is rewritten below to include null.
      !(keyword === 'enum' && schema['nullable'] === true),
  );
  const words = schema['enum'];
  const nullableWords = schema['nullable'] === true && Array.isArray(words) ? { enum: [...words, null] } : {};
  const properties = each(schema.properties);
  return {
    ...typeOf(schema),
    ...Object.fromEntries(kept),
    ...nullableWords,
    ...(properties === undefined ? {} : { properties }),
    ...(schema['items'] === undefined ? {} : { items: editorSchema(schema['items']) }),
    ...(schema['type'] === 'object' && !isOpen(schema) && schema['additionalProperties'] === undefined
      ? { additionalProperties: false }
      : {}),
  };
}

/** Restricts a schema to one apiVersion and kind. */
function ofType(resource: ResourceType, body: JsonObject): JsonObject {
  const { properties, required } = body;
  return {
    $schema: DRAFT,
    title: resource.kind,
    ...body,
    required: ['apiVersion', 'kind', 'metadata', ...(Array.isArray(required) ? required : [])],
    properties: {
      ...(isObject(properties) ? properties : {}),
      apiVersion: { const: apiVersionOf(resource) },
      kind: { const: resource.kind },
      metadata: METADATA,
    },
  };
}

/** The CronJob's scheduling fields. Kubernetes publishes its own schema for the rest. */
function cronJob(): JsonObject {
  const json = JSON.parse(JSON.stringify(z.toJSONSchema(CronJobSpec, { target: 'draft-7', io: 'input' })));
  const { type, properties, required } = json;
  return {
    description: 'Creates a Job for each slot of a cron schedule.',
    type: 'object',
    required: ['spec'],
    properties: {
      spec: {
        type,
        required: [...required, 'jobTemplate'],
        properties: { ...properties, jobTemplate: { type: 'object', required: ['spec'] } },
        additionalProperties: false,
      },
      status: { type: 'object' },
    },
    additionalProperties: false,
  };
}

interface Described {
  readonly resource: ResourceType;
  readonly body: () => JsonObject;
}

const DESCRIBED: readonly Described[] = [
  ...CUSTOM_RESOURCES.map((one) => ({
    resource: one.resource,
    body: () => editorSchema(objectSchema(one)) as JsonObject,
  })),
  { resource: CRON_JOB, body: cronJob },
];

/** The group, kind and version layout in which tools look up the schemas of custom resources. */
function pathOf({ group, kind, version }: ResourceType): string {
  return `${group}/${kind.toLowerCase()}_${version}.json`;
}

function everyType(): JsonObject {
  const cases = DESCRIBED.map(({ resource }) => ({
    if: {
      required: ['apiVersion', 'kind'],
      properties: { apiVersion: { const: apiVersionOf(resource) }, kind: { const: resource.kind } },
    },
    // biome-ignore lint/suspicious/noThenProperty: the keyword of JSON Schema.
    then: { $ref: pathOf(resource) },
  }));
  return {
    $schema: DRAFT,
    title: 'Schedules and the objects that they reference',
    description: 'Validates the supported kinds. Other objects, such as Jobs, are accepted unchecked.',
    type: 'object',
    allOf: cases,
  };
}

function file(path: string, make: () => JsonObject): Generated {
  return { path: `examples/schemas/${path}`, make: async () => `${JSON.stringify(make(), undefined, 2)}\n` };
}

/** Editor schemas for manifests: one file per type, and `all.json`, which selects among them. */
export const EDITOR_SCHEMAS: readonly Generated[] = [
  file('all.json', everyType),
  ...DESCRIBED.map(({ resource, body }) => file(pathOf(resource), () => ofType(resource, body()))),
];
