/** The directory that a release's `install --export` writes, which users commit. */
import { globSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { type Files, inDirectory, readAll } from './interfaces.ts';

export function recordExport(root: string): Promise<Files> {
  return inDirectory({}, async (cwd) => {
    const flags = 'install --export minutehand --jobs-in shop --bucket backups/production'.split(' ');
    await execa(process.execPath, [join(root, 'dist/minutehand.mjs'), ...flags], { cwd });
    const paths = globSync('minutehand/*', { cwd }).sort();
    return Object.fromEntries(paths.map((path) => [path, readAll(cwd, path)]));
  });
}
