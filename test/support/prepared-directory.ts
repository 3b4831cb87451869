import { hash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { chmod, mkdtemp, rename } from 'node:fs/promises';
import { join } from 'node:path';

/**
 * Returns a directory that `fill` has written once for the whole test run. Copying a server's first data directory
 * from it is much cheaper than creating another.
 * @param key names everything on which the content depends
 * @param fallback the parent directory for a benchmark or a recording, which have no test run
 */
export async function preparedDirectory(
  key: string,
  fallback: string,
  fill: (directory: string) => Promise<unknown>,
): Promise<string> {
  const parent = process.env['MINUTEHAND_TEST_RUN'] ?? fallback;
  const directory = join(parent, `prepared-${hash('sha1', key).slice(0, 12)}`);
  if (existsSync(directory)) return directory;
  const own = await mkdtemp(`${directory}-`);
  // Servers run as another user.
  await chmod(own, 0o777);
  await fill(own);
  try {
    await rename(own, directory);
  } catch (error) {
    // Another worker may have finished first.
    if (!existsSync(directory)) throw error;
  }
  return directory;
}
