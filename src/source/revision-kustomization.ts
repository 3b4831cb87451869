import { mkdtemp, realpath, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, posix } from 'node:path';
import { locateInCommit, openCommit, type RevisionOptions } from './git/open-commit.ts';
import { extractCommit } from './git/write-commit.ts';
import { failedRevisionResult, type RevisionManifests } from './git-revision.ts';
import { type KustomizationRequest, readKustomization } from './kustomization.ts';
import { missingDirectoryManifests } from './manifests.ts';

export type RevisionKustomizationRequest = RevisionOptions &
  Pick<KustomizationRequest, 'dir' | 'timeoutMs' | 'relevance' | 'keepsTexts' | 'cache'>;

/**
 * Builds a kustomization at a Git revision in a temporary directory. A missing directory is not an error,
 * because a branch may add it.
 */
export async function readRevisionKustomization(
  request: RevisionKustomizationRequest,
): Promise<RevisionManifests> {
  const opened = await openCommit(request);
  if ('fault' in opened) return failedRevisionResult(opened.fault);
  const { dir, env, timeoutMs, relevance, keepsTexts, cache } = request;
  const found = locateInCommit(dir, opened, request);
  if (found === 'absent') return { ...missingDirectoryManifests(dir), commit: opened.commit.id };
  if (found === 'outside') {
    const fix = 'specify a directory in the current repository, or run the command in the other repository';
    return failedRevisionResult({ code: 'BuildFailed', what: `${dir} is outside the repository`, fix });
  }
  if ('code' in found) return failedRevisionResult(found);
  const directory = await mkdtemp(join(await realpath(tmpdir()), 'minutehand-revision-'));
  try {
    const fault = await extractCommit(opened, directory, request);
    if (fault !== undefined) return failedRevisionResult(fault);
    const place = { cwd: directory, dir: posix.relative('/', found.path) || '.' };
    const manifests = await readKustomization({ ...place, env, timeoutMs, relevance, keepsTexts, cache });
    // Remove the temporary directory from the builder's messages.
    const diagnostics = manifests.diagnostics.map((one) => ({
      ...one,
      what: one.what.replaceAll(`${directory}/`, '').replaceAll(directory, '.'),
    }));
    return { ...manifests, diagnostics, commit: opened.commit.id };
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}
