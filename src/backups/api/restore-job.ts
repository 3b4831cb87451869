import * as z from 'zod/mini';
import { isObject } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { memberAt } from '#core/object/value-at.ts';
import {
  type Application,
  applicationGroup,
  applicationOf,
  LocalReference,
  looseReference,
  TypedReference,
} from './reference.ts';

/** `options` is driver-specific. */
export const RestoreJobSpec = z.object({
  backupRef: LocalReference,
  targetApplicationRef: z.optional(TypedReference),
  options: z.optional(z.looseObject({})),
});
export type RestoreJobSpec = z.infer<typeof RestoreJobSpec>;

/**
 * The restore target defaults to the Backup's application. A target without a group uses that application's group,
 * unless it is a Service.
 */
export function targetOf(application: TypedReference, target: TypedReference | undefined): Application {
  const { kind, name } = target ?? application;
  const isCore = target !== undefined && applicationGroup(target) === '';
  return applicationOf({
    apiGroup: isCore ? '' : target?.apiGroup || (application.apiGroup ?? ''),
    kind,
    name,
  });
}

/** Reads the target of a RestoreJob leniently. Without the Backup, what the RestoreJob does not state is empty. */
export function restoreTargetOf({ spec }: KubeObject, backup: KubeObject | undefined): Application {
  const target = memberAt(spec, 'targetApplicationRef');
  const source = looseReference(memberAt(backup?.spec, 'applicationRef'));
  return targetOf(source, isObject(target) ? looseReference(target) : undefined);
}

/** The options that the Job driver reads. */
export const RestoreOptions = z.looseObject({ parameters: z.optional(z.record(z.string(), z.string())) });
