import { isObject, textMember } from '#core/object/canonical.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { readTime, readTimeValue, type TimeField } from '#core/object/time-field.ts';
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

function invalidTimestamp(path: readonly string[], shown: string): Finding {
  return {
    code: 'InvalidTimestamp',
    severity: 'error',
    path,
    what: `${path.join('.')} is ${shown}, which is not an RFC 3339 time`,
    why: 'ignoring an invalid time could make old slots run again',
    fix: 'use a time such as 2026-11-29T03:00:00Z, or remove the field',
  };
}

function invalidStatus(status: Json): Finding {
  return {
    code: 'InvalidField',
    severity: 'error',
    path: ['status'],
    what: `status is ${JSON.stringify(status).slice(0, SHOWN)}, which is not an object`,
    why: 'the last handled slot is unknown, so old slots could run again',
    fix: 'restore the status, or remove it if the schedule never ran',
  };
}

function future(path: readonly string[], at: Instant, now: Instant): Finding {
  return {
    code: 'AnchorInFuture',
    severity: 'warning',
    path,
    what: `${path.join('.')} is ${formatInstant(at)}, later than now (${formatInstant(now)})`,
    why: 'no slot is due before that time',
    fix: 'check the clock; correct the field if the time is wrong',
  };
}

function anchorAt(field: TimeField, created: TimeField, now: Instant): Pick<Anchor, 'at' | 'from'> {
  if (field.state === 'read') return { at: field.at, from: 'status' };
  return { at: created.state === 'read' ? created.at : now, from: 'creation' };
}

/** Returns the anchor's path: the annotation, if the status field was copied from it. */
function anchorPlace({ status, metadata }: KubeObject, annotation: string | undefined): readonly string[] {
  const held = annotation === undefined ? undefined : metadata.annotations?.[annotation];
  return annotation !== undefined && held !== undefined && textMember(status, 'lastScheduleTime') === held
    ? ['metadata', 'annotations', annotation]
    : ['status', 'lastScheduleTime'];
}

/** Reports an invalid anchor annotation, unless it is already reported through the status field. */
function invalidAnnotation(
  { metadata }: KubeObject,
  annotation: string | undefined,
  place: readonly string[],
): readonly Finding[] {
  if (annotation === undefined || place.at(-1) === annotation) return [];
  const held = readTimeValue(metadata.annotations?.[annotation]);
  return held.state === 'garbage'
    ? [invalidTimestamp(['metadata', 'annotations', annotation], held.shown)]
    : [];
}

/**
 * Returns `status.lastScheduleTime`, or else the creation time, or else now.
 * @param annotation the name from `KindRules.anchorAnnotation`
 */
export function anchorOf(object: KubeObject, now: Instant, annotation?: string): Anchor {
  const field = readTime(object.status, 'lastScheduleTime');
  const place = anchorPlace(object, annotation);
  const held = invalidAnnotation(object, annotation, place);
  const created = readTimeValue(object.metadata.creationTimestamp);
  const findings: Finding[] = [...held];
  const { status } = object;
  const isOdd = status !== undefined && status !== null && !isObject(status);
  if (isOdd) findings.push(invalidStatus(status));
  if (field.state === 'garbage') findings.push(invalidTimestamp(place, field.shown));
  if (created.state === 'garbage')
    findings.push(invalidTimestamp(['metadata', 'creationTimestamp'], created.shown));
  if (field.state === 'read' && field.at > now) findings.push(future(place, field.at, now));
  return {
    ...anchorAt(field, created, now),
    findings,
    unreadable: isOdd || held.length > 0 || field.state === 'garbage' || created.state === 'garbage',
  };
}
