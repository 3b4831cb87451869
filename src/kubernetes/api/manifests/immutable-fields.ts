import { sameValue } from '#core/object/canonical.ts';
import type { FieldPath, Json, JsonObject, KubeObject } from '#core/object/object.ts';
import { valueAt } from '#core/object/value-at.ts';
import { isList } from '#kubernetes/api/field.ts';
import { checkJobUpdate } from '#kubernetes/api/job-update.ts';
import { compareQuantity, parseQuantity } from '#kubernetes/api/quantity.ts';

/** Whether the API server rejects this change of a field. A value is undefined if the manifest omits it. */
type Rejects = (before: Json | undefined, after: Json | undefined, old: JsonObject) => boolean;

/** The server may have filled in an omitted field, so only two stated values can be compared. */
const stated: Rejects = (before, after) => before != null && after != null && !sameValue(before, after);
const defaultsTo =
  (unset: Json): Rejects =>
  (before, after) =>
    !sameValue(before ?? unset, after ?? unset);
const added: Rejects = (before, after, old) => (before == null ? after != null : stated(before, after, old));
const sealed: Rejects = (before, after, old) => old['immutable'] === true && !sameValue(before, after);

function compareSizes(before: Json | undefined, after: Json | undefined): number {
  const [a, b] = [parseQuantity(before), parseQuantity(after)];
  return a && b ? compareQuantity(a, b) : 0;
}

const SIZE = ['spec', 'resources', 'requests', 'storage'];
const templatesChange: Rejects = (before = [], after = []) => {
  if (!isList(before) || !isList(after)) return false;
  const differs = (one: Json, other: Json): boolean =>
    compareSizes(valueAt(one, SIZE), valueAt(other, SIZE)) !== 0 ||
    ['metadata.name', 'metadata.labels', 'spec.accessModes', 'spec.storageClassName']
      .map((field) => field.split('.'))
      .some((path) => !sameValue(valueAt(one, path) ?? null, valueAt(other, path) ?? null));
  return before.length !== after.length || before.some((one, index) => differs(one, after[index] ?? null));
};

/** The update rules of Kubernetes' own kinds, by group and kind. */
const IMMUTABLE: Readonly<Record<string, Readonly<Record<string, Rejects>>>> = {
  '/PersistentVolumeClaim': {
    'spec.accessModes': stated,
    'spec.dataSource': stated,
    'spec.dataSourceRef': added,
    'spec.selector': added,
    'spec.storageClassName': stated,
    'spec.volumeMode': defaultsTo('Filesystem'),
    'spec.volumeName': stated,
    [SIZE.join('.')]: (before, after) => compareSizes(before, after) > 0,
  },
  '/ConfigMap': { data: sealed, binaryData: sealed },
  '/Secret': { type: defaultsTo('Opaque'), data: sealed },
  '/Service': {
    'spec.clusterIP': (before, after, old) => (after === 'None' ? added : stated)(before, after, old),
  },
  'apps/DaemonSet': { 'spec.selector': stated },
  'apps/Deployment': { 'spec.selector': stated },
  'apps/StatefulSet': {
    'spec.podManagementPolicy': defaultsTo('OrderedReady'),
    'spec.selector': stated,
    'spec.serviceName': defaultsTo(''),
    'spec.volumeClaimTemplates': templatesChange,
  },
  'apiextensions.k8s.io/CustomResourceDefinition': { 'spec.scope': stated },
  'rbac.authorization.k8s.io/ClusterRoleBinding': { 'roleRef.name': stated },
  'rbac.authorization.k8s.io/RoleBinding': { 'roleRef.kind': stated, 'roleRef.name': stated },
  'storage.k8s.io/StorageClass': {
    parameters: defaultsTo({}),
    provisioner: stated,
    reclaimPolicy: defaultsTo('Delete'),
    volumeBindingMode: defaultsTo('Immediate'),
  },
};

/** Returns the immutable fields that differ between two manifests of an object that is assumed to exist. */
export function changedImmutableFields(
  type: string,
  old: JsonObject,
  fresh: JsonObject,
): readonly FieldPath[] {
  // A Job with a time to live is usually gone before the next commit.
  if (type === 'batch/Job' && valueAt(old, ['spec', 'ttlSecondsAfterFinished']) === undefined)
    return checkJobUpdate(old as unknown as KubeObject, fresh as unknown as KubeObject).map(
      ({ path }) => path,
    );
  return Object.entries(IMMUTABLE[type] ?? {})
    .map(([field, rejects]) => [field.split('.'), rejects] as const)
    .filter(([path, rejects]) =>
      rejects(valueAt(old, path) ?? undefined, valueAt(fresh, path) ?? undefined, old),
    )
    .map(([path]) => path);
}
