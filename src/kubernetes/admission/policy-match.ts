import { isObject } from '#core/object/canonical.ts';
import type { Json, JsonObject } from '#core/object/object.ts';
import { type Labels, readLabelSelector } from '#kubernetes/api/label-selector.ts';
import type { RequestAttributes } from './request.ts';
import type { MatchResources } from './rule-set.ts';
import { objectItems, schemaAt, stringItems, textOf } from './schema.ts';

/** Whether a request matches. `open` gives the reason why that cannot be decided offline. */
export type MatchResult = 'yes' | 'no' | { readonly open: string };

export interface MatchInput {
  readonly request: RequestAttributes;
  readonly namespaced: boolean | undefined;
  /** The labels of the new and the old object. */
  readonly labels: readonly Labels[];
  /** Undefined if the Namespace is not in the input. */
  readonly namespaceLabels: Labels | undefined;
}

/** The API server sets this immutable label on every namespace. */
const NAMESPACE_NAME = 'kubernetes.io/metadata.name';

function hasOne(value: Json | undefined, wanted: string): boolean {
  const list = stringItems(value);
  return list.includes('*') || list.includes(wanted);
}

function namesResource(rule: JsonObject, { resource = '', subresource }: RequestAttributes): boolean {
  return stringItems(rule['resources']).some((name) => {
    const [main = '', sub = ''] = name.split('/');
    return (main === '*' || main === resource) && (sub === '*' || sub === subresource);
  });
}

function matchesRule(rule: JsonObject, facts: MatchInput, equivalent: boolean): MatchResult {
  const { request, namespaced } = facts;
  if (!hasOne(rule['apiGroups'], request.group) || !hasOne(rule['operations'], request.operation))
    return 'no';
  const scope = textOf(rule['scope']) ?? '*';
  if (namespaced !== undefined && scope !== '*' && (scope === 'Namespaced') !== namespaced) return 'no';
  const names = stringItems(rule['resourceNames']);
  if (names.length > 0 && !names.includes(request.name)) return 'no';
  const anyResource = stringItems(rule['resources']).some((name) => name === '*' || name === '*/*');
  if (request.resource === undefined && !anyResource)
    return { open: 'the resource name of the kind is unknown offline' };
  if (!namesResource(rule, request)) return 'no';
  if (hasOne(rule['apiVersions'], request.version)) return 'yes';
  return equivalent ? { open: 'it matches another API version of the object' } : 'no';
}

function anyOf(all: readonly MatchResult[]): MatchResult {
  if (all.includes('yes')) return 'yes';
  return all.find((one) => one !== 'no') ?? 'no';
}

function allOf(all: readonly MatchResult[]): MatchResult {
  if (all.includes('no')) return 'no';
  return all.find((one) => one !== 'yes') ?? 'yes';
}

function not(one: MatchResult): MatchResult {
  if (one === 'yes') return 'no';
  return one === 'no' ? 'yes' : one;
}

function selects(selector: Json | undefined, labels: Labels): boolean {
  return selector === undefined || selector === null || readLabelSelector(selector, []).matches(labels);
}

function keysOf(selector: JsonObject): readonly string[] {
  const expressions = objectItems(selector['matchExpressions']).map(({ key }) => textOf(key) ?? '');
  return [...Object.keys(schemaAt(selector, 'matchLabels') ?? {}), ...expressions];
}

/** Keeps only the selector's requirements on the namespace name. */
function aboutName(selector: JsonObject): JsonObject {
  const labels = Object.entries(schemaAt(selector, 'matchLabels') ?? {});
  return {
    matchLabels: Object.fromEntries(labels.filter(([key]) => key === NAMESPACE_NAME)),
    matchExpressions: objectItems(selector['matchExpressions']).filter(({ key }) => key === NAMESPACE_NAME),
  };
}

function inNamespace(
  selector: Json | undefined,
  { request, namespaced, namespaceLabels }: MatchInput,
): MatchResult {
  if (!isObject(selector) || keysOf(selector).length === 0) return 'yes';
  // A namespace selector never excludes a cluster-scoped object.
  if (namespaced === false) return 'yes';
  if (request.namespace === undefined) return { open: 'the namespace is unknown offline' };
  const named = { [NAMESPACE_NAME]: request.namespace };
  if (namespaceLabels !== undefined)
    return selects(selector, { ...namespaceLabels, ...named }) ? 'yes' : 'no';
  if (!selects(aboutName(selector), named)) return 'no';
  if (keysOf(selector).every((key) => key === NAMESPACE_NAME)) return 'yes';
  return { open: `the labels of namespace ${request.namespace} are unknown offline` };
}

/** Whether a policy or binding applies to a request. */
export function matches(match: MatchResources, facts: MatchInput, whenEmpty: 'yes' | 'no'): MatchResult {
  const { rules, except, equivalent } = match;
  const of = (list: readonly JsonObject[]): MatchResult =>
    anyOf(list.map((rule) => matchesRule(rule, facts, equivalent)));
  return allOf([
    rules.length === 0 ? whenEmpty : of(rules),
    not(of(except)),
    inNamespace(match.namespaceSelector, facts),
    facts.labels.some((labels) => selects(match.objectSelector, labels)) ? 'yes' : 'no',
  ]);
}
