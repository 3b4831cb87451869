import * as z from 'zod/mini';
import type { ResourceType } from '#core/object/resource.ts';
import { CLUSTER_REPOSITORY, REPOSITORY } from '#schedules/snapshot-schedule/resources.ts';
import { RepositorySpec } from '#schedules/snapshot-schedule/schema.ts';
import { AGE, type CustomResource, customResource, type Notes } from '#tools/gen/crd/custom-resource.ts';
import { Conditions, conditionNotes, INT64 } from '#tools/gen/crd/fields.ts';
import { cappedJitterRules, MAX_ZONE, zoneRules } from './rules.ts';

const specNotes: Notes<typeof RepositorySpec> = {
  description: 'Defines backup storage. The kopiur operator defines further fields.',
  fields: {
    scheduleDefaults: {
      description: 'Defaults for schedules that use this repository.',
      fields: {
        timezone: {
          description: 'Default IANA time zone.',
          more: { maxLength: MAX_ZONE },
          rules: zoneRules,
        },
        jitter: {
          description: 'Default jitter window, such as 30m. At most 24h.',
          rules: cappedJitterRules,
        },
      },
    },
  },
};

const Status = z.looseObject({
  observedGeneration: z.optional(z.int()),
  phase: z.optional(z.string()),
  conditions: z.optional(Conditions),
});

const statusNotes: Notes<typeof Status> = {
  description: 'Written by the kopiur operator.',
  fields: {
    observedGeneration: { description: 'The generation that this status describes.', more: INT64 },
    phase: { description: 'Pending, Initializing, Ready, Degraded or Failed.' },
    conditions: conditionNotes('Whether the repository can be used.'),
  },
};

function repository(resource: ResourceType, description: string): CustomResource {
  return customResource({
    resource,
    description,
    categories: ['kopiur'],
    columns: [
      { name: 'Phase', type: 'string', jsonPath: '.status.phase' },
      { name: 'Backend', type: 'string', jsonPath: '.status.backend' },
      { name: 'Server', type: 'string', jsonPath: '.status.server.endpoint' },
      AGE,
    ],
    specRequired: false,
    nullable: true,
    spec: { schema: RepositorySpec, notes: specNotes },
    status: { schema: Status, notes: statusNotes },
  });
}

export const REPOSITORIES: readonly CustomResource[] = [
  repository(REPOSITORY, 'Backup storage for policies in the same namespace.'),
  repository(CLUSTER_REPOSITORY, 'Backup storage for policies in any namespace.'),
];
