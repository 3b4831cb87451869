import type { FieldPath } from '#core/object/object.ts';
import { formatDuration } from '#core/time/duration.ts';
import type { ZoneNameProblem } from '#core/time/zone-name.ts';
import type { FieldName } from './field.ts';

/** Why an expression, a zone or a window cannot be used. */
export interface TimingProblem {
  readonly code: 'InvalidSchedule' | 'UnknownTimeZone' | 'UnsupportedSchedule';
  readonly field?: FieldName | 'zone';
  readonly text?: string;
  /** Set if the problem is in another field than the expression or the zone. */
  readonly path?: FieldPath;
  readonly what: string;
  readonly why: string;
  readonly fix?: string;
}

/** Quotes and truncates text for a message. */
export function quote(text: string): string {
  return `\`${text.length > 60 ? `${text.slice(0, 57)}...` : text}\``;
}

export function tooLong(text: string, most: number): TimingProblem {
  return {
    code: 'InvalidSchedule',
    text: `${text.slice(0, 57)}...`,
    what: `the schedule has ${text.length} characters`,
    why: `the limit is ${most}`,
    fix: 'use ranges and steps instead of lists',
  };
}

export function unknownZone(name: string, problem: ZoneNameProblem): TimingProblem {
  return {
    code: 'UnknownTimeZone',
    field: 'zone',
    text: name,
    what: problem.what,
    fix: problem.fix ?? 'use a name such as Europe/Berlin, or UTC',
    why: 'time zones are case-sensitive IANA names',
  };
}

export function jitterTooWideProblem(seconds: number): TimingProblem {
  return {
    code: 'UnsupportedSchedule',
    text: formatDuration(seconds),
    what: `the jitter window of ${formatDuration(seconds)} spans more than a million slots`,
    why: 'finding the next slot requires checking every slot in the window',
    fix: 'use a window of at most 24h',
  };
}
