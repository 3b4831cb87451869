import { builtInResource } from '#core/object/built-in-resources.ts';
import { isObject } from '#core/object/canonical.ts';
import type { Json, JsonObject } from '#core/object/object.ts';
import { groupOf, type ResourceType, versionOf } from '#core/object/resource.ts';
import { objectAt } from '#core/object/value-at.ts';
import { readLabelSelector } from '#kubernetes/api/label-selector.ts';
import { createCelEvaluator } from './cel/evaluator.ts';
import type { ParsedCrd } from './crd.ts';
import { createCrdValidator } from './crd-rules.ts';
import { type MatchInput, type MatchResult, matches } from './policy-match.ts';
import { createPolicyValidator } from './policy-rules.ts';
import { type AdmissionRequest, celRequestVariable, objectValue, type RequestAttributes } from './request.ts';
import { type Binding, crdId, type Policy, type RuleSet } from './rule-set.ts';
import { labelsOf, textOf } from './schema.ts';
import { pruneAndApplyDefaults } from './structural.ts';
import { createRuleTracker, type RuleTracker, type Violation } from './tally.ts';
import { plainValue } from './typed-value.ts';

/** Finds a binding's parameter objects, or says why there are none. The policy is evaluated once for each. */
function findPolicyParameters(
  { paramKind }: Policy,
  { paramRef }: Binding,
  namespace: string | undefined,
  objects: readonly JsonObject[],
): readonly Json[] | string {
  if (paramKind === undefined || paramRef === undefined) return [null];
  const [apiVersion = '', kind = ''] = [textOf(paramKind['apiVersion']), textOf(paramKind['kind'])];
  const name = textOf(paramRef['name']);
  const wanted = textOf(paramRef['namespace']) ?? namespace;
  const selector = readLabelSelector(paramRef['selector'], []);
  const found = objects.filter((object) => {
    if (object['apiVersion'] !== apiVersion || object['kind'] !== kind) return false;
    const metadata = objectAt(object, 'metadata');
    const own = textOf(metadata['namespace']);
    if (own !== undefined && own !== wanted) return false;
    return name === undefined ? selector.matches(labelsOf(object)) : metadata['name'] === name;
  });
  return found.length > 0 ? found : `its parameters (${kind} ${name ?? 'by labels'}) are not in the input`;
}

interface AdmissionContext {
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

/** A request with its objects after pruning and defaulting. */
interface RequestView extends MatchInput {
  readonly namespace: JsonObject | undefined;
  readonly object: JsonObject | undefined;
  readonly old: JsonObject | undefined;
}

/** With a status subresource, a write to the main resource leaves the status unchanged. */
function withOwnStatus({ object, old, subresource }: AdmissionRequest): JsonObject | undefined {
  if (object === undefined || subresource === 'status') return object;
  const { status: _, ...rest } = object;
  const kept = old?.['status'];
  return kept === undefined ? rest : { ...rest, status: kept };
}

/** Evaluates admission rules offline, as the API server would on apply. */
export function createAdmission(rules: RuleSet, { types, objects }: AdmissionContext): AdmissionChecker {
  const evaluator = createCelEvaluator();
  const tally = createRuleTracker();
  const checkCrd = createCrdValidator(evaluator, tally);
  const checkPolicy = createPolicyValidator(evaluator, tally);
  const namespaces = new Map(
    objects
      .filter(({ apiVersion, kind }) => apiVersion === 'v1' && kind === 'Namespace')
      .map((object) => [textOf(objectAt(object, 'metadata')['name']), object]),
  );

  function viewOf(asked: AdmissionRequest, main: JsonObject, definition: ParsedCrd | undefined): RequestView {
    const apiVersion = textOf(main['apiVersion']) ?? '';
    const [group, version, kind] = [groupOf(apiVersion), versionOf(apiVersion), textOf(main['kind']) ?? ''];
    const type =
      definition ??
      types.find((one) => one.group === group && one.kind === kind) ??
      builtInResource(group, kind);
    const metadata = objectAt(main, 'metadata');
    const request: RequestAttributes = {
      group,
      version,
      kind,
      resource: type?.plural,
      subresource: asked.subresource ?? '',
      name: textOf(metadata['name']) ?? '',
      namespace: type?.namespaced === false ? '' : textOf(metadata['namespace']),
      operation: asked.operation,
      dryRun: asked.dryRun ?? false,
      user: asked.user,
    };
    const namespace = namespaces.get(request.namespace);
    const schema = definition?.schemas.get(version);
    const asAdmitted = (object: JsonObject | undefined): JsonObject | undefined =>
      object && schema ? pruneAndApplyDefaults(object, schema) : object;
    return {
      request,
      namespace,
      object: asAdmitted(definition?.statusVersions.has(version) ? withOwnStatus(asked) : asked.object),
      old: asAdmitted(asked.old),
      namespaced: type?.namespaced,
      labels: [asked.object, asked.old].filter((one) => one !== undefined).map(labelsOf),
      namespaceLabels: namespace && labelsOf(namespace),
    };
  }

  function valuesOf({ request: facts, namespace, object, old }: RequestView) {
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
    return { values, unknown };
  }

  function evaluateBinding(binding: Binding, policy: Policy, one: RequestView): readonly Violation[] {
    if (binding.action === undefined) return [];
    const matched: MatchResult[] = [
      matches(policy.match, one, 'no'),
      binding.match === undefined ? 'yes' : matches(binding.match, one, 'yes'),
    ];
    if (matched.includes('no')) return [];
    const doubt = matched.flatMap((each) => (typeof each === 'string' ? [] : [each.open]))[0];
    const parameters = findPolicyParameters(policy, binding, one.request.namespace, objects);
    const evaluation = {
      policy,
      severity: binding.action,
      doubt,
      object: one.object ?? {},
      ...valuesOf(one),
    };
    if (typeof parameters === 'string') {
      evaluation.unknown.set('params', parameters);
      return checkPolicy(evaluation);
    }
    return parameters.flatMap((params) => {
      evaluation.values.set('params', plainValue(params));
      return checkPolicy(evaluation);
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
      const view = viewOf(asked, object, definition);
      const admitted = view.object && {
        object: view.object,
        old: view.old,
        isInvalid: asked.isInvalid ?? false,
      };
      const crdViolations =
        definition && admitted ? checkCrd(definition, view.request.version, admitted) : [];
      const policyViolations = rules.bindings.flatMap((binding) => {
        const policy = rules.policies.get(binding.policy);
        return policy === undefined ? [] : evaluateBinding(binding, policy, view);
      });
      return [...crdViolations, ...policyViolations];
    },
  };
}
