import type { Command } from '@stricli/core';
import { loadCommands } from '#cli/commands.ts';
import type { Context } from '#cli/define-command.ts';
import type { Io } from '#cli/io.ts';
import { type Candidate, NOTHING, type Offer, startingWith } from './offer.ts';
import { type Parameters, parametersOf } from './parameters.ts';
import { type Line, type ParsedLine, parseLine } from './parsed-line.ts';
import { positionalOffer } from './positional-offer.ts';
import { valueOffer } from './value-offer.ts';

const HELP: Candidate = { word: '--help', about: 'Print this help' };

async function commandCandidates(): Promise<readonly Candidate[]> {
  return [...(await loadCommands())].map(([word, command]) => ({ word, about: command.brief }));
}

async function firstWord(typed: string): Promise<Offer> {
  const program = [
    ...(await commandCandidates()),
    { word: 'help', about: 'Print help for a command' },
    HELP,
    { word: '--version', about: 'Print the version' },
  ];
  const isFlag = ({ word }: Candidate): boolean => word.startsWith('-');
  return { candidates: startingWith(typed, program).filter((one) => isFlag(one) === typed.startsWith('-')) };
}

/** Offers the flags that can still be added. Short flags are offered only for a lone `-`. */
function completeFlags({ flags, letters }: Parameters, given: ParsedLine, typed: string): Offer {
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
  { flags, letters, switches }: Parameters,
  typed: string,
): Promise<Offer | undefined> {
  const [, before = '', name = '', value = ''] = /^(--([^=]+)=)(.*)$/s.exec(typed) ?? [];
  const long = flags.get(name);
  if (long !== undefined) return valueOffer(io, long, before, value);
  const letter = /^-[A-Za-z]./s.test(typed) ? letters.get(typed.charAt(1)) : undefined;
  const short = letter === undefined || switches.has(letter) ? undefined : flags.get(letter);
  return short === undefined ? undefined : valueOffer(io, short, typed.slice(0, 2), typed.slice(2));
}

async function wordOf(
  command: Command<Context>,
  { before, after, typed, io }: Line & { readonly typed: string; readonly io: Io },
): Promise<Offer> {
  const parameters = parametersOf(command);
  const given = parseLine({ before, after }, parameters);
  const awaited = given.awaited === undefined ? undefined : parameters.flags.get(given.awaited);
  if (awaited !== undefined) return valueOffer(io, awaited, '', typed);
  const { positional } = command.parameters;
  if (given.onlyWords) return positionalOffer(positional, given, { typed, io });
  const joined = await joinedValue(io, parameters, typed);
  if (joined !== undefined) return joined;
  if (typed.startsWith('-')) return completeFlags(parameters, given, typed);
  const words = await positionalOffer(positional, given, { typed, io });
  const isOpen = typed === '' && words.candidates.length === 0;
  return isOpen ? completeFlags(parameters, given, typed) : words;
}

/** Completes the last of `words`. `after` holds the words after the cursor. */
export async function complete(words: readonly string[], after: readonly string[], io: Io): Promise<Offer> {
  const typed = words.at(-1) ?? '';
  const [commandName, ...before] = words.slice(0, -1);
  if (commandName === undefined) return firstWord(typed);
  if (commandName === 'help')
    return { candidates: before.length === 0 ? startingWith(typed, await commandCandidates()) : [] };
  const command = (await loadCommands(commandName)).get(commandName);
  return command === undefined ? NOTHING : wordOf(command, { before, after, typed, io });
}
