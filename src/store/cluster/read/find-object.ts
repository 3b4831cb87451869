import type { LiveObject, LiveReference } from '#core/kind/driver.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { readObject } from '#store/cluster/http/read-object.ts';
import { resourcePath } from '#store/cluster/http/resource-path.ts';
import { discoverKind } from '#store/cluster/http/served-kind.ts';
import type { Session } from '#store/cluster/http/session.ts';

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
  switch (answer.state) {
    case 'ok': {
      const object = readObject(answer.body, type);
      return object === undefined
        ? { state: 'failed', reason: 'the response is not a Kubernetes object' }
        : { state: 'found', object };
    }
    case 'refused':
      if (answer.status === 404) return { state: 'missing' };
      if (answer.status !== 403) return { state: 'failed', reason: answer.message };
      return { state: 'failed', reason: missingPermissionText(type, namespace, answer.message) };
    case 'failed':
      return { state: 'failed', reason: answer.message };
  }
}
