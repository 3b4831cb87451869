/** Tells the pod of a restore into another application how to recognize the server of the Backup's own one. */

import { recordedParameters } from '#backups/api/parameters.ts';
import { type Application, applicationIn, isService, referenceText } from '#backups/api/reference.ts';
import { servicePorts } from '#backups/database/routes.ts';
import type { TargetSource } from '#backups/database/target.ts';
import { originalNamespace } from '#backups/storage/origin.ts';
import type { LiveObject, LiveReference } from '#core/kind/driver.ts';
import { sameValue } from '#core/object/canonical.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { type RestorePoint, restorePointOf } from './restore-point.ts';

/** The Backup's own application, if it is another object than the target in the same namespace. */
export function originalReference(backup: KubeObject, target: Application): LiveReference | undefined {
  const point = restorePointOf(backup);
  const { namespace } = point.key;
  if (sameValue(target, applicationIn(backup)) || originalNamespace(point) !== namespace) return undefined;
  return { ...point.application, namespace };
}

/**
 * Whether the target has replaced the Backup's application: that has been deleted, and its Plan now names the target.
 * The server behind a Service outlives the Service, so it is never replaced in this sense.
 */
export function isSuccessor(
  { backup, plan }: { readonly backup: KubeObject; readonly plan?: KubeObject | undefined },
  target: Application,
  original: LiveObject | undefined,
): boolean {
  const isDeleted = original?.state === 'missing' || original?.state === 'unserved';
  if (!isDeleted || isService(applicationIn(backup))) return false;
  return plan !== undefined && sameValue(applicationIn(plan), target);
}

/**
 * The template variable `RestoreJob.Original`. Undefined if the target is the Backup's application in its namespace.
 * A replaced application has no `Name`, which tells the scripts that it needs no protection.
 */
export function originalApplication(
  backup: RestorePoint,
  { application: target, services = [] }: TargetSource,
  isReplaced = false,
): JsonObject | undefined {
  const original = applicationIn(backup.object);
  const namespace = originalNamespace(backup);
  const isHere = namespace === backup.key.namespace;
  if (isHere && original.kind === target.kind && original.name === target.metadata.name) return undefined;
  const { service = original.name, secret = original.name } = recordedParameters(backup.object);
  const found = isHere ? services.find(({ metadata }) => metadata.name === service) : undefined;
  return {
    Name: isReplaced ? null : `${referenceText(original)}${isHere ? '' : ` in ${namespace}`}`,
    Host: `${service}.${namespace}.svc`,
    Ports: found ? servicePorts(found) : [],
    // A pod can mount only the Secrets of its own namespace.
    Secret: isHere ? secret : null,
    Identity: backup.contents?.identity ?? null,
  };
}
