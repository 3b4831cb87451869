import type { JsonObject } from '#core/object/object.ts';
import { itemsAt, scalarTextAt } from '#core/object/value-at.ts';
import { HELM } from '#review/repository/sources/remote.ts';
import { parseValue } from '#review/repository/walk/documents.ts';
import { digest, type Workspace } from '#review/repository/workspace.ts';
import { helmTemplate } from './helm.ts';

export type TemplateJob = { readonly text: string; readonly parameters: JsonObject };

/** Argo CD adds `normalize` to the Sprig functions, and the Flux Operator adds `slugify`. */
const FUNCTIONS = [
  '{{ define "normalize" }}{{ regexReplaceAll "[^-a-z0-9.]" (lower .) "-" | trunc 253 | trimAll "-." }}{{ end }}',
  // Transliteration and the shortening of long slugs are not reproduced.
  `{{ define "slugify" }}{{ if or (gt (len .) 63) (regexMatch "[^ -~]|[&@'\\"]" .) }}{{ fail "slugify is not supported for this text" }}{{ end }}{{ regexReplaceAll "-+" (regexReplaceAll "[^-a-z0-9_]" (lower .) "-") "-" | trimAll "-_" }}{{ end }}`,
];

const CHART = new Map([
  ['templates/_functions.tpl', FUNCTIONS.join('')],
  ['Chart.yaml', 'apiVersion: v2\nname: template\nversion: 1.0.0\n'],
  [
    'templates/out.yaml',
    'results:\n{{- range .Values.jobs }}\n- {{ tpl .text .parameters | toJson }}\n{{- end }}\n',
  ],
]);

/** Evaluates Go templates with Helm, which has the Sprig functions. Call the other functions with `include`. */
export async function evaluateTemplates(
  jobs: readonly TemplateJob[],
  workspace: Workspace,
): Promise<readonly string[]> {
  const values = JSON.stringify({ jobs });
  const output = await workspace.cachedRun(HELM, `template ${digest(values, ...FUNCTIONS)}`, () =>
    helmTemplate(CHART, { name: 'template', namespace: '', values: [values] }, workspace),
  );
  const results = workspace.cached(`results ${digest(output)}`, () =>
    itemsAt(parseValue(output, 'the template'), 'results'),
  );
  return results.map((one) => scalarTextAt(one));
}
