import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';

const ROOT = resolve(import.meta.dirname, '..', '..');
const TARGET = 'dist/minutehand.mjs';

/** Runs the package's build command with another output directory, and returns the bundle's path. */
export function buildBundle(directory: string): string {
  const bundle = join(directory, 'minutehand.mjs');
  const { scripts } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
  if (!scripts.build.includes(TARGET)) throw new Error(`the build does not make ${TARGET}`);
  const command = scripts.build.replace(TARGET, bundle);
  const built = spawnSync('/bin/sh', ['-c', command], { cwd: ROOT });
  const said = String(built.stderr);
  if (built.status !== 0 || said !== '') throw new Error(`the build ended with ${built.status}:\n${said}`);
  return bundle;
}

/** Returns the path of a bundle of the current sources, which is built once for a test run. */
export function sharedBundle(): string {
  const directory = join(process.env['MINUTEHAND_TEST_RUN'], 'bundle');
  const bundle = join(directory, 'minutehand.mjs');
  if (existsSync(bundle)) return bundle;
  const own = `${directory}-unfinished`;
  // Only the first worker builds. If its build fails, the next one tries, and reports the same error.
  while (mkdirSync(own, { recursive: true }) === undefined) {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 200);
    if (existsSync(bundle)) return bundle;
  }
  try {
    if (existsSync(bundle)) return bundle;
    buildBundle(own);
    renameSync(own, directory);
    return bundle;
  } finally {
    rmSync(own, { recursive: true, force: true });
  }
}
