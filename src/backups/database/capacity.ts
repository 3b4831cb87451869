import type { KubeObject } from '#core/object/object.ts';
import { itemsAt, memberAt, textAt, textMember } from '#core/object/value-at.ts';
import { isDataPath } from './engine.ts';
import { operatedServer } from './operators/index.ts';
import { bytesAt, type Capacity, requestOf } from './sizes.ts';

const SERVER_IMAGE = /postgres|pgsql|mysql|mariadb|redis|valkey/;

/** The size of each of a workload's persistent volumes, by the volume's name. */
function volumeSizes(
  { metadata, spec }: KubeObject,
  claims: readonly KubeObject[],
): ReadonlyMap<string | undefined, number | undefined> {
  const sizeOf = (name: string): number | undefined => {
    const claim = claims.find((one) => one.metadata.name === name);
    return bytesAt(claim?.status, 'capacity', 'storage') ?? requestOf(claim?.spec);
  };
  const sizes = new Map<string | undefined, number | undefined>();
  for (const volume of itemsAt(spec, 'template', 'spec', 'volumes')) {
    const claim = textAt(volume, 'persistentVolumeClaim', 'claimName');
    if (claim) sizes.set(textMember(volume, 'name'), sizeOf(claim));
  }
  for (const template of itemsAt(spec, 'volumeClaimTemplates')) {
    const name = textAt(template, 'metadata', 'name');
    // A claim can be enlarged, but its template cannot.
    sizes.set(name, sizeOf(`${name}-${metadata.name}-0`) ?? requestOf(memberAt(template, 'spec')));
  }
  return sizes;
}

/**
 * Finds the size of the volume on which an application keeps its database.
 * @param claims those of the application's namespace, if they were read
 */
export function capacityOf(application: KubeObject, claims: readonly KubeObject[]): Capacity {
  const { kind, spec } = application;
  const operated = operatedServer(application);
  if (operated) return operated.capacity;
  const sizes = volumeSizes(application, claims);
  const containers = itemsAt(spec, 'template', 'spec', 'containers');
  const mounts = containers
    .flatMap((one) => itemsAt(one, 'volumeMounts'))
    .filter((one) => sizes.has(textMember(one, 'name')));
  const data = mounts.find((one) => isDataPath(textMember(one, 'mountPath') ?? '', 'other'));
  if (data) return { data: sizes.get(textMember(data, 'name')) };
  // A Deployment may be the database's client, whose volume says nothing about the server.
  const isServer = kind === 'StatefulSet' || SERVER_IMAGE.test(textMember(containers[0], 'image') ?? '');
  if (!isServer) return { data: undefined };
  return { data: sizes.size === 1 ? [...sizes.values()][0] : sizes.get('data') };
}

/** The memory limit of the container that runs an application's server, in bytes. */
export function memoryOf({ spec }: KubeObject): number | undefined {
  const server = itemsAt(spec, 'template', 'spec', 'containers').find((one) => {
    const image = textMember(one, 'image') ?? '';
    return SERVER_IMAGE.test(image) && !/exporter|sentinel/.test(`${image} ${textMember(one, 'name')}`);
  });
  return bytesAt(server, 'resources', 'limits', 'memory');
}
