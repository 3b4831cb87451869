import { fnv1a32 } from './hash.ts';

/** The API server's limit for label values. */
const MAX_LABEL = 63;
const HASH = 8;

/** Truncates a long name and appends its hash to keep it distinct. */
export function truncateWithHash(name: string, most: number): string {
  if (name.length <= most) return name;
  const kept = name.slice(0, most - HASH - 1).replace(/[^A-Za-z0-9]+$/, '');
  return `${kept}-${fnv1a32(name)}`;
}

/** Shortens a name to a label value. Use the result to find candidates, not to prove ownership. */
export function labelValue(name: string): string {
  return truncateWithHash(name, MAX_LABEL);
}
