import * as z from 'zod/mini';
import { ADVICE } from '#schedules/snapshot-schedule/advice.ts';
import { POLICY } from '#schedules/snapshot-schedule/resources.ts';
import {
  PolicySpec,
  type RepositoryRef,
  type RetentionBlock,
  type Source,
} from '#schedules/snapshot-schedule/schema.ts';
import {
  AGE,
  type CustomResource,
  celRule,
  customResource,
  type FieldNote,
  type Notes,
} from '#tools/gen/crd/custom-resource.ts';
import {
  Conditions,
  conditionNotes,
  INT64,
  labelSelector,
  OBJECT_NAME,
  time,
} from '#tools/gen/crd/fields.ts';

const BUCKETS = ['keepLatest', 'keepHourly', 'keepDaily', 'keepWeekly', 'keepMonthly', 'keepAnnual'] as const;

function bucket(what: string): FieldNote {
  return { description: `Number of ${what} Snapshots to keep.`, more: INT64 };
}

const retentionNotes: Notes<typeof RetentionBlock> = {
  description: 'Retention of successful Snapshots. Snapshots that match no field are deleted.',
  rules: [
    celRule(
      BUCKETS.map((name) => `(has(self.${name}) && self.${name} > 0)`).join(' || '),
      'keeps nothing',
      ADVICE.retention,
    ),
  ],
  fields: {
    keepLatest: bucket('most recent'),
    keepHourly: bucket('hourly'),
    keepDaily: bucket('daily'),
    keepWeekly: bucket('weekly'),
    keepMonthly: bucket('monthly'),
    keepAnnual: bucket('annual'),
  },
};

export function repositoryNotes(description: string): Notes<typeof RepositoryRef> {
  return {
    description,
    fields: {
      kind: { description: 'Defaults to Repository.' },
      name: { description: 'Name of the repository.', more: OBJECT_NAME },
      namespace: {
        description: 'Namespace of the Repository. Defaults to the namespace of this object.',
        more: OBJECT_NAME,
      },
    },
  };
}

function isClusterWide(ref: string): string {
  return `(has(${ref}.kind) && ${ref}.kind == 'ClusterRepository')`;
}

/**
 * A CEL test for two references to one repository. It is approximate, because the rule cannot read the policy's
 * namespace.
 */
const SAME_REPOSITORY = [
  'one.name == other.name',
  `${isClusterWide('one')} == ${isClusterWide('other')}`,
  // `namespace` is reserved in CEL and must be escaped.
  `(${isClusterWide('one')} || (has(one.__namespace__) == has(other.__namespace__) && (!has(one.__namespace__) || one.__namespace__ == other.__namespace__)))`,
].join(' && ');

const sourceNotes: Notes<typeof Source> = {
  description: 'A data source to back up.',
  rules: [
    celRule(
      '[has(self.pvc), has(self.pvcSelector), has(self.nfs), has(self.stream)].filter(there, there).size() == 1',
      'a source must have exactly one type',
      ADVICE.source,
    ),
  ],
  fields: {
    pvc: {
      description: 'A PersistentVolumeClaim.',
      fields: { name: { description: 'Name of the PersistentVolumeClaim.', more: OBJECT_NAME } },
    },
    pvcSelector: {
      description: 'Every PersistentVolumeClaim with these labels; each gets its own Snapshot.',
      fields: {
        labelSelector: {
          instead: labelSelector('Label selector. Matches all claims by default.'),
        },
        namespaceSelector: {
          description: 'May only name the namespace of the policy.',
          fields: {
            matchNames: {
              description: 'Namespaces by name.',
              more: { 'x-kubernetes-list-type': 'atomic' },
              items: { description: 'A namespace.', more: OBJECT_NAME },
            },
          },
        },
      },
    },
    stream: { description: 'The output of a command that runs in a workload pod.', fields: {} },
    nfs: { description: 'A directory on an NFS server.', fields: {} },
  },
};

const specNotes: Notes<typeof PolicySpec> = {
  description:
    'Defines backup sources, repositories and retention. The kopiur operator defines further fields.',
  rules: [
    celRule(
      'has(self.repository) != has(self.repositories)',
      'repository and repositories are both set or both missing',
      ADVICE.repositories,
    ),
  ],
  fields: {
    suspend: { description: 'Stops creating Snapshots for this policy.' },
    repository: repositoryNotes('The destination repository.'),
    repositories: {
      description: 'Multiple destination repositories. Each slot creates one Snapshot per repository.',
      more: { 'x-kubernetes-list-type': 'atomic' },
      rules: [
        celRule(
          `self.all(one, self.exists_one(other, ${SAME_REPOSITORY}))`,
          'contains a duplicate repository',
          ADVICE.double,
        ),
      ],
      items: repositoryNotes('A Repository or ClusterRepository.'),
    },
    sources: {
      description: 'The data to back up.',
      more: { 'x-kubernetes-list-type': 'atomic' },
      items: sourceNotes,
    },
    groupBy: { description: 'Whether the claims of one source are snapshotted as a group.' },
    defaultDeletionPolicy: {
      description: 'Default deletionPolicy for Snapshots of this policy.',
    },
    retention: retentionNotes,
  },
};

const Status = z.looseObject({
  observedGeneration: z.optional(z.int()),
  lastSuccessfulSnapshot: z.optional(z.string()),
  lastVerified: z.optional(z.string()),
  conditions: z.optional(Conditions),
});

const statusNotes: Notes<typeof Status> = {
  description: 'Written by the kopiur operator.',
  fields: {
    observedGeneration: { description: 'The generation that this status describes.', more: INT64 },
    lastSuccessfulSnapshot: time('Time of the last successful Snapshot.'),
    lastVerified: time('Time of the last verification.'),
    conditions: conditionNotes('Whether the policy can be used.'),
  },
};

export const SNAPSHOT_POLICY: CustomResource = customResource({
  resource: POLICY,
  description: 'Defines backup sources, repositories and retention.',
  categories: ['kopiur'],
  columns: [
    { name: 'Repository', type: 'string', jsonPath: '.spec.repository.name' },
    { name: 'Last-Snapshot', type: 'date', jsonPath: '.status.lastSuccessfulSnapshot' },
    { name: 'Last-Verified', type: 'date', jsonPath: '.status.lastVerified' },
    { name: 'Suspended', type: 'boolean', jsonPath: '.spec.suspend' },
    AGE,
  ],
  specRequired: true,
  nullable: true,
  spec: { schema: PolicySpec, notes: specNotes },
  status: { schema: Status, notes: statusNotes },
});
