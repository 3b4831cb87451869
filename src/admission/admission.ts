import { isObject } from '#core/object/canonical.ts';
import type { Json, JsonObject } from '#core/object/object.ts';
import { groupOf, type ResourceType } from '#core/object/resource.ts';
import { builtInResource } from './built-in-resources.ts';
import { createEvaluator } from './cel/evaluator.ts';
import type { Definition } from './definition.ts';
import { createCrdValidator } from './definition-rules.ts';
import { parametersFor } from './parameters.ts';
import type { Binding, Policy } from './policy.ts';
import { type Matched, type MatchFacts, matches } from './policy-match.ts';
import { createPolicyValidator } from './policy-rules.ts';
import type { AdmissionRequest } from './request.ts';
import { objectValue, type RequestFacts, requestValue } from './request.ts';
import { definitionId, type RuleSet } from './rule-set.ts';
import { labelsOf, schemaAt, textOf } from './schema.ts';
import { admitted } from './structural.ts';
import type { Violation } from './tally.ts';
import { createTally, type Tally } from './tally.ts';
import { plainValue } from './typed-value.ts';

export interface AdmissionContext {
  readonly types: readonly ResourceType[];
  /** Searched for Namespaces and policy parameters. */
  readonly objects: readonly JsonObject[];
}

export interface Admission {
  /** Returns the CRD rules and admission policy rules that the object violates. */
  readonly judge: (request: AdmissionRequest) => readonly Violation[];
  readonly tally: Tally;
}

/** The API server exempts admission policies and their bindings from admission policies. */
const EXEMPT = 'admissionregistration.k8s.io';

interface ResourceInfo {
  readonly plural: string | undefined;
  readonly namespaced: boolean | undefined;
}

interface RequestView {
  readonly facts: RequestFacts;
  readonly match: MatchFacts;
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
function withOwnStatus(request: AdmissionRequest, definition: Definition | undefined): AdmissionRequest {
  const { object, old, subresource } = request;
  if (object === undefined || subresource === 'status') return request;
  if (definition?.statusVersions.has(versionOf(object)) !== true) return request;
  const { status: _, ...rest } = object;
  const kept = old?.['status'];
  return { ...request, object: kept === undefined ? rest : { ...rest, status: kept } };
}

/** Evaluates admission rules offline, as the API server would on apply. */
export function createAdmission(rules: RuleSet, { types, objects }: AdmissionContext): Admission {
  const evaluator = createEvaluator();
  const tally = createTally();
  const definitions = createCrdValidator(evaluator, tally);
  const policies = createPolicyValidator(evaluator, tally);
  const namespaces = new Map(
    objects
      .filter(({ apiVersion, kind }) => apiVersion === 'v1' && kind === 'Namespace')
      .map((object) => [textOf(metadataOf(object)['name']), object]),
  );

  function infoOf(group: string, kind: string, definition: Definition | undefined): ResourceInfo {
    const type = types.find((one) => one.group === group && one.kind === kind);
    const known = definition ?? type ?? builtInResource(group, kind);
    return { plural: known?.plural, namespaced: known?.namespaced };
  }

  function factsOf(request: AdmissionRequest, info: ResourceInfo): RequestFacts {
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

  function viewOf(request: AdmissionRequest, definition: Definition | undefined): RequestView {
    const main = request.object ?? request.old ?? {};
    const info = infoOf(groupOf(textOf(main['apiVersion']) ?? ''), textOf(main['kind']) ?? '', definition);
    const facts = factsOf(request, info);
    const namespace = namespaces.get(facts.namespace);
    const schema = definition?.schemas.get(facts.version);
    const asAdmitted = (object: JsonObject | undefined): JsonObject | undefined =>
      object === undefined || schema === undefined ? object : admitted(object, schema);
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
      ['request', requestValue(facts, evaluator)],
    ]);
    const unknown = new Map([['authorizer', 'authorization checks need an API server']]);
    if (facts.namespace === '') values.set('namespaceObject', null);
    else if (namespace !== undefined) values.set('namespaceObject', plainValue(namespace));
    else unknown.set('namespaceObject', 'the namespace is unknown offline');
    return [values, unknown];
  }

  function evaluateBinding(binding: Binding, policy: Policy, one: RequestView): readonly Violation[] {
    if (binding.action === undefined) return [];
    const matched: Matched[] = [
      matches(policy.match, one.match, 'no'),
      binding.match === undefined ? 'yes' : matches(binding.match, one.match, 'yes'),
    ];
    if (matched.includes('no')) return [];
    const doubt = matched.flatMap((each) => (typeof each === 'string' ? [] : [each.open]))[0];
    const parameters = parametersFor(policy, binding, one.facts.namespace, objects);
    const [values, unknown] = valuesOf(one);
    const severity = binding.action;
    const object = one.object ?? {};
    if (parameters.state === 'missing') unknown.set('params', parameters.reason);
    const list: readonly Json[] = parameters.state === 'missing' ? [null] : parameters.values;
    return list.flatMap((params) => {
      if (parameters.state !== 'missing') values.set('params', plainValue(params));
      return policies.judge({ policy, severity, values, unknown, doubt, object });
    });
  }

  return {
    tally,
    judge: (asked) => {
      const object = asked.object ?? asked.old;
      if (object === undefined || !isObject(object['metadata'])) return [];
      const group = groupOf(textOf(object['apiVersion']) ?? '');
      if (group === EXEMPT) return [];
      evaluator.grant();
      const definition = rules.definitions.get(definitionId(group, textOf(object['kind']) ?? ''));
      const request = withOwnStatus(asked, definition);
      const view = viewOf(request, definition);
      const crdViolations =
        definition === undefined || view.object === undefined
          ? []
          : definitions.judge(definition, view.facts.version, {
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
