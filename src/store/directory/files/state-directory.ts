import { dirname, join } from 'node:path';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { codeOf, explainFileError, ignoreMissing } from './file-error.ts';
import { isLockLeftover, type LockContext } from './lock.ts';
import { FORMAT_VERSION, META_FILE, parseMeta, type StateMetadata } from './meta.ts';
import { isObjectDirectory, isTemporary, TOMBSTONES } from './state-path.ts';
import { StoreFailure } from './store-failure.ts';
import { findUnrelatedFiles } from './unrelated-files.ts';

const WHY = 'ticks record status and runs there, so that no slot runs twice';

export function unusableState(root: string, what: string, fix: string): Diagnostic {
  return {
    code: 'StateUnusable',
    severity: 'error',
    what: `The state directory ${root} cannot be used: ${what}.`,
    why: WHY,
    fix,
  };
}

/** Converts a file system or store error to a diagnostic. Rethrows other errors. */
export function unusableStateFromError(root: string, error: unknown): Diagnostic {
  if (error instanceof StoreFailure)
    return unusableState(root, error.what.replace(/\.$/, ''), error.fix ?? 'run again');
  const code = codeOf(error);
  if (code === undefined) throw error;
  const { cause, fix } = explainFileError(code);
  const path =
    error instanceof Error && 'path' in error && typeof error.path === 'string' ? ` (${error.path})` : '';
  return unusableState(root, `${cause}${path}`, fix);
}

/** The result of checking `meta.json`. `resourceVersion` is undefined if the file does not exist yet. */
export type StateDirectoryCheck =
  | { readonly ok: true; readonly resourceVersion: number | undefined }
  | { readonly ok: false; readonly diagnostic: Diagnostic };

function checkMeta(root: string, meta: StateMetadata): StateDirectoryCheck {
  switch (meta.state) {
    case 'ready':
      return { ok: true, resourceVersion: meta.resourceVersion };
    case 'damaged': {
      const fix = `restore ${join(root, META_FILE)} from a backup, or remove it: the counter is then found from the objects`;
      return {
        ok: false,
        diagnostic: unusableState(root, `${META_FILE} is invalid: ${meta.reason}`, fix),
      };
    }
    case 'newer':
      return {
        ok: false,
        diagnostic: {
          code: 'StateVersion',
          severity: 'error',
          what: `The state directory ${root} has format version ${meta.formatVersion}; this build knows version ${FORMAT_VERSION}.`,
          why: 'A newer build wrote it, and an older one could lose what it cannot read. Nothing was changed.',
          fix: 'use that newer build, or another directory with --state',
        },
      };
  }
}

function notAStateDirectory({ root }: LockContext, unrelated: string): StateDirectoryCheck {
  const fix = `Pass a new or empty directory to --state. If this state directory has lost its ${META_FILE}, restore that file.`;
  const diagnostic = unusableState(
    root,
    `it has no ${META_FILE} and contains unrelated files: ${unrelated}`,
    fix,
  );
  const why = 'a tick writes and removes files there, which could damage unrelated files';
  return { ok: false, diagnostic: { ...diagnostic, why } };
}

/** Checks whether the state directory is usable. A directory that does not exist yet is usable. */
export async function openStateDirectory(place: LockContext): Promise<StateDirectoryCheck> {
  const readMeta = (): Promise<string | undefined> =>
    place.files.read(join(place.root, META_FILE)).catch(ignoreMissing);
  try {
    const text = await readMeta();
    if (text !== undefined) return checkMeta(place.root, parseMeta(text));
    const unrelated = await findUnrelatedFiles(place).catch(ignoreMissing);
    if (unrelated === undefined) return { ok: true, resourceVersion: undefined };
    // Another process may have initialised the directory since the first read.
    const begun = await readMeta();
    return begun === undefined
      ? notAStateDirectory(place, unrelated)
      : checkMeta(place.root, parseMeta(begun));
  } catch (error) {
    return { ok: false, diagnostic: unusableStateFromError(place.root, error) };
  }
}

export async function makeDirectories(place: LockContext, path: string): Promise<void> {
  try {
    await place.files.createDirectory(path);
  } catch (error) {
    if (codeOf(error) === 'EEXIST') return;
    if (codeOf(error) !== 'ENOENT' || dirname(path) === path) throw error;
    await makeDirectories(place, dirname(path));
    await place.files.createDirectory(path);
  }
  await place.files.syncDirectory(dirname(path));
}

/** Levels below the state directory: group, kind, namespace. */
const LEVELS = 3;

/** Removes this store's temporary files after a crash. */
export async function removeLeftovers(place: LockContext, path = place.root, levels = LEVELS): Promise<void> {
  for (const entry of await place.files.list(path)) {
    const here = join(path, entry.name);
    if (!entry.isDirectory) {
      const isOurs = isTemporary(entry.name) || (path === place.root && isLockLeftover(entry.name));
      if (isOurs) await place.files.remove(here).catch(ignoreMissing);
    } else if (path === place.root && entry.name === TOMBSTONES) {
      await removeLeftovers(place, here, LEVELS);
    } else if (levels > 0 && isObjectDirectory(entry.name)) {
      await removeLeftovers(place, here, levels - 1);
    }
  }
}
