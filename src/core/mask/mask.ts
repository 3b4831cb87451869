import { LAST_APPLIED_ANNOTATION } from '#core/object/annotations.ts';
import { isObject } from '#core/object/canonical.ts';
import { compareText } from '#core/object/key.ts';
import type { Json } from '#core/object/object.ts';
import {
  HAS_NO_FORM,
  isSecretName,
  LONG_WORD,
  looksLikeKey,
  MAY_HAVE_FORM,
  SECRET_FORMS,
} from './secret-forms.ts';

const FLAG = /^--?[\w-]+$/;
/** Matches values that are already masked. */
const MASKED = /^(?:\uFDD0\d+\uFDD1$|\(masked)/;

/** Gives equal secrets equal numbers, so that a diff shows a change without revealing the value. */
export interface Mask {
  readonly seen: Map<string, number>;
  /** Returns the replacement text. */
  readonly standIn: (number: number, value: string) => string;
  /** Exempts a word that only looks like a key. */
  readonly isName: (word: string) => boolean;
  /** Exempts a field and everything below it. */
  readonly isKept: (member: string) => boolean;
  /** Matches further secrets, which the caller knows by other means. It ends with the group `secret`. */
  readonly known?: RegExp | undefined;
}

export function newMask(options: Partial<Omit<Mask, 'seen'>> = {}): Mask {
  return {
    seen: new Map(),
    standIn: (number) => `(masked ${number})`,
    isName: () => false,
    isKept: () => false,
    ...options,
  };
}

function masked(value: string, mask: Mask): string {
  const number = mask.seen.get(value) ?? mask.seen.size + 1;
  mask.seen.set(value, number);
  return mask.standIn(number, value);
}

/** Temporary placeholders are delimited by Unicode noncharacters, which no pattern treats as part of a word. */
const HIDDEN = /\uFDD0(\d+)\uFDD1/g;
/** Secrets that touch count as one, because a capture's stand-ins for them would form one word. */
const ADJACENT_HIDDEN = /(?:\uFDD0\d+\uFDD1)+/g;
/** Noncharacters in the input must not be mistaken for placeholders. */
const NONCHARACTER = /[\uFDD0\uFDD1]/g;

/** For `--flag=value`, checks only the value. Trailing `=` padding is part of a key. */
function hideWord(word: string, hide: (secret: string) => string, { isName }: Mask): string {
  const [, name = '', value = word] = /^([\w-]+=)(?!=*$)(.+)$/.exec(word) ?? [];
  return looksLikeKey(value) && !isName(value) ? name + hide(value) : word;
}

function hideForm(text: string, form: RegExp, hide: (secret: string) => string): string {
  return text.replace(form, (whole: string, ...rest: unknown[]) => {
    const { name, secret } = rest.at(-1) as { name?: string; secret: string };
    if (MASKED.test(secret) || (name !== undefined && !isSecretName(name))) return whole;
    return whole.slice(0, -secret.length) + hide(secret);
  });
}

/** Masks secrets embedded in a string, such as a command line, URL or message. */
export function maskText(text: string, mask: Mask): string {
  const mayHaveForm = MAY_HAVE_FORM.test(text) && !HAS_NO_FORM.test(text);
  if (mask.known === undefined && !mayHaveForm) return text;
  // The secrets are numbered at the end, because one can contain another.
  const secrets: string[] = [];
  const hide = (secret: string): string => `\uFDD0${secrets.push(secret) - 1}\uFDD1`;
  const reveal = (part: string): string =>
    part.replace(HIDDEN, (_token, index: string) => reveal(secrets[Number(index)] ?? ''));
  let hidden = text.replace(NONCHARACTER, '\uFFFD');
  for (const form of SECRET_FORMS) hidden = hideForm(hidden, form, hide);
  if (mask.known) hidden = hideForm(hidden, mask.known, hide);
  hidden = hidden.replace(LONG_WORD, (word) => hideWord(word, hide, mask));
  return hidden.replace(ADJACENT_HIDDEN, (tokens) => masked(reveal(tokens), mask));
}

/** Joins an object's name and a message. After a name such as `secrets`, a colon would get the next word masked. */
export function labelled(label: string, message: string): string {
  const probe = `${label}: x`;
  return `${label}${maskText(probe, newMask()).endsWith(': x') ? ':' : ' -'} ${message}`;
}

function maskString(value: string, mask: Mask, name: string): string {
  if (value === '') return value;
  if (name === LAST_APPLIED_ANNOTATION) return '(left out)';
  return isSecretName(name) ? masked(value, mask) : maskText(value, mask);
}

/** Whether an item of an argument list is a secret, as it would be on a command line. */
function isSecretArgument(item: string, earlier: readonly Json[], mask: Mask): boolean {
  const flag = earlier.at(-1);
  if (typeof flag === 'string' && FLAG.test(flag) && isSecretName(flag)) return true;
  if (!item.startsWith('-') && !(typeof flag === 'string' && FLAG.test(flag))) return false;
  const line = [earlier[0], flag, item].filter((word) => typeof word === 'string').join(' ');
  const probe = { ...mask, seen: new Map() };
  return maskText(item, probe) === item && !maskText(line, probe).endsWith(item);
}

function maskItems(items: readonly Json[], mask: Mask, name: string): Json {
  return items.map((item, index) => {
    const earlier = index === 0 ? [] : [items[0] ?? null, items[index - 1] ?? null];
    const isSecret = typeof item === 'string' && item !== '' && isSecretArgument(item, earlier, mask);
    return isSecret ? masked(item, mask) : maskSecrets(item, mask, name);
  });
}

/** Whether the `name` of a name/value pair marks the value as secret. A `NAME=value` string does not. */
function isHolder(name: Json | undefined): name is string {
  if (typeof name !== 'string' || !isSecretName(name)) return false;
  // A capture replaces a secret inside the name, so the secret's characters must not decide.
  return !/[=:]/.test(maskText(name, newMask()));
}

/** Masks likely secrets recursively. `name` is the field that contains the value. */
export function maskSecrets(value: Json, mask: Mask, name = ''): Json {
  if (mask.isKept(name)) return value;
  if (typeof value === 'string') return maskString(value, mask, name);
  if (Array.isArray(value)) return maskItems(value, mask, name);
  if (!isObject(value)) return value;
  const holder = isHolder(value.name) ? value.name : undefined;
  const named = (key: string): string => (key === 'value' && holder !== undefined ? holder : key);
  // Sort so that the numbering does not depend on the input's key order.
  const members = Object.entries(value).sort(([a], [b]) => compareText(a, b));
  return Object.fromEntries(members.map(([key, member]) => [key, maskSecrets(member, mask, named(key))]));
}
