import { expandFlags } from '#cli/args/argv.ts';
import type { CommandFlags } from './parameters.ts';

/** The flags and arguments typed so far. */
export interface ParsedLine {
  readonly flags: ReadonlySet<string>;
  readonly values: readonly (readonly [flag: string, value: string])[];
  readonly words: readonly string[];
  /** The flag whose value comes next. */
  readonly awaited?: string;
  /** True after `--`. */
  readonly onlyWords: boolean;
}

/** The words before and after the cursor. */
export interface WordsAroundCursor {
  readonly before: readonly string[];
  readonly after: readonly string[];
}

/** Flags after the cursor count too, unless they follow `--`. */
export function parseLine({ before, after }: WordsAroundCursor, parameters: CommandFlags): ParsedLine {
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
  return { flags: seen, values, words, onlyWords: false, ...(awaited === undefined ? {} : { awaited }) };
}
