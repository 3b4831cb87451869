/** Reads the command line of an installed tick with the parser that the tick uses. */

import type { TickArguments } from '#app/session/ports.ts';
import { MinutehandError } from '#app/session/result.ts';
import { PLACEHOLDER_PREFIX } from '#core/model/unresolved.ts';
import { loadCommands } from './commands.ts';
import type { FlagParameter } from './define-command.ts';
import type { Io, Output } from './io.ts';
import { expandCommandLine, parseCommandLine } from './parse.ts';

interface Split {
  readonly known: readonly string[];
  /** The text of each value that depends on a variable, by its flag. */
  readonly unknown: Readonly<Record<string, string>>;
}

/** Sets aside the flags whose value depends on a variable. An unknown or repeated flag stays, so that it is rejected. */
function splitUnknownValues(words: readonly string[], flags: Readonly<Record<string, FlagParameter>>): Split {
  const known: string[] = [];
  const unknown: Record<string, string> = {};
  for (const word of words) {
    const isJoined = word.startsWith('--');
    const pair = isJoined ? word : `${known.at(-1)}=${word}`;
    const [, name = '', value = ''] = /^--([^=]+)=(.*)$/s.exec(pair) ?? [];
    const isValue = isJoined || known.at(-1) === `--${name}`;
    const takesValue = flags[name] !== undefined && flags[name].kind !== 'boolean';
    const isRepeated = words.filter((one) => one.split('=')[0] === `--${name}`).length > 1;
    if (isValue && takesValue && !isRepeated && value.includes(PLACEHOLDER_PREFIX)) {
      unknown[name] = value;
      if (!isJoined) known.pop();
    } else known.push(word);
  }
  return { known, unknown };
}

export async function parseTickArguments(args: readonly string[], io: Io): Promise<TickArguments> {
  const words = expandCommandLine(args);
  const [name = ''] = words;
  const command = (await loadCommands(name)).get(name);
  const { known, unknown } = splitUnknownValues(words, command?.parameters.flags ?? {});
  const isWholeVariable = (word: string): boolean => word.replace(/^-+/, '').startsWith(PLACEHOLDER_PREFIX);
  const stray = known.findIndex(isWholeVariable);
  if (stray >= 0 && !/^--[^=]+$/.test(known[stray - 1] ?? '')) return { state: 'unknown' };

  const errors: string[] = [];
  const stdout: Output = { isTerminal: false, write: () => undefined };
  const stderr: Output = { isTerminal: false, write: (text) => errors.push(text) };
  const parsed = await parseCommandLine(known, { ...io, stdout, stderr });
  if (typeof parsed === 'number') {
    const [message = 'with --help, a tick only prints its help'] = errors;
    return { state: 'invalid', problem: message.replace(/^error: /, '').trim() };
  }
  try {
    command?.checkFlags(parsed.flags);
  } catch (error) {
    if (!(error instanceof MinutehandError)) throw error;
    return { state: 'invalid', problem: error.message };
  }
  return { state: 'valid', flags: { ...parsed.flags, ...unknown } };
}
