import { canonicalJson, isObject } from '#core/object/canonical.ts';
import type { Json } from '#core/object/object.ts';
import { parseJson } from '#core/object/parse-json.ts';

/** The state directory's format version. A directory with a newer version is never modified. */
export const FORMAT_VERSION = 1;
export const META_FILE = 'meta.json';
const VERSION = /^\d{1,15}$/;

export type StateMetadata =
  | { readonly state: 'ready'; readonly resourceVersion: number }
  | { readonly state: 'newer'; readonly formatVersion: number }
  | { readonly state: 'damaged'; readonly reason: string };

function isCount(value: Json | undefined): value is number {
  return typeof value === 'number' && Number.isSafeInteger(value) && value >= 0;
}

export function parseMeta(text: string): StateMetadata {
  const value = parseJson(text);
  if (!isObject(value)) return { state: 'damaged', reason: 'it is not a JSON object' };
  const { formatVersion, resourceVersion } = value;
  if (!isCount(formatVersion) || formatVersion < FORMAT_VERSION)
    return { state: 'damaged', reason: 'its formatVersion is missing or invalid' };
  if (formatVersion > FORMAT_VERSION) return { state: 'newer', formatVersion };
  if (typeof resourceVersion !== 'string' || !VERSION.test(resourceVersion))
    return { state: 'damaged', reason: 'its resourceVersion is not a number in quotes' };
  return { state: 'ready', resourceVersion: Number(resourceVersion) };
}

/** @param resourceVersion an upper bound on every resourceVersion issued so far */
export function serializeMeta(resourceVersion: number): string {
  return `${canonicalJson({ formatVersion: FORMAT_VERSION, resourceVersion: String(resourceVersion) }, 2)}\n`;
}

/** A resource version as a number; 0 for one that did not come from this store. */
export function versionNumber(resourceVersion: string | undefined): number {
  return resourceVersion !== undefined && VERSION.test(resourceVersion) ? Number(resourceVersion) : 0;
}
