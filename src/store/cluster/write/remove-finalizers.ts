import type { KubeObject } from '#core/object/object.ts';
import type { RetriedResponse } from '#store/cluster/http/client.ts';
import { readObject } from '#store/cluster/http/read-object.ts';
import type { Session } from '#store/cluster/http/session.ts';
import { getObject } from '#store/cluster/read/get-object.ts';
import type { WriteResult } from '#store/port.ts';
import { type PatchOperation, sendPatch } from './patch-object.ts';
import { readWriteTarget, type WriteTarget } from './read-target.ts';
import { patchFailure } from './write-failure.ts';

interface FinalizerWrite extends WriteTarget {
  readonly finalizers: readonly string[];
}

function existing(live: KubeObject): readonly string[] {
  return live.metadata.finalizers ?? [];
}

function holdsAny(live: KubeObject, finalizers: readonly string[]): boolean {
  return existing(live).some((one) => finalizers.includes(one));
}

/** Replaces the list with the remaining finalizers. The patch's tests ensure that it has not changed. */
function operation(live: KubeObject, finalizers: readonly string[]): PatchOperation {
  const left = existing(live).filter((one) => !finalizers.includes(one));
  return { op: 'replace', path: '/metadata/finalizers', value: left };
}

/** Detects an earlier attempt that succeeded but whose response was lost. */
async function findEarlierSuccess(
  session: Session,
  { type, key, precondition, finalizers }: FinalizerWrite,
  before: KubeObject,
  answer: RetriedResponse,
): Promise<KubeObject | undefined> {
  if (!answer.mayHaveArrived) return undefined;
  const read = await getObject(session, type, key);
  if (read.state === 'missing') return before;
  if (read.state === 'failed' || read.object.metadata.uid !== precondition.uid) return undefined;
  return holdsAny(read.object, finalizers) ? undefined : read.object;
}

/** Removes the finalizers. Sends nothing if the object has none of them. */
export async function removeFinalizers(session: Session, write: FinalizerWrite): Promise<WriteResult> {
  const { type, finalizers } = write;
  const read = await readWriteTarget(session, write);
  if (!read.ok) return read;
  const { object: before } = read;
  if (!holdsAny(before, finalizers)) return { ok: true, object: before };
  const answer = await sendPatch(session, write, [operation(before, finalizers)]);
  // If removing the last finalizer deletes the object, some servers return only a Status.
  if (answer.state === 'ok') return { ok: true, object: readObject(answer.body, type) ?? before };
  const earlier = await findEarlierSuccess(session, write, before, answer);
  return earlier === undefined ? { ok: false, failure: patchFailure(answer) } : { ok: true, object: earlier };
}
