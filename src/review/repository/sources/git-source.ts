import { resolve } from 'node:path';
import { RepositoryError, Unresolvable } from '#review/repository/errors.ts';
import type { Checkout } from '#review/repository/files/checkout.ts';
import { openSide } from '#review/repository/files/open-side.ts';
import type { RenderOutput, Scope } from '#review/repository/walk/rendered-object.ts';
import type { Workspace } from '#review/repository/workspace.ts';
import { branchName, DEFAULT_REVISIONS, identityOfClone } from './identity.ts';
import { fetchRemoteRepository, normalizeUrl } from './remote.ts';

/** The default and current branches are read from the working tree. Any other revision must be in the clone. */
async function mappedCheckout(dir: string, revision: string, workspace: Workspace): Promise<Checkout> {
  const { revisions } = await identityOfClone(resolve(workspace.cwd, dir));
  if ([...DEFAULT_REVISIONS, ...revisions.map(branchName)].includes(branchName(revision)))
    return (await openSide({ dir }, workspace)).checkout;
  for (const name of [`origin/${branchName(revision)}`, revision])
    try {
      return (await openSide({ dir, revision: name }, workspace)).checkout;
    } catch (error) {
      if (!(error instanceof RepositoryError)) throw error;
    }
  throw new Unresolvable('other-repository', `the checkout ${dir} does not have the revision ${revision}`);
}

/** The scope in which paths of a Git source are read: this repository, a mapped checkout or a fetched copy. */
export async function gitSource(url: string, revision: string, scope: Scope): Promise<Scope> {
  const { identity, workspace } = scope;
  const address = normalizeUrl(url);
  if (identity.urls.includes(address)) {
    if (identity.revisions.includes(branchName(revision))) return scope;
    throw new Unresolvable('other-repository', `${revision} is another revision of this repository`);
  }
  scope.otherRepositories.add(address);
  const [, dir] =
    Object.entries(workspace.checkouts ?? {}).find(([one]) => normalizeUrl(one) === address) ?? [];
  const checkout = await (dir === undefined
    ? fetchRemoteRepository(url, revision || 'HEAD', workspace)
    : workspace.once(`mapped ${dir} ${revision}`, () => mappedCheckout(dir, revision, workspace)));
  return { ...scope, checkout, home: scope.checkout, inputs: new Set(), deployed: new Set() };
}

/** Findings in another repository's files are reported at the Flux or Argo CD object that deploys them. */
export function dropExternalFilePaths({ home }: Scope, output: RenderOutput): RenderOutput {
  if (home === undefined) return output;
  return {
    ...output,
    documents: output.documents.map(({ file: _file, ...document }) => document),
    gaps: output.gaps.map(({ file: _file, ...gap }) => gap),
  };
}
