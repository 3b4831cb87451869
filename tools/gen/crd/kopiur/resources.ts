import type { CustomResource } from '#tools/gen/crd/custom-resource.ts';
import { SNAPSHOT_POLICY } from './policy.ts';
import { REPOSITORIES } from './repository.ts';
import { SNAPSHOT_SCHEDULE } from './schedule.ts';
import { SNAPSHOT_RUN } from './snapshot.ts';

/** CRDs for clusters without the kopiur operator. */
export const CUSTOM_RESOURCES: readonly CustomResource[] = [
  SNAPSHOT_SCHEDULE,
  SNAPSHOT_RUN,
  SNAPSHOT_POLICY,
  ...REPOSITORIES,
];
