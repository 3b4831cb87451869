import { isObject } from '#core/object/canonical.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { readTime, readTimeValue, type TimeField, timeOf } from '#core/object/time-field.ts';
import { textMember } from '#core/object/value-at.ts';
import { shell } from '#core/text/shell-quote.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import type { Finding } from './kind.ts';

/** The time up to which a schedule's slots are handled. */
export interface Anchor {
  readonly at: Instant;
  readonly from: 'status' | 'creation' | 'assumed';
  readonly findings: readonly Finding[];
  /** The recorded time is invalid. Ignoring it would run old slots again. */
  readonly unreadable: boolean;
}

const SHOWN = 60;

function invalidTimestamp(path: readonly string[], field: TimeField): Finding | undefined {
  if (field.state !== 'garbage') return undefined;
  return {
    code: 'InvalidTimestamp',
    severity: 'error',
    path,
    what: `${path.join('.')} is ${field.shown}, which is not an RFC 3339 time`,
    why: 'ignoring an invalid time could make old slots run again',
    fix: 'use a time such as 2026-11-29T03:00:00Z, or remove the field',
  };
}

function invalidStatus(status: Json | undefined): Finding | undefined {
  if (status === undefined || status === null || isObject(status)) return undefined;
  return {
    code: 'InvalidField',
    severity: 'error',
    path: ['status'],
    what: `status is ${JSON.stringify(status).slice(0, SHOWN)}, which is not an object`,
    why: 'the last handled slot is unknown, so old slots could run again',
    fix: 'restore the status, or remove it if the schedule never ran',
  };
}

/** A time that is further ahead than this comes from a wrong clock. A smaller skew passes by itself. */
export const WRONG_CLOCK_SECONDS = 300;

export function resetAnchorCommand({ kind, metadata: { name, namespace } }: KubeObject): string {
  const place = namespace === undefined ? '' : shell` -n ${namespace}`;
  const adopt = shell`minutehand adopt ${kind.toLowerCase()}/${name}`;
  return `${adopt}${place} --reset-anchor`;
}

export function futureAnchorFix(schedule: KubeObject, aheadSeconds: number): string {
  if (aheadSeconds <= WRONG_CLOCK_SECONDS) return 'check the clock';
  return `if the time is wrong and Minutehand runs this schedule, run ${resetAnchorCommand(schedule)}`;
}

function future(schedule: KubeObject, path: readonly string[], at: Instant, now: Instant): Finding {
  return {
    code: 'AnchorInFuture',
    severity: 'warning',
    path,
    what: `${path.join('.')} is ${formatInstant(at)}, later than now (${formatInstant(now)})`,
    why: 'no slot is due before that time',
    fix: futureAnchorFix(schedule, at - now),
  };
}

/**
 * Returns `status.lastScheduleTime`, or else the creation time, or else now.
 * @param annotation the name from `KindRules.anchorAnnotation`
 */
export function anchorOf(object: KubeObject, now: Instant, annotation = ''): Anchor {
  const { metadata, status } = object;
  const field = readTime(status, 'lastScheduleTime');
  const created = readTimeValue(metadata.creationTimestamp);
  const held = annotation === '' ? undefined : metadata.annotations?.[annotation];
  const heldPath = ['metadata', 'annotations', annotation];
  // If the status field was copied from the annotation, its problems are reported there, and only once.
  const isCopy = held !== undefined && textMember(status, 'lastScheduleTime') === held;
  const path = isCopy ? heldPath : ['status', 'lastScheduleTime'];
  const errors = [
    isCopy ? undefined : invalidTimestamp(heldPath, readTimeValue(held)),
    invalidStatus(status),
    invalidTimestamp(path, field),
    invalidTimestamp(['metadata', 'creationTimestamp'], created),
  ].filter((error) => error !== undefined);
  const at = timeOf(field);
  return {
    at: at ?? timeOf(created) ?? now,
    from: at === undefined ? 'creation' : 'status',
    findings: at !== undefined && at > now ? [...errors, future(object, path, at, now)] : errors,
    unreadable: errors.length > 0,
  };
}
