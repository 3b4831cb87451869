import * as z from 'zod/mini';
import type { Contents } from '#backups/storage/contents.ts';
import { canonicalJson } from '#core/object/canonical.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import {
  ARTIFACT_ANNOTATION,
  CONTENTS_ANNOTATION,
  DATA_BYTES_ANNOTATION,
  FLOORS_ANNOTATION,
  NOTES_ANNOTATION,
  WARNINGS_ANNOTATION,
} from './annotations.ts';
import { provenanceOf } from './provenance.ts';
import { applicationOf, LocalReference, TypedReference } from './reference.ts';
import { BACKUP, BACKUP_JOB_LABEL, PARAMETER_PREFIX } from './resources.ts';

export const BackupSpec = z.object({
  applicationRef: TypedReference,
  planRef: z.optional(LocalReference),
  strategyRef: TypedReference,
  takenAt: z.string(),
  driverMetadata: z.optional(z.record(z.string(), z.string())),
});
export type BackupSpec = z.infer<typeof BackupSpec>;

export const BackupArtifact = z.object({
  uri: z.string(),
  sizeBytes: z.optional(z.int().check(z.minimum(0))),
  checksum: z.optional(z.string()),
});
export type BackupArtifact = z.infer<typeof BackupArtifact>;

/** What the pod of a backup has reported. */
export interface BackupReport {
  readonly artifact: BackupArtifact | undefined;
  readonly warnings: string;
  readonly notes?: string;
  readonly dataBytes: number | undefined;
  readonly contents: Contents | undefined;
}

export interface BackupFields
  extends BackupReport,
    Pick<BackupSpec, 'applicationRef' | 'planRef' | 'strategyRef'> {
  readonly name: string;
  readonly namespace: string;
  readonly takenAt: Instant;
  readonly floors: readonly string[] | undefined;
  readonly parameters: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
  readonly labels?: Readonly<Record<string, string>>;
}

/** Builds a Ready Backup of the Job driver. It has no owner reference, because it must outlive its BackupJob. */
export function newBackup(fields: BackupFields): KubeObject {
  const { name, namespace, applicationRef, planRef, strategyRef } = fields;
  const { artifact, warnings, notes, dataBytes, contents, floors } = fields;
  const { labels, annotations } = provenanceOf({
    plan: planRef?.name,
    application: applicationOf(applicationRef),
  });
  const parameters = Object.entries(fields.parameters).map(([key, value]) => [PARAMETER_PREFIX + key, value]);
  return {
    apiVersion: apiVersionOf(BACKUP),
    kind: BACKUP.kind,
    metadata: {
      name,
      ...(namespace === '' ? {} : { namespace }),
      labels: { ...labels, ...fields.labels, [BACKUP_JOB_LABEL]: name },
      annotations: {
        ...annotations,
        ...fields.annotations,
        ...(warnings && { [WARNINGS_ANNOTATION]: warnings }),
        ...(notes && { [NOTES_ANNOTATION]: notes }),
        ...(dataBytes && { [DATA_BYTES_ANNOTATION]: `${dataBytes}` }),
        ...(contents && { [CONTENTS_ANNOTATION]: canonicalJson(contents) }),
        ...(floors && { [FLOORS_ANNOTATION]: canonicalJson(floors) }),
        [ARTIFACT_ANNOTATION]: canonicalJson(artifact ?? {}),
      },
    },
    spec: {
      applicationRef: applicationRef as JsonObject,
      ...(planRef && { planRef }),
      strategyRef: strategyRef as JsonObject,
      takenAt: formatInstant(fields.takenAt),
      ...(parameters.length > 0 && { driverMetadata: Object.fromEntries(parameters) }),
    },
    status: { phase: 'Ready', ...(artifact && { artifact: artifact as JsonObject }) },
  };
}
