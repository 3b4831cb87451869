import { MANUAL_ANNOTATION, OWNER_UID_ANNOTATION, SLOT_ANNOTATION } from '#core/object/annotations.ts';
import type { KubeObject } from '#core/object/object.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';

export interface NamedRun {
  readonly name: string;
  /** Undefined for a manual run. */
  readonly slot: Instant | undefined;
}

/** Returns the annotations that record a run's owner and its slot or manual origin. */
export function runAnnotations(
  { metadata }: KubeObject,
  slot: Instant | undefined,
): Readonly<Record<string, string>> {
  return {
    ...(slot === undefined ? { [MANUAL_ANNOTATION]: 'true' } : { [SLOT_ANNOTATION]: formatInstant(slot) }),
    [OWNER_UID_ANNOTATION]: metadata.uid ?? '',
  };
}
