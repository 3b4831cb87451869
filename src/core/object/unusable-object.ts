import type { ObjectKey, Place } from './object.ts';

/** An object with an invalid manifest. It may exist, so no decision may rely on its absence. */
export interface UnusableObject {
  /** The name is empty if the manifest has no valid one. */
  readonly key: ObjectKey;
  /** False if the namespace is unknown. The object may then be in any namespace. */
  readonly hasNamespace: boolean;
  readonly place?: Place;
}
