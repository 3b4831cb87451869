import type { KubeObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { Instant } from '#core/time/instant.ts';
import type { Answer } from '#test/fakes/api-server/answer.ts';

/** A served kind and the settings of its CRD. */
export interface ServedKind {
  readonly type: ResourceType;
  /** Whether status is written through `/status` only; true when absent. */
  readonly statusSubresource?: boolean;
  /** The fields that the schema declares. By default, every field is allowed. */
  readonly statusFields?: readonly string[];
  readonly specFields?: readonly string[];
  /** Paths such as `.status.phase` that a field selector may use, in addition to name and namespace. */
  readonly selectableFields?: readonly string[];
}

/** The attributes of a request that an authorizer checks. */
export interface Access {
  readonly verb: 'get' | 'list' | 'create' | 'update' | 'patch' | 'delete';
  readonly group: string;
  /** `jobs` or `cronjobs/status`. */
  readonly resource: string;
  /** Empty for all namespaces or a cluster-scoped kind. */
  readonly namespace: string;
  /** Empty for lists and creates. */
  readonly name: string;
}

/** A write that is passed to admission control. */
export interface Admission {
  readonly access: Access;
  readonly type: ResourceType;
  /** The resulting object, or the object to be deleted. */
  readonly object: KubeObject;
}

export interface FakeApiServerOptions {
  /** The only kinds that are served. */
  readonly kinds: readonly (ResourceType | ServedKind)[];
  readonly objects?: readonly KubeObject[];
  /** The clock of the server; 2026-01-01T00:00:00Z when absent. */
  readonly now?: Instant;
  /** The maximum page size, regardless of the requested limit. */
  readonly pageSize?: number;
  readonly isForbidden?: (access: Access) => boolean;
  /** Namespaces that reject creates because they are terminating. */
  readonly terminating?: readonly string[];
  /** The namespaces that exist. By default, all do. */
  readonly namespaces?: readonly string[];
  /** Simulates a quota, policy or webhook. Returning a response rejects the write. */
  readonly admit?: (admission: Admission) => Answer | undefined;
  readonly warnings?: (access: Access) => readonly string[];
  /** Whether the `Authorization` header is valid. */
  readonly isKnown?: (authorization: string | undefined) => boolean;
}
