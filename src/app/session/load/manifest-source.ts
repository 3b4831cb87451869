/** Loads manifests from files, a kustomization or a Git revision. */

import type { Optional } from '#app/session/options.ts';
import { type Manifests, type ReadOptions, readManifests } from '#source/manifests.ts';

/** Where manifests come from. A `revision` is a Git revision. */
export type ManifestSource =
  | { readonly kind: 'paths'; readonly paths: readonly string[]; readonly recursive?: boolean }
  | {
      readonly kind: 'revision';
      readonly revision: string;
      readonly paths: readonly string[];
      readonly recursive?: boolean;
    }
  | { readonly kind: 'kustomization'; readonly dir: string; readonly revision?: string }
  | RepositorySource
  | RenderedSource;

/** A GitOps repository, rendered as Flux and Argo CD would deploy it. */
export type RepositorySource = { readonly kind: 'repository'; readonly dir: string } & Optional<{
  revision: string;
  /** Entry points, relative to `dir`. Default: those of the configuration, or else discovered. */
  entries: readonly string[];
  /** Selects a cluster or overlay. */
  target: string;
  /** A shell command that prints the manifests instead, or one for each environment. */
  renderer: string | readonly string[];
  /** Local directories of other Git repositories, by URL. */
  checkouts: Readonly<Record<string, string>>;
  /** Downloads remote charts, bases and Git repositories into `cacheDir`. */
  fetch: boolean;
  cacheDir: string;
}>;

/** One cluster or overlay of a rendered repository. */
export interface RenderedSource {
  readonly kind: 'rendered';
  readonly name: string;
  readonly manifests: Manifests;
}

interface SourceOptions extends ReadOptions {
  readonly cwd: string;
  readonly mayBeAbsent: boolean;
  readonly stdin: () => Promise<Uint8Array>;
  readonly state?: string;
}

export async function readSource(
  source: Exclude<ManifestSource, RepositorySource>,
  options: SourceOptions,
): Promise<Manifests> {
  const request = { recursive: false, ...options, ...source };
  switch (request.kind) {
    case 'rendered':
      return request.manifests;
    case 'paths':
      return readManifests(request);
    case 'revision':
      return (await import('#source/git-revision.ts')).readRevision(request);
    case 'kustomization': {
      const { revision } = request;
      if (revision === undefined)
        return (await import('#source/kustomization.ts')).readKustomization(request);
      const { readRevisionKustomization } = await import('#source/revision-kustomization.ts');
      return readRevisionKustomization({ ...request, revision });
    }
  }
}
