import { keyId } from '#core/object/key.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { type Answer, notFound, RequestRejected } from '#test/fakes/api-server/answer.ts';
import type { Access, FakeApiServerOptions, ServedKind } from '#test/fakes/api-server/options.ts';
import type { StoredObjects } from '#test/fakes/memory-world.ts';

/** The contents of a paginated list when its first page was requested. */
export interface Snapshot {
  readonly items: readonly KubeObject[];
  readonly version: string;
}

export interface ServerState {
  readonly world: StoredObjects;
  readonly options: FakeApiServerOptions;
  readonly snapshots: Map<string, Snapshot>;
  /** Returns an unused ID. */
  readonly newId: () => string;
}

/** A parsed request. */
export interface ParsedRequest {
  readonly access: Access;
  readonly kind: ServedKind;
  readonly query: URLSearchParams;
  readonly contentType: string;
  /** The raw body. */
  readonly body: string;
  /** The `fieldManager` parameter, or else the start of the user agent. */
  readonly manager: string;
  readonly onStatus: boolean;
}

export function keyOfCall({ kind: { type }, access }: ParsedRequest): ObjectKey {
  const { group, kind } = type;
  return { group, kind, namespace: access.namespace, name: access.name };
}

/** The object that a request names. Throws a 404 if it is missing. */
export function findObject({ world }: ServerState, call: ParsedRequest): KubeObject {
  const object = world.entries.get(keyId(keyOfCall(call)))?.object;
  if (object === undefined) throw new RequestRejected(notFound(call.kind.type, call.access.name));
  return object;
}

/** Whether the type is built in. Built-in types and custom resources behave differently in places. */
export function isBuiltIn({ group }: ResourceType): boolean {
  return !group.includes('.') || group.endsWith('.k8s.io');
}

export function hasStatusSubresource({ statusSubresource }: ServedKind): boolean {
  return statusSubresource !== false;
}

/** Runs the `admit` option, and throws its response if it rejects the write. */
export function admit(
  { options }: ServerState,
  { access, kind: { type } }: ParsedRequest,
  object: KubeObject,
): void {
  const refusal: Answer | undefined = options.admit?.({ access, type, object });
  if (refusal !== undefined) throw new RequestRejected(refusal);
}
