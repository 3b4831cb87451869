import { type Parameters, shippedFormat } from '#backups/storage/formats.ts';

export type Engine = 'postgres' | 'redis' | 'mariadb' | 'mysql' | 'sqlite' | 'mongodb' | 'files';

const WORDS: readonly (readonly [Engine, RegExp])[] = [
  ['postgres', /postg(?!rest\b)|pgvecto|pgrouting|vchord|timescaledb|paradedb|spilo|citus/],
  ['redis', /redis|valkey/],
  ['mariadb', /mariadb/],
  ['mysql', /mysql/],
  ['sqlite', /sqlite/],
  ['mongodb', /mongo/],
];

export function engineIn(text: string): Engine | undefined {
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
  step: 'dump' | 'restore' | 'test',
): ClassEngine {
  const shipped = shippedFormat(parameters, step) ?? /^(postgres|redis)-(s3|volume)$/.exec(strategyName)?.[1];
  const stated = shipped === 'files' ? shipped : engineIn(shipped ?? parameters['format'] ?? '');
  const guessed = engineIn(`${strategyName} ${parameters['image']}`);
  // A user's own commands for MongoDB keep the address and the login that they had up to 0.6.0.
  const engine = stated ?? (guessed === 'mongodb' ? undefined : guessed);
  return { engine, isShipped: shipped !== undefined };
}

/** The engines that share their port, their variables and their administrator. */
export type Protocol = 'postgres' | 'mysql' | 'redis' | 'mongodb' | 'other';

/** Whether the pod reads a claim, and needs no server. */
export function isOnClaim(engine: Engine | undefined): engine is 'sqlite' | 'files' {
  return engine === 'sqlite' || engine === 'files';
}

export function protocolOf(engine: Engine | undefined): Protocol {
  if (engine === 'mariadb') return 'mysql';
  return engine === undefined || isOnClaim(engine) ? 'other' : engine;
}

export const STANDARD_PORTS: Readonly<Partial<Record<Protocol, number>>> = {
  postgres: 5432,
  mysql: 3306,
  redis: 6379,
  mongodb: 27017,
};

const DATA_PATHS: Readonly<Record<Exclude<Protocol, 'other'>, RegExp>> = {
  postgres: /postgres|pgdata|pgsql/,
  mysql: /mysql|mariadb/,
  redis: /redis|valkey/,
  mongodb: /mongo|^\/data\/db\/?$/,
};
const OTHER_FILES = /wal|log|backup|dump|archive|-files|conf|secret|cert|^\/etc\/|\/run\//;

/** Whether a mount's path is that of a server's data. With the protocol `other`, it can be any server's. */
export function isDataPath(path: string, protocol: Protocol): boolean {
  const patterns = protocol === 'other' ? Object.values(DATA_PATHS) : [DATA_PATHS[protocol]];
  return patterns.some((one) => one.test(path)) && !OTHER_FILES.test(path);
}
