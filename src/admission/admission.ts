import { readLabelSelector } from '#api/label-selector.ts';
import { builtInResource } from '#core/object/built-in-resources.ts';
import { isObject } from '#core/object/canonical.ts';
import type { Json, JsonObject } from '#core/object/object.ts';
import { groupOf, type ResourceType } from '#core/object/resource.ts';
import { createCelEvaluator } from './cel/evaluator.ts';
import type { ParsedCrd } from './crd.ts';
import { createCrdValidator } from './crd-rules.ts';
import type { Binding, Policy } from './policy.ts';
import { type MatchInput, type MatchResult, matches } from './policy-match.ts';
import { createPolicyValidator } from './policy-rules.ts';
import { type AdmissionRequest, celRequestVariable, objectValue, type RequestAttributes } from './request.ts';
import { crdId, type RuleSet } from './rule-set.ts';
import { labelsOf, schemaAt, textOf } from './schema.ts';
import { pruneAndApplyDefaults } from './structural.ts';
import { createRuleTracker, type RuleTracker, type Violation } from './tally.ts';
import { plainValue } from './typed-value.ts';

type PolicyParameters =
  | { readonly state: 'none' | 'found'; readonly values: readonly (JsonObject | null)[] }
  | { readonly state: 'missing'; readonly reason: string };

/** Finds a binding's parameter objects. The policy is evaluated once for each. */
function findPolicyParameters(
  { paramKind }: Policy,
  { paramRef }: Binding,
  namespace: string | undefined,
  objects: readonly JsonObject[],
): PolicyParameters {
  if (paramKind === undefined || paramRef === undefined) return { state: 'none', values: [null] };
  const name = textOf(paramRef['name']);
  const wanted = textOf(paramRef['namespace']) ?? namespace;
  const selector = readLabelSelector(paramRef['selector'], []);
  const found = objects.filter((object) => {
    if (object['apiVersion'] !== paramKind.apiVersion || object['kind'] !== paramKind.kind) return false;
    const metadata = schemaAt(object, 'metadata') ?? {};
    const own = textOf(metadata['namespace']);
    if (own !== undefined && own !== wanted) return false;
    if (name !== undefined) return metadata['name'] === name;
    return selector.matches(labelsOf(object));
  });
  if (found.length > 0) return { state: 'found', values: found };
  return {
    state: 'missing',
    reason: `its parameters (${paramKind.kind} ${name ?? 'by labels'}) are not in the input`,
  };
}

export interface AdmissionContext {
  readonly types: readonly ResourceType[];
  /** Searched for Namespaces and policy parameters. */
  readonly objects: readonly JsonObject[];
}

export interface AdmissionChecker {
  /** Returns the CRD rules and admission policy rules that the object violates. */
  readonly check: (request: AdmissionRequest) => readonly Violation[];
  readonly tally: RuleTracker;
}

/** The API server exempts admission policies and their bindings from admission policies. */
const EXEMPT = 'admissionregistration.k8s.io';

interface ResourceInfo {
  readonly plural: string | undefined;
  readonly namespaced: boolean | undefined;
}

interface RequestView {
  readonly facts: RequestAttributes;
  readonly match: MatchInput;
  readonly namespace: JsonObject | undefined;
  readonly object: JsonObject | undefined;
  readonly old: JsonObject | undefined;
}

function metadataOf(object: JsonObject): JsonObject {
  return schemaAt(object, 'metadata') ?? {};
}

function versionOf(object: JsonObject): string {
  const text = textOf(object['apiVersion']) ?? '';
  return text.slice(text.indexOf('/') + 1);
}

/** With a status subresource, a write to the main resource leaves the status unchanged. */
function withOwnStatus(request: AdmissionRequest, definition: ParsedCrd | undefined): AdmissionRequest {
  const { object, old, subresource } = request;
  if (object === undefined || subresource === 'status') return request;
  if (definition?.statusVersions.has(versionOf(object)) !== true) return request;
  const { status: _, ...rest } = object;
  const kept = old?.['status'];
  return { ...request, object: kept === undefined ? rest : { ...rest, status: kept } };
}

/** Evaluates admission rules offline, as the API server would on apply. */
export function createAdmission(rules: RuleSet, { types, objects }: AdmissionContext): AdmissionChecker {
  const evaluator = createCelEvaluator();
  const tally = createRuleTracker();
  const definitions = createCrdValidator(evaluator, tally);
  const policies = createPolicyValidator(evaluator, tally);
  const namespaces = new Map(
    objects
      .filter(({ apiVersion, kind }) => apiVersion === 'v1' && kind === 'Namespace')
      .map((object) => [textOf(metadataOf(object)['name']), object]),
  );

  function infoOf(group: string, kind: string, definition: ParsedCrd | undefined): ResourceInfo {
    const type = types.find((one) => one.group === group && one.kind === kind);
    const known = definition ?? type ?? builtInResource(group, kind);
    return { plural: known?.plural, namespaced: known?.namespaced };
  }

  function factsOf(request: AdmissionRequest, info: ResourceInfo): RequestAttributes {
    const object = request.object ?? request.old ?? {};
    const metadata = metadataOf(object);
    return {
      group: groupOf(textOf(object['apiVersion']) ?? ''),
      version: versionOf(object),
      kind: textOf(object['kind']) ?? '',
      resource: info.plural,
      subresource: request.subresource ?? '',
      name: textOf(metadata['name']) ?? '',
      namespace: info.namespaced === false ? '' : textOf(metadata['namespace']),
      operation: request.operation,
      dryRun: request.dryRun ?? false,
      user: request.user,
    };
  }

  function viewOf(request: AdmissionRequest, definition: ParsedCrd | undefined): RequestView {
    const main = request.object ?? request.old ?? {};
    const info = infoOf(groupOf(textOf(main['apiVersion']) ?? ''), textOf(main['kind']) ?? '', definition);
    const facts = factsOf(request, info);
    const namespace = namespaces.get(facts.namespace);
    const schema = definition?.schemas.get(facts.version);
    const asAdmitted = (object: JsonObject | undefined): JsonObject | undefined =>
      object === undefined || schema === undefined ? object : pruneAndApplyDefaults(object, schema);
    const both = [request.object, request.old].filter((one) => one !== undefined);
    return {
      facts,
      namespace,
      object: asAdmitted(request.object),
      old: asAdmitted(request.old),
      match: {
        request: facts,
        namespaced: info.namespaced,
        labels: both.map(labelsOf),
        namespaceLabels: namespace === undefined ? undefined : labelsOf(namespace),
      },
    };
  }

  function valuesOf({
    facts,
    namespace,
    object,
    old,
  }: RequestView): [Map<string, unknown>, Map<string, string>] {
    const of = (one: JsonObject | undefined): unknown => objectValue(plainValue(one), facts, evaluator);
    const values = new Map<string, unknown>([
      ['object', of(object)],
      ['oldObject', of(old)],
      ['request', celRequestVariable(facts, evaluator)],
    ]);
    const unknown = new Map([['authorizer', 'authorization checks need an API server']]);
    if (facts.namespace === '') values.set('namespaceObject', null);
    else if (namespace !== undefined) values.set('namespaceObject', plainValue(namespace));
    else unknown.set('namespaceObject', 'the namespace is unknown offline');
    return [values, unknown];
  }

  function evaluateBinding(binding: Binding, policy: Policy, one: RequestView): readonly Violation[] {
    if (binding.action === undefined) return [];
    const matched: MatchResult[] = [
      matches(policy.match, one.match, 'no'),
      binding.match === undefined ? 'yes' : matches(binding.match, one.match, 'yes'),
    ];
    if (matched.includes('no')) return [];
    const doubt = matched.flatMap((each) => (typeof each === 'string' ? [] : [each.open]))[0];
    const parameters = findPolicyParameters(policy, binding, one.facts.namespace, objects);
    const [values, unknown] = valuesOf(one);
    const severity = binding.action;
    const object = one.object ?? {};
    if (parameters.state === 'missing') unknown.set('params', parameters.reason);
    const list: readonly Json[] = parameters.state === 'missing' ? [null] : parameters.values;
    return list.flatMap((params) => {
      if (parameters.state !== 'missing') values.set('params', plainValue(params));
      return policies.check({ policy, severity, values, unknown, doubt, object });
    });
  }

  return {
    tally,
    check: (asked) => {
      const object = asked.object ?? asked.old;
      if (object === undefined || !isObject(object['metadata'])) return [];
      const group = groupOf(textOf(object['apiVersion']) ?? '');
      if (group === EXEMPT) return [];
      evaluator.grant();
      const definition = rules.definitions.get(crdId(group, textOf(object['kind']) ?? ''));
      const request = withOwnStatus(asked, definition);
      const view = viewOf(request, definition);
      const crdViolations =
        definition === undefined || view.object === undefined
          ? []
          : definitions.check(definition, view.facts.version, {
              object: view.object,
              old: view.old,
              isInvalid: request.isInvalid ?? false,
            });
      const policyViolations = rules.bindings.flatMap((binding) => {
        const policy = rules.policies.get(binding.policy);
        return policy === undefined ? [] : evaluateBinding(binding, policy, view);
      });
      return [...crdViolations, ...policyViolations];
    },
  };
}
