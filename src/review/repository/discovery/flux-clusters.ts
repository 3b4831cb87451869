/** The directories from which Flux starts. */

import { leavesOf, UNCERTAIN_TEXT } from '#core/model/unresolved.ts';
import { fieldAt, scalarTextAt } from '#core/object/value-at.ts';
import { findKustomizationFile } from '#review/repository/builders/kustomization-file.ts';
import { catchUnresolvable } from '#review/repository/errors.ts';
import { parseAs } from '#review/repository/fields/declare.ts';
import { type Checkout, isWithin, joinPaths } from '#review/repository/files/checkout.ts';
import { mentionsFluxKustomization } from '#review/repository/files/text-search.ts';
import { inArtifact } from '#review/repository/flux/artifact.ts';
import { buildDirectory } from '#review/repository/flux/kustomization.ts';
import { SourceFiles } from '#review/repository/flux/objects.ts';
import { bootstrapRoot } from '#review/repository/flux/sources.ts';
import { LOOKUP_KINDS, parseMap, type RenderedDocument } from '#review/repository/walk/documents.ts';
import type { RenderOutput, Scope } from '#review/repository/walk/rendered-object.ts';
import { parseDocuments } from '#source/parse-data.ts';
import type { EntryPoint } from './entry-point.ts';

export interface SyncPath {
  readonly directory: string;
  /** The root of the source that holds it. */
  readonly root: string;
}

/**
 * A bootstrapped Kustomization builds its own directory again. If it has variables, Flux applies only that build, so
 * the first one drops the objects that use them.
 */
function withoutSubstitutedLater(
  directory: string,
  output: RenderOutput,
  { workspace }: Scope,
): RenderOutput {
  const bootstrap = output.documents.find(({ kind, text, file = directory }) => {
    if (kind !== 'Kustomization' || !text.includes('postBuild')) return false;
    const spec = fieldAt(parseMap(text, file, workspace), 'spec');
    return (
      fieldAt(spec, 'postBuild') !== undefined && joinPaths('.', scalarTextAt(spec, 'path')) === directory
    );
  });
  if (bootstrap === undefined) return output;
  const isKept = (one: RenderedDocument): boolean =>
    one === bootstrap || LOOKUP_KINDS.includes(one.kind) || !one.text.includes('${');
  return { ...output, documents: output.documents.filter(isKept) };
}

/** The cluster's own directory declares the bootstrap source. Undefined if that has the usual files. */
function bootstrapFiles({ documents }: RenderOutput, { workspace }: Scope): SourceFiles | undefined {
  const source = documents
    .filter(({ kind, text }) => kind === 'GitRepository' && /ignore:|sparseCheckout:|include:/.test(text))
    .map(({ text, file = 'GitRepository' }) => parseMap(text, file, workspace))
    .find((one) => scalarTextAt(one, 'metadata', 'name') === 'flux-system');
  if (source === undefined) return undefined;
  const files = parseAs(SourceFiles, fieldAt(source, 'spec'), 'GitRepository flux-system: spec');
  // Only the Kustomization's own build of this directory has the variables.
  return UNCERTAIN_TEXT.test(files.sparseCheckout.join()) ? { ...files, sparseCheckout: [] } : files;
}

async function buildCluster({ directory, root }: SyncPath, scope: Scope): Promise<RenderOutput> {
  const build = async (path: string, files?: SourceFiles): Promise<RenderOutput> => {
    const within = inArtifact(scope, { root, ...files });
    return buildDirectory(within.checkout.resolve('.', path), within);
  };
  const first = await build(directory).catch(async (error: unknown) => {
    // The directory may need what the source includes. As in `flux bootstrap`, `flux-system` is then applied first.
    const files = await catchUnresolvable(
      async () => bootstrapFiles(await build(joinPaths(directory, 'flux-system')), scope),
      () => undefined,
    );
    if (!files?.include.length) throw error;
    return build(directory, files);
  });
  const files = bootstrapFiles(first, scope);
  return withoutSubstitutedLater(directory, files ? await build(directory, files) : first, scope);
}

export function clusterEntry(path: SyncPath, checkout: Checkout): EntryPoint {
  const { directory } = path;
  return {
    name: directory,
    file: findKustomizationFile(directory, checkout) ?? directory,
    isCluster: true,
    render: (scope) => buildCluster(path, scope),
  };
}

/** The directories that a Flux Operator instance syncs, or that a bootstrapped Kustomization deploys itself from. */
export function syncPaths(file: string, checkout: Checkout): readonly SyncPath[] {
  const text = checkout.text(file);
  if (!text.includes('path:')) return [];
  const ownPaths = [...text.matchAll(/\bpath: *["']?([\w./-]+)/g)].filter(([, path = '']) =>
    isWithin(joinPaths('.', path), file),
  );
  if (
    !(/\bsync:/.test(text) && /\binstance:|FluxInstance/.test(text)) &&
    !(ownPaths.length > 0 && mentionsFluxKustomization(text))
  )
    return [];
  return parseDocuments(file, text)
    .flatMap(({ value = null }) => {
      const own = joinPaths('.', scalarTextAt(value, 'spec', 'path'));
      const isBootstrap = scalarTextAt(value, 'metadata', 'name') === 'flux-system';
      if (fieldAt(value, 'kind') === 'Kustomization')
        return isBootstrap && isWithin(own, file) ? [{ directory: own, root: '.' }] : [];
      return leavesOf(value)
        .filter(({ label }) => /(?:^spec|\binstance)\.sync\.path$/.test(label))
        .map((leaf) => {
          const root = bootstrapRoot(String(leaf.value), file, checkout);
          return { directory: joinPaths(root, String(leaf.value)), root };
        });
    })
    .filter(({ directory }) => checkout.isDirectory(directory));
}
