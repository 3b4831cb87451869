import { isObject, sameValue, textMember } from '#core/object/canonical.ts';
import type { Json, JsonObject } from '#core/object/object.ts';
import { escapeText } from '#render/text/escape-text.ts';

function conditionsOf(status: JsonObject): readonly JsonObject[] {
  const { conditions } = status;
  return Array.isArray(conditions) ? (conditions as readonly Json[]).filter(isObject) : [];
}

function statusText(condition: JsonObject): string {
  const reason = textMember(condition, 'reason') ?? '';
  return `${textMember(condition, 'status') ?? '?'}${reason === '' ? '' : ` (${reason})`}`;
}

function message(condition: JsonObject): string {
  const text = textMember(condition, 'message') ?? '';
  return text === '' ? '' : `: ${text}`;
}

/** Returns undefined if only the observed generation changed. */
function changeLine(before: JsonObject | undefined, after: JsonObject): string | undefined {
  const type = textMember(after, 'type') ?? '?';
  if (before === undefined) return `${type}: ${statusText(after)}${message(after)}`;
  if (statusText(before) !== statusText(after)) {
    return `${type}: ${statusText(before)} → ${statusText(after)}${message(after)}`;
  }
  return before.message === after.message ? undefined : `${type}: ${statusText(after)}${message(after)}`;
}

/** Returns one line per changed condition, or a single line if there were no conditions before. */
export function conditionLines(before: JsonObject, after: JsonObject): readonly string[] {
  const known = conditionsOf(before);
  const list = conditionsOf(after);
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
