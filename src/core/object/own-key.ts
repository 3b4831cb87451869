/** Recognises the annotations and labels that were meant for Minutehand, however their prefix is written. */

import { nearestName } from '#core/text/nearest-name.ts';
import { ANNOTATION_PREFIX } from './annotations.ts';
import { isKnownAnnotation } from './known-keys.ts';

/** A cheap filter before the edit distance: a single typo leaves one half of "minutehand" intact. */
const RESEMBLES = /minu|hand/i;
const PREFIX_WITHOUT_SLASH = /^(?:.*minutehand(?:\.dev[._-]?|[_-]dev[._-])|minutehand\.)/i;

function nameWithoutSlash(key: string): string | undefined {
  if (PREFIX_WITHOUT_SLASH.test(key)) return key.replace(PREFIX_WITHOUT_SLASH, '');
  // A key such as `minutehand-version` may be the user's own.
  const name = /^minutehand[_-](.*)/i.exec(key)?.[1];
  return name !== undefined && isKnownAnnotation(name) ? name : undefined;
}

/**
 * The name of a key whose prefix is `minutehand.dev`, a subdomain or a misspelling of it. An annotation may also lack
 * the slash, as `minutehand.dev.after` does. Undefined for any other key.
 */
export function ownKeyName(key: string, field: 'annotations' | 'labels'): string | undefined {
  if (!RESEMBLES.test(key)) return undefined;
  const slash = key.indexOf('/');
  if (slash < 0) return field === 'annotations' ? nameWithoutSlash(key) : undefined;
  const isOurs =
    key.includes(ANNOTATION_PREFIX) ||
    nearestName(key.slice(0, slash), ['minutehand.dev', 'minutehand'], 4) !== undefined;
  return isOurs ? key.slice(slash + 1) : undefined;
}
