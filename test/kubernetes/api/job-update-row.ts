import type { JsonObject } from '#core/object/object.ts';

/** Overrides for a Job: its spec, pod spec, only container and template metadata. */
export interface JobOverrides {
  readonly spec?: JsonObject;
  readonly pod?: JsonObject;
  readonly main?: JsonObject;
  readonly template?: JsonObject;
}

export interface UpdateRow {
  readonly what: string;
  readonly old: JobOverrides;
  readonly fresh: JobOverrides;
  /** The status of the stored Job. */
  readonly status?: JsonObject;
  /** The errors of the API server. Empty if it accepts the update. */
  readonly says: readonly string[];
}

export type UpdateCase = readonly [
  what: string,
  old: JobOverrides,
  fresh: JobOverrides,
  says?: readonly string[],
  status?: JsonObject,
];

export const TEMPLATE_IMMUTABLE = 'spec.template: Invalid value: field is immutable';
