/** Lets flags and options override the configuration. */

import { parseArgs } from 'node:util';
import type { CommonOptions } from '#app/session/options.ts';
import { isObject } from '#core/object/canonical.ts';
import type { Json, JsonObject } from '#core/object/object.ts';
import { textAt } from '#core/object/value-at.ts';
import { deepMerge, omit } from '#review/repository/fields/copies.ts';

interface Override {
  readonly flag: string;
  readonly short?: string;
  readonly option?: Exclude<keyof CommonOptions, 'config' | 'now' | 'exclude'>;
  readonly setting: (text: string) => JsonObject;
}

function count(text: string): Json {
  return /^\d+$/.test(text) ? Number(text) : text;
}

function budget(flag: string, option: Extract<keyof CommonOptions, `max${string}`>): Override {
  return { flag, option, setting: (text) => ({ budgets: { [option]: count(text) } }) };
}

/** The flags and library options that replace a setting. */
const OVERRIDES: readonly Override[] = [
  { flag: 'namespace', short: 'n', option: 'namespace', setting: (name) => ({ namespaces: [name] }) },
  { flag: 'selector', short: 'l', option: 'selector', setting: (selector) => ({ selector }) },
  {
    flag: 'grace',
    option: 'graceSeconds',
    setting: (text) => ({ defaults: { grace: text.replace(/^\d+$/, '$&s') } }),
  },
  { flag: 'dst', option: 'dst', setting: (dst) => ({ defaults: { dst } }) },
  { flag: 'events', option: 'events', setting: (events) => ({ events }) },
  { flag: 'lease', setting: (lease) => ({ lease }) },
  { flag: 'rejected-writes', setting: (rejectedWrites) => ({ rejectedWrites }) },
  budget('max-creates', 'maxCreates'),
  budget('max-deletes', 'maxDeletes'),
  budget('max-creates-per-lane', 'maxCreatesPerLane'),
];

function withOverrides(
  data: JsonObject,
  given: (override: Override) => unknown,
  allNamespaces: boolean,
): JsonObject {
  const merged = OVERRIDES.filter((one) => given(one) !== undefined)
    .map((one) => one.setting(String(given(one))))
    .reduce(deepMerge, data);
  return allNamespaces ? omit(merged, 'namespaces') : merged;
}

/** Merges a call's options into configuration data. */
export function withOptions(data: JsonObject, options: CommonOptions): JsonObject {
  return withOverrides(data, ({ option }) => option && options[option], options.allNamespaces === true);
}

/** The flags of a tick's command line, by name. */
export type TickFlags = Readonly<Record<string, unknown>>;

/** Extracts the flags that override a setting, without validating the arguments. */
export function parseSettingFlags(args: readonly string[]): TickFlags {
  const overrides = OVERRIDES.map(({ flag, short }) => [flag, { type: 'string', ...(short && { short }) }]);
  const options = {
    ...Object.fromEntries(overrides),
    config: { type: 'string' },
    'all-namespaces': { type: 'boolean', short: 'A' },
  };
  return parseArgs({ args: [...args], options, strict: false }).values;
}

/** Converts a parsed `--lease` back to `NAMESPACE/NAME`. Other values are unchanged. */
function flagText(value: unknown): unknown {
  return isObject(value as Json)
    ? `${textAt(value as Json, 'namespace')}/${textAt(value as Json, 'name')}`
    : value;
}

/** Merges a tick's flags into configuration data. */
export function withFlags(data: JsonObject, flags: TickFlags): JsonObject {
  return withOverrides(data, ({ flag }) => flagText(flags[flag]), flags['all-namespaces'] === true);
}
