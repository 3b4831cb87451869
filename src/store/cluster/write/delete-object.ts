import type { KubeObject } from '#core/object/object.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import type { RetriedResponse } from '#store/cluster/http/client.ts';
import { readObject } from '#store/cluster/http/read-object.ts';
import { resourcePath } from '#store/cluster/http/resource-path.ts';
import type { Session } from '#store/cluster/http/session.ts';
import { getObject } from '#store/cluster/read/get-object.ts';
import type { WriteResult } from '#store/port.ts';
import type { WriteTarget } from './patch-object.ts';
import { toWriteResult } from './write-result.ts';

interface DeleteTarget extends Omit<WriteTarget, 'precondition'> {
  readonly precondition: { readonly uid: string; readonly resourceVersion?: string };
}

/** Detects an earlier attempt that succeeded but whose response was lost. */
async function findEarlierSuccess(
  session: Session,
  { type, key, precondition: { uid } }: DeleteTarget,
  answer: RetriedResponse,
): Promise<boolean> {
  if (answer.state !== 'refused' || !answer.mayHaveArrived) return false;
  if (answer.status === 404) return true;
  if (answer.status !== 409) return false;
  const read = await getObject(session, type, key);
  if (read.state !== 'found') return read.state === 'missing';
  return read.object.metadata.uid !== uid || read.object.metadata.deletionTimestamp !== undefined;
}

/** Uses preconditions, so an object that changed after it was read is not deleted. */
export async function deleteObject(
  session: Session,
  target: DeleteTarget,
  propagation: 'Background' | 'Foreground' = 'Background',
): Promise<WriteResult> {
  const { client, dryRun } = session;
  const { type, key, precondition } = target;
  const { namespace, name } = key;
  const answer = await client.send({
    method: 'DELETE',
    path: resourcePath(type, { namespace, name }, { dryRun }),
    body: JSON.stringify({
      apiVersion: 'v1',
      kind: 'DeleteOptions',
      preconditions: precondition,
      propagationPolicy: propagation,
      // The server ignores the query if there is a body. The query is only for the audit log.
      ...(dryRun === undefined ? {} : { dryRun: [dryRun] }),
    }),
  });
  const deleted: KubeObject = {
    apiVersion: apiVersionOf(type),
    kind: type.kind,
    metadata: { name, ...(namespace === '' ? {} : { namespace }), ...precondition },
  };
  // If a finalizer delays the deletion, the response is the current object.
  if (answer.state === 'ok') return { ok: true, object: readObject(answer.body, type) ?? deleted };
  if (await findEarlierSuccess(session, target, answer)) return { ok: true, object: deleted };
  return toWriteResult(answer, type);
}
