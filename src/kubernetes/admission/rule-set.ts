import type { Json, JsonObject } from '#core/object/object.ts';
import { type ParsedCrd, parseCrd } from './crd.ts';
import { objectItems, schemaAt, stringItems, textOf } from './schema.ts';

export interface MatchResources {
  readonly rules: readonly JsonObject[];
  readonly except: readonly JsonObject[];
  readonly namespaceSelector: Json | undefined;
  readonly objectSelector: Json | undefined;
  /** True for `matchPolicy: Equivalent`. */
  readonly equivalent: boolean;
}

export interface Policy {
  readonly name: string;
  readonly match: MatchResources;
  readonly ignoresErrors: boolean;
  readonly conditions: readonly JsonObject[];
  readonly variables: readonly JsonObject[];
  readonly validations: readonly JsonObject[];
  readonly paramKind: JsonObject | undefined;
}

export interface Binding {
  readonly name: string;
  readonly policy: string;
  readonly match: MatchResources | undefined;
  readonly paramRef: JsonObject | undefined;
  /** The effect of a violation. Undefined if the binding only audits. */
  readonly action: 'error' | 'warning' | undefined;
}

const GROUP = 'admissionregistration.k8s.io/';

function isKind(object: JsonObject, kind: string): boolean {
  const { apiVersion } = object;
  return object['kind'] === kind && typeof apiVersion === 'string' && apiVersion.startsWith(GROUP);
}

function nameOf(object: JsonObject): string {
  return textOf(schemaAt(object, 'metadata')?.['name']) ?? '';
}

function readMatch(match: JsonObject): MatchResources {
  return {
    rules: objectItems(match['resourceRules']),
    except: objectItems(match['excludeResourceRules']),
    namespaceSelector: match['namespaceSelector'],
    objectSelector: match['objectSelector'],
    equivalent: match['matchPolicy'] !== 'Exact',
  };
}

function readPolicy(object: JsonObject): Policy | undefined {
  if (!isKind(object, 'ValidatingAdmissionPolicy')) return undefined;
  const spec = schemaAt(object, 'spec') ?? {};
  return {
    name: nameOf(object),
    match: readMatch(schemaAt(spec, 'matchConstraints') ?? {}),
    ignoresErrors: spec['failurePolicy'] === 'Ignore',
    conditions: objectItems(spec['matchConditions']),
    variables: objectItems(spec['variables']),
    validations: objectItems(spec['validations']),
    paramKind: schemaAt(spec, 'paramKind'),
  };
}

function readBinding(object: JsonObject): Binding | undefined {
  if (!isKind(object, 'ValidatingAdmissionPolicyBinding')) return undefined;
  const spec = schemaAt(object, 'spec') ?? {};
  const match = schemaAt(spec, 'matchResources');
  const actions = stringItems(spec['validationActions']);
  const action = actions.includes('Deny') ? 'error' : actions.includes('Warn') ? 'warning' : undefined;
  return {
    name: nameOf(object),
    policy: textOf(spec['policyName']) ?? '',
    match: match === undefined ? undefined : readMatch(match),
    paramRef: schemaAt(spec, 'paramRef'),
    action,
  };
}

export interface RuleSet {
  /** The CRDs, by API group and kind. */
  readonly definitions: ReadonlyMap<string, ParsedCrd>;
  readonly policies: ReadonlyMap<string, Policy>;
  readonly bindings: readonly Binding[];
  /** Policies without a binding. */
  readonly unbound: readonly string[];
}

export function crdId(group: string, kind: string): string {
  return `${group}/${kind}`;
}

export function readRuleSet(objects: readonly JsonObject[]): RuleSet {
  const definitions = objects
    .filter(({ kind }) => kind === 'CustomResourceDefinition')
    .flatMap((object) => parseCrd(object) ?? []);
  const policies = objects.flatMap((object) => readPolicy(object) ?? []);
  const bindings = objects.flatMap((object) => readBinding(object) ?? []);
  const bound = new Set(bindings.map(({ policy }) => policy));
  return {
    definitions: new Map(definitions.map((one) => [crdId(one.group, one.kind), one])),
    policies: new Map(policies.map((one) => [one.name, one])),
    bindings,
    unbound: policies.map(({ name }) => name).filter((name) => !bound.has(name)),
  };
}

/** Merges two rule sets. `given` wins on equal names. */
export function mergeRuleSets(own: RuleSet, given: RuleSet): RuleSet {
  const names = new Set(given.bindings.map(({ name }) => name));
  const kept = own.bindings.filter(({ name }) => !names.has(name));
  const bound = new Set(kept.map(({ policy }) => policy));
  return {
    definitions: new Map([...own.definitions, ...given.definitions]),
    policies: new Map([...own.policies, ...given.policies]),
    bindings: [...kept, ...given.bindings],
    unbound: given.unbound.filter((name) => !bound.has(name)),
  };
}
