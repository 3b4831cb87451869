/**
 * Reads whether an export, the directory that `minutehand install --export` writes, has followed its values.yaml. No
 * build reads those values. They take effect only through the files that a new export generates beside them.
 */

import { isGenerated, MAIN_FILE, recordedChecksum, VALUES_FILE, valuesChecksum } from './export-header.ts';

export interface ExportState {
  /** The path of values.yaml, as reports show it. */
  readonly file: string;
  /** The checksum of that file. Undefined if it was not read. */
  readonly current: string | undefined;
  /** The checksum of the values from which the export was written. Undefined for an export of 0.10.0. */
  readonly exported: string | undefined;
}

/** The path of the values beside a file that has the name of an export's main file. Undefined for any other file. */
export function valuesBeside(file: string): string | undefined {
  const start = file.slice(0, -MAIN_FILE.length);
  // In a revision, a path starts with `REVISION:`.
  return file.endsWith(MAIN_FILE) && /(?:^|[/\\:])$/.test(start) ? start + VALUES_FILE : undefined;
}

/**
 * @param files the paths among which to look for exports
 * @param textOf undefined for a file that is missing
 */
export function findExports(
  files: readonly string[],
  textOf: (file: string) => string | undefined,
): readonly ExportState[] {
  return files.flatMap((main) => {
    const file = valuesBeside(main);
    const text = (file && textOf(main)) ?? '';
    if (file === undefined || !isGenerated(text)) return [];
    const values = textOf(file);
    const current = values === undefined ? undefined : valuesChecksum(values);
    return { file, current, exported: recordedChecksum(text) };
  });
}
