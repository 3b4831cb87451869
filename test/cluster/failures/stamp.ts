import { formatInstant, type Instant } from '#core/time/instant.ts';

/** The timestamp suffix in the name of a slot's Snapshot. */
export function stampOf(slot: Instant): string {
  return formatInstant(slot).replace(/\D/g, '');
}
