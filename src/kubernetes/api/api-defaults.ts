import { isObject, sameValue } from '#core/object/canonical.ts';
import type { Json, JsonObject } from '#core/object/object.ts';
import { isList } from './field.ts';
import { parseQuantity, roundedUp } from './quantity.ts';

/** Job and pod values that are equivalent to an omitted field, keyed by `field` or `parent.field`. */
const DEFAULT_VALUES: ReadonlyMap<string, readonly Json[]> = new Map<string, readonly Json[]>([
  ['dnsPolicy', ['ClusterFirst']],
  ['schedulerName', ['default-scheduler']],
  ['spec.terminationGracePeriodSeconds', [30]],
  ['terminationMessagePath', ['/dev/termination-log']],
  ['terminationMessagePolicy', ['File']],
  ['ports.protocol', ['TCP']],
  ['ports.hostPort', [0]],
  ['initialDelaySeconds', [0]],
  ['timeoutSeconds', [0, 1]],
  ['periodSeconds', [0, 10]],
  ['successThreshold', [0, 1]],
  ['failureThreshold', [0, 3]],
  ['httpGet.path', ['/']],
  ['httpGet.scheme', ['HTTP']],
  ['fieldRef.apiVersion', ['v1']],
  ['fileKeyRef.optional', [false]],
  ['defaultMode', [420]],
  ['serviceAccountToken.expirationSeconds', [3600]],
  ['volumeMode', ['Filesystem']],
  ['hostNetwork', [false]],
  ['hostPID', [false]],
  ['hostIPC', [false]],
  ['stdin', [false]],
  ['stdinOnce', [false]],
  ['tty', [false]],
  ['readOnly', [false]],
  // For this field, the server distinguishes unset from false.
  ['csi.readOnly', []],
  ['partition', [0]],
  ['iscsiInterface', ['default']],
  ['chapAuthDiscovery', [false]],
  ['chapAuthSession', [false]],
  ['rbd.pool', ['rbd']],
  ['rbd.user', ['admin']],
  ['rbd.keyring', ['/etc/ceph/keyring']],
  ['scaleIO.storageMode', ['ThinProvisioned']],
  ['scaleIO.fsType', ['xfs']],
  ['scaleIO.sslEnabled', [false]],
  ['azureDisk.cachingMode', ['ReadWrite']],
  ['azureDisk.fsType', ['ext4']],
  ['azureDisk.kind', ['Shared']],
  ['onPodConditions.status', ['True']],
]);

/** Maps with user-defined keys. */
const NAMED_BY_USERS: ReadonlySet<string> = new Set(['labels', 'annotations', 'matchLabels', 'nodeSelector']);

/** Fields for which an empty mapping is equivalent to omission, keyed by `field` or `parent.field`. */
const EMPTY_MEANS_UNSET: ReadonlySet<string> = new Set([
  ...NAMED_BY_USERS,
  'metadata',
  'containers.resources',
  'initContainers.resources',
  'requests',
  'limits',
  'overhead',
  'spec.securityContext',
  'emptyDir',
  'flexVolume.options',
  'csi.volumeAttributes',
]);

const AMOUNTS: ReadonlySet<string> = new Set(['requests', 'limits', 'overhead', 'capacity']);

/** The server rounds resource lists to thousandths. */
const SMALLEST_AMOUNT = -3;

/** The default pull policy is Always for the tag `latest` or no tag. */
function pullPolicyOf(image: string): string {
  const [name = '', digest] = image.split('@', 2);
  const tag = /:([^/:]+)$/.exec(name)?.[1] ?? (digest === undefined ? 'latest' : '');
  return tag === 'latest' ? 'Always' : 'IfNotPresent';
}

/** Removes an image volume's pull policy if it is the default. */
function withoutPolicy(value: JsonObject): JsonObject {
  const { pullPolicy, ...rest } = value;
  const { reference } = rest;
  const usual = typeof reference === 'string' && reference !== '' ? pullPolicyOf(reference) : 'IfNotPresent';
  return pullPolicy === usual ? rest : value;
}

/** Removes defaults that depend on sibling fields. */
function withoutDependent(value: JsonObject, key: string): JsonObject {
  if (key === 'image') return withoutPolicy(value);
  const { imagePullPolicy, serviceAccount, ...rest } = value;
  const { image, serviceAccountName } = rest;
  const isPulledAnyway = typeof image === 'string' && imagePullPolicy === pullPolicyOf(image);
  return {
    ...rest,
    ...(imagePullPolicy === undefined || isPulledAnyway ? {} : { imagePullPolicy }),
    // The older name of the same field; the server writes both.
    ...(serviceAccount === undefined ? {} : { serviceAccountName: serviceAccountName ?? serviceAccount }),
  };
}

function isDefaultValue(value: Json, key: string, around: string): boolean {
  const known = DEFAULT_VALUES.get(`${around}.${key}`) ?? DEFAULT_VALUES.get(key);
  return value === null || value === '' || known?.some((one) => one === value) === true;
}

function amountOf(value: Json, smallest?: number): Json {
  const read = parseQuantity(value);
  if (read === undefined) return value;
  const { sign, digits, exponent } = roundedUp(read, smallest);
  return `${sign}:${digits}e${exponent}`;
}

/** A zero divisor means unset, but a zero limit does not. */
function scalarOf(value: Json, key: string): Json | undefined {
  if (key === 'divisor') return parseQuantity(value)?.sign === 0 ? undefined : amountOf(value);
  return key === 'sizeLimit' ? amountOf(value) : value;
}

function membersOf(value: JsonObject, key: string): JsonObject {
  const members: Record<string, Json> = {};
  for (const [name, member] of Object.entries(withoutDependent(value, key))) {
    const normalized = AMOUNTS.has(key)
      ? amountOf(member, SMALLEST_AMOUNT)
      : withoutApiDefaults(member, name, key);
    if (normalized !== undefined) members[name] = normalized;
  }
  return members;
}

/**
 * Normalizes a Job or pod value for comparison by removing defaults, nulls and insignificant empty values.
 * @param key the value's field name
 * @param around the parent field name, ignoring list indexes
 */
export function withoutApiDefaults(value: Json | undefined, key = '', around = ''): Json | undefined {
  if (value === undefined || isDefaultValue(value, key, around)) return undefined;
  if (isList(value)) {
    if (value.length === 0) return undefined;
    // List items are never removed, because that would shift the others.
    return value.map((item) => (isObject(item) ? membersOf(item, key) : item));
  }
  if (!isObject(value)) return scalarOf(value, key);
  const normalized = NAMED_BY_USERS.has(key) ? value : membersOf(value, key);
  const isEmpty = Object.keys(normalized).length === 0;
  return isEmpty && (EMPTY_MEANS_UNSET.has(key) || EMPTY_MEANS_UNSET.has(`${around}.${key}`))
    ? undefined
    : normalized;
}

export function equalsIgnoringDefaults(key: string, one: Json, other: Json): boolean {
  return sameValue(withoutApiDefaults(one, key), withoutApiDefaults(other, key));
}
