import { EXIT, type ExitCode } from '#cli/exit-code.ts';
import type { Io } from '#cli/io.ts';
import { complete } from './complete.ts';

/**
 * Serves the completion scripts. The input is `--after=N`, the N words after the cursor, and the words up to
 * it. The first output line says whether to complete paths, and at which offset. Each further line is a
 * candidate, a tab and a description.
 */
export async function printCompletions(words: readonly string[], io: Io): Promise<ExitCode> {
  const [, count] = /^--after=(\d{1,5})$/.exec(words[0] ?? '') ?? [];
  const first = count === undefined ? 0 : 1 + Number(count);
  const { candidates, paths } = await complete(words.slice(first), words.slice(1, first), io);
  const head = paths === undefined ? 'words 0' : `${paths.kind} ${paths.offset}`;
  const lines = candidates.map(({ word, about }) => `${word}\t${about}`);
  io.stdout.write([head, ...lines, ''].join('\n'));
  return EXIT.done;
}
