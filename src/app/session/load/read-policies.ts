/** Loads the files of admission policies and CRDs that a call names. */

import { PIPE_HINT } from '#core/object/placeholder.ts';
import { type Manifests, readManifests } from '#source/manifests.ts';

/** Policies cannot be piped in, so the suggested fix writes them to a file. */
const IN_A_FILE = '> policies.yaml`, and pass that file to --policies';

/** Reads the user's admission policies, bindings, parameters and CRDs. */
export async function readPolicies(paths: readonly string[], cwd: string): Promise<Manifests> {
  const read = await readManifests({ paths, recursive: true, cwd });
  const diagnostics = read.diagnostics.map((one) =>
    one.fix === undefined ? one : { ...one, fix: one.fix.replace(`${PIPE_HINT}\``, IN_A_FILE) },
  );
  return { ...read, diagnostics };
}
