import {
  type Application,
  buildApplication,
  buildRouteMap,
  run,
  ExitCode as StricliCode,
  type StricliProcess,
} from '@stricli/core';
import { EXIT, type ExitCode } from '#app/session/exit-code.ts';
import { commandFirst, expandFlags, type FlagSyntax, SWITCHES, withOwnSpelling } from './args/argv.ts';
import { usageText } from './args/usage-text.ts';
import { isCommand, loadCommands } from './commands.ts';
import { type Context, type DefinedCommand, type ParsedCommand, SHORT_FLAGS } from './define-command.ts';
import type { Io } from './io.ts';

const HELP_WIDTH = 100;

function application(
  commands: ReadonlyMap<string, DefinedCommand>,
  flags: object,
  width: number,
): Application<Context> {
  return buildApplication(
    buildRouteMap<string, Context>({ routes: Object.fromEntries(commands), docs: { brief: '' } }),
    {
      name: 'minutehand',
      scanner: { caseStyle: 'original', allowArgumentEscapeSequence: true },
      documentation: { disableAnsiColor: true },
      localization: { text: usageText(flags) },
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
              target ? commandHelp(target, program, asked, width) : programHelp(commands, program, width),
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

/** Spells out short flags, and puts the command first. */
export function expandCommandLine(argv: readonly string[]): readonly string[] {
  return commandFirst(expandFlags(argv, FORMS));
}

async function withMeantCommand(argv: readonly string[], io: Io): Promise<readonly string[]> {
  const [command = ''] = argv;
  if (isCommand(command) && !['get', 'logs'].includes(command)) return argv;
  const { mayMeanOtherCommand, meantCommand } = await import('./args/meant-command.ts');
  return mayMeanOtherCommand(command) ? argv.with(0, await meantCommand(argv, io)) : argv;
}

/** Parses a command line. Returns an exit code for help and usage errors. */
export async function parseCommandLine(argv: readonly string[], io: Io): Promise<ParsedCommand | ExitCode> {
  const expanded = await withMeantCommand(expandCommandLine(argv), io);
  const [name = ''] = expanded;
  const commands = await loadCommands(name);
  const flags = commands.get(name)?.parameters.flags ?? {};
  const chosen: { command?: ParsedCommand } = {};
  const parser: StricliProcess = { stdout: io.stdout, stderr: io.stderr, env: {} };
  const context: Context & { readonly process: StricliProcess } = {
    process: parser,
    io,
    choose: (command) => {
      chosen.command = command;
    },
  };
  const width = Math.min(io.stdout.columns || HELP_WIDTH, HELP_WIDTH);
  await run(application(commands, flags, width), withOwnSpelling(expanded, flags), context);
  return chosen.command ?? usageCode(Number(parser.exitCode), io, expanded);
}
