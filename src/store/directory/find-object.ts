import type { ObjectKey } from '#core/object/object.ts';
import type { ReadResult } from '#store/port.ts';
import { fileFailure, StoreFailure } from './files/file-error.ts';
import { objectPath } from './files/state-path.ts';
import { damageText } from './incomplete.ts';
import { type ResolvedObject, resolveObject } from './resolve.ts';
import { absolutePath, readObjectSources, type Session } from './session.ts';

/** Reads the current object. Throws `StoreFailure` if its file is unreadable. */
export async function readCurrentObject(session: Session, key: ObjectKey): Promise<ResolvedObject> {
  const found = resolveObject(await readObjectSources(session, key), session.now);
  if (found.state !== 'damaged' || found.code === undefined) return found;
  throw fileFailure(absolutePath(session, objectPath(key)), 'read', found.code);
}

function toReadResult(session: Session, key: ObjectKey, found: ResolvedObject): ReadResult {
  switch (found.state) {
    case 'present':
      return { state: 'found', object: found.object };
    case 'missing':
      return { state: 'missing' };
    case 'hidden':
      // The object's manifest may be among the unreadable ones.
      return session.complete ? { state: 'missing' } : { state: 'found', object: found.object };
    case 'damaged':
      return { state: 'failed', message: damageText(session, objectPath(key), found) };
  }
}

/** Reads the object again, ignoring earlier lists. */
export async function getObject(session: Session, key: ObjectKey): Promise<ReadResult> {
  if (session.openError !== undefined) return { state: 'failed', message: session.openError.what };
  try {
    return toReadResult(session, key, await readCurrentObject(session, key));
  } catch (error) {
    if (error instanceof StoreFailure) return { state: 'failed', message: error.message };
    throw error;
  }
}
