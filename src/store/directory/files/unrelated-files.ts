import { join } from 'node:path';
import { compareText } from '#core/object/key.ts';
import { isLockName, type LockContext } from './lock.ts';
import type { DirectoryEntry } from './state-files.ts';
import { parseState } from './state-object.ts';
import { isObjectDirectory, isObjectFile, isTemporary, TOMBSTONES } from './state-path.ts';

const NAMED = 3;
/** Levels below the state directory: group, kind, namespace. */
const LEVELS = 3;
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

async function isOurs(place: LockContext, path: string): Promise<boolean> {
  if (path.startsWith(`${TOMBSTONES}/`)) return true;
  try {
    return parseState(await place.files.read(join(place.root, path)), path).state === 'stored';
  } catch {
    return false;
  }
}

async function someIsOurs(place: LockContext, paths: readonly string[]): Promise<boolean> {
  for (const path of paths) if (await isOurs(place, path)) return true;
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
export async function findUnrelatedFiles(place: LockContext): Promise<string | undefined> {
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
