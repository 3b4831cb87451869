import { FULL_NAME_ANNOTATION } from '#core/object/annotations.ts';
import { labelValue } from '#core/object/label-value.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { type NamedRun, runAnnotations } from '#core/run/marks.ts';
import type { Policy, PolicyRepository } from './policy.ts';
import {
  GROUP_LABEL,
  MANAGED_BY_LABEL,
  ORIGIN_LABEL,
  POLICY_LABEL,
  SCHEDULE_LABEL,
  SNAPSHOT,
} from './resources.ts';

function repositorySpec({ kind, name, namespace }: PolicyRepository): JsonObject {
  return { kind, name, ...(namespace === '' ? {} : { namespace }) };
}

function specOf(policy: Policy, { claim, repository, group }: SnapshotTarget): JsonObject {
  const { defaultDeletionPolicy } = policy.spec;
  return {
    policyRef: { name: policy.name },
    ...(repository === undefined ? {} : { repository: repositorySpec(repository) }),
    ...(claim === undefined
      ? {}
      : {
          source: {
            sourceIndex: claim.sourceIndex,
            target: { pvc: { namespace: claim.namespace, name: claim.name } },
            ...(group === undefined
              ? {}
              : { group: { namespace: claim.namespace, volumeGroupSnapshotName: group } }),
          },
        }),
    ...(defaultDeletionPolicy === undefined ? {} : { deletionPolicy: defaultDeletionPolicy }),
  };
}

/** Records the full form of names that were truncated in labels. */
function fullNames(names: readonly string[]): Readonly<Record<string, string>> {
  const cut = names.filter((name) => labelValue(name) !== name);
  return cut.length === 0 ? {} : { [FULL_NAME_ANNOTATION]: cut.join(',') };
}

/**
 * The Snapshot has no owner reference, so it survives the deletion of its schedule. A manual Snapshot has
 * neither a slot nor the schedule's label.
 */
export function buildSnapshot(
  schedule: KubeObject,
  policy: Policy,
  run: NamedRun & { readonly member: SnapshotTarget },
): KubeObject {
  const { name, namespace } = schedule.metadata;
  return {
    apiVersion: apiVersionOf(SNAPSHOT),
    kind: SNAPSHOT.kind,
    metadata: {
      name: run.name,
      ...(namespace === undefined ? {} : { namespace }),
      labels: {
        [MANAGED_BY_LABEL]: 'kopiur',
        [ORIGIN_LABEL]: run.slot === undefined ? 'manual' : 'scheduled',
        [POLICY_LABEL]: labelValue(policy.name),
        ...(run.slot === undefined ? {} : { [SCHEDULE_LABEL]: labelValue(name) }),
        ...(run.member.group === undefined ? {} : { [GROUP_LABEL]: run.member.group }),
      },
      annotations: {
        ...runAnnotations(schedule, run.slot),
        ...fullNames(run.slot === undefined ? [policy.name] : [name, policy.name]),
      },
    },
    spec: specOf(policy, run.member),
  };
}

/** One Snapshot of a policy. */
export interface SnapshotTarget {
  readonly claim: SelectedClaim | undefined;
  /** The name of the shared VolumeGroupSnapshot. */
  readonly group: string | undefined;
  /** Set if the policy uses `repositories`, even with one entry. */
  readonly repository: PolicyRepository | undefined;
}

export interface SelectedClaim {
  readonly sourceIndex: number;
  readonly namespace: string;
  readonly name: string;
  /** Snapshotted as a group with the other PVCs of its source and namespace. */
  readonly grouped: boolean;
}
