import { canonicalJson } from '#core/object/canonical.ts';

/** Serializes deterministically, with sorted keys, two-space indentation and a final newline. */
export function toJson(document: unknown): string {
  return `${escapeJson(canonicalJson(document, 2))}\n`;
}

/** Characters that are valid in JSON strings but unsafe for a terminal. */
const INVISIBLE = /[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/gu;

function escapeUnits(text: string): string {
  if (text === '\n') return text;
  const units = [...Array(text.length).keys()].map((index) => text.charCodeAt(index));
  return units.map((unit) => `\\u${unit.toString(16).padStart(4, '0')}`).join('');
}

/** Escapes control and invisible characters in JSON, keeping its line breaks. */
export function escapeJson(json: string): string {
  return json.replace(INVISIBLE, escapeUnits);
}
