import type { JsonObject } from '#core/object/object.ts';

/** Overrides for a Job: its spec, pod spec, only container and template metadata. */
export interface Part {
  readonly spec?: JsonObject;
  readonly pod?: JsonObject;
  readonly main?: JsonObject;
  readonly template?: JsonObject;
}

export interface UpdateRow {
  readonly what: string;
  readonly old: Part;
  readonly fresh: Part;
  /** The status of the stored Job. */
  readonly status?: JsonObject;
  /** The errors of the API server. Empty if it accepts the update. */
  readonly says: readonly string[];
}

export type Given = readonly [
  what: string,
  old: Part,
  fresh: Part,
  says?: readonly string[],
  status?: JsonObject,
];

export const TEMPLATE = 'spec.template: Invalid value: field is immutable';
