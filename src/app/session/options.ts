/** The options that several use cases share. */

import type { JsonObject } from '#core/object/object.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { invalidOptions } from './result.ts';

/** Makes every member optional, and allows an explicit `undefined`. */
export type Optional<T> = { readonly [K in keyof T]?: T[K] | undefined };

/** The options of every use case. They take precedence over the configuration, but only narrow an installation. */
export type CommonOptions = Optional<{
  /** The path of a configuration file, or its content. */
  config: string | JsonObject;
  /** Default: the time of the capture, if there is one, or the clock. */
  now: Date;
  namespace: string;
  /** Ignores `namespace`, and the namespaces in `config`. It does not widen an installation. */
  allNamespaces: boolean;
  /** A label selector, such as `app=web,tier in (a,b)`. */
  selector: string;
  /** Globs of manifest files and directories to leave out. */
  exclude: readonly string[];
  /** Reports each skipped file instead of their number. */
  verbose: boolean;
  graceSeconds: number;
  dst: 'safe';
  events: 'on' | 'off';
  maxCreates: number;
  maxCreatesPerLane: number;
  maxDeletes: number;
}>;

/** A `client` dry run sends no writes. In a `server` dry run, the API server validates and discards them. */
export type WriteOptions = CommonOptions & Optional<{ dryRun: 'client' | 'server' }>;

export function toInstant(date: Date): Instant {
  if (Number.isNaN(date.getTime())) throw invalidOptions('invalid date');
  return instant(date.getTime() / 1000);
}

/** Every numeric option is a count or a number of seconds. NaN would silently disable a budget. */
export function checkNumbers(options: object): void {
  for (const [name, value] of Object.entries(options))
    if (typeof value === 'number' && !(Number.isInteger(value) && value >= 0))
      throw invalidOptions(`\`${name}\` must be a non-negative integer`);
}
