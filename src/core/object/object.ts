export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };
export type JsonObject = { readonly [key: string]: Json };

/** A source position. Line and column count from 1. */
export interface Place {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  /** Counted from 1 within the file. */
  readonly document?: number;
}

/** A path into an object: `['spec', 'containers', 0]`. */
export type FieldPath = readonly (string | number)[];

/** Identifies an object across API versions. `namespace` is empty for cluster-scoped kinds. */
export interface ObjectKey {
  readonly group: string;
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
}

export interface OwnerReference {
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
  readonly uid: string;
  readonly controller?: boolean;
  readonly blockOwnerDeletion?: boolean;
}

export interface ManagedFieldsEntry {
  readonly manager?: string;
  readonly operation?: string;
  readonly subresource?: string;
  readonly time?: string;
  readonly fieldsV1?: JsonObject;
}

/** The part of `metadata` that every kind shares, after its types were checked. */
export interface Metadata {
  readonly name: string;
  readonly namespace?: string;
  readonly uid?: string;
  readonly resourceVersion?: string;
  readonly generation?: number;
  readonly creationTimestamp?: string;
  readonly deletionTimestamp?: string;
  readonly labels?: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly ownerReferences?: readonly OwnerReference[];
  readonly finalizers?: readonly string[];
  readonly managedFields?: readonly ManagedFieldsEntry[];
}

/** A Kubernetes object. Only its metadata has been validated. */
export interface KubeObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: Metadata;
  readonly spec?: Json;
  readonly status?: Json;
  readonly [key: string]: unknown;
}

/** An object with its source position, if it came from a file. */
export interface SourcedObject {
  readonly object: KubeObject;
  /** The uid is a placeholder, because the object has not been created yet. */
  readonly provisional?: true;
  /** The manifest has no creationTimestamp, so the time of first reading is used. */
  readonly assumedCreation?: true;
  /** Returns the position of a field, or of its nearest existing parent. */
  readonly placeOf?: (path: FieldPath) => Place;
}

/** An object with an invalid manifest. It may exist, so no decision may rely on its absence. */
export interface UnusableObject {
  /** The name is empty if the manifest has no valid one. */
  readonly key: ObjectKey;
  /** False if the namespace is unknown. The object may then be in any namespace. */
  readonly hasNamespace: boolean;
  readonly place?: Place;
}
