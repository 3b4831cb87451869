#!/usr/bin/env node
import { EXIT } from './app/session/exit-code.ts';
import { nodeProblem } from './node-version.ts';

/** Defined by the build. */
declare const IS_BUILT: boolean | undefined;

type Program = typeof import('./program.ts');

/** How long an open connection, a DNS lookup or standard input may delay the exit. */
const EXIT_GRACE_MS = 100;

async function loadProgram(argv: readonly string[]): Promise<Program> {
  if (typeof IS_BUILT === 'undefined') return import('./program.ts');
  const { requireCached } = await import('./compile-cache.ts');
  const command = argv.includes('--help') ? undefined : argv.find((word) => /^[a-z]+$/.test(word));
  return requireCached(`${import.meta.dirname}/program.cjs`, command ?? 'help') as Program;
}

async function main(argv: readonly string[]): Promise<number> {
  const problem = nodeProblem(process.versions.node);
  if (problem !== undefined) {
    process.stderr.write(`error: ${problem}\n`);
    return EXIT.usage;
  }
  try {
    const program = await loadProgram(argv);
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
