import type { Io } from './io.ts';
import { startProgress } from './output/progress.ts';
import { printNotice, retryReporter } from './output/stderr.ts';
import { parseCommandLine } from './parse.ts';

/** Remembers standard input for code frames, and tells a waiting user about connection retries. */
function withTerminalFeedback(io: Io): Io {
  let stdin: Uint8Array | undefined;
  return {
    ...io,
    readStdin: async () => {
      stdin = await io.readStdin();
      return stdin;
    },
    renderProgress: () =>
      startProgress(io, (done, total) => `rendered ${done} of ${total} builds found so far`),
    announce: (notice) => printNotice(io, notice),
    consumedStdin: () => stdin,
    openCluster: (request) => io.openCluster({ onUnanswered: retryReporter(io), ...request }),
  };
}

/** Runs one command line and returns its exit code. Only bugs are thrown. */
export async function runCli(argv: readonly string[], io: Io): Promise<number> {
  // The shell completion scripts call this hidden command.
  if (argv[0] === '__complete')
    return (await import('./completion/complete.ts')).printCompletions(argv.slice(1), io);
  const parsed = await parseCommandLine(argv, io);
  if (typeof parsed === 'number') return parsed;
  const parseTickArguments: Io['parseTickArguments'] = async (args) =>
    (await import('./tick-arguments.ts')).parseTickArguments(args, io);
  return parsed.run({ ...withTerminalFeedback(io), parseTickArguments, argv });
}
