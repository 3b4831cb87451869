import { shippedFormat } from '#backups/formats.ts';
import type { Parameters } from '#backups/parameters.ts';
import type { KubeObject } from '#core/object/object.ts';
import { itemsAt, textAt, valueAt } from '#core/object/value-at.ts';
import { isPostgresCluster } from './cloudnative-pg.ts';

export type Engine = 'postgres' | 'redis' | 'mariadb' | 'mysql' | 'sqlite';

const WORDS: readonly (readonly [Engine, RegExp])[] = [
  ['postgres', /postg|pgvector|timescaledb/],
  ['redis', /redis|valkey/],
  ['mariadb', /mariadb/],
  ['mysql', /mysql/],
  ['sqlite', /sqlite/],
];

function engineIn(text: string): Engine | undefined {
  return WORDS.find(([, word]) => word.test(text))?.[0];
}

export interface ClassEngine {
  readonly engine: Engine | undefined;
  /** The chart's scripts do the work. Otherwise the engine is a guess from the names of the strategy and the image. */
  readonly isShipped: boolean;
}

/** The database that a class is for. */
export function engineOf(
  strategyName: string,
  parameters: Parameters,
  step: 'dump' | 'restore',
): ClassEngine {
  const shipped = shippedFormat(parameters, step) ?? /^(postgres|redis)-(s3|volume)$/.exec(strategyName)?.[1];
  const engine =
    engineIn(shipped ?? parameters['format'] ?? '') ?? engineIn(`${strategyName} ${parameters['image']}`);
  return { engine, isShipped: shipped !== undefined };
}

export interface ServerImage {
  readonly image: string;
  readonly engine: Engine | undefined;
  /** Undefined unless the tag states it. */
  readonly major: number | undefined;
}

const SERVER_IMAGE =
  /(?:^|\/)(postgres|postgresql|postgis|pgvector|timescaledb(?:-ha)?|redis|valkey|mariadb|mysql)(?::([\w.-]+))?(?:@.*)?$/;

/** Recognises the usual images of database servers. */
export function serverImage(image: string): ServerImage | undefined {
  const [, name, tag = ''] = SERVER_IMAGE.exec(image) ?? [];
  if (name === undefined) return undefined;
  // The tag of an extension starts with its own version.
  const pattern = /^(pgvector|timescaledb)/.test(name) ? /\bpg(\d\d)\b/ : /^(\d\d?)(?:[.-]|$)/;
  return { image, engine: engineIn(name), major: Number(pattern.exec(tag)?.[1]) || undefined };
}

/** The server in each of an application's containers, if it is recognised. */
export function serversOf(application: KubeObject): readonly (ServerImage | undefined)[] {
  const { spec = {}, status } = application;
  if (!isPostgresCluster(application))
    return itemsAt(spec, 'template', 'spec', 'containers').map((one) =>
      serverImage(textAt(one, 'image') ?? ''),
    );
  const major = valueAt(spec, ['imageCatalogRef', 'major']);
  if (typeof major === 'number') return [{ image: `PostgreSQL ${major}`, engine: 'postgres', major }];
  // CloudNativePG requires a tag that starts with the version, whatever the image's name is.
  const image = textAt(spec, 'imageName') ?? textAt(status, 'image') ?? 'PostgreSQL';
  return [
    { image, engine: 'postgres', major: serverImage(image.replace(/^(.*\/)?[^:@]*/, 'postgres'))?.major },
  ];
}
