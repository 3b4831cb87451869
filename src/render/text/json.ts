import { canonicalJson, isObject } from '#core/object/canonical.ts';
import { compareText } from '#core/object/key.ts';
import { INVISIBLE } from './escape-text.ts';

/** Serializes deterministically, with sorted keys, two-space indentation and a final newline. */
export function toJson(document: unknown): string {
  return `${escapeJson(canonicalJson(document, 2))}\n`;
}

/** The text of `toJson` for a document whose empty list `key` gets the items. It needs memory for only one of them. */
export function* jsonPieces(document: object, key: string, items: Iterable<unknown>): Generator<string> {
  const opening = `\n  "${key}": [`;
  const [before, after] = toJson(document).split(opening);
  yield `${before}${opening}`;
  let separator = '';
  for (const item of items) {
    yield separator + `\n${toJson(item).trimEnd()}`.replaceAll('\n', '\n    ');
    separator = ',';
  }
  yield `${separator && '\n  '}${after}`;
}

/** Indents only the outer `levels`, so that each value below them takes one line. It needs memory for only one of those. */
export function* compactJsonPieces(value: unknown, levels: number, indent = ''): Generator<string> {
  const isList = Array.isArray(value);
  const members = levels > 0 && (isList || isObject(value)) ? Object.entries(value) : [];
  const present = members.filter(([, member]) => member !== undefined);
  if (present.length === 0) {
    yield escapeJson(canonicalJson(value));
    return;
  }
  let before = isList ? '[' : '{';
  for (const [key, member] of isList ? present : present.sort(([a], [b]) => compareText(a, b))) {
    yield `${before}\n${indent}  ${isList ? '' : `${escapeJson(JSON.stringify(key))}: `}`;
    yield* compactJsonPieces(member, levels - 1, `${indent}  `);
    before = ',';
  }
  yield `\n${indent}${isList ? ']' : '}'}`;
}

/** Escapes each UTF-16 code unit, except a line break. */
export function escapeUnits(text: string): string {
  if (text === '\n') return text;
  return text.replace(/./gs, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

/** Escapes control and invisible characters in JSON, keeping its line breaks. */
export function escapeJson(json: string): string {
  return json.replace(INVISIBLE, escapeUnits);
}
