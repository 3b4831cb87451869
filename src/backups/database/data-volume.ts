/** Finds the volume on which a pod's server keeps its data. */

import type { Json } from '#core/object/object.ts';
import { itemsAt, memberAt, textAt } from '#core/object/value-at.ts';
import { isDataPath, type Protocol, protocolOf } from './engine.ts';
import { listensOnStandardPort } from './server.ts';
import { serverImage } from './server-image.ts';
import { nameOf, type PodContainer, textOf } from './variables.ts';

export const mountPathOf = (mount: Json): string => textAt(mount, 'mountPath')?.replace(/\/+$/, '') ?? '';

/** The data directories of the official images whose path does not name the product. */
const DEFAULT_DIRECTORIES: Partial<Record<Protocol, string>> = { redis: '/data', mongodb: '/data/db' };

function dataDirectory(server: PodContainer, protocol: Protocol): string | undefined {
  const words = [...itemsAt(server.container, 'command'), ...itemsAt(server.container, 'args')];
  const option = /--(?:datadir|dbpath|dir)[= ](\/\S+)/.exec(words.join(' '))?.[1];
  return option ?? textOf('PGDATA', server) ?? DEFAULT_DIRECTORIES[protocol];
}

export function innermostMount(container: Json, directory: string): Json | undefined {
  const around = itemsAt(container, 'volumeMounts').filter((one) =>
    `${directory}/`.startsWith(`${mountPathOf(one)}/`),
  );
  return around.toSorted((a, b) => mountPathOf(b).length - mountPathOf(a).length)[0];
}

function runsServer(container: Json, protocol: Protocol): boolean {
  const image = serverImage(textAt(container, 'image') ?? '');
  return image ? protocolOf(image.engine) === protocol : listensOnStandardPort(container, protocol);
}

/** @returns the volume's name in this pod spec */
export function dataVolumeOf(pod: Json | undefined, protocol: Protocol): string | undefined {
  const containers = itemsAt(pod, 'containers');
  const container = containers.find((one) => runsServer(one, protocol));
  const directory = container && dataDirectory({ container, pod }, protocol);
  const stated = container && directory ? innermostMount(container, directory) : undefined;
  if (stated) return nameOf(stated);

  const claimed = itemsAt(pod, 'volumes')
    .filter((one) => memberAt(one, 'persistentVolumeClaim'))
    .map(nameOf);
  const mounts = (container ? [container] : containers).flatMap((one) => itemsAt(one, 'volumeMounts'));
  const usual = mounts.find((one) => claimed.includes(nameOf(one)) && isDataPath(mountPathOf(one), protocol));
  return usual ? nameOf(usual) : undefined;
}

/** The volumes that only the containers beside the server mount, such as an application's uploads. */
export function volumesBesideServer(pod: Json | undefined, protocol: Protocol): readonly string[] {
  const containers = itemsAt(pod, 'containers');
  const mountedBy = (some: readonly Json[]): Set<string> =>
    new Set(some.flatMap((one) => itemsAt(one, 'volumeMounts')).map(nameOf));
  const servers = containers.filter((one) => runsServer(one, protocol));
  return servers.length === 0 ? [] : [...mountedBy(containers).difference(mountedBy(servers))];
}
