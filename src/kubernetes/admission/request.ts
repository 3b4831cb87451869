import type { JsonObject } from '#core/object/object.ts';
import type { CelEvaluator } from './cel/evaluator.ts';
import { withUnknown } from './cel/unknown.ts';
import { plainValue } from './typed-value.ts';

export interface RequestAttributes {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
  /** Undefined if the kind's plural is unknown. */
  readonly resource: string | undefined;
  readonly subresource: string;
  readonly name: string;
  /** Undefined if the manifest has no namespace; empty for a cluster-scoped object. */
  readonly namespace: string | undefined;
  readonly operation: AdmissionOperation;
  readonly dryRun: boolean;
  readonly user: { readonly username: string; readonly groups: readonly string[] } | undefined;
}

const NAMESPACE_UNKNOWN = 'the namespace is unknown offline';

/** Why a field of `request` is unknown, if it is missing. */
const UNKNOWN_REQUEST_FIELDS: ReadonlyMap<string, string> = new Map([
  ['uid', 'the request is unknown offline'],
  ['options', 'the request is unknown offline'],
  ['resource', 'the resource name of the kind is unknown offline'],
  ['requestResource', 'the resource name of the kind is unknown offline'],
  ['namespace', NAMESPACE_UNKNOWN],
  ['userInfo', 'the requesting user is unknown offline'],
]);

/** Builds the CEL variable `request`. Fields that only the API server knows are marked unknown. */
export function celRequestVariable(
  facts: RequestAttributes,
  { reportUnknown }: CelEvaluator,
): ReadonlyMap<string, unknown> {
  const { group, version, kind, resource, subresource, name, namespace, operation, dryRun, user } = facts;
  const type = plainValue({ group, version, kind });
  const plural = resource === undefined ? undefined : plainValue({ group, version, resource });
  const fields = Object.entries({
    kind: type,
    requestKind: type,
    subResource: subresource,
    requestSubResource: subresource,
    name,
    operation,
    dryRun,
    resource: plural,
    requestResource: plural,
    namespace,
    userInfo: user && plainValue({ username: user.username, groups: user.groups }),
  });
  const known = fields.filter(([, value]) => value !== undefined);
  return withUnknown(known, UNKNOWN_REQUEST_FIELDS, reportUnknown);
}

/** Metadata that the API server sets before admission. */
const SERVER_SET_FIELDS: ReadonlyMap<string, string> = new Map([
  ['uid', 'the API server sets it'],
  ['creationTimestamp', 'the API server sets it'],
  ['generation', 'the API server sets it'],
  ['resourceVersion', 'the API server sets it'],
  ['managedFields', 'the API server sets it'],
  ['namespace', NAMESPACE_UNKNOWN],
]);

export function objectValue(
  object: unknown,
  facts: RequestAttributes,
  { reportUnknown }: CelEvaluator,
): unknown {
  if (!(object instanceof Map)) return object;
  const metadata: unknown = object.get('metadata');
  if (!(metadata instanceof Map)) return object;
  const unknown = new Map(
    [...SERVER_SET_FIELDS].filter(
      ([key]) => !metadata.has(key) && (key !== 'namespace' || facts.namespace === undefined),
    ),
  );
  if (facts.namespace !== undefined && facts.namespace !== '') metadata.set('namespace', facts.namespace);
  const entries = [...metadata].filter((entry): entry is [string, unknown] => typeof entry[0] === 'string');
  return new Map([...object, ['metadata', withUnknown(entries, unknown, reportUnknown)]]);
}

type AdmissionOperation = 'CREATE' | 'UPDATE' | 'DELETE';

/** A create, update or delete to check against the rules. */
export interface AdmissionRequest {
  readonly operation: AdmissionOperation;
  /** Undefined on delete. */
  readonly object?: JsonObject;
  /** Undefined on create. */
  readonly old?: JsonObject;
  /** For example `status`. */
  readonly subresource?: string;
  /** The object failed schema validation. The API server then skips the CRD's CEL rules. */
  readonly isInvalid?: boolean;
  readonly dryRun?: boolean;
  readonly user?: { readonly username: string; readonly groups: readonly string[] };
}
