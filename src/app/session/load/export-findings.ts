/** Reports the exports whose values.yaml has changed since `minutehand install --export` wrote them. */

import type { Diagnostic } from '#core/model/diagnostic.ts';
import { shell } from '#core/text/shell-quote.ts';
import type { ExportState } from '#source/files/export-state.ts';

function findingOf({ file, current, exported }: ExportState): Diagnostic | undefined {
  const place = { file, line: 1, column: 1 };
  const directory = file.replace(/[/\\]?values\.yaml$/, '') || '.';
  const command = shell`minutehand install --export ${directory}`;
  const fix = `run ${command}, and commit all files`;
  if (current === undefined) {
    const what = `${file} was not read, so the export was not compared with it`;
    return {
      code: 'Unresolved',
      severity: 'note',
      what,
      fix: 'pass the whole directory, or restore the file',
    };
  }
  if (exported === undefined) {
    const what = `the export beside ${file} has no checksum of its values, so an edit of them may have no effect`;
    return { code: 'Unresolved', severity: 'note', place, what, fix };
  }
  if (current === exported) return undefined;
  const what = `${file} has changed since the export was written, so the change has no effect`;
  return { code: 'InvalidConfig', severity: 'error', place, what, fix };
}

export function exportFindings(exports: readonly ExportState[] = []): readonly Diagnostic[] {
  return exports.flatMap((one) => findingOf(one) ?? []);
}

/**
 * Divides the findings of a diff's head. `caused`: the change has touched the values or the export. `earlier`: the base
 * has the same finding, so it is only a note.
 */
export function comparedExportFindings(
  base: readonly ExportState[],
  head: readonly ExportState[],
): Readonly<Record<'caused' | 'earlier', readonly Diagnostic[]>> {
  // The sides can be different directories, so the paths do not identify an export.
  const idOf = ({ current, exported }: ExportState): string => `${current} ${exported}`;
  const remaining = Map.groupBy(base, idOf);
  const { caused, earlier } = Object.groupBy(head, (one) =>
    remaining.get(idOf(one))?.pop() ? 'earlier' : 'caused',
  );
  return {
    caused: exportFindings(caused),
    earlier: exportFindings(earlier).map((one) => ({ ...one, severity: 'note' })),
  };
}
