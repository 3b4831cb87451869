import type { Command } from '@stricli/core';
import { expandFlags, type FlagSyntax } from '#cli/args/argv.ts';
import type { Context, FlagParameter, Positional } from '#cli/define-command.ts';

export interface CommandFlags extends FlagSyntax {
  readonly flags: ReadonlyMap<string, FlagParameter>;
  readonly positional: Positional | undefined;
}

export function flagsOfCommand({ parameters }: Command<Context>): CommandFlags {
  const flags = new Map(Object.entries(parameters.flags ?? {}));
  const switches = [...flags].flatMap(([name, { kind }]) => (kind === 'boolean' ? [name] : []));
  const letters = Object.entries(parameters.aliases ?? {}).map(
    ([letter, name]) => [letter, String(name)] as const,
  );
  return {
    flags,
    positional: parameters.positional,
    switches: new Set([...switches, 'help']),
    letters: new Map([...letters, ['h', 'help']]),
  };
}

/** The flags and arguments typed so far. */
export interface ParsedLine {
  readonly flags: ReadonlySet<string>;
  readonly values: readonly (readonly [flag: string, value: string])[];
  readonly words: readonly string[];
  /** The flag whose value comes next. */
  readonly awaited?: string | undefined;
  /** True after `--`. */
  readonly onlyWords: boolean;
}

/** Flags after the cursor count too, unless they follow `--`. */
export function parseLine(
  before: readonly string[],
  after: readonly string[],
  parameters: CommandFlags,
): ParsedLine {
  const given = parseWords(expandFlags(before, parameters), parameters);
  if (given.onlyWords) return given;
  const { flags, values } = parseWords(expandFlags(after, parameters), parameters);
  return { ...given, flags: new Set([...given.flags, ...flags]), values: [...given.values, ...values] };
}

function parseWords(expanded: readonly string[], { flags, switches }: CommandFlags): ParsedLine {
  const seen = new Set<string>();
  const values: [string, string][] = [];
  const words: string[] = [];
  let awaited: string | undefined;

  const take = (token: string): void => {
    const [, name, value] = /^--([^=]+)(?:=(.*))?$/s.exec(token) ?? [];
    if (name === undefined) {
      if (!token.startsWith('-')) words.push(token);
      return;
    }
    seen.add(name);
    if (value !== undefined) values.push([name, value]);
    else if (flags.has(name) && !switches.has(name)) awaited = name;
  };

  for (const [index, token] of expanded.entries()) {
    if (awaited !== undefined) {
      values.push([awaited, token]);
      awaited = undefined;
    } else if (token === '--') {
      return { flags: seen, values, words: [...words, ...expanded.slice(index + 1)], onlyWords: true };
    } else take(token);
  }
  return { flags: seen, values, words, onlyWords: false, awaited };
}
