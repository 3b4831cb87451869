/** Reads the names of the keys that a manifest gives a ConfigMap or a Secret. It never reads their values. */

import type { Manifest } from '#core/model/manifest.ts';
import { PLACEHOLDER_PREFIX } from '#core/model/unresolved.ts';
import { asObject, textAt } from '#core/object/value-at.ts';
import { fieldOf, itemsOf } from '#review/merge/inventory.ts';

/** Annotations and labels of objects to which a controller or a person adds keys in the cluster. */
const FILLED_LATER =
  /inject|generat|replicat|reflect|\/service-account\.name$|\/ssa$|^sealedsecrets\.bitnami\.com\/(?:patch|managed)$/;

function keysAt(object: Manifest, ...paths: readonly string[]): readonly string[] {
  return paths.flatMap((path) => Object.keys(asObject(fieldOf(object, path))));
}

function externalSecretKeys(object: Manifest): readonly string[] {
  const policy = fieldOf(object, 'spec.target.creationPolicy');
  if (policy === 'Merge' || policy === 'None') return [];
  if (itemsOf(object, 'spec.dataFrom').length > 0) return [];
  if (itemsOf(object, 'spec.target.template.templateFrom').length > 0) return [];
  const fetched = itemsOf(object, 'spec.data').flatMap((one) => textAt(one, 'secretKey') ?? []);
  return [...fetched, ...keysAt(object, 'spec.target.template.data')];
}

function statedKeys(object: Manifest): readonly string[] {
  switch (object.key.kind) {
    case 'ConfigMap':
    case 'Secret':
      return keysAt(object, 'data', 'binaryData', 'stringData');
    case 'SealedSecret':
      return keysAt(object, 'spec.encryptedData', 'spec.template.data');
    case 'ExternalSecret':
      return externalSecretKeys(object);
    default:
      return [];
  }
}

/** Undefined if the object may have other keys too. An object without keys is filled in the cluster. */
export function declaredKeys(object: Manifest): readonly string[] | undefined {
  const marks = keysAt(object, 'metadata.annotations', 'metadata.labels');
  if (marks.some((name) => FILLED_LATER.test(name))) return undefined;
  const keys = statedKeys(object);
  const isTemplated = keys.some((key) => key.includes(PLACEHOLDER_PREFIX) || /[{$]/.test(key));
  return keys.length === 0 || isTemplated ? undefined : keys;
}
