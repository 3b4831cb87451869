import type { Diagnostic } from '#core/model/diagnostic.ts';
import { PIPE_HINT } from '#core/object/piped-in.ts';
import { type Manifests, readManifests } from '#source/manifests.ts';

/** Policies cannot be piped in, so the suggested fix writes them to a file. */
const IN_A_FILE = '> policies.yaml`, and pass that file to --policies';

function inAFile(diagnostic: Diagnostic): Diagnostic {
  const { fix } = diagnostic;
  return fix === undefined ? diagnostic : { ...diagnostic, fix: fix.replace(`${PIPE_HINT}\``, IN_A_FILE) };
}

/** Reads the user's admission policies, bindings, parameters and CRDs. */
export async function readPolicies(paths: readonly string[], cwd: string): Promise<Manifests> {
  const read = await readManifests({ paths, recursive: true, cwd });
  return { ...read, diagnostics: read.diagnostics.map(inAFile) };
}
