import { EXIT, type ExitCode } from '#app/session/exit-code.ts';
import { loadCommands } from '#cli/commands.ts';
import type { Context, FlagParameter, Positional } from '#cli/define-command.ts';
import type { Io } from '#cli/io.ts';
import { type CommandFlags, flagsOfCommand, type ParsedLine, parseLine } from './parsed-line.ts';

/** A replacement for the word at the cursor. */
interface Candidate {
  readonly word: string;
  readonly about: string;
}

type PathKind = 'files' | 'folders';

/** The completions for one word. */
interface Completions {
  readonly candidates: readonly Candidate[];
  /** Asks the shell to complete paths too, from an offset in the word. */
  readonly paths?: { readonly kind: PathKind; readonly offset: number };
}

const NO_COMPLETIONS: Completions = { candidates: [] };

function startingWith(typed: string, candidates: readonly Candidate[]): readonly Candidate[] {
  return candidates.filter(({ word }) => word.startsWith(typed));
}

/** Offers words without descriptions, each prefixed with `before`. */
function completeFromWords(typed: string, words: readonly string[], before = ''): Completions {
  const candidates = words.map((word): Candidate => ({ word: before + word, about: '' }));
  return { candidates: startingWith(typed, candidates) };
}

interface Proposing {
  readonly brief: string;
  readonly proposeCompletions?:
    | ((this: Context, typed: string) => readonly string[] | Promise<readonly string[]>)
    | undefined;
}

async function proposedWords(io: Io, parameter: Proposing, typed: string): Promise<readonly string[]> {
  return (await parameter.proposeCompletions?.call({ io } as Context, typed)) ?? [];
}

/** A flag's placeholder determines whether it takes a path. */
const PATHS: readonly (readonly [RegExp, PathKind])[] = [
  [/\b(?:FILE|PATH|SIDE|FROM)\b/, 'files'],
  [/\bDIR\b/, 'folders'],
];

/** Completes a flag's value. `before` is the rest of the word, such as `--output=`. */
async function completeFlagValue(
  io: Io,
  flag: FlagParameter,
  before: string,
  typed: string,
): Promise<Completions> {
  const isList = 'variadic' in flag && flag.variadic === ',';
  const done = isList ? typed.slice(0, typed.lastIndexOf(',') + 1) : '';
  const given = new Set(done.split(','));
  const all = flag.kind === 'enum' ? flag.values : await proposedWords(io, flag, typed);
  const words = all.filter((word) => !given.has(word));
  const offer = completeFromWords(before + typed, words, before + done);
  const { placeholder = '' } = flag.kind === 'parsed' ? flag : {};
  const kind = PATHS.find(([word]) => word.test(placeholder))?.[1];
  if (kind === undefined) return offer;
  // In `sarif=out.sarif`, only the part after `=` is a path.
  const isNamed = placeholder.includes('=FILE');
  const sign = isNamed ? typed.indexOf('=') + 1 : 0;
  if (isNamed && sign === 0) return offer;
  return { ...(isNamed ? NO_COMPLETIONS : offer), paths: { kind, offset: [...before].length + sign } };
}

/** Completes an argument: a kind, an object name or a fixed word. */
async function completePositional(
  io: Io,
  positional: Positional | undefined,
  given: ParsedLine,
  typed: string,
): Promise<Completions> {
  if (positional?.kind !== 'array') return NO_COMPLETIONS;
  // Names come from manifests only. A cluster is too slow for a key press.
  const completeNames = async (kind: string, before: string): Promise<Completions> => {
    const { namesOf } = await import('./names.ts');
    return completeFromWords(typed, await namesOf(kind, given, io), before);
  };
  const { words } = given;
  if (words.length >= (positional.maximum ?? Number.POSITIVE_INFINITY)) return NO_COMPLETIONS;
  const [kind] = words;
  if (kind !== undefined) return kind.includes('/') ? NO_COMPLETIONS : completeNames(kind, '');
  const slash = typed.indexOf('/');
  if (slash >= 0) return completeNames(typed.slice(0, slash), typed.slice(0, slash + 1));
  return completeFromWords(typed, await proposedWords(io, positional.parameter, typed));
}

const HELP: Candidate = { word: '--help', about: 'Print this help' };

async function commandCandidates(): Promise<readonly Candidate[]> {
  return [...(await loadCommands())].map(([word, command]) => ({ word, about: command.brief }));
}

async function firstWord(typed: string): Promise<Completions> {
  const program = [
    ...(await commandCandidates()),
    { word: 'help', about: 'Print help for a command' },
    HELP,
    { word: '--version', about: 'Print the version' },
  ];
  const isFlag = ({ word }: Candidate): boolean => word.startsWith('-');
  return {
    candidates: startingWith(typed, program).filter((one) => isFlag(one) === typed.startsWith('-')),
  };
}

/** Offers the flags that can still be added. Short flags are offered only for a lone `-`. */
function completeFlags({ flags, letters }: CommandFlags, given: ParsedLine, typed: string): Completions {
  const open = [...flags].filter(([name, flag]) => 'variadic' in flag || !given.flags.has(name));
  const long = open.map(([name, { brief }]): Candidate => ({ word: `--${name}`, about: brief }));
  const short = [...letters].flatMap(([letter, name]): Candidate[] => {
    const about = name === 'help' ? HELP.about : open.find(([one]) => one === name)?.[1].brief;
    return about === undefined ? [] : [{ word: `-${letter}`, about }];
  });
  return { candidates: startingWith(typed, [...long, HELP, ...(typed === '-' ? short : [])]) };
}

/** Completes a value that is joined to its flag, as in `--output=js` or `-ojs`. */
async function joinedValue(
  io: Io,
  { flags, letters, switches }: CommandFlags,
  typed: string,
): Promise<Completions | undefined> {
  const [, before = '', name = '', value = ''] = /^(--([^=]+)=)(.*)$/s.exec(typed) ?? [];
  const long = flags.get(name);
  if (long !== undefined) return completeFlagValue(io, long, before, value);
  const letter = /^-[A-Za-z]./s.test(typed) ? letters.get(typed.charAt(1)) : undefined;
  const short = letter === undefined || switches.has(letter) ? undefined : flags.get(letter);
  return short === undefined ? undefined : completeFlagValue(io, short, typed.slice(0, 2), typed.slice(2));
}

async function completeWord(
  io: Io,
  parameters: CommandFlags,
  given: ParsedLine,
  typed: string,
): Promise<Completions> {
  const awaited = given.awaited === undefined ? undefined : parameters.flags.get(given.awaited);
  if (awaited !== undefined) return completeFlagValue(io, awaited, '', typed);
  if (given.onlyWords) return completePositional(io, parameters.positional, given, typed);
  const joined = await joinedValue(io, parameters, typed);
  if (joined !== undefined) return joined;
  if (typed.startsWith('-')) return completeFlags(parameters, given, typed);
  const words = await completePositional(io, parameters.positional, given, typed);
  const isOpen = typed === '' && words.candidates.length === 0;
  return isOpen ? completeFlags(parameters, given, typed) : words;
}

/** Completes the last of `words`. `after` holds the words after the cursor. */
async function complete(words: readonly string[], after: readonly string[], io: Io): Promise<Completions> {
  const typed = words.at(-1) ?? '';
  const [commandName, ...before] = words.slice(0, -1);
  if (commandName === undefined) return firstWord(typed);
  if (commandName === 'help')
    return { candidates: before.length === 0 ? startingWith(typed, await commandCandidates()) : [] };
  const command = (await loadCommands(commandName)).get(commandName);
  if (command === undefined) return NO_COMPLETIONS;
  const parameters = flagsOfCommand(command);
  return completeWord(io, parameters, parseLine(before, after, parameters), typed);
}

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
