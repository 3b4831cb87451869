import {
  buildCommand,
  type Command,
  type CommandContext,
  type TypedPositionalParameters,
} from '@stricli/core';
import type { ExitCode } from '#app/session/exit-code.ts';
import type { Instant } from '#core/time/instant.ts';
import { type GivenTime, resolveTimes } from './args/times.ts';
import type { Io } from './io.ts';
import { printNotice, withErrorReporting } from './output/stderr.ts';

type ParsedFlags = Readonly<Record<string, unknown>>;

/** A parsed command, ready to run. */
export interface ParsedCommand {
  readonly flags: ParsedFlags;
  readonly run: (io: Io) => Promise<ExitCode>;
}

/** The parser passes the command to `choose` instead of running it. */
export interface Context extends CommandContext {
  readonly io: Io;
  readonly choose: (command: ParsedCommand) => void;
}

type Parameters = Command<Context>['parameters'];

export type FlagParameter = NonNullable<Parameters['flags']>[string];

export type Positional = NonNullable<Parameters['positional']>;

type Resolved<T> = T extends GivenTime ? Instant : T;
type Single<Flag> = Flag extends { parse: (text: string) => infer T }
  ? Resolved<T>
  : Flag extends { values: readonly (infer T)[] }
    ? T
    : boolean;
type Value<Flag> = Flag extends { variadic: unknown } ? readonly Single<Flag>[] : Single<Flag>;

/** The parsed values of a set of flag definitions. */
export type FlagValues<Flags> = {
  readonly [K in keyof Flags as Flags[K] extends { optional: true } ? K : never]?: Value<Flags[K]>;
} & { readonly [K in keyof Flags as Flags[K] extends { optional: true } ? never : K]: Value<Flags[K]> };

/** A short flag means the same in every command. */
export const SHORT_FLAGS = Object.entries({
  f: 'filename',
  R: 'recursive',
  k: 'kustomize',
  n: 'namespace',
  A: 'all-namespaces',
  l: 'selector',
  c: 'container',
  o: 'output',
  y: 'yes',
});

export interface CommandHelp {
  /** The arguments, or several whole shell lines, by purpose. Tests run those that read examples/. */
  readonly examples: Readonly<Record<string, string | readonly string[]>>;
  /** 0 and 64 have a default text. */
  readonly exitCodes?: Readonly<Partial<Record<ExitCode, string>>> | undefined;
}

export type DefinedCommand = Command<Context> &
  CommandHelp & { readonly checkFlags: (flags: ParsedFlags) => void };

interface CommandDefinition<Flags> extends CommandHelp {
  readonly brief: string;
  readonly description: string;
  readonly flags: Flags;
  readonly positional?: TypedPositionalParameters<string[], Context>;
  /** Throws if flags conflict. It lets another command check a line without running it. */
  readonly checkFlags?: (flags: FlagValues<Flags>) => void;
  readonly run: (flags: FlagValues<Flags>, io: Io, args: readonly string[]) => Promise<ExitCode>;
}

export function defineCommand<const Flags extends object>(
  definition: CommandDefinition<Flags>,
): DefinedCommand {
  const { brief, description, examples, exitCodes, positional, run } = definition;
  // The parser looks flags up by name. With a prototype, it would find `--constructor`.
  const flags = Object.setPrototypeOf({ ...definition.flags }, null);
  const aliases = Object.fromEntries(SHORT_FLAGS.filter(([, name]) => name in flags));
  const command = buildCommand<Record<string, unknown>, string[], Context>({
    // Stricli derives definitions from value types. FlagValues derives them the other way round.
    parameters: { flags, aliases, positional } as never,
    docs: { brief, fullDescription: description },
    func(given, ...args) {
      const { flags: values, notices } = resolveTimes(given, this.io.clock);
      this.choose({
        flags: values,
        run: (io) =>
          withErrorReporting(io, { 'no-color': values['no-color'] === true }, () => {
            for (const one of notices) printNotice(io, one);
            return run(values as FlagValues<Flags>, io, args);
          }),
      });
    },
  });
  const checkFlags = (values: ParsedFlags): void => definition.checkFlags?.(values as FlagValues<Flags>);
  return Object.assign(command, { examples, exitCodes, checkFlags });
}

export const INSPECTION_EXIT_CODES = {
  1: 'no schedule could be read, or the named object was not found',
  3: 'some files, lists or schedules could not be read',
};
