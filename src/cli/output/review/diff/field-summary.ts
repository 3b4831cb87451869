/** Describes the changed fields of an object in a few words. */

import { valueText } from '#cli/output/tick/diff-text.ts';
import { type FieldDiff, pointerKeys } from '#core/change/field-diff.ts';
import type { Json } from '#core/object/object.ts';
import { listed } from '#core/text/plural.ts';
import { codeSpan } from '#render/markdown/code.ts';
import { truncateCodeUnits } from '#render/markdown/inert.ts';
import { escapeText } from '#render/text/escape-text.ts';

const MAX_FIELDS = 2;
const MAX_TEXT = 160;
const MAX_CELL_VALUES = 43;
const MAX_LINE_VALUES = 120;
const MAX_LINES = 10;

/** A key of a path that selects a list item. */
const ITEM = /^(?:\d+|\[.*\])$/s;

function keyText(key: string, index: number): string {
  if (/^[\w-]+$/.test(key) && !ITEM.test(key)) return index === 0 ? key : `.${key}`;
  return key.startsWith('[') ? key : `[${key}]`;
}

/** The end of a path: its last two fields, with the list items that follow them. */
function shortPathText({ path, namedPath = path }: FieldDiff): string {
  const keys = pointerKeys(namedPath);
  const named = keys.flatMap((key, index) => (ITEM.test(key) ? [] : index));
  return keys.slice(named.at(-2)).map(keyText).join('');
}

function isOneLine(value: Json | undefined): boolean {
  return typeof value === 'string' ? !value.includes('\n') : value === null || typeof value !== 'object';
}

/** Returns `old → new` if that shows both values whole. */
function valuesText({ before, after }: FieldDiff, limit: number): string | undefined {
  const text = `${valueText(before)} → ${valueText(after)}`;
  return isOneLine(before) && isOneLine(after) && text.length <= limit ? text : undefined;
}

function withValues(field: FieldDiff): string {
  const values = valuesText(field, MAX_CELL_VALUES);
  return values === undefined ? shortPathText(field) : `${shortPathText(field)}: ${values}`;
}

/** One line for each field, for a terminal. Undefined if the edit needs the changed lines of the object. */
export function fieldLines(fields: readonly FieldDiff[]): readonly string[] | undefined {
  const lines = fields.flatMap((field) => {
    const values = valuesText(field, MAX_LINE_VALUES);
    const path = pointerKeys(field.namedPath ?? field.path)
      .map(keyText)
      .join('');
    return values === undefined ? [] : `${escapeText(path)}: ${values}`;
  });
  return lines.length === fields.length && lines.length <= MAX_LINES ? lines : undefined;
}

/** For a cell of the comment's table. */
export function fieldSummary(fields: readonly FieldDiff[]): readonly string[] {
  if (fields.length === 0) return [];
  const texts = new Set(fields.map(fields.length <= MAX_FIELDS ? withValues : shortPathText));
  const spans = [...texts].map((text) => codeSpan(truncateCodeUnits(text, MAX_TEXT)));
  return [`edits ${listed(spans, MAX_FIELDS)}`];
}
