import * as z from 'zod/mini';
import { SNAPSHOT } from '#schedules/snapshot-schedule/resources.ts';
import { PolicyRef, PolicySpec, RepositoryRef } from '#schedules/snapshot-schedule/schema.ts';
import { AGE, type CustomResource, customResource, type Notes } from '#tools/gen/crd/custom-resource.ts';
import { Conditions, conditionNotes, INT64, OBJECT_NAME, time } from '#tools/gen/crd/fields.ts';
import { repositoryNotes } from './policy.ts';

const Claim = z.object({ namespace: z.optional(z.string()), name: z.string() });

const SnapshotSource = z.looseObject({
  sourceIndex: z.optional(z.int().check(z.minimum(0))),
  target: z.optional(z.looseObject({ pvc: z.optional(Claim) })),
  group: z.optional(
    z.object({ namespace: z.optional(z.string()), volumeGroupSnapshotName: z.optional(z.string()) }),
  ),
});

/** Only the fields that Minutehand reads or writes. */
const Spec = z.looseObject({
  policyRef: z.optional(PolicyRef),
  repository: z.optional(RepositoryRef),
  source: z.optional(SnapshotSource),
  deletionPolicy: PolicySpec.shape.defaultDeletionPolicy,
  pin: z.optional(z.boolean()),
  description: z.optional(z.string().check(z.maxLength(1024))),
});

const specNotes: Notes<typeof Spec> = {
  description: 'Defines a single backup. The kopiur operator defines further fields.',
  fields: {
    policyRef: {
      description: 'The SnapshotPolicy to run.',
      fields: {
        name: { description: 'Name of the SnapshotPolicy.', more: OBJECT_NAME },
        namespace: { description: 'Defaults to the namespace of the Snapshot.', more: OBJECT_NAME },
      },
    },
    repository: repositoryNotes('The destination, if the policy has multiple repositories.'),
    source: {
      description: 'The claim to back up, if the policy uses a pvcSelector.',
      fields: {
        sourceIndex: { description: 'Zero-based index into the sources of the policy.', more: INT64 },
        target: {
          description: 'The selected object.',
          fields: {
            pvc: {
              description: 'A PersistentVolumeClaim.',
              fields: {
                namespace: { description: 'Namespace of the PersistentVolumeClaim.', more: OBJECT_NAME },
                name: { description: 'Name of the PersistentVolumeClaim.', more: OBJECT_NAME },
              },
            },
          },
        },
        group: {
          description: 'The group of claims that are snapshotted together.',
          fields: {
            namespace: { description: 'Namespace of the group.', more: OBJECT_NAME },
            volumeGroupSnapshotName: {
              description: 'Name of the shared VolumeGroupSnapshot.',
              more: OBJECT_NAME,
            },
          },
        },
      },
    },
    deletionPolicy: { description: 'Controls whether deleting the Snapshot also deletes its data.' },
    pin: { description: 'Exempts the Snapshot from retention.' },
    description: { description: 'Free-form description.' },
  },
};

const Status = z.looseObject({
  observedGeneration: z.optional(z.int()),
  phase: z.optional(z.string()),
  origin: z.optional(z.string()),
  snapshot: z.optional(z.looseObject({ kopiaSnapshotID: z.optional(z.string()) })),
  timing: z.optional(
    z.looseObject({
      startTime: z.optional(z.string()),
      endTime: z.optional(z.string()),
      durationSeconds: z.optional(z.int()),
    }),
  ),
  conditions: z.optional(Conditions),
});

const statusNotes: Notes<typeof Status> = {
  description: 'Progress of the run, written by the kopiur operator.',
  fields: {
    observedGeneration: { description: 'The generation that this status describes.', more: INT64 },
    phase: { description: 'Pending, Running, Succeeded, Unchanged, Failed, Discovered or Deleting.' },
    origin: { description: 'scheduled, manual, discovered, adopted or replicated.' },
    snapshot: {
      description: 'The stored kopia snapshot.',
      fields: { kopiaSnapshotID: { description: 'ID of the snapshot in the repository.' } },
    },
    timing: {
      description: 'Timing of the run.',
      fields: {
        startTime: time('When the run started.'),
        endTime: time('When the run ended.'),
        durationSeconds: { description: 'Duration of the run in seconds.', more: INT64 },
      },
    },
    conditions: conditionNotes('Conditions of the run.'),
  },
};

export const SNAPSHOT_RUN: CustomResource = customResource({
  resource: SNAPSHOT,
  description: 'A single backup.',
  categories: ['kopiur'],
  columns: [
    { name: 'Phase', type: 'string', jsonPath: '.status.phase' },
    { name: 'Origin', type: 'string', jsonPath: '.status.origin' },
    { name: 'Snapshot', type: 'string', jsonPath: '.status.snapshot.kopiaSnapshotID' },
    { name: 'Source', type: 'string', jsonPath: '.spec.source.target.pvc.name' },
    { name: 'Slot', type: 'string', jsonPath: '.metadata.annotations.minutehand\\.dev/slot', priority: 1 },
    AGE,
  ],
  selectable: ['.spec.policyRef.name', '.status.phase'],
  specRequired: false,
  nullable: true,
  spec: { schema: Spec, notes: specNotes },
  status: { schema: Status, notes: statusNotes },
});
