import type { Finding } from '#core/kind/kind.ts';
import { leavesOf, UNCERTAIN_TEXT } from '#core/model/unresolved.ts';
import type { FieldPath, JsonObject } from '#core/object/object.ts';
import { versionOf } from '#core/object/resource.ts';
import { valueAt } from '#core/object/value-at.ts';
import { invalidField, pathText } from '#kubernetes/api/issue.ts';
import { parseCrd } from './crd.ts';
import { findSchemaViolation, pruneAndApplyDefaults } from './structural.ts';

/** Checks the fields of a custom resource against the schema of its CRD. It reports the first fault of each sort. */
export function checkCustomResource(object: JsonObject, definition: JsonObject): readonly Finding[] {
  const schema = parseCrd(definition)?.schemas.get(versionOf(String(object['apiVersion'])));
  if (schema === undefined) return [];
  const stored = pruneAndApplyDefaults(object, schema);
  const isDropped = (path: FieldPath): boolean => valueAt(stored, path) === undefined;
  const leaf = leavesOf(object).find(
    ({ path, value }) => value !== null && path[0] !== 'status' && isDropped(path),
  );
  const unknown = leaf?.path.slice(
    0,
    leaf.path.findIndex((_, index) => isDropped(leaf.path.slice(0, index + 1))) + 1,
  );
  const invalid = findSchemaViolation(stored, schema);
  const finding = (code: Finding['code'], path: FieldPath | undefined, fault: string): Finding[] =>
    path
      ? [{ ...invalidField(path, `${pathText(path)} ${fault}`, 'correct it, or update the CRD'), code }]
      : [];
  const isUnknownValue = invalid && UNCERTAIN_TEXT.test(String(valueAt(stored, invalid)));
  return [
    ...finding('UnknownField', unknown, 'is not a field of its CRD'),
    ...finding('InvalidField', isUnknownValue ? undefined : invalid, 'is missing or does not match its CRD'),
  ];
}
