/**
 * Detects an edit of the `values.yaml` of an export, the directory that `minutehand install --export` writes. No build
 * reads those values. They take effect only through the files that a new export generates beside them.
 */

import { posix } from 'node:path';
import { shell } from '#core/text/shell-quote.ts';
import { isFileChanged } from '#review/repository/walk/documents.ts';
import type { WalkContext } from '#review/repository/walk/walk.ts';
import { isGenerated } from '#source/files/export-header.ts';

function generatedBeside(file: string, { checkout }: WalkContext): readonly string[] {
  if (posix.basename(file) !== 'values.yaml') return [];
  const siblings = checkout.children(posix.dirname(file)).filter((one) => !checkout.isDirectory(one));
  return siblings.filter((one) => one.endsWith('.yaml') && isGenerated(checkout.text(one)));
}

/** `stale`: the values have changed, and no generated file has. Undefined for any other file. */
export function exportValuesState(file: string, context: WalkContext): 'current' | 'stale' | undefined {
  const generated = generatedBeside(file, context);
  if (generated.length === 0) return undefined;
  const isChanged = (one: string): boolean => isFileChanged(one, context.workspace);
  return isChanged(file) && !generated.some(isChanged) ? 'stale' : 'current';
}

export function staleExportText(file: string): string {
  const command = shell`minutehand install --export ${posix.dirname(file)}`;
  return `${file} has changed, but the export beside it has not, so the change has no effect; run ${command}, and commit all files`;
}
