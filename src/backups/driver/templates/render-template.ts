import type { RenderedValue, RenderTemplate } from '#core/kind/driver.ts';
import { isObject } from '#core/object/canonical.ts';
import type { FieldPath, Json, JsonObject } from '#core/object/object.ts';
import { parseJson } from '#core/object/parse-json.ts';
import { textMember } from '#core/object/value-at.ts';
import { pathText } from '#kubernetes/api/issue.ts';

/** Maximum characters in a rendered value, so that the Job stays within the API's size limit. */
const MAX_TOTAL = 256 * 1024;
/** Limits the parsing cost of many small templates. */
export const MAX_TEMPLATES = 500;
export const MAX_DEPTH = 64;

interface Rendering {
  readonly render: ReturnType<RenderTemplate>;
  /** Rendering stops at the first error. */
  problem: string | undefined;
  total: number;
  templates: number;
}

export function isTemplate(text: string): boolean {
  return text.includes('{{') || text.includes('{%');
}

function fail(rendering: Rendering, path: FieldPath, problem: string): null {
  rendering.problem = `${pathText(path)}: ${problem}`;
  return null;
}

function renderText(text: string, path: FieldPath, rendering: Rendering): Json {
  let made = text;
  if (isTemplate(text)) {
    rendering.templates += 1;
    if (rendering.templates > MAX_TEMPLATES)
      return fail(rendering, path, `more than ${MAX_TEMPLATES} templates in one value`);
    const rendered = rendering.render(text);
    if (!rendered.ok) return fail(rendering, path, rendered.problem);
    made = rendered.text;
  }
  rendering.total += made.length;
  if (rendering.total > MAX_TOTAL)
    return fail(rendering, path, `more than ${MAX_TOTAL} characters in one value`);
  return made;
}

/** The template of a value that is written as `{ $json: TEMPLATE }`. */
export function jsonTemplateOf(value: Json): string | undefined {
  return textMember(value, '$json');
}

/** Returns undefined for a `$json` value that renders to nothing. */
function walk(value: Json, path: FieldPath, rendering: Rendering): Json | undefined {
  if (rendering.problem !== undefined) return null;
  if (typeof value === 'string') return renderText(value, path, rendering);
  if (typeof value !== 'object' || value === null) return value;
  if (path.length > MAX_DEPTH) return fail(rendering, path, `nested more than ${MAX_DEPTH} levels deep`);
  if (!isObject(value))
    return value.flatMap((item, index) => {
      const made = walk(item, [...path, index], rendering);
      if (made === undefined) return [];
      // A `$json` item that renders to a list adds each of its items.
      return isObject(item) && Array.isArray(made) ? made : [made];
    });
  const template = jsonTemplateOf(value);
  if (template !== undefined) {
    const text = String(renderText(template, path, rendering)).trim();
    if (text === '') return undefined;
    const parsed = parseJson(text);
    return parsed === undefined ? fail(rendering, path, '$json does not render to JSON') : parsed;
  }
  const entries = Object.entries(value).map(([key, member]) => [
    key,
    walk(member, [...path, key], rendering),
  ]);
  return Object.fromEntries(entries.filter(([, member]) => member !== undefined));
}

/**
 * Renders each string in a value separately. Keys, numbers and booleans are unchanged.
 * @param path the value's location, for error messages
 */
export function renderValue(value: Json, path: FieldPath, render: ReturnType<RenderTemplate>): RenderedValue {
  const rendering: Rendering = { render, problem: undefined, total: 0, templates: 0 };
  const made = walk(value, path, rendering) ?? null;
  const { problem } = rendering;
  return problem === undefined ? { ok: true, value: made } : { ok: false, problem };
}

/** Like `renderValue`, and loads the template language on first use. */
export async function renderJson(
  value: Json,
  path: FieldPath,
  variables: JsonObject,
): Promise<RenderedValue> {
  const { renderTemplate } = await import('./template.ts');
  return renderValue(value, path, renderTemplate(variables));
}
