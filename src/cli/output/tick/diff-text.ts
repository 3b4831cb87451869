import { type FieldDiff, pointerKeys } from '#core/change/field-diff.ts';
import { canonicalJson, isObject, sameValue } from '#core/object/canonical.ts';
import type { Json, JsonObject } from '#core/object/object.ts';
import { itemsAt, memberAt, textMember } from '#core/object/value-at.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { cut } from '#render/text/wrap.ts';

const MAX_SHOWN = 160;
const NONE = '(none)';

function statusText(condition: JsonObject): string {
  const reason = textMember(condition, 'reason');
  return `${textMember(condition, 'status') ?? '?'}${reason ? ` (${reason})` : ''}`;
}

function conditionText(condition: JsonObject): string {
  const message = textMember(condition, 'message');
  return `${statusText(condition)}${message ? `: ${message}` : ''}`;
}

/** Abbreviates conditions and references. JSON output has the full values. */
function shortText(item: Json): string {
  if (!isObject(item)) return typeof item === 'string' && item !== '' ? item : canonicalJson(item);
  const { type, status, kind, name, at } = item;
  if (typeof type === 'string' && typeof status === 'string') return conditionText(item);
  if (typeof at === 'string') return slotText(at, item);
  if (typeof name === 'string') return typeof kind === 'string' ? `${kind} ${name}` : name;
  return canonicalJson(item);
}

/** Formats a recorded slot as its time, followed by its settings or run in parentheses. */
function slotText(at: string, item: JsonObject): string {
  const { at: _at, ...rest } = item;
  const parts = Object.entries(rest).map(([key, value]) => `${key} ${shortText(value)}`);
  return parts.length === 0 ? at : `${at} (${parts.sort().join(', ')})`;
}

/** In a list, conditions show only their type and status. */
function itemText(item: Json): string {
  const { type, status } = isObject(item) ? item : {};
  return typeof type === 'string' && typeof status === 'string' ? `${type}=${status}` : shortText(item);
}

/** Formats a value as one truncated line. */
export function valueText(value: Json | undefined): string {
  if (value === undefined) return NONE;
  const isList = Array.isArray(value) && value.length > 0;
  const text = isList ? value.map(value.length > 1 ? itemText : shortText).join(', ') : shortText(value);
  return cut(escapeText(text), MAX_SHOWN);
}

function itemName(item: Json | undefined, key: string): string {
  if (!isObject(item)) return `[${key}]`;
  const name = typeof item.type === 'string' ? item.type : item.name;
  return `[${typeof name === 'string' ? name : key}]`;
}

/** `conditions[Active].message` for `/status/conditions/0/message`. */
function readablePath(pointer: string, root: Json): string {
  let value: Json | undefined = root;
  let text = '';
  for (const key of pointerKeys(pointer)) {
    const isItem = Array.isArray(value);
    value = memberAt(value, key);
    if (isItem) text += itemName(value, key);
    else text += text === '' ? key : `.${key}`;
  }
  return escapeText(text.replace(/^status\./, ''));
}

/** `lastScheduleTime: 2026-11-28T03:00:00Z → 2026-11-29T03:00:00Z`. */
export function fieldDiffText(diff: FieldDiff, before: Json, after: Json): string {
  const path = readablePath(diff.path, diff.after === undefined ? { status: before } : { status: after });
  return `${path}: ${valueText(diff.before)} → ${valueText(diff.after)}`;
}

/** Returns undefined if only the observed generation changed. */
function changeLine(before: JsonObject | undefined, after: JsonObject): string | undefined {
  const type = textMember(after, 'type') ?? '?';
  if (before !== undefined && statusText(before) !== statusText(after))
    return `${type}: ${statusText(before)} → ${conditionText(after)}`;
  return before !== undefined && before.message === after.message
    ? undefined
    : `${type}: ${conditionText(after)}`;
}

/** Returns one line per changed condition, or a single line if there were no conditions before. */
export function conditionLines(before: JsonObject, after: JsonObject): readonly string[] {
  const known = itemsAt(before, 'conditions').filter(isObject);
  const list = itemsAt(after, 'conditions').filter(isObject);
  if (known.length === 0 && list.length > 1) {
    return [
      `conditions: ${list.map((one) => `${textMember(one, 'type') ?? '?'}=${textMember(one, 'status') ?? '?'}`).join(', ')}`,
    ].map(escapeText);
  }
  const lines: string[] = [];
  const seen: string[] = [];
  for (const condition of list) {
    const type = textMember(condition, 'type');
    const same = known.find((one) => textMember(one, 'type') === type);
    if (same !== undefined && sameValue(same, condition)) continue;
    const line = changeLine(same, condition);
    if (line === undefined) seen.push(escapeText(`${type ?? '?'}=${statusText(condition)}`));
    else lines.push(escapeText(line));
  }
  const gone = known.filter((one) => !list.some(({ type }) => type === one.type));
  lines.push(
    ...gone.map((one) => escapeText(`${textMember(one, 'type') ?? '?'}: ${statusText(one)} → (none)`)),
  );
  if (seen.length > 0) lines.push(`observedGeneration updated: ${seen.join(', ')}`);
  return lines;
}
