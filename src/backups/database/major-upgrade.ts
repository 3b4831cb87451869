/** Finds a PostgreSQL server that gets another major version, and so cannot start on its own files. */

import type { KubeObject } from '#core/object/object.ts';
import { itemsAt, memberAt, scalarTextsAt, textAt } from '#core/object/value-at.ts';
import { innermostMount, mountPathOf } from './data-volume.ts';
import { isStockPostgres, majorOf, serverImage } from './server-image.ts';
import { nameOf, type PodContainer, sourcesOf } from './variables.ts';

/** Returns the value of a ConfigMap's key in the pod's namespace. */
export type ConfigReader = (name: string, key: string) => string | undefined;

export interface PostgresServer extends PodContainer {
  /** Its position among the pod's containers. */
  readonly index: number;
  readonly version: string;
  /** Its `PGDATA`, or the image's default. */
  readonly directory: string;
}

const HOME = '/var/lib/postgresql';
const OLD_DEFAULT = `${HOME}/data`;
const versionedDirectory = (version: string): string => `${HOME}/${version}/docker`;

/** Joins paths without empty segments, so that a trailing slash makes no difference. */
function joined(...paths: readonly string[]): string {
  return paths
    .flatMap((path) => path.split('/'))
    .filter((segment) => segment !== '' && segment !== '.')
    .join('/');
}

/** The same image also runs clients, such as a sidecar with pg_dump. */
function runsServer({ container }: PodContainer): boolean {
  const words = [...scalarTextsAt(container, 'command'), ...scalarTextsAt(container, 'args')];
  const [first = '-'] = words;
  return (
    /^-|(?:^|\/)postgres$/.test(first) || /docker-entrypoint\.sh|\bexec postgres\b/.test(words.join(' '))
  );
}

function dataDirectory(server: PodContainer, version: string, configured: ConfigReader): string {
  const words = [...scalarTextsAt(server.container, 'command'), ...scalarTextsAt(server.container, 'args')];
  const option = /(?:^| )(?:-D ?|(?:-c |--)data[_-]directory=)(\/\S+)/.exec(words.join(' '))?.[1];
  const [variable] = sourcesOf('PGDATA', server).flatMap((source) => {
    if (source.kind === 'Text') return source.text;
    return (source.kind === 'ConfigMap' && configured(source.name, source.key)) || [];
  });
  const usual = majorOf(version) >= 18 ? versionedDirectory(version) : OLD_DEFAULT;
  return `/${joined(option ?? variable ?? usual)}`;
}

/** The servers of a pod that run a stock image with a known version. */
export function stockServersIn(
  { spec: pod }: KubeObject,
  configured: ConfigReader,
): readonly PostgresServer[] {
  return itemsAt(pod, 'containers').flatMap((container, index) => {
    const image = textAt(container, 'image') ?? '';
    const version = isStockPostgres(image) ? serverImage(image)?.version : undefined;
    const server = { container, pod };
    if (version === undefined || !runsServer(server)) return [];
    return { ...server, index, version, directory: dataDirectory(server, version, configured) };
  });
}

/** Where a directory of the container is stored, as `CLAIM/PATH`. Undefined unless it is on a claim. */
export function storedAt({ container, pod }: PodContainer, directory: string): string | undefined {
  const mount = innermostMount(container, directory);
  const volume = mount && itemsAt(pod, 'volumes').find((one) => nameOf(one) === nameOf(mount));
  const claim = textAt(volume, 'persistentVolumeClaim', 'claimName');
  if (!mount || claim === undefined) return undefined;
  const subPath = textAt(mount, 'subPath') ?? textAt(mount, 'subPathExpr') ?? '';
  return joined(claim, subPath, directory.slice(mountPathOf(mount).length));
}

/** Such as an init container with the image pgautoupgrade, or a script that runs pg_upgrade. */
function upgradesItself({ container, pod }: PodContainer): boolean {
  return [container, ...itemsAt(pod, 'initContainers')].some((one) =>
    /upgrade/i.test(
      JSON.stringify(['name', 'image', 'command', 'args'].map((field) => memberAt(one, field))),
    ),
  );
}

/** Whether the new server finds the files of the old one, which has another major version. */
export function meetsOldFiles(old: PostgresServer, fresh: PostgresServer): boolean {
  const files = storedAt(old, old.directory);
  if (files === undefined || old.version === fresh.version || upgradesItself(fresh)) return false;
  // From 18 on, the image refuses to create its default directory beside the files of another version.
  const isDefault = fresh.directory === versionedDirectory(fresh.version);
  const searched = isDefault ? [HOME, OLD_DEFAULT, versionedDirectory(old.version)] : [];
  return [fresh.directory, ...searched].some((directory) => storedAt(fresh, directory) === files);
}
