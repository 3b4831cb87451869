/** Finds a pod's PostgreSQL servers, with their major version and the place of their data directory on a claim. */

import { isUncertain } from '#core/kind/backup-rules.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { itemsAt, memberAt, scalarTextsAt, textAt } from '#core/object/value-at.ts';
import { innermostMount, mountPathOf } from './data-volume.ts';
import { engineIn } from './engine.ts';
import { segmentsOf } from './file-mount.ts';
import { imageOfProduct, majorOf, parseImage, serverImage } from './server-image.ts';
import { isDeclared, nameOf, type PodContainer, sourcesOf, textOf } from './variables.ts';

/** Returns the data of a ConfigMap in the pod's namespace, or undefined if the input lacks that ConfigMap. */
export type ConfigReader = (name: string) => Json | undefined;

export interface PostgresServer {
  /** Its position among the pod's containers. */
  readonly index: number;
  readonly version: string | undefined;
  /** Where its data directory can be, as `CLAIM/PATH`. An image without a version has several possible places. */
  readonly places: readonly string[];
  /** The claims that the container mounts. */
  readonly claims: readonly string[];
  /** The data directory is on no volume that outlasts the pod. */
  readonly isEphemeral: boolean;
  /** Names what could not be read, and may set another data directory. */
  readonly doubt: string;
  readonly upgradesItself: boolean;
  /** Where such a server looks for an older version's files, besides its own data directory. */
  readonly formerPlaces: readonly string[];
  /** The pod's own command or init container upgrades the files, and can put the result in any directory. */
  readonly hasUpgradeScript: boolean;
  /** The commands that move files before the server starts. */
  readonly moves: string;
}

const HOME = '/var/lib/postgresql';
/** Any version from 17 on. The versions before 17 have the same directory as 17. */
const ANY_VERSION = Array.from({ length: 13 }, (_, index) => `${17 + index}`);
/** The official image, also in a mirror that keeps its path, and images that are known to be built on it. */
const OFFICIAL_LAYOUT =
  /^(docker\.io\/)?postgres$|(^|\/)(library\/postgres|postgis\/postgis|pgvector\/pgvector|timescale\/timescaledb|pgautoupgrade)$/;

const imageOf = (container: Json): string => textAt(container, 'image') ?? '';
const isImmichImage = (image: string): boolean =>
  parseImage(image).repository.endsWith('immich-app/postgres');
const wordsOf = (container: Json): string[] =>
  ['command', 'args'].flatMap((one) => scalarTextsAt(container, one));

/** Joins paths without empty segments, so that a trailing slash makes no difference. */
function joined(...paths: readonly string[]): string {
  return paths.flatMap(segmentsOf).join('/');
}

/** The same image also runs clients, such as a sidecar with pg_dump. */
function runsServer(container: Json): boolean {
  const words = wordsOf(container);
  const starts = /entrypoint\.sh|\bexec postgres\b|run-postgresql|postgresql\/run\.sh/;
  return /^-|(?:^|\/)postgres$/.test(words[0] ?? '-') || starts.test(words.join(' '));
}

interface Layout {
  /** The first of these variables that is set names the data directory. */
  readonly variables: readonly string[];
  readonly defaults: readonly string[];
  /** The image is only assumed to be built on the official one. */
  readonly isAssumed?: boolean;
}

function layoutOf(server: PodContainer, version: string | undefined): Layout {
  const image = imageOf(server.container);
  const { repository, name } = parseImage(image);
  const variables = ['PGDATA'];
  const mountsBitnami = innermostMount(server.container, '/bitnami/postgresql/data') !== undefined;
  if (image.includes('bitnami') || (name.startsWith('postgresql') && mountsBitnami))
    return {
      variables: ['POSTGRESQL_DATA_DIR', 'POSTGRES_DATA_DIR', ...variables],
      defaults: [`${textOf('POSTGRESQL_VOLUME_DIR', server) ?? '/bitnami/postgresql'}/data`],
    };
  // Red Hat's images replace PGDATA.
  if (/^postgresql-\d/.test(name)) return { variables: [], defaults: ['/var/lib/pgsql/data/userdata'] };
  if (name.startsWith('spilo')) return { variables, defaults: ['/home/postgres/pgdata/pgroot/data'] };
  if (name === 'timescaledb-ha') return { variables, defaults: ['/home/postgres/pgdata/data'] };
  const isImmich = isImmichImage(image);
  const defaults = (version ? [version] : ANY_VERSION).flatMap((one) => {
    if (majorOf(one) < 18) return `${HOME}/data`;
    return [`${HOME}/${one}/docker`, ...(isImmich ? [`${HOME}/data/${one}`, `${HOME}/${one}`] : [])];
  });
  return { variables, defaults, isAssumed: !isImmich && !OFFICIAL_LAYOUT.test(repository) };
}

/** A variable's value, or else what could not be read. A Secret that is imported as a whole is assumed to hold only a login. */
function lookUp(variable: string, server: PodContainer, configMap: ConfigReader) {
  return sourcesOf(variable, server).map((source): { value?: string | undefined; doubt?: string } => {
    if (source.kind === 'Text') return { value: source.text };
    const data = source.kind === 'ConfigMap' ? configMap(source.name) : undefined;
    if (data !== undefined) return { value: textAt(data, source.key) };
    return source.kind === 'ConfigMap' || isDeclared(variable, server) ? { doubt: source.name } : {};
  });
}

function dataDirectories(server: PodContainer, version: string | undefined, configMap: ConfigReader) {
  const { variables, defaults, isAssumed } = layoutOf(server, version);
  const words = wordsOf(server.container).join(' ');
  const option = /(?:^| )(?:-D ?|(?:-c |--)data[_-]directory=)(\/\S+)/.exec(words)?.[1];
  const found = variables.flatMap((variable) => lookUp(variable, server, configMap));
  const stated = option ?? found.find(({ value }) => value)?.value;
  const image = isAssumed ? [parseImage(imageOf(server.container)).repository] : [];
  if (stated) return { directories: [stated], doubts: image };
  return { directories: defaults, doubts: [...new Set(found.flatMap(({ doubt }) => doubt ?? [])), ...image] };
}

function volumeOf(mount: Json | undefined, pod: Json | undefined): Json | undefined {
  return mount ? itemsAt(pod, 'volumes').find((one) => nameOf(one) === nameOf(mount)) : undefined;
}

const claimOf = (volume: Json | undefined): string | undefined =>
  textAt(volume, 'persistentVolumeClaim', 'claimName');

/** Where a directory of the container is stored, as `CLAIM/PATH`. Undefined unless it is on a claim. */
function storedAt({ container, pod }: PodContainer, directory: string): string | undefined {
  const mount = innermostMount(container, directory);
  const claim = claimOf(volumeOf(mount, pod));
  if (!mount || claim === undefined) return undefined;
  const subPath = textAt(mount, 'subPath') ?? textAt(mount, 'subPathExpr') ?? '';
  return joined(claim, subPath, directory.slice(mountPathOf(mount).length));
}

/**
 * pgautoupgrade fills `HOME/18/docker` from the files in `HOME`, and `HOME/19/docker` also from `HOME/18/docker`.
 * It never looks in `HOME/data`. Immich's image has its version's directory beneath the old files.
 */
function formerDirectories(directory: string, image: string): readonly string[] {
  const [, version] = new RegExp(`^${HOME}/(\\d+)/docker$`).exec(directory) ?? [];
  if (version !== undefined)
    return Number(version) > 18 ? [HOME, `${HOME}/${Number(version) - 1}/docker`] : [HOME];
  return isImmichImage(image) ? [directory.replace(/\/\d+$/, '')] : [];
}

function hasUpgradeScript({ container, pod }: PodContainer): boolean {
  const scripts = itemsAt(pod, 'initContainers').map((one) =>
    parseImage(imageOf(one)).name === 'pgautoupgrade'
      ? wordsOf(one)
      : [nameOf(one), imageOf(one), wordsOf(one)],
  );
  return /upgrade/i.test(JSON.stringify([wordsOf(container), scripts]));
}

function describeServer(server: PodContainer, version: string | undefined, configMap: ConfigReader) {
  const { container, pod } = server;
  const found = dataDirectories(server, version, configMap);
  const directories = found.directories.map((one) => `/${joined(one)}`);
  const places = directories.flatMap((one) => storedAt(server, one) ?? []);
  const variable = [...directories.filter((one) => one.includes('$')), ...places.filter(isUncertain)];
  const starters = [container, ...itemsAt(pod, 'initContainers')];
  const start = JSON.stringify(starters.map((one) => [nameOf(one), imageOf(one), wordsOf(one)]));
  return {
    version,
    places,
    claims: itemsAt(container, 'volumeMounts').flatMap((one) => claimOf(volumeOf(one, pod)) ?? []),
    isEphemeral: directories
      .map((one) => volumeOf(innermostMount(container, one), pod))
      .every((volume) => volume === undefined || memberAt(volume, 'emptyDir') !== undefined),
    doubt: [...found.doubts, ...variable].join(),
    // Such as pgautoupgrade, a script with pg_upgrade, and Red Hat's variable. Spilo keeps the old version's programs.
    upgradesItself: /upgrade|spilo/i.test(start) || isDeclared('POSTGRESQL_UPGRADE', server),
    formerPlaces: directories
      .flatMap((one) => formerDirectories(one, imageOf(container)))
      .flatMap((one) => storedAt(server, one) ?? []),
    hasUpgradeScript: hasUpgradeScript(server),
    moves: starters
      .map((one) => wordsOf(one).join(' '))
      .filter((text) => /(^|[\s;&|])(mv|rsync) /.test(text))
      .join(),
  };
}

/** An image with a name such as `team/postgres-db` counts if it states a version, and the pod has no known server. */
export function postgresServersIn(
  { spec: pod }: KubeObject,
  configMap: ConfigReader,
): readonly PostgresServer[] {
  const candidates = itemsAt(pod, 'containers').flatMap((container, index) => {
    const image = imageOf(container);
    const { name } = parseImage(image);
    const listed = serverImage(image);
    const isKnown = listed?.engine === 'postgres' || name === 'pgautoupgrade';
    const { version } = listed ?? imageOfProduct(image, { engine: 'postgres' }) ?? {};
    const isServer = isKnown || (engineIn(name) === 'postgres' && version !== undefined);
    return isServer && runsServer(container) ? { container, index, version, isKnown } : [];
  });
  const known = candidates.filter(({ isKnown }) => isKnown);
  return (known.length > 0 ? known : candidates).map(({ container, index, version }) => ({
    index,
    ...describeServer({ container, pod }, version, configMap),
  }));
}
