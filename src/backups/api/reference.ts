import * as z from 'zod/mini';
import type { Json, KubeObject } from '#core/object/object.ts';
import { memberAt, textMember } from '#core/object/value-at.ts';

/** The default apiGroup of an application reference. */
export const APPLICATION_GROUP = 'apps.cozystack.io';

/** core/v1 TypedLocalObjectReference. */
export const TypedReference = z.object({
  apiGroup: z.optional(z.string()),
  kind: z.string().check(z.minLength(1)),
  name: z.string().check(z.minLength(1)),
});
export type TypedReference = z.infer<typeof TypedReference>;

/** core/v1 LocalObjectReference, with a required name. */
export const LocalReference = z.object({ name: z.string().check(z.minLength(1)) });
export type LocalReference = z.infer<typeof LocalReference>;

/** An application reference with its group resolved. */
export interface Application {
  readonly apiGroup: string;
  readonly kind: string;
  readonly name: string;
}

/** A missing or empty group means the default, except for a Service, which is in Kubernetes' core group. */
export function applicationGroup({ apiGroup, kind }: Omit<TypedReference, 'name'>): string {
  return apiGroup || (kind === 'Service' ? '' : APPLICATION_GROUP);
}

export function applicationOf({ apiGroup, kind, name }: TypedReference): Application {
  return { apiGroup: applicationGroup({ apiGroup, kind }), kind, name };
}

/** A Service represents a database outside the cluster, which the loss of the cluster does not affect. */
export function isService({ kind }: Pick<TypedReference, 'kind'>): boolean {
  return kind === 'Service';
}

/** Adds the API group to the name of a kind or an object, unless it is the core group. */
export function ofGroup(subject: string, apiGroup: string | undefined): string {
  if (!apiGroup) return subject;
  return `${subject} of ${apiGroup.includes('.') ? '' : 'the API group '}${apiGroup}`;
}

/** For example `StatefulSet db`. Only a custom kind gets its group: `Redis sessions of apps.cozystack.io`. */
export function referenceText({ apiGroup, kind, name }: TypedReference): string {
  return ofGroup(`${kind} ${name}`, apiGroup === 'apps' ? undefined : apiGroup);
}

/** Reads a reference without validating the rest of the object. */
export function looseReference(value: Json | undefined): TypedReference {
  const apiGroup = textMember(value, 'apiGroup');
  const kind = textMember(value, 'kind') ?? '';
  const name = textMember(value, 'name') ?? '';
  return apiGroup === undefined ? { kind, name } : { apiGroup, kind, name };
}

/** The application of a Plan, BackupJob or Backup, read leniently. */
export function applicationIn({ spec }: KubeObject): Application {
  return applicationOf(looseReference(memberAt(spec, 'applicationRef')));
}
