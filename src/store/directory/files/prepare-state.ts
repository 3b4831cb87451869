import { lockHolderText } from '#core/text/holder-text.ts';
import { listKind } from '#store/directory/list-kind.ts';
import { removeOrphans } from '#store/directory/remove-orphans.ts';
import type { Session } from '#store/directory/session.ts';
import type { PrepareResult } from '#store/port.ts';
import { ignoreFileError } from './file-error.ts';
import { acquireLock, type LockContext, releaseLock } from './lock.ts';
import { versionNumber } from './meta.ts';
import { manifestOverlapProblem } from './overlap.ts';
import {
  makeDirectories,
  openStateDirectory,
  removeLeftovers,
  type StateDirectoryCheck,
  unusableState,
  unusableStateFromError,
} from './state-directory.ts';
import { stateWriter } from './state-writer.ts';

async function highestVersion(session: Session): Promise<number> {
  const kinds = await session.reader.kinds();
  const paths = (await Promise.all(kinds.map((directory) => session.reader.pathsOfKind(directory)))).flat();
  let highest = 0;
  for (const file of (await session.reader.storedAt(paths)).values()) {
    if (file.state !== 'stored') continue;
    highest = Math.max(highest, versionNumber(file.record.object.metadata.resourceVersion));
  }
  return highest;
}

const OVERLAP = 'the next tick would read the state files as duplicate manifests';

async function openUnlessOverlapping(session: Session, place: LockContext): Promise<StateDirectoryCheck> {
  const overlap = await manifestOverlapProblem(place.files, place.root, session.sources);
  if (overlap === undefined) return openStateDirectory(place);
  const fix = 'pass --state a directory that contains no manifests';
  return { ok: false, diagnostic: { ...unusableState(place.root, overlap, fix), why: OVERLAP } };
}

/** Checks the directory again, because it may have been repaired or upgraded since the store was opened. */
export async function checkDirectory(session: Session, place: LockContext): Promise<StateDirectoryCheck> {
  const opening = await openUnlessOverlapping(session, place);
  session.openError = opening.ok ? undefined : opening.diagnostic;
  if (!opening.ok) session.report(opening.diagnostic);
  return opening;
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

async function lockDirectory(session: Session, place: LockContext): Promise<PrepareResult> {
  const opening = await checkDirectory(session, place);
  if (!opening.ok) return opening;
  await makeDirectories(place, place.root);
  const attempt = await acquireLock(place);
  if (attempt.ok) return { ok: true, diagnostics: [] };
  return {
    ok: false,
    diagnostic: {
      code: 'StateLocked',
      severity: 'error',
      what: `The state directory ${place.root} is in use by ${lockHolderText(attempt.by.holder)} until ${attempt.by.expires}.`,
      why: 'two processes that decide from the same state could start a run twice',
      fix: 'Wait for that process to finish. If it has crashed, the lock expires at the time shown.',
    },
  };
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
    const locked = await lockDirectory(session, place);
    if (!locked.ok) return locked;
    const prepared = await prepareLocked(session, place);
    if (!prepared.ok) await releaseAfterFailure(session, place);
    return prepared;
  } catch (error) {
    await releaseAfterFailure(session, place);
    return { ok: false, diagnostic: unusableStateFromError(place.root, error) };
  }
}
