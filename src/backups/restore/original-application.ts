/** Tells the pod of a restore into another application how to recognize the server of the Backup's own one. */

import { recordedParameters } from '#backups/api/parameters.ts';
import { applicationIn, referenceText } from '#backups/api/reference.ts';
import { servicePorts } from '#backups/database/routes.ts';
import type { TargetSource } from '#backups/database/target.ts';
import { originalNamespace } from '#backups/storage/origin.ts';
import type { JsonObject } from '#core/object/object.ts';
import type { RestorePoint } from './restore-point.ts';

/** The template variable `RestoreJob.Original`. Undefined if the target is the Backup's application in its namespace. */
export function originalApplication(
  backup: RestorePoint,
  { application: target, services = [] }: TargetSource,
): JsonObject | undefined {
  const original = applicationIn(backup.object);
  const namespace = originalNamespace(backup);
  const isHere = namespace === backup.key.namespace;
  if (isHere && original.kind === target.kind && original.name === target.metadata.name) return undefined;
  const { service = original.name, secret = original.name } = recordedParameters(backup.object);
  const found = isHere ? services.find(({ metadata }) => metadata.name === service) : undefined;
  return {
    Name: `${referenceText(original)}${isHere ? '' : ` in ${namespace}`}`,
    Host: `${service}.${namespace}.svc`,
    Ports: found ? servicePorts(found) : [],
    // A pod can mount only the Secrets of its own namespace.
    Secret: isHere ? secret : null,
    Identity: backup.contents?.identity ?? null,
  };
}
