import type { checkSchema } from '#api/openapi/check-schema.ts';
import { TEMPLATE_FIELDS } from '#backups/resources.ts';
import type { Finding } from '#core/kind/kind.ts';
import type { FieldPath, Json, KubeObject } from '#core/object/object.ts';
import { valueAt } from '#core/object/value-at.ts';

/** The OpenAPI types that each kind contains, with their paths. */
const TYPED_PARTS = new Map<string, readonly (readonly [type: string, ...path: string[]])[]>([
  ['CronJob', [['CronJob']]],
  ['Job', [['Job']]],
  [
    'JobBackupStrategy',
    Object.values(TEMPLATE_FIELDS).map((field) => ['PodTemplateSpec', 'spec', field] as const),
  ],
]);

/** Returns the schema's findings for an object of a supported kind, without those that `found` already covers. */
export type SchemaCheck = (object: KubeObject, found: readonly Finding[]) => readonly Finding[];

function startsWith(path: FieldPath, prefix: FieldPath): boolean {
  return prefix.every((key, index) => path[index] === key);
}

/** Flux's `${VARIABLE}` and a strategy's `{{ expression }}` are replaced before the server sees the value. */
function isPlaceholder(value: Json | undefined): boolean {
  return typeof value === 'string' && /^\S*(?:\$\{|\{[{%]|ENC\[)/.test(value);
}

function schemaFindings(
  check: typeof checkSchema,
  object: KubeObject,
  found: readonly Finding[],
): readonly Finding[] {
  // SOPS removes its own key when it decrypts a manifest.
  const manifest = Object.fromEntries(Object.entries(object).filter(([key]) => key !== 'sops')) as Json;
  const isCovered = (path: FieldPath): boolean =>
    found.some((one) => one.severity === 'error' && startsWith(one.path, path));
  return (
    (TYPED_PARTS.get(object.kind) ?? [])
      .flatMap(([type, ...path]) => check(manifest, path, type))
      // A strategy's `$json` stands for a value of any type.
      .filter(({ path }) => [path, path.slice(0, -1)].every((one) => !valueAt(manifest, [...one, '$json'])))
      .filter(
        ({ code, path }) =>
          code === 'UnknownField' || !(isCovered(path) || isPlaceholder(valueAt(manifest, path))),
      )
  );
}

/** Loads the schema only if one of the objects needs it. */
export async function loadSchemaCheck(objects: readonly KubeObject[]): Promise<SchemaCheck> {
  if (!objects.some(({ kind }) => TYPED_PARTS.has(kind))) return () => [];
  const { checkSchema: check } = await import('#api/openapi/check-schema.ts');
  return (object, found) => schemaFindings(check, object, found);
}
