/**
 * The templates of a ResourceSet: Go templates between `<<` and `>>`, with the function `inputs` and
 * `missingkey=error`. Source: `newTemplate` in internal/builder/resourceset.go of the Flux Operator.
 */
import type { JsonObject } from '#core/object/object.ts';
import { evaluateTemplates } from '#review/repository/builders/go-template.ts';
import { buildFailed, RepositoryError, Unresolvable } from '#review/repository/errors.ts';
import type { Workspace } from '#review/repository/workspace.ts';

const STRING = /"(?:[^"\\]|\\.)*"|`[^`]*`/.source;
const ACTION = new RegExp(`<<((?:${STRING}|[^"\`])*?)>>|\\{+`, 'g');
const OPERAND = new RegExp(
  `${STRING}|/\\*[^]*?\\*/|(?<![\\w.$)])(?:(slugify)\\b|(inputs\\b|\\$\\w+|(?=\\.[A-Za-z_]))((?:\\.\\w+)*))`,
  'g',
);
const MISSING_KEY = /execution error at \([^)]*\): (the template uses \S+, which an input lacks)/;

/** Helm ignores a missing key, so each step of a field chain becomes a lookup that fails. */
function strictOperand(
  operand: string,
  slugify: string | undefined,
  root: string | undefined,
  fields = '',
): string {
  if (slugify) return 'include "slugify"';
  if (root === undefined) return operand;
  const message = `the template uses ${operand}, which an input lacks`;
  return fields
    .split('.')
    .slice(1)
    .reduce(
      (map, key) => `(first (required "${message}" (or (pluck "${key}" ${map}) "")))`,
      root === 'inputs' ? '$.inputs' : root || '.',
    );
}

function toHelmSyntax(template: string): string {
  return template.replace(ACTION, (braces, code: string | undefined) =>
    code === undefined ? `{{"${braces}"}}` : `{{${code.replace(OPERAND, strictOperand)}}}`,
  );
}

/** Fills in each template once per input set. */
export async function fillTemplates(
  templates: readonly string[],
  sets: readonly JsonObject[],
  workspace: Workspace,
): Promise<readonly string[]> {
  if (!templates.some((text) => text.includes('<<'))) return sets.length === 0 ? [] : templates;
  const jobs = templates
    .map(toHelmSyntax)
    .flatMap((text) => sets.map((inputs) => ({ text, parameters: { inputs } })));
  try {
    return jobs.length === 0 ? [] : await evaluateTemplates(jobs, workspace);
  } catch (error) {
    // A repository whose only templates are ResourceSets can be read without Helm.
    if (!(error instanceof Unresolvable || error instanceof RepositoryError)) throw error;
    const [, missing] = MISSING_KEY.exec(error.message) ?? [];
    throw missing
      ? buildFailed(missing)
      : new Unresolvable('resource-set', `its templates cannot be evaluated: ${error.message}`);
  }
}
