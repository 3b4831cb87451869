import type { JsonObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { resourcePath } from '#store/cluster/http/resource-path.ts';
import { mapLimited } from '#store/map-concurrently.ts';
import type { ApiBody, Endpoint } from '#test/cluster/support/request.ts';
import { request } from '#test/cluster/support/request.ts';

export const MERGE = 'application/merge-patch+json';
export const APPLY = 'application/apply-patch+yaml';

/** The number of concurrent set-up requests. */
export const SETUP_CONCURRENCY = 16;

/** Sends a request as the administrator, and throws if it fails. */
export async function mustRequest(
  server: Endpoint,
  method: string,
  path: string,
  body?: unknown,
  contentType?: string,
): Promise<ApiBody> {
  const answer = await request(server, method, path, {
    ...(body === undefined ? {} : { body }),
    ...(contentType === undefined ? {} : { contentType }),
  });
  if (answer.status >= 300) throw new Error(`${method} ${path}: ${answer.status} ${answer.text}`);
  return answer.body;
}

export async function createNamespace(server: Endpoint, name: string): Promise<void> {
  await mustRequest(server, 'POST', '/api/v1/namespaces', { metadata: { name } });
}

/** Identifies one object. */
export interface ObjectLocation {
  readonly type: ResourceType;
  readonly namespace: string;
  readonly name: string;
}

export function pathOf({ type, namespace, name }: ObjectLocation, subresource?: 'status'): string {
  return resourcePath(type, { namespace, name, ...(subresource === undefined ? {} : { subresource }) });
}

export function read(server: Endpoint, where: ObjectLocation): Promise<ApiBody> {
  return mustRequest(server, 'GET', pathOf(where));
}

export async function listAll(
  server: Endpoint,
  type: ResourceType,
  namespace: string,
): Promise<readonly ApiBody[]> {
  const { items = [] } = await mustRequest(server, 'GET', resourcePath(type, { namespace }));
  return items;
}

export function namesOf(objects: readonly ApiBody[]): readonly string[] {
  return objects.map(({ metadata }) => metadata?.name ?? '').sort();
}

/** Writes a status with another controller's field manager. */
export function patchStatus(
  server: Endpoint,
  where: ObjectLocation,
  status: JsonObject,
  manager = 'another-controller',
): Promise<ApiBody> {
  return mustRequest(
    server,
    'PATCH',
    `${pathOf(where, 'status')}?fieldManager=${manager}`,
    { status },
    MERGE,
  );
}

export function patchMetadata(server: Endpoint, where: ObjectLocation, metadata: object): Promise<ApiBody> {
  return mustRequest(server, 'PATCH', `${pathOf(where)}?fieldManager=somebody`, { metadata }, MERGE);
}

export async function remove(server: Endpoint, where: ObjectLocation): Promise<void> {
  await mustRequest(server, 'DELETE', pathOf(where), { propagationPolicy: 'Background' });
}

export function create(server: Endpoint, type: ResourceType, object: CreateBody): Promise<ApiBody> {
  const { namespace = '' } = object.metadata;
  return mustRequest(server, 'POST', resourcePath(type, { namespace }, { fieldManager: 'somebody' }), object);
}

/** Creates objects with limited concurrency. */
export async function createAll(
  server: Endpoint,
  type: ResourceType,
  objects: readonly CreateBody[],
): Promise<void> {
  await mapLimited(objects, SETUP_CONCURRENCY, (object) => create(server, type, object));
}

export interface CreateBody {
  readonly metadata: { readonly name: string; readonly namespace?: string };
  readonly [field: string]: unknown;
}
