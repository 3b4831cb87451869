import type { Positional } from '#cli/define-command.ts';
import type { Io } from '#cli/io.ts';
import { NOTHING, type Offer, proposedWords, wordsOffer } from './offer.ts';
import type { ParsedLine } from './parsed-line.ts';

interface Cursor {
  readonly typed: string;
  readonly io: Io;
}

/** Completes names from manifests only. A cluster is too slow for a key press. */
async function completeNames(
  word: string,
  given: ParsedLine,
  { typed, io }: Cursor,
  before: string,
): Promise<Offer> {
  const { namesOf } = await import('./names.ts');
  return wordsOffer(typed, await namesOf(word, given, io), before);
}

/** Completes an argument: a kind, an object name or a fixed word. */
export async function positionalOffer(
  positional: Positional | undefined,
  given: ParsedLine,
  cursor: Cursor,
): Promise<Offer> {
  if (positional?.kind !== 'array') return NOTHING;
  const { typed } = cursor;
  const { words } = given;
  if (words.length >= (positional.maximum ?? Number.POSITIVE_INFINITY)) return NOTHING;
  const [kind] = words;
  if (kind !== undefined) return kind.includes('/') ? NOTHING : completeNames(kind, given, cursor, '');
  const slash = typed.indexOf('/');
  if (slash >= 0) return completeNames(typed.slice(0, slash), given, cursor, typed.slice(0, slash + 1));
  return wordsOffer(typed, await proposedWords(cursor.io, positional.parameter, typed));
}
