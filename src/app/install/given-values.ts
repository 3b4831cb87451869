/** Reads `--set` and `--values`. Helm parses and merges them, after the earlier values. */

import type { Ports } from '#app/ports.ts';
import { invalidOptions } from '#app/result.ts';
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
  /** Whether the user names a value, such as `image.tag`. */
  readonly names: (key: string) => boolean;
}

interface Assignment {
  readonly text: string;
  readonly key: string;
  readonly path: readonly string[];
}

/** Splits `a=1,b={x,y}` into `a=1` and `b={x,y}`: a comma ends an assignment, unless it is escaped or in a list. */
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

function isUnsetOrEmpty(value: Json | undefined): boolean {
  return typeof value === 'object'
    ? Object.keys(value ?? {}).length === 0
    : value === undefined || value === '';
}

export async function readGivenValues(
  ports: Pick<Ports, 'readText'>,
  { files, settings }: ValueOptions,
  chart: string,
): Promise<GivenValues> {
  const assignments = settings.flatMap((one) => one.match(ASSIGNMENT) ?? []).map(readAssignment);
  const documents = await Promise.all(files.map((path) => readValuesFile(ports, path)));
  const defaults = await readValuesFile(ports, `${chart}/values.yaml`);

  // Helm uses `--set KEY=null` to remove a default. If the key has none, Helm can keep the null, which the chart's
  // schema rejects. Such a key is removed from the earlier values instead.
  function isRemoval({ text, key, path }: Assignment): boolean {
    if (text !== `${key}=null` || key.includes('[')) return false;
    return [defaults, ...documents].every((one) => isUnsetOrEmpty(valueAt(one, path)));
  }
  function names(wanted: string): boolean {
    const isInFile = documents.some((one) => valueAt(one, wanted.split('.')) !== undefined);
    return isInFile || assignments.some(({ key }) => key === wanted);
  }

  const passed = assignments.filter((one) => !isRemoval(one));
  return {
    args: [
      ...['-', ...files].map((path) => `--values=${path}`),
      ...passed.map(({ text }) => `--set=${text}`),
    ],
    removals: assignments.filter(isRemoval).map(({ path }) => path),
    names,
  };
}
