/** Knows the PostgreSQL images that add extensions. A restore test needs them, because it starts a server in its pod. */

import shippedClasses from './extension-classes.json' with { type: 'json' };
import { parseImage } from './server-image.ts';

export interface Extension {
  readonly name: string;
  /** Matches the name and tag of the images that exist for it. A mirror keeps both. */
  readonly image: RegExp;
  /** The chart's class that has it. The others depend on their own version, so they need the server's image. */
  readonly className?: string;
  /** The other extensions of this table that such an image can have. */
  readonly includes?: readonly string[];
}

/**
 * An image counts for its first match. General images, such as Spilo's, Bitnami's and CloudNativePG's `postgresql`,
 * are left out: most of their users create none of their extensions.
 */
const EXTENSIONS: readonly Extension[] = [
  { name: 'vchord', image: /vectorchord|vchord/, includes: ['vector', 'vectors'] },
  { name: 'vectors', image: /pgvecto[-.]rs|pgvectors/ },
  { name: 'timescaledb', image: /timescale/, includes: ['vector', 'postgis'] },
  { name: 'pg_search', image: /paradedb/, includes: ['vector', 'postgis'] },
  { name: 'postgis', image: /postgis.*-(standard|system)-/, className: 'postgis', includes: ['vector'] },
  { name: 'postgis', image: /postgis|pgrouting/i, className: 'postgis' },
  { name: 'vector', image: /pgvector/, className: 'pgvector' },
];

/** The name and tag of an official image. Another tag may be a build with anything in it. */
const PLAIN = /^postgres:(latest|[\d.]*)(-?(alpine[\d.]*|bullseye|bookworm|trixie))?$/;

function nameAndTag(image: string): string {
  const { name, tag } = parseImage(image);
  return `${name}:${tag}`;
}

export function extensionOf(image: string): Extension | undefined {
  return EXTENSIONS.find((one) => one.image.test(nameAndTag(image)));
}

/** Parts of an extension, such as postgis_topology, come with it. */
export function extensionNamed(name: string): Extension | undefined {
  return EXTENSIONS.find((one) => one.name === name.replace(/^(postgis_|address_standardizer).*/, 'postgis'));
}

/**
 * Reads the name of an extension, or that of an image which adds one.
 * @returns undefined for an extension that is not in the table
 */
export function declaredExtension(name: string): Extension | undefined {
  return extensionNamed(name) ?? EXTENSIONS.find((one) => one.image.test(name));
}

/** The extensions that come with PostgreSQL, and so with each class. */
const BUNDLED: ReadonlySet<string> = new Set(
  `adminpack amcheck autoinc bloom btree_gin btree_gist citext cube dblink dict_int dict_xsyn earthdistance file_fdw
  fuzzystrmatch hstore insert_username intagg intarray isn lo ltree moddatetime old_snapshot pageinspect
  pg_buffercache pg_freespacemap pg_logicalinspect pg_prewarm pg_stat_statements pg_surgery pg_trgm pg_visibility
  pg_walinspect pgcrypto pgrowlocks pgstattuple plpgsql postgres_fdw refint seg sslinfo tablefunc tcn
  tsm_system_rows tsm_system_time unaccent uuid-ossp xml2`.split(/\s+/),
);

/** Whether a restore test may need an image of the user's own. It skips pgaudit, because no table can depend on that. */
export function lacksClass(name: string): boolean {
  return !BUNDLED.has(name) && name !== 'pgaudit' && extensionNamed(name)?.className === undefined;
}

/** The extension whose class must be chosen. The class of an earlier one in the table also has the later ones. */
export function leadingExtension(some: readonly (Extension | undefined)[]): Extension | undefined {
  return EXTENSIONS.find((one) => some.includes(one));
}

/** Whether the image is known to lack the extension. */
export function lacksExtension(image: string, { name }: Extension): boolean {
  const own = extensionOf(image);
  if (own === undefined) return PLAIN.test(nameAndTag(image));
  const isCombined = EXTENSIONS.some((one) => one.name === name && one.image.test(nameAndTag(image)));
  return !isCombined && !own.includes?.includes(name);
}

/** The chart's classes, for an installation that lacks them. */
const SHIPPED: Readonly<Record<string, { readonly image: string; readonly defaultVersion: string }>> =
  shippedClasses;

/** The chart's values that add a class. */
export function extensionValues(name: string, serverImage: string | undefined): string {
  const shipped = SHIPPED[name];
  const image = JSON.stringify((shipped?.image ?? serverImage ?? 'IMAGE').slice(0, 300));
  const more = shipped ? `, defaultVersion: "${shipped.defaultVersion}"` : '';
  const values = `\`backups: { classes: { ${name}: { type: postgres, image: ${image}${more} } } }\``;
  return shipped || serverImage ? values : `${values}, with an IMAGE that has the extension,`;
}

export function extensionClassName(
  extension: Extension | undefined,
  application: { readonly name: string },
): string {
  return extension?.className ?? `postgres-${application.name}`;
}
