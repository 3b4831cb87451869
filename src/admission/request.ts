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

const USER_UNKNOWN = 'the requesting user is unknown offline';
const NAMESPACE_UNKNOWN = 'the namespace is unknown offline';

/** Builds the CEL variable `request`. Fields that only the API server knows are marked unknown. */
export function celRequestVariable(
  facts: RequestAttributes,
  { reportUnknown }: CelEvaluator,
): ReadonlyMap<string, unknown> {
  const { group, version, kind, resource, subresource, name, namespace, operation, dryRun, user } = facts;
  const type = plainValue({ group, version, kind });
  const entries: [string, unknown][] = [
    ['kind', type],
    ['requestKind', type],
    ['subResource', subresource],
    ['requestSubResource', subresource],
    ['name', name],
    ['operation', operation],
    ['dryRun', dryRun],
  ];
  const unknown = new Map([
    ['uid', 'the request is unknown offline'],
    ['options', 'the request is unknown offline'],
  ]);
  if (resource === undefined)
    for (const key of ['resource', 'requestResource'])
      unknown.set(key, 'the resource name of the kind is unknown offline');
  else
    for (const key of ['resource', 'requestResource'])
      entries.push([key, plainValue({ group, version, resource })]);
  if (namespace === undefined) unknown.set('namespace', NAMESPACE_UNKNOWN);
  else entries.push(['namespace', namespace]);
  if (user === undefined) unknown.set('userInfo', USER_UNKNOWN);
  else entries.push(['userInfo', plainValue({ username: user.username, groups: user.groups })]);
  return withUnknown(entries, unknown, reportUnknown);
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

export type AdmissionOperation = 'CREATE' | 'UPDATE' | 'DELETE';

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
