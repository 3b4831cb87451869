/** The part of `install` that handles `--export`. */

import type { ExitCode } from '#app/exit-code.ts';
import { shownPath, VALUES_FILE } from '#app/export/directory.ts';
import { type ExportDocument, exportManifests } from '#app/export/export.ts';
import { invalidOptions } from '#app/result.ts';
import type { outputFlags } from '#cli/args/flags.ts';
import type { FlagValues } from '#cli/define-command.ts';
import type { Io } from '#cli/io.ts';
import { installPreviewText } from '#cli/output/install-text.ts';
import { presentResult } from '#cli/output/present.ts';
import { escapeText } from '#render/text/escape-text.ts';

const VALUE_FLAGS = ['set', 'values'] as const;
const CLUSTER_FLAGS = ['kubeconfig', 'context', 'force-conflicts'] as const;
type RejectedFlag = 'slack' | (typeof VALUE_FLAGS | typeof CLUSTER_FLAGS)[number];

interface Flags extends FlagValues<typeof outputFlags>, Readonly<Partial<Record<RejectedFlag, unknown>>> {
  readonly bucket?: string;
  readonly 'jobs-in'?: readonly string[];
  readonly 'dry-run': boolean;
}

function assertFlagsApply(flags: Flags, directory: string): void {
  function isGiven(name: RejectedFlag): boolean {
    const value = flags[name];
    return Array.isArray(value) ? value.length > 0 : Boolean(value);
  }
  const file = shownPath(directory, VALUES_FILE);
  if (directory === '-') throw invalidOptions('--export cannot write to standard output; name a directory');
  if (isGiven('slack'))
    throw invalidOptions(
      `--slack cannot be used with --export, which writes no Secret; put the URL into a Secret of your own, and set notifications.existingSecret in ${file}`,
    );
  const ofValues = VALUE_FLAGS.find(isGiven);
  if (ofValues)
    throw invalidOptions(`--${ofValues} cannot be used with --export; put the values into ${file}`);
  const ofCluster = CLUSTER_FLAGS.find(isGiven);
  if (ofCluster)
    throw invalidOptions(`--${ofCluster} cannot be used with --export, which uses no cluster; remove it`);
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
