/** A pipeline passes some values with `--set`, such as an image tag. Placeholders let the chart render without them. */

import { PLACEHOLDER_PREFIX } from '#core/model/unresolved.ts';
import type { JsonObject } from '#core/object/object.ts';
import { fieldAt, objectAt } from '#core/object/value-at.ts';
import { deepMerge } from '#review/repository/fields/copies.ts';
import { type Checkout, joinPaths } from '#review/repository/files/checkout.ts';
import { withoutComments } from '#review/repository/files/text-search.ts';
import type { Scope } from '#review/repository/walk/rendered-object.ts';
import { parseIfYaml } from '#source/comparable.ts';
import { templatesOf } from './values-files.ts';

const REFERENCE = /(?<=\.Values\.)\w+(?:\.\w+)*/g;
/** A line on which Helm or the API server rejects an empty value. */
const NEEDS_VALUE = /\b(?:required|b64enc)\b|^[ -]*image:/;
const CONDITION = /\b(?:if|with|range|default|coalesce|ternary)\b/;
const SECRET = /passw|secret|token|credential|key$/i;

/** The dotted paths of the values that the templates need and no file sets. A value that they test for is optional. */
function missingValues(chart: string, files: readonly string[], checkout: Checkout): readonly string[] {
  const values = [joinPaths(chart, 'values.yaml'), ...files]
    .map((file) => objectAt(parseIfYaml(checkout.text(file))))
    .reduce(deepMerge);
  const isUnset = (path: string): boolean => (fieldAt(values, ...path.split('.')) ?? '') === '';
  const unsetIn = (text: string, isCondition: boolean): readonly string[] =>
    (text.match(/\{\{.*?\}\}/gs) ?? [])
      .filter((action) => CONDITION.test(action.replace(/"[^"]*"/g, '')) === isCondition)
      .flatMap((action) => action.match(REFERENCE) ?? [])
      .filter(isUnset);
  const templates = templatesOf(chart, checkout);
  const optional = unsetIn(templates, true);
  const lines = templates.split('\n').filter((line) => NEEDS_VALUE.test(withoutComments(line)));
  // Helm fails if the map around a value is missing too, as it is when a whole file of secrets is elsewhere.
  const secrets = unsetIn(templates, false).filter(
    (path) => SECRET.test(path) && fieldAt(values, ...path.split('.').slice(0, -1)) === undefined,
  );
  return [...unsetIn(lines.join('\n'), false), ...secrets].filter(
    (path) => !optional.some((one) => `${path}.`.startsWith(`${one}.`)),
  );
}

/**
 * A value that is missing only after the change gets no placeholder, because its author probably forgot it. A secret
 * that the templates start to use gets one, because it does not belong in Git.
 */
export function pipelineValues(
  chart: string,
  files: readonly string[],
  { checkout, workspace }: Scope,
): JsonObject {
  const [base = checkout] = workspace.sides;
  const missing = missingValues(chart, files, checkout);
  const isOld = base !== checkout && [joinPaths(chart, 'Chart.yaml'), ...files].every(base.has);
  const before = isOld && missing.length > 0 ? missingValues(chart, files, base) : missing;
  const isNewSecret = (path: string): boolean =>
    SECRET.test(path) && !templatesOf(chart, base).includes(`.Values.${path}`);
  const nest = ([key = '', ...rest]: readonly string[]): JsonObject => ({
    [key]: rest.length > 0 ? nest(rest) : `${PLACEHOLDER_PREFIX}value`,
  });
  return missing
    .filter((path) => before.includes(path) || isNewSecret(path))
    .map((path) => nest(path.split('.')))
    .reduce(deepMerge, {});
}
