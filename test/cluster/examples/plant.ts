import { FIELD_MANAGER } from '#core/kind/writer.ts';
import { KINDS } from '#kinds.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { endConditions } from '#test/cluster/support/server-version.ts';
import { APPLY, mustRequest } from '#test/cluster/world/api.ts';
import type { ClusterObject } from '#test/system/examples/cluster-files.ts';
import { mustKubectl } from './must-kubectl.ts';

export const UID = /[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}/g;
/** The field managers that apply the manifests and that execute the runs. */
const PLANTER = 'planter';
const OPERATOR = 'operator';

type Uids = ReadonlyMap<string, string>;

type Metadata = ClusterObject['metadata'] & { readonly uid?: string; readonly [field: string]: unknown };

function uidOf({ metadata }: ClusterObject): string | undefined {
  return (metadata as Metadata).uid;
}

/** Replaces the manifest's uids with those that the server assigned. */
function withUids(object: ClusterObject, uids: Uids): ClusterObject {
  return JSON.parse(JSON.stringify(object).replace(UID, (uid) => uids.get(uid) ?? uid)) as ClusterObject;
}

/** The uids of the object's owners. */
function ownersOf(object: ClusterObject): readonly string[] {
  const uid = uidOf(object);
  return (JSON.stringify(object).match(UID) ?? []).filter((one) => one !== uid);
}

/** Drops the fields that a create cannot set: uid, creation time, generation and status. */
function creatable({ status: _status, metadata, ...object }: ClusterObject): object {
  const { uid: _uid, creationTimestamp: _creation, generation: _generation, ...rest } = metadata as Metadata;
  return { ...object, metadata: rest };
}

/** The path of each kind's suspend field. Toggling it is always a valid edit. */
const PAUSE: Readonly<Record<string, readonly string[]>> = {
  EtcdDefragPolicy: ['spec', 'suspend'],
  SnapshotSchedule: ['spec', 'schedule', 'suspend'],
};

function withValue(object: object, [field = '', ...rest]: readonly string[], value: boolean): object {
  const before: unknown = Reflect.get(object, field);
  return { ...object, [field]: rest.length === 0 ? value : withValue(Object(before), rest, value) };
}

/**
 * Returns distinct earlier versions of an object. Applying them raises the server's generation to the one in the
 * manifest, which its status refers to.
 */
function earlierVersions(object: ClusterObject): readonly ClusterObject[] {
  const { generation = 1 } = object.metadata as { readonly generation?: number };
  if (generation === 1) return [];
  const path = PAUSE[object.kind];
  if (path === undefined) throw new Error(`how is a ${object.kind} edited?`);
  const isPaused = path.reduce<unknown>((value, field) => Object(value)[field], object) === true;
  return Array.from({ length: generation - 1 }, (_, index) => {
    const edits = generation - 1 - index;
    return withValue(object, path, edits % 2 === 1 ? !isPaused : isPaused) as ClusterObject;
  });
}

function statusOf({ apiVersion, kind, metadata, status }: ClusterObject): object {
  const { name, namespace } = metadata;
  return { apiVersion, kind, metadata: { name, namespace }, status };
}

function isSchedule({ kind }: ClusterObject): boolean {
  return KINDS.some(({ resource }) => resource.kind === kind);
}

function statusPath({ apiVersion, kind, metadata: { namespace = 'default', name } }: ClusterObject): string {
  const plural = `${kind.toLowerCase().replace(/y$/, 'ie')}s`;
  return `/${apiVersion === 'v1' ? 'api' : 'apis'}/${apiVersion}/namespaces/${namespace}/${plural}/${name}/status`;
}

/** Removes the condition that an older server rejects. */
function acceptable(object: ClusterObject): ClusterObject {
  if (object.kind !== 'Job' || endConditions(true).includes('SuccessCriteriaMet')) return object;
  return JSON.parse(JSON.stringify(object), (key, value) =>
    key === 'conditions'
      ? value.filter(({ type }: { type: string }) => type !== 'SuccessCriteriaMet')
      : value,
  );
}

function listOf(items: readonly object[]): string {
  return JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
}

/** Applies the objects, and returns the stored versions in the same order. */
async function apply(
  server: ApiServer,
  items: readonly object[],
  manager: string,
): Promise<readonly ClusterObject[]> {
  if (items.length === 0) return [];
  const args = ['apply', '--server-side', `--field-manager=${manager}`, '-o', 'json', '-f', '-'];
  const answer = JSON.parse(await mustKubectl(server, args, listOf(items))) as {
    readonly items?: readonly ClusterObject[];
  } & ClusterObject;
  return answer.items ?? [answer];
}

/** Returns the manifest with the uid that the server assigned. */
function asStored(manifest: ClusterObject, stored: ClusterObject | undefined): ClusterObject {
  const uid = stored === undefined ? undefined : uidOf(stored);
  if (uid === undefined) throw new Error(`${manifest.kind} ${manifest.metadata.name} was not stored`);
  return { ...manifest, metadata: { ...manifest.metadata, uid } as Metadata };
}

/** Applies owners first, because a run refers to its owner's uid. */
async function applyOwnersFirst(
  server: ApiServer,
  objects: readonly ClusterObject[],
): Promise<readonly ClusterObject[]> {
  const uids = new Map<string, string>();
  const done: ClusterObject[] = [];
  let waiting = objects;
  while (waiting.length > 0) {
    const isReady = (object: ClusterObject) => ownersOf(object).every((uid) => uids.has(uid));
    const given = waiting.filter(isReady);
    if (given.length === 0) throw new Error('an owner is not among the manifests');
    const ready = given.map((object) => withUids(object, uids));
    for (const version of ready.flatMap(earlierVersions)) await apply(server, [creatable(version)], PLANTER);
    const stored = await apply(server, ready.map(creatable), PLANTER);
    for (const [index, manifest] of ready.entries()) {
      const own = uidOf(manifest);
      const now = asStored(manifest, stored[index]);
      if (own !== undefined) uids.set(own, uidOf(now) ?? '');
      done.push(now);
    }
    waiting = waiting.filter((object) => !given.includes(object));
  }
  return done;
}

/**
 * Applies manifests with kubectl, and returns them with the uids that the server assigned. Schedule statuses are
 * written with Minutehand's field manager, and run statuses with the operator's.
 */
export async function applyExample(
  server: ApiServer,
  objects: readonly ClusterObject[],
): Promise<readonly ClusterObject[]> {
  const planted = await applyOwnersFirst(server, objects.map(acceptable));
  const withStatus = planted.filter(({ status }) => status !== undefined);
  for (const [manager, owned] of [
    [FIELD_MANAGER, withStatus.filter(isSchedule)],
    [OPERATOR, withStatus.filter((object) => !isSchedule(object))],
  ] as const) {
    // An older kubectl cannot apply a subresource.
    for (const object of owned)
      await mustRequest(
        server,
        'PATCH',
        `${statusPath(object)}?fieldManager=${manager}`,
        statusOf(object),
        APPLY,
      );
  }
  return planted;
}
