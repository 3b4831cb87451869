/** The part of `install` that handles `--export`. */

import { type ExportDocument, exportManifests } from '#app/install/export/export.ts';
import { assertFlagsApply, type RejectedFlags } from '#app/install/export/flags.ts';
import type { ExitCode } from '#app/session/exit-code.ts';
import type { outputFlags } from '#cli/args/flags.ts';
import type { FlagValues } from '#cli/define-command.ts';
import type { Io } from '#cli/io.ts';
import { installPreviewText } from '#cli/output/install/install-text.ts';
import { presentResult } from '#cli/output/present.ts';
import { escapeText } from '#render/text/escape-text.ts';

interface Flags extends FlagValues<typeof outputFlags>, RejectedFlags {
  readonly bucket?: string;
  readonly 'jobs-in'?: readonly string[];
  readonly 'dry-run': boolean;
}

function outcomeText({ dryRun, directory, changedFiles }: ExportDocument): string {
  if (changedFiles.length === 0) return `The export in ${directory} is up to date.`;
  const files = `${changedFiles.join(', ')} in ${directory}`;
  if (dryRun) return `Dry run: nothing was changed. The export would write ${files}.`;
  return `Wrote ${files}.\nNo cluster was changed. To apply the files, see docs/guides/export.md.`;
}

function exportText(document: ExportDocument): string {
  const summary = installPreviewText({ ...document, endsTrial: false });
  const outcome = outcomeText({ ...document, directory: escapeText(document.directory) });
  return `${summary}${outcome}\n`;
}

export async function runExport(io: Io, flags: Flags, directory: string): Promise<ExitCode> {
  assertFlagsApply(flags, directory);
  const { bucket, 'jobs-in': jobsIn = [], 'dry-run': isDryRun, output, 'no-color': noColor } = flags;
  const { toYaml } = await import('#render/text/yaml.ts');
  const exporting = exportManifests({ ...io, toYaml }, { directory, bucket, jobsIn, isDryRun });
  return presentResult(io, { output, 'no-color': noColor }, exporting, ({ document }) =>
    exportText(document()),
  );
}
