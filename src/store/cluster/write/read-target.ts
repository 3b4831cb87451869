import type { Precondition } from '#core/model/change.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { Session } from '#store/cluster/http/session.ts';
import { getObject } from '#store/cluster/read/get-object.ts';
import type { FailureKind, ReadResult, WriteFailure } from '#store/port.ts';

/** The object and version that a write targets. */
export interface WriteTarget {
  readonly type: ResourceType;
  readonly key: ObjectKey;
  readonly precondition: Precondition;
}

type TargetRead =
  | { readonly ok: true; readonly object: KubeObject }
  | { readonly ok: false; readonly failure: WriteFailure };

function failed(kind: FailureKind, message: string): TargetRead {
  return { ok: false, failure: { kind, message } };
}

/** Returns the object if it matches the precondition. */
export function checkPrecondition(read: ReadResult, { key, precondition }: WriteTarget): TargetRead {
  const what = `${key.kind} ${key.name}`;
  if (read.state === 'failed') return failed('transient', read.message);
  if (read.state === 'missing') return failed('gone', `${what} no longer exists`);
  const { uid, resourceVersion } = read.object.metadata;
  const isTarget = uid === precondition.uid && resourceVersion === precondition.resourceVersion;
  return isTarget
    ? { ok: true, object: read.object }
    : failed('conflict', `${what} changed since it was read`);
}

/** Returns the target version from the list cache, or else from the server. */
export async function readWriteTarget(session: Session, target: WriteTarget): Promise<TargetRead> {
  const { type, key, precondition } = target;
  const seen = session.lastSeen(type, key);
  const isSeen = seen?.metadata.resourceVersion === precondition.resourceVersion;
  return checkPrecondition(
    isSeen ? { state: 'found', object: seen } : await getObject(session, type, key),
    target,
  );
}
