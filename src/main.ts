#!/usr/bin/env node
import { EXIT } from '#app/exit-code.ts';
import { nodeProblem } from './node-version.ts';

/** Defined by the build. */
declare const IS_BUILT: boolean | undefined;

async function loadProgram(): Promise<typeof import('./program.ts')> {
  if (typeof IS_BUILT === 'undefined') return import('./program.ts');
  const module = process.getBuiltinModule('node:module');
  // Node's default cache is in the shared temporary directory, where another user could plant code.
  // NODE_COMPILE_CACHE and NODE_DISABLE_COMPILE_CACHE take precedence over this call.
  const { XDG_CACHE_HOME, HOME } = process.env;
  const caches = XDG_CACHE_HOME || (HOME && `${HOME}/.cache`);
  if (caches) module.enableCompileCache(`${caches}/minutehand/compiled`);
  // The cache holds only the functions that are compiled on load, so compile all of them then.
  // Built-in modules lose their own cache under that flag, so load the largest one first.
  process.getBuiltinModule('node:crypto');
  const { setFlagsFromString } = process.getBuiltinModule('node:v8');
  if (module.getCompileCacheDir() !== undefined) setFlagsFromString('--no-lazy');
  const program = module.createRequire(import.meta.url)('./program.cjs');
  setFlagsFromString('--lazy');
  return program;
}

async function main(argv: readonly string[]): Promise<number> {
  const problem = nodeProblem(process.versions.node);
  if (problem !== undefined) {
    process.stderr.write(`error: ${problem}\n`);
    return EXIT.usage;
  }
  try {
    return await (await loadProgram()).runProgram(argv);
  } catch (error) {
    const detail = error instanceof Error ? (error.stack ?? error.message) : String(error);
    process.stderr.write(`minutehand: internal error; please report this bug\n${detail}\n`);
    return EXIT.failed;
  }
}

process.exitCode = await main(process.argv.slice(2));
