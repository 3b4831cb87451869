/** Makes a known Backup follow its renamed Plan or its moved artifact. */

import {
  ACTIVE_LABEL,
  ARTIFACT_ANNOTATION,
  ARTIFACT_STATE_ANNOTATION,
  CAUSE_ANNOTATION,
  DELETING_ANNOTATION,
  IMPORTED_ANNOTATION,
  MANUAL_DELETE_ANNOTATION,
  OTHER_WRITER_ANNOTATION,
  STORAGE_CHECK_ANNOTATION,
  VERIFICATION_ANNOTATION,
  VERIFY_QUEUE_ANNOTATION,
} from '#backups/api/annotations.ts';
import { provenanceOf } from '#backups/api/provenance.ts';
import { applicationIn } from '#backups/api/reference.ts';
import { PARAMETER_PREFIX } from '#backups/api/resources.ts';
import type { RestorePoint } from '#backups/restore/restore-point.ts';
import { canonicalJson } from '#core/object/canonical.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { asObject } from '#core/object/value-at.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import { readPodReport } from '#kubernetes/pods/pod-report.ts';
import { annotated, copyNamed } from './annotated.ts';
import type { Destination } from './destinations.ts';

/** The Backup counts as imported, because the new Plan may keep fewer Backups than the old one. */
export function withPlan(backup: KubeObject, plan: string, now: Instant): KubeObject {
  const { metadata, spec } = backup;
  const { labels } = provenanceOf({ plan, application: applicationIn(backup) });
  const changed = {
    ...backup,
    metadata: { ...metadata, labels: { ...metadata.labels, ...labels } },
    spec: { ...asObject(spec), planRef: { name: plan } },
  };
  return annotated(changed, { [IMPORTED_ANNOTATION]: formatInstant(now) });
}

/** Keeps the recorded image and encryption Secret, and drops what was observed in the old storage. */
function withStorage(
  backup: KubeObject,
  old: RestorePoint,
  { strategyRef, storageParameters }: Destination,
): KubeObject {
  const spec = asObject(backup.spec);
  const parameters = Object.entries(storageParameters).map(([name, value]) => [
    PARAMETER_PREFIX + name,
    value,
  ]);
  const driverMetadata = { ...asObject(spec.driverMetadata), ...Object.fromEntries(parameters) };
  const changed = { ...backup, spec: { ...spec, strategyRef: strategyRef as JsonObject, driverMetadata } };
  const hasFailedToDownload = readPodReport(old.verification?.message ?? '').artifact(old.uri) !== undefined;
  return annotated(changed, {
    [DELETING_ANNOTATION]: undefined,
    [MANUAL_DELETE_ANNOTATION]: undefined,
    [ARTIFACT_STATE_ANNOTATION]: undefined,
    [OTHER_WRITER_ANNOTATION]: undefined,
    ...(hasFailedToDownload && { [VERIFICATION_ANNOTATION]: undefined }),
  });
}

/** Builds the object that replaces a Backup, for its artifact at `uri`. */
export function relocated(old: RestorePoint, uri: string, destination: Destination): KubeObject {
  const artifact = omitUndefined({ uri, sizeBytes: old.sizeBytes, checksum: old.checksum });
  // The Jobs of the old object are deleted with it.
  const copy = annotated(copyNamed(old.object, old.key.name), {
    [ARTIFACT_ANNOTATION]: canonicalJson(artifact),
    [STORAGE_CHECK_ANNOTATION]: undefined,
    [CAUSE_ANNOTATION]: undefined,
    [VERIFY_QUEUE_ANNOTATION]: undefined,
  });
  const labels = { ...copy.metadata.labels, [ACTIVE_LABEL]: 'true' };
  const backup = { ...copy, metadata: { ...copy.metadata, labels }, status: { phase: 'Ready', artifact } };
  return uri === old.uri ? backup : withStorage(backup, old, destination);
}
