import {
  type Application,
  buildApplication,
  buildRouteMap,
  run,
  ExitCode as StricliCode,
  type StricliProcess,
} from '@stricli/core';
import { EXIT, type ExitCode } from '#app/exit-code.ts';
import { commandFirst, expandFlags, type FlagSyntax, SWITCHES, withOwnSpelling } from './args/argv.ts';
import { usageText } from './args/usage-text.ts';
import { loadCommands } from './commands.ts';
import { type Context, type DefinedCommand, type Invocation, SHORT_FLAGS } from './define-command.ts';
import type { Io } from './io.ts';
import { startProgress } from './output/progress.ts';
import { printNotice, retryReporter } from './output/stderr.ts';

function application(
  commands: ReadonlyMap<string, DefinedCommand>,
  takesFiles: boolean,
): Application<Context> {
  return buildApplication(
    buildRouteMap<string, Context>({ routes: Object.fromEntries(commands), docs: { brief: '' } }),
    {
      name: 'minutehand',
      scanner: { caseStyle: 'original', allowArgumentEscapeSequence: true },
      documentation: { disableAnsiColor: true },
      localization: { text: usageText(takesFiles) },
    },
    {
      help: {
        flag: {
          brief: 'Print this help',
          aliases: ['h'],
          global: true,
          defaultForRouteMap: true,
          async run(_application, { result }) {
            const { commandHelp, programHelp } = await import('./help-text.ts');
            const [program = '', asked = ''] = result.prefix;
            const target = commands.get(asked);
            this.process.stdout.write(
              target ? commandHelp(target, program, asked) : programHelp(commands, program),
            );
          },
        },
      },
    },
  );
}

const FORMS: FlagSyntax = { switches: SWITCHES, letters: new Map([...SHORT_FLAGS, ['h', 'help']]) };

/** Maps Stricli's exit code to ours. */
function usageCode(code: number, io: Io, argv: readonly string[]): ExitCode {
  if (code === StricliCode.Success) return EXIT.done;
  if (code !== StricliCode.InvalidArgument && code !== StricliCode.UnknownCommand) return EXIT.failed;
  const commandName = code === StricliCode.InvalidArgument && argv[0] !== undefined ? ` ${argv[0]}` : '';
  io.stderr.write(`Run "minutehand${commandName} --help" for usage.\n`);
  return EXIT.usage;
}

/** Parses a command line. Returns an exit code for help and usage errors. */
export async function readCommandLine(argv: readonly string[], io: Io): Promise<Invocation | ExitCode> {
  const expanded = commandFirst(expandFlags(argv, FORMS));
  const [name = ''] = expanded;
  const commands = await loadCommands(name);
  const flags = commands.get(name)?.parameters.flags ?? {};
  const chosen: { invocation?: Invocation } = {};
  const parser: StricliProcess = { stdout: io.stdout, stderr: io.stderr, env: {} };
  const context: Context & { readonly process: StricliProcess } = {
    process: parser,
    io,
    choose: (invocation) => {
      chosen.invocation = invocation;
    },
  };
  await run(application(commands, 'filename' in flags), withOwnSpelling(expanded, flags), context);
  return chosen.invocation ?? usageCode(Number(parser.exitCode), io, expanded);
}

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
  const invocation = await readCommandLine(argv, io);
  return typeof invocation === 'function' ? invocation(withTerminalFeedback(io)) : invocation;
}
