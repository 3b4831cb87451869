import { LAST_APPLIED_ANNOTATION } from '#core/object/annotations.ts';
import { isObject } from '#core/object/canonical.ts';
import { compareText } from '#core/object/key.ts';
import type { Json } from '#core/object/object.ts';

const SECRET_NAME =
  /pass(word|wd|phrase)?$|secret|token|credential|api[-_]?key|private[-_]?key|authorization/i;
/** Field names that look secret but only reference or configure a secret. */
const REFERENCE_NAME =
  /^(encryptionSecret|secretName|secretRef|secretKeyRef|imagePullSecrets|automountServiceAccountToken|serviceAccountToken|tokenExpirationSeconds)$|\/parameter[./]secret$/;
/** Long words that mix letters and digits are probably keys or tokens. */
const KEY_LIKE = /^(?=.*[A-Za-z])(?=.*\d)[A-Za-z0-9+/=_-]{32,}$/;
/** A segment of a name, path or uid. A word made only of these is not a key. */
const NAME_PART = /^(?:[a-z]*|\d+|[a-z\d]{1,12})$/;
/* The lookbehinds below anchor each match at the start of a word, which keeps scanning linear. */
/** A possible key. Words after `:` or `@` are excluded, because they are digests or addresses. */
const LONG_WORD = /(?<![\w:@.+/=-])[A-Za-z0-9+/=_-]{32,}(?![\w:@.+/-])/g;
const WEB_TOKEN = /(?<![\w-])eyJ[\w-]+\.[\w-]*(?:\.[\w-]*)?/g;
const PEM = '-----BEGIN ';
/** Matches `--token=…`, `PGPASSWORD=…` and `password: …`, unless the value is a shell variable or the name is an app's. */
const ASSIGNMENT =
  /(?<![\w-])(?!secret(?<=\/parameter[./]secret)\b)(?<!\b(?:Application|ApplicationSet|Kustomization|HelmRelease) [\w-]{1,63}\/)([\w-]*(?:pass|secret|token|credential|api[-_]?key|private[-_]?key|authorization)[\w-]{0,40})(["']?\s*[=:]\s*(?:(?:bearer|basic)\s+)?)("(?:[^"\\]|\\.)*"|'[^']*'|[^\s"'$&;,][^\s"'&;,]*)/gis;
/** The password of `scheme://user:password@host`. */
const USER_INFO = /(?<![a-z\d+.-])([a-z][a-z\d+.-]*:\/\/[^\s/:@]*:)([^\s/@]+)(?=@)/gi;
/** Fast path: a shorter string without special characters cannot contain a secret. */
const SHORTEST_KEY = 32;
const SUSPECT = /[=:@]|eyJ|-----/;
const FLAG = /^--?[\w-]+$/;
/** Matches values that are already masked. */
const MASKED = /^(?:\uFDD0|\(masked)/;

/** Gives equal secrets equal numbers, so that a diff shows a change without revealing the value. */
export interface Mask {
  readonly seen: Map<string, number>;
  /** Returns the replacement text. */
  readonly standIn: (number: number, value: string) => string;
  /** Exempts a word that only looks like a key. */
  readonly isName: (word: string) => boolean;
  /** Exempts a field and everything below it. */
  readonly isKept: (member: string) => boolean;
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
/** Noncharacters in the input must not be mistaken for placeholders. */
const NONCHARACTER = /[\uFDD0\uFDD1]/g;

function isSecretName(name: string): boolean {
  return SECRET_NAME.test(name) && !REFERENCE_NAME.test(name);
}

function looksSecret(value: string): boolean {
  if (!KEY_LIKE.test(value)) return false;
  const parts = value.split(/[-/_]/);
  return parts.length === 1 || !parts.every((part) => NAME_PART.test(part));
}

/** For `--flag=value`, checks only the value. Trailing `=` padding is part of a key. */
function hideWord(word: string, hide: (secret: string) => string, { isName }: Mask): string {
  const [, name = '', value = word] = /^([\w-]+=)(?!=*$)(.+)$/.exec(word) ?? [];
  return looksSecret(value) && !isName(value) ? name + hide(value) : word;
}

/** Masks secrets embedded in a string, such as a command line, URL or message. */
export function maskText(text: string, mask: Mask): string {
  if (text.length < SHORTEST_KEY && !SUSPECT.test(text)) return text;
  if (text.includes(PEM)) return masked(text, mask);
  // The secrets are numbered at the end, because one can contain another.
  const secrets: string[] = [];
  const hide = (secret: string): string => `\uFDD0${secrets.push(secret) - 1}\uFDD1`;
  const reveal = (part: string, show: (secret: string) => string): string =>
    part.replace(HIDDEN, (token, index: string) => {
      const secret = secrets[Number(index)];
      return secret === undefined ? token : show(secret);
    });
  const hidden = text
    .replace(NONCHARACTER, '\uFFFD')
    .replace(USER_INFO, (whole, before: string, secret: string) =>
      MASKED.test(secret) ? whole : before + hide(secret),
    )
    .replace(ASSIGNMENT, (whole, name: string, between: string, secret: string) =>
      !isSecretName(name) || MASKED.test(secret) ? whole : name + between + hide(secret),
    )
    .replace(WEB_TOKEN, hide)
    .replace(LONG_WORD, (word) => hideWord(word, hide, mask));
  const whole = (secret: string): string => reveal(secret, whole);
  return reveal(hidden, (secret) => masked(whole(secret), mask));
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

/** In an argument list, the item after `--token` is its value. */
function maskItems(items: readonly Json[], mask: Mask, name: string): Json {
  return items.map((item, index) => {
    const flag = items[index - 1];
    const isValue = typeof flag === 'string' && FLAG.test(flag) && isSecretName(flag);
    return typeof item === 'string' && isValue ? maskString(item, mask, flag) : maskSecrets(item, mask, name);
  });
}

/** Whether the `name` of a name/value pair marks the value as secret. A `NAME=value` string does not. */
function isHolder(name: Json | undefined): name is string {
  return typeof name === 'string' && isSecretName(name) && !/[=:]/.test(name);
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
