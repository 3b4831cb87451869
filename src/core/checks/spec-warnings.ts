import type { Finding } from '#core/kind/kind.ts';
import type { FieldPath } from '#core/object/object.ts';

/** In seconds: enough time for a failed tick to be repeated. */
const SHORT_TTL = 300;

/** Warns that a deadline shorter than the grace period is raised to it. */
export function deadlineWarnings(
  deadlineSeconds: number | undefined,
  graceSeconds: number,
  path: FieldPath = ['spec', 'startingDeadlineSeconds'],
): Finding[] {
  if (deadlineSeconds === undefined || deadlineSeconds >= graceSeconds) return [];
  return [
    {
      code: 'DeadlineBelowGrace',
      severity: 'warning',
      path,
      what: `${path.join('.')} is ${deadlineSeconds}, below the grace period of ${graceSeconds} s`,
      why: 'ticks run once a minute and can see a slot up to a minute late, so the grace period applies instead',
      fix: `use ${graceSeconds} or more`,
    },
  ];
}

/** Warns about a short TTL. Until the status records a slot, its run is the only evidence that it ran. */
export function shortTtlWarnings(ttl: unknown, path: FieldPath): Finding[] {
  if (typeof ttl !== 'number' || ttl >= SHORT_TTL) return [];
  return [
    {
      code: 'ShortTimeToLive',
      severity: 'warning',
      path,
      what: `${path.join('.')} is ${ttl}`,
      why: 'a run that is deleted before its slot is recorded can start again',
      fix: `use ${SHORT_TTL} or more`,
    },
  ];
}
