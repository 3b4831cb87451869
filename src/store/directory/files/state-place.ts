import type { FieldPath, Place } from '#core/object/object.ts';
import type { StateRecord } from './state-object.ts';

/** A position in valid JSON. */
interface Cursor {
  readonly text: string;
  at: number;
}

const TOKEN = /"(?:[^"\\]|\\.)*"|[[\]{}:,]|[^\s[\]{}:,"]+/g;

function take(cursor: Cursor): { readonly text: string; readonly start: number } {
  TOKEN.lastIndex = cursor.at;
  const found = TOKEN.exec(cursor.text);
  const token = { text: found?.[0] ?? '', start: found?.index ?? cursor.text.length };
  cursor.at = token.start + token.text.length;
  return token;
}

const peek = (cursor: Cursor) => take({ ...cursor });

function skipValue(cursor: Cursor): void {
  let depth = 0;
  do {
    const { text } = take(cursor);
    if (text === '{' || text === '[') depth += 1;
    if (text === '}' || text === ']') depth -= 1;
    if (text === '') return;
  } while (depth > 0);
}

/**
 * Advances into the next object or array, up to the value at `step`.
 * @returns the offset of the key or item, or undefined if it is missing
 */
function enter(cursor: Cursor, step: string | number): number | undefined {
  const open = take(cursor).text;
  if (open !== '{' && open !== '[') return undefined;
  for (let index = 0; ; index += 1) {
    const { text, start } = peek(cursor);
    if (text === '' || text === '}' || text === ']') return undefined;
    if (open === '{') {
      take(cursor);
      take(cursor);
    }
    const name = open === '{' ? JSON.parse(text) : index;
    if (name === step) return start;
    skipValue(cursor);
    if (peek(cursor).text === ',') take(cursor);
  }
}

/** Returns the offset of the value at a path, or of its nearest existing parent's key. */
export function jsonOffset(text: string, path: FieldPath): number {
  const cursor: Cursor = { text, at: 0 };
  let parent = peek(cursor).start;
  for (const step of path) {
    const found = enter(cursor, step);
    if (found === undefined) return parent;
    parent = found;
  }
  return peek(cursor).start;
}

export function positionInStateFile(file: string, text: string, path: FieldPath): Place {
  const at = jsonOffset(text, path);
  const before = text.slice(0, at);
  return { file, line: before.split('\n').length, column: at - before.lastIndexOf('\n') };
}

/** Metadata fields that always come from the manifest. */
const DECLARED: ReadonlySet<string | number> = new Set(['name', 'namespace', 'labels']);

/** Whether this field of a manifest object comes from the state directory. */
export function isRecordedField({ object, annotated }: StateRecord, [field, step, name]: FieldPath): boolean {
  if (field === 'status') return object.status !== undefined;
  if (field !== 'metadata' || step === undefined) return false;
  if (step === 'annotations') return name !== undefined && Object.hasOwn(annotated ?? {}, name);
  return !DECLARED.has(step) && Object.hasOwn(object.metadata, step);
}
