import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import { preload } from './preload.ts';

const ROOT = resolve(import.meta.dirname, '..', '..');

/** Writes the URL of each loaded module to file descriptor 3. */
const HOOK = preload(`
  import { writeSync } from 'node:fs';
  import { registerHooks } from 'node:module';
  registerHooks({
    load(url, context, next) {
      writeSync(3, url + '\\n');
      return next(url, context);
    },
  });
`);

/** Runs a command from the sources, and returns the URLs of all modules that it loads. */
export async function modulesLoadedBy(
  args: readonly string[],
  env: Readonly<Record<string, string>>,
): Promise<string> {
  const child = spawn(process.execPath, [...HOOK, 'src/main.ts', ...args], {
    cwd: ROOT,
    env: { PATH: process.env['PATH'], NODE_COMPILE_CACHE: process.env['NODE_COMPILE_CACHE'], ...env },
    stdio: ['ignore', 'ignore', 'ignore', 'pipe'],
  });
  let urls = '';
  child.stdio[3]?.on('data', (part) => {
    urls += String(part);
  });
  await once(child, 'close');
  return urls;
}
