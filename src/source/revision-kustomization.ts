import { mkdtemp, realpath, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, posix } from 'node:path';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { isNotFoundError, unreadable } from './files/file-diagnostics.ts';
import { type OpenedCommit, openCommit, type RevisionOptions } from './git/open-commit.ts';
import { pathInCommit } from './git/path-in-commit.ts';
import { extractCommit } from './git/write-commit.ts';
import { failedRevisionResult, type RevisionManifests } from './git-revision.ts';
import { type KustomizationRequest, readKustomization } from './kustomization.ts';
import { missingDirectoryManifests } from './manifests.ts';
import type { Fault } from './text/problem.ts';

export type RevisionKustomizationRequest = RevisionOptions &
  Pick<KustomizationRequest, 'dir' | 'timeoutMs' | 'relevance' | 'keepsTexts'>;

/**
 * Builds a kustomization at a Git revision in a temporary directory. A missing directory is not an error,
 * because a branch may add it.
 */
export async function readRevisionKustomization(
  request: RevisionKustomizationRequest,
): Promise<RevisionManifests> {
  const opened = await openCommit(request);
  if ('fault' in opened) return failedRevisionResult(opened.fault);
  const found = directoryIn(opened, request);
  if (found === 'absent') return { ...missingDirectoryManifests(request.dir), commit: opened.commit.id };
  if (typeof found !== 'string') return failedRevisionResult(found);
  const directory = await mkdtemp(join(await realpath(tmpdir()), 'minutehand-revision-'));
  try {
    const fault = await extractCommit(opened, directory, request);
    if (fault !== undefined) return failedRevisionResult(fault);
    const { env, timeoutMs } = request;
    const manifests = await readKustomization(
      omitUndefined({
        dir: posix.relative('/', found) || '.',
        cwd: directory,
        relevance: request.relevance,
        keepsTexts: request.keepsTexts,
        env,
        timeoutMs,
      }),
    );
    const diagnostics = manifests.diagnostics.map((one) => ({
      ...one,
      what: withoutDirectory(one.what, directory),
    }));
    return { ...manifests, diagnostics, commit: opened.commit.id };
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}

/** Removes the temporary directory from the builder's messages. */
function withoutDirectory(text: string, directory: string): string {
  return text.replaceAll(`${directory}/`, '').replaceAll(directory, '.');
}

function directoryIn(
  { commit, tree }: OpenedCommit,
  { revision, dir, cwd }: RevisionKustomizationRequest,
): string | Fault | 'absent' {
  const path = pathInCommit(dir, commit, cwd);
  try {
    const resolved = path === undefined ? undefined : tree.resolve(path);
    if (resolved !== undefined) return resolved;
  } catch (error) {
    if (isNotFoundError(error)) return 'absent';
    return unreadable(`${revision}:${path?.slice(1) ?? dir}`, error);
  }
  const fix = 'specify a directory in the current repository, or run the command in the other repository';
  return { code: 'BuildFailed', what: `${dir} is outside the repository`, fix };
}
