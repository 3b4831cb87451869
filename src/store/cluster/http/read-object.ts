import { isObject } from '#core/object/canonical.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { apiVersionOf, type ResourceType } from '#core/object/resource.ts';

export const NOT_AN_OBJECT = 'the response is not a Kubernetes object';

function hasTexts(metadata: JsonObject, isStored: boolean): boolean {
  const { name, uid, resourceVersion, namespace } = metadata;
  const needed = isStored ? [name, uid, resourceVersion] : [name, uid];
  return (
    needed.every((text) => typeof text === 'string' && text !== '') &&
    (namespace === undefined || typeof namespace === 'string')
  );
}

/** The server's manager name for fields written before field tracking began. */
const UNRECORDED = [{ manager: 'before-first-apply', operation: 'Update' }];

/**
 * If managedFields were cleared, the next apply assigns all fields to `before-first-apply` and conflicts.
 * Adding that entry prevents the status from looking unowned.
 */
function withRecord(object: KubeObject): KubeObject {
  const { metadata, status } = object;
  const isRecorded = metadata.managedFields !== undefined && metadata.managedFields.length > 0;
  if (isRecorded || !isObject(status) || Object.keys(status).length === 0) return object;
  return { ...object, metadata: { ...metadata, managedFields: UNRECORDED } };
}

/**
 * Parses an object in a response. List items of built-in kinds lack kind and apiVersion.
 * @param isStored false for a dry-run create, which has no resourceVersion
 * @returns undefined for a malformed object
 */
export function readObject(value: unknown, type: ResourceType, isStored = true): KubeObject | undefined {
  if (!isObject(value)) return undefined;
  const { metadata } = value;
  if (!isObject(metadata) || !hasTexts(metadata, isStored)) return undefined;
  // The API server has already validated the metadata types.
  const object = value as unknown as KubeObject;
  if (object.kind === type.kind && object.apiVersion === apiVersionOf(type)) return withRecord(object);
  return withRecord({ ...object, apiVersion: apiVersionOf(type), kind: type.kind });
}
