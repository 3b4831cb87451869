import { resourceType } from '#core/object/resource.ts';

const GROUP = 'kopiur.home-operations.com';

export const KIND_ID = 'snapshot-schedule';

export const SCHEDULE = resourceType(GROUP, 'v1alpha1', 'SnapshotSchedule', 'snapshotschedules', {
  shortNames: ['kopiasched'],
});

export const SNAPSHOT = resourceType(GROUP, 'v1alpha1', 'Snapshot', 'snapshots', {
  shortNames: ['kopiasnap'],
});

export const POLICY = resourceType(GROUP, 'v1alpha1', 'SnapshotPolicy', 'snapshotpolicies', {
  shortNames: ['kopiasp'],
});

export const REPOSITORY = resourceType(GROUP, 'v1alpha1', 'Repository', 'repositories', {
  shortNames: ['kopiarepo'],
});

export const CLUSTER_REPOSITORY = resourceType(
  GROUP,
  'v1alpha1',
  'ClusterRepository',
  'clusterrepositories',
  { namespaced: false },
);

export const ORIGIN_LABEL = `${GROUP}/origin`;
export const SCHEDULE_LABEL = `${GROUP}/schedule`;
export const POLICY_LABEL = `${GROUP}/config`;
export const GROUP_LABEL = `${GROUP}/group`;
export const KOPIUR_SLOT = `${GROUP}/slot`;
export const MANAGED_BY_LABEL = 'app.kubernetes.io/managed-by';
/** Marks a deletion as pruning. Kopiur treats unmarked deletions as a possible attack on the repository. */
export const PRUNED_BY = `${GROUP}/pruned-by`;
