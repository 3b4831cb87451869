/** The part of `install` that handles `--export`. */

import { exportManifests } from '#app/install/export/export.ts';
import { assertFlagsApply, type RejectedFlags } from '#app/install/export/flags.ts';
import type { ExitCode } from '#app/session/exit-code.ts';
import type { outputFlags } from '#cli/args/flags.ts';
import type { FlagValues } from '#cli/define-command.ts';
import type { Io } from '#cli/io.ts';
import { exportText } from '#cli/output/install/export-text.ts';
import { presentResult } from '#cli/output/present.ts';

interface Flags extends FlagValues<typeof outputFlags>, RejectedFlags {
  readonly bucket?: string;
  readonly 'jobs-in'?: readonly string[];
  readonly 'dry-run': boolean;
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
