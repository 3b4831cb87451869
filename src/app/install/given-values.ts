/**
 * Turns the user's `--set` and `--values` into Helm's arguments, for `minutehand install`. Helm does the merging: it
 * starts with the release's earlier values on standard input, and then applies the files and the `--set` flags.
 *
 * This file parses the flags only to learn which keys the user has set, and which keys the user wants to remove.
 */

import type { Ports } from '#app/session/ports.ts';
import { invalidOptions } from '#app/session/result.ts';
import { withoutUrlPaths } from '#core/mask/known-secrets.ts';
import type { Json } from '#core/object/object.ts';
import { valueAt } from '#core/object/value-at.ts';
import { parseData } from '#source/parse-data.ts';

export interface ValueOptions {
  /** The arguments of `--values`. */
  readonly files: readonly string[];
  /** The arguments of `--set`. */
  readonly settings: readonly string[];
}

export interface GivenValues {
  /** For `helm template` and `helm upgrade`, whose standard input has the earlier values. */
  readonly args: readonly string[];
  /** The keys of `--set KEY=null` to take out of the earlier values, each as a path such as ['backups', 'bucket']. */
  readonly removals: readonly (readonly string[])[];
  /** Whether `--set` or a `--values` file has this key, such as `image.tag`, with any value. */
  readonly hasKey: (key: string) => boolean;
}

/** One `KEY=VALUE` of `--set`. */
interface Assignment {
  /** Such as `image.tag=1.2`. */
  readonly text: string;
  /** Such as `image.tag`. */
  readonly key: string;
  /** Such as ['image', 'tag']. */
  readonly path: readonly string[];
}

/**
 * Matches each assignment in `a=1,b={x,y}`, here `a=1` and `b={x,y}`. An assignment consists of escaped characters,
 * lists in braces, and any characters but a comma.
 */
const ASSIGNMENT = /(?:\\.|=\{.*?\}|[^,])+/gs;

/**
 * Rejects text without a key before Helm does, because Helm's error would repeat it, and it may be part of a secret
 * URL.
 */
function readAssignment(text: string): Assignment {
  const [, key] = /^([^=:]+)=/.exec(text) ?? [];
  if (key === undefined) throw invalidOptions('--set needs KEY=VALUE; write a comma in a value as \\,');
  // A dot separates keys, unless a backslash escapes it.
  const path = key.split(/(?<!\\)\./).map((one) => one.replaceAll('\\.', '.'));
  return { text, key, path };
}

async function readValuesFile({ readText }: Pick<Ports, 'readText'>, path: string): Promise<Json> {
  if (path === '-') throw invalidOptions('--values cannot read standard input; pass a file');
  try {
    return parseData(path, await readText(path)).value;
  } catch (error) {
    const problem = error instanceof Error ? error.message : String(error);
    throw invalidOptions(withoutUrlPaths(`--values ${path} cannot be read: ${problem}`));
  }
}

/** True for a missing value, null, '', [] and {}. */
function isUnsetOrEmpty(value: Json | undefined): boolean {
  if (value === undefined || value === null || value === '') return true;
  return typeof value === 'object' && Object.keys(value).length === 0;
}

/**
 * Whether Minutehand must handle a `--set KEY=null` itself, by removing the key from the earlier values.
 *
 * Helm uses the null to remove a default. If the key has none, as with `--set backups.bucket=null`, Helm can keep the
 * null, which the chart's schema rejects. If the defaults or a `--values` file have a value, only Helm can remove it.
 */
function isRemoval({ text, key, path }: Assignment, defaultsAndFiles: readonly Json[]): boolean {
  const setsNull = text === `${key}=null`;
  const hasListIndex = key.includes('[');
  if (!setsNull || hasListIndex) return false;
  return defaultsAndFiles.every((values) => isUnsetOrEmpty(valueAt(values, path)));
}

/** @param chart the chart's directory, whose values.yaml has the defaults */
export async function readGivenValues(
  ports: Pick<Ports, 'readText'>,
  { files, settings }: ValueOptions,
  chart: string,
): Promise<GivenValues> {
  const assignments = settings.flatMap((one) => one.match(ASSIGNMENT) ?? []).map(readAssignment);
  const fileValues = await Promise.all(files.map((path) => readValuesFile(ports, path)));
  const defaults = await readValuesFile(ports, `${chart}/values.yaml`);

  const removals = assignments.filter((assignment) => isRemoval(assignment, [defaults, ...fileValues]));
  const forHelm = assignments.filter((assignment) => !removals.includes(assignment));
  function hasKey(wantedKey: string): boolean {
    const isInFile = fileValues.some((values) => valueAt(values, wantedKey.split('.')) !== undefined);
    return isInFile || assignments.some(({ key }) => key === wantedKey);
  }

  return {
    args: [
      // The earlier values come first, from standard input, so that the user's flags override them.
      '--values=-',
      ...files.map((path) => `--values=${path}`),
      ...forHelm.map(({ text }) => `--set=${text}`),
    ],
    removals: removals.map(({ path }) => path),
    hasKey,
  };
}
