/** The command of the newest release, as it was built. It makes real installations, and is the program that they store. */
import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { type Files, NEWEST, unpacked } from './interfaces.ts';

export function recordProgram(root: string): Files {
  const dist = join(root, 'dist');
  const paths = globSync(['minutehand.mjs', 'program.cjs', 'lib/*', 'THIRD-PARTY-NOTICES.txt'], {
    cwd: dist,
  });
  return Object.fromEntries(paths.sort().map((path) => [path, readFileSync(join(dist, path), 'utf8')]));
}

/** Writes the command and its chart into a new directory, and returns the bundle's path. */
export async function unpackProgram(directory: string): Promise<string> {
  for (const [path, text] of Object.entries<string>(unpacked('interfaces/program'))) {
    mkdirSync(dirname(join(directory, path)), { recursive: true });
    writeFileSync(join(directory, path), text);
  }
  const archive = join(import.meta.dirname, '../fixtures/released-charts', `${NEWEST}.tgz`);
  const chart = join(directory, 'chart');
  mkdirSync(chart);
  await execa`tar -xzf ${archive} -C ${chart} --strip-components=1`;
  return join(directory, 'minutehand.mjs');
}
