import { basename, dirname, join, sep } from 'node:path';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { lockHolderText } from '#core/text/holder-text.ts';
import { listKind } from '#store/directory/list-kind.ts';
import { removeOrphans } from '#store/directory/remove-orphans.ts';
import type { Session } from '#store/directory/session.ts';
import type { PrepareResult } from '#store/port.ts';
import { codeOf, ignoreFileError } from './file-error.ts';
import type { LockFileContent } from './lock.ts';
import { acquireLock, type LockContext, releaseLock } from './lock.ts';
import { versionNumber } from './meta.ts';
import {
  makeDirectories,
  openStateDirectory,
  removeLeftovers,
  type StateDirectoryCheck,
  unusableState,
  unusableStateFromError,
} from './state-directory.ts';
import type { StateFiles } from './state-files.ts';
import { stateWriter } from './state-writer.ts';

/** Resolves symbolic links in a path that may not exist yet. */
async function realPathOf(files: StateFiles, path: string): Promise<string> {
  try {
    return await files.realPath(path);
  } catch (error) {
    if (codeOf(error) === undefined) throw error;
    if (dirname(path) === path) return path;
    return join(await realPathOf(files, dirname(path)), basename(path));
  }
}

function isWithin(path: string, directory: string): boolean {
  return path === directory || path.startsWith(directory.endsWith(sep) ? directory : directory + sep);
}

/**
 * Reports a manifest source inside the state directory, where the next tick would read state files as
 * manifests. A state directory inside a manifest directory is allowed.
 * @param sources absolute manifest paths
 */
export async function manifestOverlapProblem(
  files: StateFiles,
  root: string,
  sources: readonly string[],
): Promise<string | undefined> {
  if (sources.length === 0) return undefined;
  const state = await realPathOf(files, root);
  for (const source of sources) {
    const path = await realPathOf(files, source);
    if (path === state) return 'manifests are read from the same directory';
    if (isWithin(path, state)) return `it contains the manifest path ${source}`;
  }
  return undefined;
}

async function openUnlessOverlapping(session: Session, place: LockContext): Promise<StateDirectoryCheck> {
  const overlap = await manifestOverlapProblem(place.files, place.root, session.sources);
  if (overlap === undefined) return openStateDirectory(place);
  const fix = 'pass --state a directory that contains no manifests';
  const why = 'the next tick would read the state files as duplicate manifests';
  return { ok: false, diagnostic: unusableState(place.root, overlap, fix, why) };
}

/** Checks the directory again, because it may have been repaired or upgraded since the store was opened. */
export async function checkDirectory(session: Session, place: LockContext): Promise<StateDirectoryCheck> {
  const opening = await openUnlessOverlapping(session, place);
  session.openError = opening.ok ? undefined : opening.diagnostic;
  if (!opening.ok) session.report(opening.diagnostic);
  return opening;
}

async function highestVersion({ reader }: Session): Promise<number> {
  const records = await reader.recordsOf(await reader.kinds());
  return records.reduce(
    (most, { object }) => Math.max(most, versionNumber(object.metadata.resourceVersion)),
    0,
  );
}

function lockedError({ root }: LockContext, { holder, expires }: LockFileContent): Diagnostic {
  return {
    code: 'StateLocked',
    severity: 'error',
    what: `The state directory ${root} is in use by ${lockHolderText(holder)} until ${expires}.`,
    why: 'two processes that decide from the same state could start a run twice',
    fix: 'Wait for that process to finish. If it has crashed, the lock expires at the time shown.',
  };
}

/** The preparation steps that need the lock. Throws file system errors. */
async function prepareLocked(session: Session, place: LockContext): Promise<PrepareResult> {
  const opening = await checkDirectory(session, place);
  if (!opening.ok) return opening;
  await removeLeftovers(place);
  session.writer = stateWriter(place, opening.resourceVersion ?? (await highestVersion(session)));
  if (session.orphanRemoval?.isDry === false) await removeOrphans(session, session.orphanRemoval);
  for (const type of session.listed.values()) await listKind(session, type);
  return { ok: true, diagnostics: session.diagnostics() };
}

async function releaseAfterFailure(session: Session, place: LockContext): Promise<void> {
  session.writer = undefined;
  // The lock will expire. The earlier error is the one to report.
  await releaseLock(place).catch(ignoreFileError);
}

/**
 * Takes the lock, cleans up after crashes and records manifest changes. Modifies nothing if the format is
 * newer or another process holds the lock.
 */
export async function prepareState(session: Session): Promise<PrepareResult> {
  const { place } = session;
  if (place === undefined) {
    const diagnostic = unusableState('', 'none was given', 'name one with --state');
    return { ok: false, diagnostic: { ...diagnostic, what: 'There is no state directory to write to.' } };
  }
  try {
    const opening = await checkDirectory(session, place);
    if (!opening.ok) return opening;
    await makeDirectories(place, place.root);
    const attempt = await acquireLock(place);
    if (!attempt.ok) return { ok: false, diagnostic: lockedError(place, attempt.by) };
    const prepared = await prepareLocked(session, place);
    if (!prepared.ok) await releaseAfterFailure(session, place);
    return prepared;
  } catch (error) {
    await releaseAfterFailure(session, place);
    return { ok: false, diagnostic: unusableStateFromError(place.root, error) };
  }
}
