import type { Json, JsonObject } from '#core/object/object.ts';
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
  readonly paramKind: { readonly apiVersion: string; readonly kind: string } | undefined;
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

export function readPolicy(object: JsonObject): Policy | undefined {
  if (!isKind(object, 'ValidatingAdmissionPolicy')) return undefined;
  const spec = schemaAt(object, 'spec') ?? {};
  const paramKind = schemaAt(spec, 'paramKind');
  return {
    name: nameOf(object),
    match: readMatch(schemaAt(spec, 'matchConstraints') ?? {}),
    ignoresErrors: spec['failurePolicy'] === 'Ignore',
    conditions: objectItems(spec['matchConditions']),
    variables: objectItems(spec['variables']),
    validations: objectItems(spec['validations']),
    paramKind:
      paramKind === undefined
        ? undefined
        : {
            apiVersion: textOf(paramKind['apiVersion']) ?? '',
            kind: textOf(paramKind['kind']) ?? '',
          },
  };
}

export function readBinding(object: JsonObject): Binding | undefined {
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
