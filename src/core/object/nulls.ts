import { isObject } from './canonical.ts';
import type { Json } from './object.ts';

function holdsNull(value: Json): boolean {
  if (value === null) return true;
  if (Array.isArray(value)) return value.some(holdsNull);
  return isObject(value) && Object.values(value).some(holdsNull);
}

function dropped(value: Json): Json {
  if (Array.isArray(value)) return value.map(dropped);
  if (!isObject(value)) return value;
  const kept = Object.entries(value).filter(([, member]) => member !== null);
  return Object.fromEntries(kept.map(([key, member]) => [key, dropped(member)]));
}

/** Drops null members, as the API server does. */
export function withoutNulls(value: Json): Json {
  return holdsNull(value) ? dropped(value) : value;
}
