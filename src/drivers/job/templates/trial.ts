import { TEMPLATE_FIELDS } from '#backups/resources.ts';
import type { FollowInput, RenderTemplate } from '#core/kind/driver.ts';
import type { Finding } from '#core/kind/kind.ts';
import { isObject } from '#core/object/canonical.ts';
import type { FieldPath, Json, JsonObject, KubeObject } from '#core/object/object.ts';
import { nearestName } from '#core/text/nearest-name.ts';
import { isTemplate, MAX_DEPTH, MAX_TEMPLATES } from './render-template.ts';
import { type SampleOrder, sampleOrders } from './trial-orders.ts';

interface Text {
  readonly path: FieldPath;
  readonly text: string;
}

function textsIn(value: Json | undefined, path: FieldPath): readonly Text[] {
  if (typeof value === 'string') return isTemplate(value) ? [{ path, text: value }] : [];
  if (path.length > MAX_DEPTH) return [];
  if (Array.isArray(value)) return value.flatMap((item: Json, index) => textsIn(item, [...path, index]));
  if (!isObject(value)) return [];
  return Object.entries(value).flatMap(([key, member]) => textsIn(member, [...path, key]));
}

function textsFor(spec: JsonObject, mode: SampleOrder['mode']): readonly Text[] {
  const own = TEMPLATE_FIELDS[mode];
  const fields = mode === 'backup' ? [own, 'artifact'] : [isObject(spec[own]) ? own : 'template'];
  return [...fields, 'defaults'].flatMap((field) => textsIn(spec[field], ['spec', field]));
}

/** Matches a LiquidJS error such as `undefined variable: Parameters.buckt`. */
const UNDEFINED = /^undefined variable: ([\w.]+)/;

/** Suggests the closest defined variable. */
function meant(variable: string, context: JsonObject): string | undefined {
  const [last = '', ...holders] = variable.split('.').reverse();
  let holder: Json | undefined = context;
  for (const key of holders.reverse()) holder = isObject(holder) ? holder[key] : undefined;
  const nearest = isObject(holder) ? nearestName(last, Object.keys(holder)) : undefined;
  return nearest === undefined ? undefined : [...variable.split('.').slice(0, -1), nearest].join('.');
}

function undefinedFinding(path: FieldPath, variable: string, order: SampleOrder): Finding {
  const fix = meant(variable, order.context);
  return {
    code: 'TemplateFails',
    // The live application may have fields that its manifest lacks.
    severity: variable.startsWith('Application.') ? 'warning' : 'error',
    path,
    what: `the template uses ${variable.slice(0, 80)}, which is undefined for ${order.text}`,
    why: 'an undefined variable fails the backup or restore',
    ...(fix === undefined ? {} : { fix: `did you mean ${fix}?` }),
  };
}

function renderFinding(
  { path, text }: Text,
  order: SampleOrder,
  render: ReturnType<RenderTemplate>,
): readonly Finding[] {
  const rendered = render(text);
  if (rendered.ok) return [];
  const variable = UNDEFINED.exec(rendered.problem)?.[1];
  if (variable !== undefined) return [undefinedFinding(path, variable, order)];
  const what = `the template fails for ${order.text}: ${rendered.problem}`;
  return [{ code: 'TemplateFails', severity: 'error', path, what }];
}

function syntaxFinding({ path, text }: Text, { syntaxProblem }: FollowInput): readonly Finding[] {
  const problem = syntaxProblem(text);
  if (problem === undefined) return [];
  return [{ code: 'TemplateFails', severity: 'error', path, what: `invalid template syntax: ${problem}` }];
}

function firstOfEach(findings: readonly Finding[]): readonly Finding[] {
  const seen = new Set<string>();
  return findings.filter(({ path }) => {
    const id = path.join('\0');
    if (seen.has(id)) return false;
    seen.add(id);
    return true;
  });
}

/** Parses a strategy's templates and renders them, as a tick would, for each order in the manifests that uses it. */
export function trialFindings(strategy: KubeObject, input: FollowInput): readonly Finding[] {
  if (!isObject(strategy.spec)) return [];
  const { spec } = strategy;
  const all = textsIn({ ...spec, scripts: null }, ['spec']);
  const unreadable = all.slice(0, MAX_TEMPLATES).flatMap((text) => syntaxFinding(text, input));
  const tried = sampleOrders(strategy, input).flatMap((order) => {
    const render = input.render(order.context);
    const texts = textsFor(spec, order.mode).slice(0, MAX_TEMPLATES);
    return texts.flatMap((text) => renderFinding(text, order, render));
  });
  return firstOfEach([...unreadable, ...tried]);
}
