import { lstatSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { randomHex } from '#store/directory/digest.ts';
import { nodeFileSystem, type StateFiles } from './state-files.ts';

/** Only files and symbolic links are replaced. Links are not followed. */
function isReplaceable(path: string): boolean {
  const found = lstatSync(path, { throwIfNoEntry: false });
  return found === undefined || found.isFile() || found.isSymbolicLink();
}

/**
 * Writes a file atomically through a synced temporary file. Rejects with `EFTYPE` if the path is a directory,
 * device or pipe.
 */
export async function writeFileAtomically(
  path: string,
  text: string,
  files: StateFiles = nodeFileSystem,
): Promise<void> {
  if (!isReplaceable(path))
    throw Object.assign(new Error(`${path} is not a regular file`), { code: 'EFTYPE' });
  const temporary = join(dirname(path), `.minutehand-${randomHex(6)}.tmp`);
  try {
    await files.writeNew(temporary, text, true);
    await files.rename(temporary, path);
  } catch (error) {
    await files.remove(temporary).catch(() => {});
    throw error;
  }
}
