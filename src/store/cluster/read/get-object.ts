import type { LiveObject, LiveReference } from '#core/kind/driver.ts';
import type { ObjectKey } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { isTransientStatus } from '#store/cluster/http/api-response.ts';
import { NOT_AN_OBJECT, readObject } from '#store/cluster/http/read-object.ts';
import { resourcePath } from '#store/cluster/http/resource-path.ts';
import { discoverKind } from '#store/cluster/http/served-kind.ts';
import type { Session } from '#store/cluster/http/session.ts';
import { isDenial } from '#store/cluster/permissions.ts';
import type { ReadResult } from '#store/port.ts';

export async function getObject(
  { client }: Session,
  type: ResourceType,
  { namespace, name }: ObjectKey,
): Promise<ReadResult> {
  const answer = await client.send({ method: 'GET', path: resourcePath(type, { namespace, name }) });
  if (answer.state === 'failed' || (answer.state === 'refused' && isTransientStatus(answer.status)))
    return { state: 'failed', message: answer.message, isOutage: true };
  if (answer.state === 'refused') {
    const { status, message } = answer;
    if (status === 404) return { state: 'missing' };
    return { state: 'failed', message, ...(isDenial(message) && { isDenied: true }) };
  }
  const object = readObject(answer.body, type);
  if (object === undefined) return { state: 'failed', message: NOT_AN_OBJECT };
  return { state: 'found', object };
}

const METADATA_ONLY = 'application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1';

/** Prevents path traversal through a reference. */
function isSegment(text: string): boolean {
  return text !== '' && text !== '.' && text !== '..' && !/[/%]/.test(text);
}

function missingPermissionText({ group, plural }: ResourceType, namespace: string, message: string): string {
  const resource = group === '' ? plural : `${plural}.${group}`;
  return `this account lacks permission to get ${resource} in the namespace ${namespace} (${message}); bind the ClusterRole minutehand-applications, which aggregates the roles labelled minutehand.dev/aggregate-to-applications`;
}

/** Gets an object of any group and kind, using discovery. */
export async function findObject(session: Session, reference: LiveReference): Promise<LiveObject> {
  const { group, kind, namespace, name, isMetadataOnly } = reference;
  if (group !== '' && !isSegment(group)) return { state: 'unserved' };
  const served = await discoverKind(session, group, kind);
  if (served.state !== 'served') return served;
  if (!isSegment(name) || !isSegment(namespace)) return { state: 'missing' };
  const { type } = served;
  const answer = await session.client.send({
    method: 'GET',
    path: resourcePath(type, { namespace, name }),
    ...(isMetadataOnly && { accept: METADATA_ONLY }),
  });
  if (answer.state === 'ok') {
    const object = readObject(answer.body, type);
    return object === undefined ? { state: 'failed', reason: NOT_AN_OBJECT } : { state: 'found', object };
  }
  const status = answer.state === 'refused' ? answer.status : undefined;
  if (status === 404) return { state: 'missing' };
  const reason = status === 403 ? missingPermissionText(type, namespace, answer.message) : answer.message;
  return { state: 'failed', reason };
}
