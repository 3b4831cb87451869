import type { Finding } from '#core/kind/kind.ts';

/** Reports an exception as the error of one schedule, so that the others are still decided. */
export function internalErrorFinding(error: unknown): Finding {
  return {
    code: 'InternalError',
    severity: 'error',
    path: ['spec'],
    what: `Minutehand cannot evaluate this schedule: ${String(error)}`,
    fix: "undo the schedule's last edit, and report this bug with the output of minutehand capture",
  };
}
