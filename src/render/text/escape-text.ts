import { isPlainText } from '#core/object/plain-text.ts';

/** Control, line-separator, bidirectional and invisible characters. */
export const INVISIBLE = /[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/gu;
/** CI log commands: `::name` at the start of a word, or `##[name` anywhere. */
const LOG_COMMAND = /(^|\s)::|##\[/g;

const SHORT: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t' };

function escapeOne(character: string): string {
  const short = SHORT[character];
  if (short !== undefined) return short;
  const point = character.codePointAt(0) ?? 0;
  const digits = point.toString(16);
  if (point < 0x100) return `\\x${digits.padStart(2, '0')}`;
  return point < 0x10000 ? `\\u${digits.padStart(4, '0')}` : `\\u{${digits}}`;
}

/** Escapes untrusted text as one line that cannot inject terminal sequences or CI log commands. */
export function escapeText(text: string): string {
  const seen = isPlainText(text) ? text : text.replace(INVISIBLE, escapeOne);
  return seen.replace(LOG_COMMAND, (match, before = '') => (match === '##[' ? '#\\x23[' : `${before}\\x3a:`));
}
