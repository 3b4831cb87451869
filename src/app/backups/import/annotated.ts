/** Builds the edited copies of Backups that `import` writes. */

import type { KubeObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';

/** Sets annotations, and removes those that are undefined. */
export function annotated(
  object: KubeObject,
  changes: Readonly<Record<string, string | undefined>>,
): KubeObject {
  const annotations = omitUndefined({ ...object.metadata.annotations, ...changes }) as Record<string, string>;
  return { ...object, metadata: { ...object.metadata, annotations } };
}

/** A copy that can be created under this name. */
export function copyNamed(object: KubeObject, name: string): KubeObject {
  const { namespace, labels, annotations, ownerReferences } = object.metadata;
  return { ...object, metadata: omitUndefined({ name, namespace, labels, annotations, ownerReferences }) };
}
