import { dirname, join } from 'node:path';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { compareText } from '#core/object/key.ts';
import { codeOf, explainFileError, ignoreMissing, StoreFailure } from './file-error.ts';
import { isLockLeftover, isLockName, type LockContext } from './lock.ts';
import { FORMAT_VERSION, META_FILE, parseMeta } from './meta.ts';
import type { DirectoryEntry } from './state-files.ts';
import { parseState } from './state-object.ts';
import { isObjectDirectory, isObjectFile, isTemporary, LEVELS, TOMBSTONES } from './state-path.ts';

const NAMED = 3;
/** Present on a new volume, and readable only by root. */
const VOLUME = 'lost+found';

interface Survey {
  readonly objects: string[];
  unrelatedPath: string | undefined;
}

async function entriesOf(place: LockContext, path: string): Promise<readonly DirectoryEntry[]> {
  const entries = await place.files.list(join(place.root, path));
  return [...entries].sort((a, b) => compareText(a.name, b.name));
}

/** Searches until it finds an unrelated file. `levels` is the remaining directory depth. */
async function survey(place: LockContext, path: string, levels: number, found: Survey): Promise<void> {
  for (const { name, isDirectory } of await entriesOf(place, path)) {
    if (found.unrelatedPath !== undefined) return;
    const here = `${path}/${name}`;
    if (isDirectory && levels > 0 && isObjectDirectory(name)) await survey(place, here, levels - 1, found);
    else if (!isDirectory && levels === 0 && isObjectFile(name)) found.objects.push(here);
    else if (isDirectory || !isTemporary(name)) found.unrelatedPath = here;
  }
}

async function someIsOurs({ files, root }: LockContext, paths: readonly string[]): Promise<boolean> {
  for (const path of paths) {
    if (path.startsWith(`${TOMBSTONES}/`)) return true;
    const text = await files.read(join(root, path)).catch(() => '');
    if (parseState(text, path).state === 'stored') return true;
  }
  return false;
}

function isExpected({ name, isDirectory }: DirectoryEntry): boolean {
  if (isDirectory) return name === VOLUME || name === TOMBSTONES || isObjectDirectory(name);
  return isLockName(name) || isTemporary(name);
}

function listText(names: readonly string[]): string {
  const more = names.length > NAMED ? ` and ${names.length - NAMED} more` : '';
  return names.slice(0, NAMED).join(', ') + more;
}

/**
 * Lists unrelated files in a directory without `meta.json`. State files and leftovers of an interrupted first
 * tick do not count.
 */
async function findUnrelatedFiles(place: LockContext): Promise<string | undefined> {
  const entries = await entriesOf(place, '.');
  const unexpected = entries.filter((entry) => !isExpected(entry)).map(({ name }) => name);
  if (unexpected.length > 0) return listText(unexpected);
  const directories = entries
    .filter(({ name, isDirectory }) => isDirectory && name !== VOLUME)
    .map(({ name }) => name);
  const found: Survey = { objects: [], unrelatedPath: undefined };
  for (const name of directories) await survey(place, name, name === TOMBSTONES ? LEVELS : LEVELS - 1, found);
  if (found.unrelatedPath !== undefined) return found.unrelatedPath;
  return directories.length === 0 || (await someIsOurs(place, found.objects))
    ? undefined
    : listText(directories);
}

export function unusableState(
  root: string,
  what: string,
  fix: string,
  why = 'ticks record status and runs there, so that no slot runs twice',
): Diagnostic {
  const problem = `The state directory ${root} cannot be used: ${what}.`;
  return { code: 'StateUnusable', severity: 'error', what: problem, why, fix };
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

function checkMeta(root: string, text: string): StateDirectoryCheck {
  const meta = parseMeta(text);
  if (meta.state === 'ready') return { ok: true, resourceVersion: meta.resourceVersion };
  if (meta.state === 'damaged') {
    const fix = `restore ${join(root, META_FILE)} from a backup, or remove it: the counter is then found from the objects`;
    return { ok: false, diagnostic: unusableState(root, `${META_FILE} is invalid: ${meta.reason}`, fix) };
  }
  const diagnostic: Diagnostic = {
    code: 'StateVersion',
    severity: 'error',
    what: `The state directory ${root} has format version ${meta.formatVersion}; this build knows version ${FORMAT_VERSION}.`,
    why: 'A newer build wrote it, and an older one could lose what it cannot read. Nothing was changed.',
    fix: 'use that newer build, or another directory with --state',
  };
  return { ok: false, diagnostic };
}

/** Checks whether the state directory is usable. A directory that does not exist yet is usable. */
export async function openStateDirectory(place: LockContext): Promise<StateDirectoryCheck> {
  const readMeta = (): Promise<string | undefined> =>
    place.files.read(join(place.root, META_FILE)).catch(ignoreMissing);
  try {
    const text = await readMeta();
    if (text !== undefined) return checkMeta(place.root, text);
    const unrelated = await findUnrelatedFiles(place).catch(ignoreMissing);
    if (unrelated === undefined) return { ok: true, resourceVersion: undefined };
    // Another process may have initialised the directory since the first read.
    const begun = await readMeta();
    if (begun !== undefined) return checkMeta(place.root, begun);
    const what = `it has no ${META_FILE} and contains unrelated files: ${unrelated}`;
    const fix = `Pass a new or empty directory to --state. If this state directory has lost its ${META_FILE}, restore that file.`;
    const why = 'a tick writes and removes files there, which could damage unrelated files';
    return { ok: false, diagnostic: unusableState(place.root, what, fix, why) };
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
