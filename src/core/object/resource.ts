/** An API resource. The plural is explicit, never derived from the kind. */
export interface ResourceType {
  /** Empty for the core group. */
  readonly group: string;
  readonly version: string;
  readonly kind: string;
  readonly plural: string;
  readonly singular: string;
  readonly shortNames: readonly string[];
  readonly namespaced: boolean;
  /** Status fields that a CRD need not declare, because annotations then hold them. */
  readonly optionalStatus?: readonly string[];
}

export function resourceType(
  group: string,
  version: string,
  kind: string,
  plural: string,
  more: Partial<ResourceType> = {},
): ResourceType {
  const singular = kind.toLowerCase();
  return { group, version, kind, plural, singular, shortNames: [], namespaced: true, ...more };
}

export const EVENT = resourceType('events.k8s.io', 'v1', 'Event', 'events', { shortNames: ['ev'] });

/** Lists the Warning events of all reporters. `EVENT` lists only Minutehand's own events. */
export const WARNING_EVENT: ResourceType = { ...EVENT };

/** Lists the events with the reason `Completed`, of all reporters. */
export const COMPLETED_EVENT: ResourceType = { ...EVENT };

/** Warning events in the core API group, which the built-in role `view` may list. */
export const CORE_WARNING_EVENT = resourceType('', 'v1', 'Event', 'events');

/** `batch/v1`, or `v1` for the core group. */
export function apiVersionOf(type: Pick<ResourceType, 'group' | 'version'>): string {
  return type.group === '' ? type.version : `${type.group}/${type.version}`;
}

/** Whether an object has the type's kind and exact API version. */
export function isOfType(
  { apiVersion, kind }: { readonly apiVersion: string; readonly kind: string },
  type: ResourceType,
): boolean {
  return type.kind === kind && apiVersionOf(type) === apiVersion;
}

/** The group of an `apiVersion`; empty for the core group. */
export function groupOf(apiVersion: string): string {
  const slash = apiVersion.indexOf('/');
  return slash < 0 ? '' : apiVersion.slice(0, slash);
}

export function versionOf(apiVersion: string): string {
  return apiVersion.slice(apiVersion.indexOf('/') + 1);
}

export const LEASE = resourceType('coordination.k8s.io', 'v1', 'Lease', 'leases');

export const CLAIM = resourceType('', 'v1', 'PersistentVolumeClaim', 'persistentvolumeclaims');
export const DEPLOYMENT = resourceType('apps', 'v1', 'Deployment', 'deployments');
export const STATEFUL_SET = resourceType('apps', 'v1', 'StatefulSet', 'statefulsets');
