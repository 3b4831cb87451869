/** Reads the product and version of a database server from the name of its image. */

import { type Engine, engineIn } from './engine.ts';

export interface ServerImage {
  readonly image: string;
  readonly engine: Engine | undefined;
  /** Valkey has its own versions and data formats, but the same scripts as Redis. */
  readonly isValkey?: boolean;
  /** The part of the version that decides the data format: `17` for PostgreSQL, and `7.4` or `7` for others. */
  readonly version: string | undefined;
}

interface ImageName {
  readonly repository: string;
  /** The last segment of the repository. */
  readonly name: string;
  readonly tag: string;
}

export function parseImage(image: string): ImageName {
  const [withTag = ''] = image.split('@');
  const colon = withTag.lastIndexOf(':');
  const hasTag = colon > withTag.lastIndexOf('/');
  const repository = hasTag ? withTag.slice(0, colon) : withTag;
  const name = repository.slice(repository.lastIndexOf('/') + 1);
  return { repository, name, tag: hasTag ? withTag.slice(colon + 1) : '' };
}

/** Spilo's and Red Hat's images, such as `postgresql-15-c9s`. */
const VERSION_IN_NAME = /^(?:spilo|postgresql)-(\d\d)(?:-|$)/;
const SERVER_NAMES = [
  /^(postgres|postgresql(-repmgr)?|postgis|pgvector|pgvecto-rs|timescaledb(-ha)?)$/,
  VERSION_IN_NAME,
  /^(redis|valkey|valkey-bundle)$/,
  /^(mariadb(-galera)?|mysql)$/,
];

/** Reads a version such as `16.4.0-debian-12`. A tag that starts with a year is no version. */
export function versionIn(text: string, engine: Engine | undefined): string | undefined {
  const [, major, minor] = /^v?(\d\d?)(?:\.(\d+))?(?:[.-]|$)/.exec(text) ?? [];
  if (major === undefined || major === '0') return undefined;
  const isMajorEnough = engine === 'postgres' && Number(major) >= 10;
  return minor === undefined || isMajorEnough ? major : `${major}.${minor}`;
}

/** Recognises the usual images of database servers. */
export function serverImage(image: string): ServerImage | undefined {
  const { name, tag } = parseImage(image);
  if (!SERVER_NAMES.some((one) => one.test(name))) return undefined;
  const engine = engineIn(name);
  const server = { image, engine, isValkey: name.startsWith('valkey') };
  const inName = VERSION_IN_NAME.exec(name)?.[1];
  if (inName) return { ...server, version: inName };
  // The tags of these images start with their own version.
  if (/^(pgvecto|timescaledb)/.test(name)) return { ...server, version: /\bpg(\d\d)\b/.exec(tag)?.[1] };
  return { ...server, version: versionIn(tag, engine) };
}

export const majorOf = (version: string): number => Number.parseInt(version, 10);
