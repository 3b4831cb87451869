import { AFTER_ANNOTATION } from '#core/object/annotations.ts';
import { KNOWN_ANNOTATIONS } from '#core/object/known-keys.ts';
import type { KubeObject } from '#core/object/object.ts';
import { valueAt } from '#core/object/value-at.ts';
import { nearestName } from '#core/text/nearest-name.ts';
import type { BaseSchedule, Finding } from './kind.ts';

/** The keys that decide when a run may start, each with the other words that users try for it. */
const OTHER_WORDS: Readonly<Record<string, readonly string[]>> = {
  cron: ['schedule', 'schedules', 'crontab', 'calendar'],
  except: ['exclude', 'excludes', 'exclusion', 'exclusions', 'exception', 'exceptions', 'blackout'],
  'concurrency-group': ['group'],
  after: ['after-success', 'depends-on', 'needs', 'requires', 'run-after', 'wait-for'],
};

/** `depends-on`, `depends_on` and `dependsOn` are one word. */
function lettersOf(name: string): string {
  return name.toLowerCase().replace(/[-_.]/g, '');
}

/**
 * Returns which of those keys an unknown or misplaced key was meant to be. A match can stop a CronJob, so the same
 * first letters are not enough.
 */
export function intendedSchedulingKey(key: string, value: string | undefined): string | undefined {
  const name = key.slice(key.indexOf('/') + 1);
  const nearest = nearestName(name, KNOWN_ANNOTATIONS);
  // `schedule: minutehand` is a slip for `scheduler`.
  if (nearest === 'scheduler' && !/[\s@]/.test(value ?? '')) return undefined;
  const isSpelled = (word: string): boolean => lettersOf(word) === lettersOf(name);
  return Object.keys(OTHER_WORDS).find((known) => known === nearest || OTHER_WORDS[known]?.some(isSpelled));
}

/** An `after` that only the Job's template has would let the Job start without its predecessor. An empty one names none. */
function isAfterInTemplate({ path }: Finding, { spec }: KubeObject): boolean {
  if (path[0] !== 'spec' || path.at(-1) !== AFTER_ANNOTATION) return false;
  const value = valueAt(spec, path.slice(1).map(String));
  return typeof value === 'string' && value.trim() !== '';
}

function isMistypedKey({ code, path: [, field, key] }: Finding, { metadata }: KubeObject): boolean {
  if (code !== 'UnknownKey' || typeof key !== 'string') return false;
  // A label may repeat the annotation, so that a selector finds the members of a group.
  if (field === 'labels' && metadata.annotations?.[key] !== undefined) return false;
  return intendedSchedulingKey(key, metadata.annotations?.[key]) !== undefined;
}

/** Returns the finding about a mistyped or misplaced `cron`, `except`, `concurrency-group` or `after`. */
export function findNearMiss({ object, findings }: BaseSchedule): Finding | undefined {
  return findings.find((finding) => isMistypedKey(finding, object) || isAfterInTemplate(finding, object));
}
