import { formatInstant, type Instant, parseInstant } from '#core/time/instant.ts';
import { isObject } from './canonical.ts';
import type { Json } from './object.ts';

/** A timestamp field. An invalid value is never treated as absent. */
export type TimeField =
  | { readonly state: 'absent' }
  | { readonly state: 'read'; readonly at: Instant; readonly text: string }
  | { readonly state: 'garbage'; readonly shown: string };

const ABSENT: TimeField = { state: 'absent' };
const SHOWN = 60;

export function readTime(holder: Json | undefined, field: string): TimeField {
  return readTimeValue(isObject(holder) ? holder[field] : undefined);
}

export function readTimeValue(value: Json | undefined): TimeField {
  if (value === undefined || value === null) return ABSENT;
  const at = typeof value === 'string' ? parseInstant(value) : undefined;
  if (typeof value === 'string' && at !== undefined) return { state: 'read', at, text: value };
  return { state: 'garbage', shown: JSON.stringify(value).slice(0, SHOWN) };
}

export function timeOf(field: TimeField): Instant | undefined {
  return field.state === 'read' ? field.at : undefined;
}

/** Formats a time, reusing the existing text if it means the same instant. This avoids needless writes. */
export function formatTimeField(at: Instant | undefined, before: TimeField): string | undefined {
  if (at === undefined) return undefined;
  return before.state === 'read' && before.at === at ? before.text : formatInstant(at);
}
