import * as z from 'zod/mini';
import { type Application, applicationOf, LocalReference, TypedReference } from './reference.ts';

/** `options` is driver-specific. */
export const RestoreJobSpec = z.object({
  backupRef: LocalReference,
  targetApplicationRef: z.optional(TypedReference),
  options: z.optional(z.looseObject({})),
});
export type RestoreJobSpec = z.infer<typeof RestoreJobSpec>;

/** The restore target defaults to the Backup's application. A target without a group uses that application's group. */
export function targetOf(application: TypedReference, target: TypedReference | undefined): Application {
  const { kind, name } = target ?? application;
  return applicationOf({ apiGroup: target?.apiGroup || (application.apiGroup ?? ''), kind, name });
}

/** The options that the Job driver reads. */
export const RestoreOptions = z.looseObject({ parameters: z.optional(z.record(z.string(), z.string())) });
