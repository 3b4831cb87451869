/** Decides which mistyped or misplaced keys stop a schedule. */

import { AFTER_ANNOTATION, ANNOTATION_PREFIX } from '#core/object/annotations.ts';
import { KNOWN_ANNOTATIONS } from '#core/object/known-keys.ts';
import type { KubeObject } from '#core/object/object.ts';
import { ownKeyName } from '#core/object/own-key.ts';
import { valueAt } from '#core/object/value-at.ts';
import { nearestName } from '#core/text/nearest-name.ts';
import { REPORTING_ANNOTATIONS } from './edited-at.ts';
import { isHandedOver } from './handover.ts';
import type { BaseSchedule, Finding, ScheduleKind } from './kind.ts';

/** The keys that decide when a run may start, each with the other words that users try for it. */
const OTHER_WORDS: Readonly<Record<string, readonly string[]>> = {
  cron: ['schedule', 'schedules', 'crontab', 'calendar'],
  except: ['exclude', 'excludes', 'exclusion', 'exclusions', 'exception', 'exceptions', 'blackout'],
  'concurrency-group': ['group'],
  after: ['after-success', 'depends-on', 'needs', 'requires', 'run-after', 'wait-for'],
};

const REPORTING_NAMES = REPORTING_ANNOTATIONS.map((key) => key.slice(ANNOTATION_PREFIX.length));
/** The settings that cannot affect a start. */
const HARMLESS_NAMES = [
  ...REPORTING_NAMES,
  'acknowledge',
  'backup',
  'max-backup-gap',
  'retention',
  'verify',
  'verify-check',
  'successful-history-limit',
  'failed-history-limit',
  'restore-history-limit',
];
/** With fewer, `start-after` would pass for `alert-after`. */
const LETTERS_PER_SLIP = 4;
/** These are one letter from `mute` and `note`, but are words for a group and an exclusion. */
const NO_SLIPS = ['mutex', 'not'];

/** `depends-on`, `depends_on` and `dependsOn` are one word. */
function lettersOf(name: string): string {
  return name.toLowerCase().replace(/[-_.]/g, '');
}

/**
 * Returns which of those keys an unknown or misplaced key was meant to be. A match can stop a CronJob, so the same
 * first letters are not enough.
 */
export function intendedSchedulingKey(name: string, value: string | undefined): string | undefined {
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

/** The name in an `UnknownKey` finding, without its prefix. */
function unknownName(
  { code, path: [, field, key] }: Finding,
  wanted: 'annotations' | 'labels',
): string | undefined {
  return code === 'UnknownKey' && field === wanted ? ownKeyName(String(key), wanted) : undefined;
}

/** Whether the finding is about a mistyped or misplaced `cron`, `except`, `concurrency-group` or `after`. */
export function isNearMiss(finding: Finding, object: KubeObject): boolean {
  const value = object.metadata.annotations?.[String(finding.path[2])];
  // A label may repeat the annotation, so that a selector finds the members of a group.
  const name = unknownName(finding, value === undefined ? 'labels' : 'annotations');
  return name === undefined
    ? isAfterInTemplate(finding, object)
    : intendedSchedulingKey(name, value) !== undefined;
}

/** An unknown annotation may have been meant to prevent a start, unless it is a slip such as `alert-aftr` or `mute-until`. */
function mayAffectStart(finding: Finding): boolean {
  const name = unknownName(finding, 'annotations')?.toLowerCase();
  if (name === undefined || REPORTING_NAMES.some((known) => name.startsWith(`${known}-`))) return false;
  return NO_SLIPS.includes(name) || nearestName(name, HARMLESS_NAMES, LETTERS_PER_SLIP) === undefined;
}

/** The near misses, and for a handed-over schedule also the other unknown annotations that may affect a start. */
export function stoppingKeyFindings(
  kind: ScheduleKind,
  { object, findings }: BaseSchedule,
): readonly Finding[] {
  if (!kind.rules.hasCalendars) return [];
  return findings.filter(
    (finding) => isNearMiss(finding, object) || (mayAffectStart(finding) && isHandedOver(kind, object)),
  );
}
