import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { transformSync } from 'esbuild';
import { VERSION } from '#app/session/version.ts';
import type { Generated } from './generated.ts';

export const SCRIPTS = join(import.meta.dirname, '../../charts/minutehand/scripts');

const minified = new Map<string, string>();

/** Leaves out comment lines and indentation, and minifies TypeScript, because each pod has its scripts in annotations. */
function scriptText(name: string): string {
  const text = readFileSync(join(SCRIPTS, name), 'utf8');
  if (!name.endsWith('.ts')) return text.replace(/^ *#( .*)?\n|^ +/gm, '');
  const options = { loader: 'ts', format: 'esm', minify: true } as const;
  return minified.getOrInsertComputed(text, () => transformSync(text, options).code);
}

export function allScripts(): Record<string, string> {
  const names = globSync('*/*.{sh,awk,pl,ts}', { cwd: SCRIPTS }).sort();
  return Object.fromEntries(names.map((name) => [name, scriptText(name)]));
}

export const PROGRAM_SCRIPTS: Generated = {
  path: 'src/backups/driver/job/program-scripts.json',
  make: async () => `${JSON.stringify({ version: VERSION, scripts: allScripts() }, undefined, 2)}\n`,
};
