#!/usr/bin/env node
import { EXIT } from './app/session/exit-code.ts';
import { nodeProblem } from './node-version.ts';

/** Defined by the build. */
declare const IS_BUILT: boolean | undefined;

type Program = typeof import('./program.ts');

/** How long an open connection, a DNS lookup or standard input may delay the exit. */
const EXIT_GRACE_MS = 100;

async function loadProgram(): Promise<Program> {
  if (typeof IS_BUILT === 'undefined') return import('./program.ts');
  // An import of a built-in module would also load everything behind its lazy properties.
  const { createRequire, enableCompileCache } = process.getBuiltinModule('node:module');
  // Node's default is the shared temporary directory, where another user could plant code.
  // NODE_COMPILE_CACHE and NODE_DISABLE_COMPILE_CACHE take precedence over this call.
  const { XDG_CACHE_HOME, HOME } = process.env;
  const caches = XDG_CACHE_HOME || (HOME && `${HOME}/.cache`);
  if (caches) enableCompileCache(`${caches}/minutehand/compiled`);
  return createRequire(import.meta.url)('./program.cjs');
}

async function main(argv: readonly string[]): Promise<number> {
  const problem = nodeProblem(process.versions.node);
  if (problem !== undefined) {
    process.stderr.write(`error: ${problem}\n`);
    return EXIT.usage;
  }
  try {
    const program = await loadProgram();
    const code = await program.runProgram(argv);
    // process.exit can deadlock with a V8 thread (nodejs/node#54918), so it is only the fallback.
    setTimeout(() => process.exit(), EXIT_GRACE_MS).unref();
    return code;
  } catch (error) {
    const detail = error instanceof Error ? (error.stack ?? error.message) : String(error);
    process.stderr.write(`minutehand: internal error; please report this bug\n${detail}\n`);
    return EXIT.failed;
  }
}

process.exitCode = await main(process.argv.slice(2));
