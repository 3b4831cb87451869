/** The result of `install --export`, as text. */

import type { ExportDocument } from '#app/install/export/export.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { installPreviewText } from './install-text.ts';

function outcomeText({ dryRun, directory, changedFiles }: ExportDocument): string {
  if (changedFiles.length === 0) return `The export in ${directory} is up to date.`;
  const files = `${changedFiles.join(', ')} in ${directory}`;
  if (dryRun) return `Dry run: nothing was changed. The export would write ${files}.`;
  return `Wrote ${files}.\nNo cluster was changed. To apply the files, see docs/guides/export.md.`;
}

export function exportText(document: ExportDocument): string {
  const summary = installPreviewText({ ...document, endsTrial: false });
  const outcome = outcomeText({ ...document, directory: escapeText(document.directory) });
  return `${summary}${outcome}\n`;
}
