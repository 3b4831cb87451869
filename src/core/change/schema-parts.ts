import * as z from 'zod/mini';
import { type DiagnosticCode, SEVERITIES } from '#core/model/diagnostic.ts';
import { VERDICT_CODES } from '#core/model/verdict.ts';
import type { Json } from '#core/object/object.ts';

/** Makes a type read-only at every depth. An optional field is omitted, and never undefined. */
type Frozen<T> = Json extends T
  ? T
  : T extends readonly (infer Item)[]
    ? readonly Frozen<Item>[]
    : { readonly [Key in keyof T]: Frozen<Exclude<T[Key], undefined>> };

/** The type of the documents that a function's schema describes. */
export type DocumentOf<Make extends () => z.ZodMiniType> = Frozen<z.infer<ReturnType<Make>>>;

/** Later releases add codes, so the JSON schema does not list them. Only the type does. */
export function openEnum<Code extends string>(schema = z.string()): z.ZodMiniType<Code> {
  return schema as z.ZodMiniType as z.ZodMiniType<Code>;
}

export function json(): z.ZodMiniType<Json> {
  return z.json();
}

/** Converts a schema to the JSON Schema that is published under this name. */
export function published(schema: z.ZodMiniType, name: string): object {
  const { $schema, ...rest } = z.toJSONSchema(schema, { target: 'draft-2020-12' });
  const $id = `https://minutehand.dev/schemas/${name.replace(' ', '-')}-v1.json`;
  return { $schema, $id, title: `Minutehand ${name}, format 1`, ...rest };
}

export function described<T extends z.ZodMiniType>(schema: T, description: string): T {
  return schema.check(z.describe(description));
}

export function time() {
  return z.string().check(z.regex(/^\d{4}-\d{2}-\d{2}T\d{2}:\d{2}:\d{2}Z$/));
}

export function count() {
  return z.int().check(z.minimum(0));
}

export function objectRef() {
  return { apiVersion: z.string(), kind: z.string(), namespace: z.optional(z.string()), name: z.string() };
}

function verdictShape() {
  return {
    code: z.enum(VERDICT_CODES),
    reason: z.optional(z.string()),
    slot: z.optional(time()),
    lateSeconds: z.optional(z.int()),
    superseded: z.optional(z.strictObject({ count: count(), oldest: time() })),
    expired: z.optional(z.strictObject({ count: count(), oldest: time() })),
    next: z.nullable(time()),
    /** The end of the range that contains the next slot. */
    nextUntil: z.optional(time()),
    runs: z.optional(z.array(z.string())),
    actor: z.optional(z.string()),
    detail: z.optional(z.string()),
  };
}

/** `foreseen` is the forecast verdict of the controller that manages the schedule. */
export function verdict() {
  return z.strictObject({ ...verdictShape(), foreseen: z.optional(z.strictObject(verdictShape())) });
}

export function fieldDiff() {
  return z.strictObject({ path: z.string(), before: z.optional(json()), after: z.optional(json()) });
}

export function place() {
  return z.strictObject({
    file: z.string(),
    line: z.int(),
    column: z.int(),
    document: z.optional(z.int()),
  });
}

export function objectKey() {
  return z.strictObject({
    group: z.string(),
    kind: z.string(),
    namespace: z.optional(z.string()),
    name: z.string(),
  });
}

export function diagnosticShape() {
  return {
    code: openEnum<DiagnosticCode>(z.string().check(z.regex(/^[A-Z][A-Za-z]+$/))),
    severity: z.enum(SEVERITIES),
    what: z.string(),
    why: z.optional(z.string()),
    fix: z.optional(z.string()),
    object: z.optional(objectKey()),
    path: z.optional(z.array(z.union([z.string(), z.int()]))),
    place: z.optional(place()),
  };
}

export function diagnostic() {
  return z.strictObject(diagnosticShape());
}

export type KeyDocument = DocumentOf<typeof objectKey>;
export type DiagnosticDocument = DocumentOf<typeof diagnostic>;
export type VerdictDocument = DocumentOf<typeof verdict>;
/** `namespace` is omitted for cluster-scoped kinds. */
export type ObjectDocument = DocumentOf<() => z.ZodMiniObject<ReturnType<typeof objectRef>, z.core.$strict>>;
