import type { DiagnosticCode } from '#core/model/diagnostic.ts';
import { type BuildContext, positionAt, refuse, reportIf } from '#source/text/build-context.ts';
import { duplicateKey, impreciseNumber, tooDeepProblem } from '#source/text/describe.ts';
import {
  type MappingEntries,
  type ParsedValue,
  parsedList,
  parsedMap,
  parsedScalar,
} from '#source/text/parsed-value.ts';

/** A syntax error or exceeded limit at offset `at`. */
export class JsonParseError extends Error {
  readonly code: DiagnosticCode;
  readonly at: number;

  constructor(code: DiagnosticCode, at: number, message: string) {
    super(message);
    this.code = code;
    this.at = at;
  }
}

interface Cursor {
  readonly context: BuildContext;
  readonly text: string;
  at: number;
}

const SPACE = /[ \t\r\n]*/y;
const NUMBER = /-?(?:0|[1-9][0-9]*)(?:\.[0-9]+)?(?:[eE][-+]?[0-9]+)?/y;
const LITERAL = /true|false|null/y;

function skipSpace(cursor: Cursor): string {
  SPACE.lastIndex = cursor.at;
  cursor.at += SPACE.exec(cursor.text)?.[0].length ?? 0;
  return cursor.text.charAt(cursor.at);
}

function fail(cursor: Cursor, expected: string): JsonParseError {
  const found = cursor.at < cursor.text.length ? `\`${cursor.text.charAt(cursor.at)}\`` : 'the end';
  return new JsonParseError('InvalidYaml', cursor.at, `${expected} expected, ${found} found`);
}

/**
 * Parses one JSON value at `from`; kubectl treats consecutive values as documents. This is much faster than
 * the YAML parser, records the same positions and rejects duplicate keys.
 * @returns the value and the offset after it
 * @throws JsonParseError if the text is not JSON
 */
export function readJson(context: BuildContext, from: number): { built: ParsedValue; next: number } {
  const cursor: Cursor = { context, text: context.text, at: from };
  const built = readValue(cursor, 0);
  skipSpace(cursor);
  return { built, next: cursor.at };
}

function readValue(cursor: Cursor, depth: number): ParsedValue {
  const at = cursor.context.start + cursor.at;
  const first = cursor.text.charAt(cursor.at);
  if (first === '"') return parsedScalar(readString(cursor), at);
  if (first !== '{' && first !== '[') return readLiteral(cursor) ?? readNumber(cursor);
  if (depth >= cursor.context.limits.depth) {
    throw new JsonParseError('LimitExceeded', cursor.at, tooDeepProblem(cursor.context.limits.depth).what);
  }
  cursor.at += 1;
  return first === '{' ? readMap(cursor, depth + 1) : readList(cursor, depth + 1);
}

function readLiteral(cursor: Cursor): ParsedValue | undefined {
  LITERAL.lastIndex = cursor.at;
  const word = LITERAL.exec(cursor.text)?.[0];
  if (word === undefined) return undefined;
  const built = parsedScalar(word === 'null' ? null : word === 'true', cursor.context.start + cursor.at);
  cursor.at += word.length;
  return built;
}

function readNumber(cursor: Cursor): ParsedValue {
  NUMBER.lastIndex = cursor.at;
  const digits = NUMBER.exec(cursor.text)?.[0];
  if (digits === undefined) throw fail(cursor, 'a value');
  const value = Number(digits);
  if (!Number.isFinite(value))
    throw new JsonParseError('InvalidYaml', cursor.at, `${digits} is out of range`);
  const at = cursor.context.start + cursor.at;
  cursor.at += digits.length;
  if (Number.isSafeInteger(value) || !/^-?[0-9]+$/.test(digits))
    return parsedScalar(value === 0 ? 0 : value, at);
  reportIf(cursor.context, impreciseNumber(BigInt(digits), value, positionAt(cursor.context, at)));
  return parsedScalar(value, at);
}

function endOfString(cursor: Cursor): { readonly end: number; readonly escaped: boolean } {
  const { text } = cursor;
  let escaped = false;
  for (let end = cursor.at + 1; end < text.length; end += 1) {
    const unit = text.charCodeAt(end);
    if (unit === 0x22) return { end, escaped };
    if (unit < 0x20) break;
    if (unit === 0x5c) {
      escaped = true;
      end += 1;
    }
  }
  throw new JsonParseError('InvalidYaml', cursor.at, 'a string without its closing quote');
}

function readString(cursor: Cursor): string {
  const { end, escaped } = endOfString(cursor);
  const value = escaped ? withoutEscapes(cursor, end) : cursor.text.slice(cursor.at + 1, end);
  if (!value.isWellFormed())
    throw new JsonParseError('InvalidYaml', cursor.at, 'a string with half of a surrogate pair');
  cursor.at = end + 1;
  return value;
}

function withoutEscapes(cursor: Cursor, end: number): string {
  try {
    return String(JSON.parse(cursor.text.slice(cursor.at, end + 1)));
  } catch {
    throw new JsonParseError('InvalidYaml', cursor.at, 'a string with an unknown escape');
  }
}

function readList(cursor: Cursor, depth: number): ParsedValue {
  const { context } = cursor;
  const at = context.start + cursor.at - 1;
  const items: ParsedValue[] = [];
  let next = skipSpace(cursor);
  while (next !== ']') {
    context.path.push(items.length);
    items.push(readValue(cursor, depth));
    context.path.pop();
    next = afterPart(cursor, ']');
  }
  cursor.at += 1;
  return parsedList(items, at);
}

/** Advances to the closing bracket or the first character of the next entry. */
function afterPart(cursor: Cursor, close: string): string {
  const next = skipSpace(cursor);
  if (next === close) return next;
  if (next !== ',') throw fail(cursor, `\`,\` or \`${close}\``);
  cursor.at += 1;
  const first = skipSpace(cursor);
  if (first === close) throw fail(cursor, 'one more entry');
  return first;
}

function readMap(cursor: Cursor, depth: number): ParsedValue {
  const at = cursor.context.start + cursor.at - 1;
  const entries: MappingEntries = new Map();
  let next = skipSpace(cursor);
  while (next !== '}') {
    readEntry(cursor, entries, depth);
    next = afterPart(cursor, '}');
  }
  cursor.at += 1;
  return parsedMap(entries, at);
}

function readEntry(cursor: Cursor, entries: MappingEntries, depth: number): void {
  const { context } = cursor;
  const keyAt = context.start + cursor.at;
  if (cursor.text.charAt(cursor.at) !== '"') throw fail(cursor, 'a key in quotes');
  const key = readString(cursor);
  if (skipSpace(cursor) !== ':') throw fail(cursor, '`:`');
  cursor.at += 1;
  skipSpace(cursor);
  context.path.push(key);
  const known = entries.get(key);
  if (known !== undefined) {
    const lines = [context.placeAt(known.keyAt).line, context.placeAt(keyAt).line] as const;
    refuse(context, keyAt, duplicateKey(key, lines));
  }
  const built = readValue(cursor, depth);
  if (known === undefined) entries.set(key, { keyAt, built, own: true });
  context.path.pop();
}
