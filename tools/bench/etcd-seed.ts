import { join } from 'node:path';
import { FIELD_MANAGER } from '#core/kind/writer.ts';
import { isObject } from '#core/object/canonical.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { apiVersionOf, type ResourceType } from '#core/object/resource.ts';
import { resourcePath } from '#store/cluster/http/resource-path.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { call } from '#test/cluster/support/etcd.ts';
import { request } from '#test/cluster/support/request.ts';
import { until } from '#test/cluster/support/until.ts';

/** etcd's limit on the operations in one transaction. */
const BATCH = 128;

const base64 = (text: string): string => Buffer.from(text).toString('base64');

function etcdKey({ group, plural }: ResourceType, { metadata }: KubeObject): string {
  return base64(
    `/registry/${group === 'batch' ? '' : `${group}/`}${plural}/${metadata.namespace}/${metadata.name}`,
  );
}

function fieldsOf(value: unknown): JsonObject {
  // The server tracks the items of a list by their names, if they have any.
  if (Array.isArray(value))
    return Object.fromEntries(
      value.flatMap((one) =>
        isObject(one) && one['name'] && !one['kind']
          ? [[`k:${JSON.stringify({ name: one['name'] })}`, { '.': {}, ...fieldsOf(one) }]]
          : [],
      ),
    );
  return isObject(value)
    ? Object.fromEntries(Object.entries(value).map(([key, one]) => [`f:${key}`, fieldsOf(one)]))
    : {};
}

/** Adds the fields that the API server would have set. */
function stored(type: ResourceType, object: KubeObject, manager: string): string {
  const { metadata, spec, status } = object;
  const { labels, annotations, creationTimestamp: time } = metadata;
  const entry = { manager, apiVersion: apiVersionOf(type), time, fieldsType: 'FieldsV1' };
  const operation = manager === FIELD_MANAGER ? 'Apply' : 'Update';
  const managedFields = [
    { ...entry, operation, subresource: 'status', fieldsV1: fieldsOf({ status }) },
    { ...entry, operation: 'Update', fieldsV1: fieldsOf({ metadata: { labels, annotations }, spec }) },
  ];
  return base64(
    JSON.stringify({
      ...object,
      metadata: { uid: crypto.randomUUID(), generation: 1, managedFields, ...metadata },
    }),
  );
}

async function transact({ folder }: ApiServer, operations: readonly object[]): Promise<void> {
  const left = [...operations];
  while (left.length > 0) {
    // The watch cache counts as current after a revision's first change, so the last change gets its own revision.
    const success = left.splice(0, Math.min(BATCH, left.length - 1) || 1);
    const { status, body } = await call(join(folder, 'etcd.sock'), 'POST', '/v3/kv/txn', { success });
    if (status !== 200) throw new Error(`etcd rejected a transaction: ${JSON.stringify(body)}`);
  }
}

/** Writes objects straight to the test server's etcd, and waits until its watch cache has them. */
export async function seed(
  server: ApiServer,
  type: ResourceType,
  objects: readonly KubeObject[],
  manager = FIELD_MANAGER,
): Promise<void> {
  await transact(
    server,
    objects.map((one) => ({ requestPut: { key: etcdKey(type, one), value: stored(type, one, manager) } })),
  );
  const { namespace = '', name = '' } = objects.at(-1)?.metadata ?? {};
  const path = `${resourcePath(type, { namespace, name })}?resourceVersion=0`;
  await until(
    `${type.plural} are cached`,
    async () => (await request(server, 'GET', path)).status === 200 || undefined,
    300_000,
  );
}

/** Removes these objects and all events. */
export function unseed(server: ApiServer, type: ResourceType, objects: readonly KubeObject[]): Promise<void> {
  const events = { key: base64('/registry/events/'), rangeEnd: base64('/registry/events0') };
  const ranges = [events, ...objects.map((one) => ({ key: etcdKey(type, one) }))];
  return transact(
    server,
    ranges.map((requestDeleteRange) => ({ requestDeleteRange })),
  );
}
