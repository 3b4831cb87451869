import type { JsonObject } from '#core/object/object.ts';
import { type ParsedCrd, parseCrd } from './crd.ts';
import { type Binding, type Policy, readBinding, readPolicy } from './policy.ts';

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
