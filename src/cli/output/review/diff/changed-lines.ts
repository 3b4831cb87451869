/** Shows an edit as the changed lines of the object's YAML, with some context. */

import { type StructuredPatchHunk, structuredPatch } from 'diff';
import { isScalar, type Pair, stringify } from 'yaml';
import { compareText } from '#core/object/key.ts';
import type { Json } from '#core/object/object.ts';
import { plural } from '#core/text/plural.ts';
import type { ManifestEdit } from '#review/diff/compare/fields/manifest-edit.ts';
import type { ScheduleDiff } from '#review/diff/diff.ts';

const CONTEXT_LINES = 3;
/** A longer line is split instead of cut, so that an edit at its end stays in view. */
const LINE_PIECE = /.{1,500}/gsu;
/** The most characters for one object. */
const MAX_SIZE = 12_000;
/** Bounds the time for one object. With more differences, all of its lines count as changed. */
const MAX_EDIT_LENGTH = 2000;

/** These keys say what an item is and does. They come first, then the other scalars, and then lists and mappings. */
const LEADING_KEYS = ['name', 'schedule', 'image', 'command', 'args'];

function rankOf({ key, value }: Pair): number {
  const index = LEADING_KEYS.indexOf(String(key));
  if (index >= 0) return index;
  return LEADING_KEYS.length + (isScalar(value) ? 0 : 1);
}

function compareEntries(a: Pair, b: Pair): number {
  return rankOf(a) - rankOf(b) || compareText(String(a.key), String(b.key));
}

function yamlLines(value: Json | undefined): readonly string[] {
  if (value === undefined) return [];
  const text = stringify(value, {
    sortMapEntries: compareEntries,
    aliasDuplicateObjects: false,
    blockQuote: 'literal',
    lineWidth: 0,
  });
  return text
    .replace(/\n$/, '')
    .split('\n')
    .flatMap((line) => line.match(LINE_PIECE) ?? ['']);
}

function indentOf(line: string): number {
  return line.trim() === '' ? Number.POSITIVE_INFINITY : line.search(/\S/);
}

/** The keys that enclose a line, such as `spec.containers[main].args`. */
function pathAbove(lines: readonly string[], index: number, indent: number): string {
  let path = '';
  let limit = indent;
  for (const line of lines.slice(0, index).reverse()) {
    if (indentOf(line) >= limit) continue;
    limit = indentOf(line);
    const [, name] = /^ *- name: (.*)$/.exec(line) ?? [];
    const [, key] = /^[ -]*([\w./-]+):(?: \|[-+\d]*)?$/.exec(line) ?? [];
    if (name !== undefined) path = `[${name}]${path}`;
    else if (key !== undefined) path = `.${key}${path}`;
  }
  return path.replace(/^\./, '');
}

function isChanged(line: string): boolean {
  return line.startsWith('+') || line.startsWith('-');
}

/** Keeps the context inside the block that has the changes. A heading with its path replaces the indentation. */
function hunkLines({ lines, newStart }: StructuredPatchHunk, after: readonly string[]): readonly string[] {
  const indents = lines.map((line) => indentOf(line.slice(1)));
  const [first, last] = [lines.findIndex(isChanged), lines.findLastIndex(isChanged)];
  const least = Math.min(...indents.slice(first, last + 1));
  const indent = Number.isFinite(least) ? least : 0;
  const start = indents.findLastIndex((one, index) => index < first && one < indent) + 1;
  const end = indents.findIndex((one, index) => index > last && one < indent);
  const shown = lines.slice(start, end < 0 ? undefined : end);
  const path = pathAbove(after, newStart - 1 + start, indent);
  const body = shown.map((line) => `${line[0]} ${line.slice(1 + indent)}`.trimEnd());
  return newStart + start === 1 ? body : [`@@ ${path}`.trimEnd(), ...body];
}

function allLines(before: readonly string[], after: readonly string[]): readonly string[] {
  const whole = () => [...before.map((line) => `- ${line}`), ...after.map((line) => `+ ${line}`)];
  if (before.length === 0) return whole();
  const [old, fresh] = [`${before.join('\n')}\n`, `${after.join('\n')}\n`];
  const options = { context: CONTEXT_LINES, maxEditLength: MAX_EDIT_LENGTH };
  const patch = structuredPatch('', '', old, fresh, undefined, undefined, options);
  return patch === undefined ? whole() : patch.hunks.flatMap((hunk) => hunkLines(hunk, after));
}

function withinLimit(lines: readonly string[]): readonly string[] {
  let size = 0;
  for (const [index, line] of lines.entries()) {
    size += line.length + 1;
    if (size > MAX_SIZE) return [...lines.slice(0, index), `… ${plural(lines.length - index, 'more line')}`];
  }
  return lines;
}

/** The lines are masked, but not escaped. */
export function changedLines(edit: ManifestEdit | undefined): readonly string[] {
  return edit === undefined ? [] : withinLimit(allLines(yamlLines(edit.before), yamlLines(edit.after)));
}

/** Is equal for objects that have the same edit, whatever lines surround it. */
export function likenessOfEdit({ fields, edit }: Pick<ScheduleDiff, 'fields' | 'edit'>): readonly string[] {
  const changed = changedLines(edit).filter(isChanged);
  return [...fields.map(({ path }) => path), ...changed.map((line) => line.replace(/^(.) +/, '$1'))];
}
