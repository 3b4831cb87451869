/** Decides which open alerts a chat is reminded of, and when. */

import { TICK_SECONDS } from '#core/time/units.ts';
import { isFinalFailure } from '#health/status/freeze.ts';
import { LONG_PAUSE_SECONDS } from '#health/status/health.ts';
import type { Alert, View } from './alerts.ts';
import { isCatchingUp } from './urgency.ts';

/**
 * A job whose last run has succeeded needs no reminder. Nor does a dip in size, which is often intended, or a failure
 * that no run will follow.
 */
export function needsReminders({ id, reason }: Alert, { observations }: View): boolean {
  const seen = observations.get(id);
  const isDip = seen?.health === 'unknown' && seen.hasOnlyDips === true;
  return reason !== 'FailingIntermittently' && !isDip && !isFinalFailure(reason, seen?.freeze);
}

/** Marks the alert's reminder as due. It stays due until it is sent or no longer needed. */
export function withDueReminder(alert: Alert, view: View, isDue: boolean): Alert {
  const isOpen = alert.progress === 'sent' && alert.ending === undefined;
  if (!isOpen || !needsReminders(alert, view)) return { ...alert, reminderDueAt: undefined };
  return isDue ? { ...alert, reminderDueAt: alert.reminderDueAt ?? view.now } : alert;
}

/** Whether the run that was active when the reminder became due may still end the alert. */
function awaitsCurrentRun({ id, reminderDueAt, resumedAt }: Alert, view: View): boolean {
  const seen = view.observations.get(id);
  if (seen?.activeSince === undefined || reminderDueAt === undefined) return false;
  // Runs that follow each other closely, or a leftover run, would hold the reminder forever.
  // A run that a tick starts is a little younger than that tick.
  const isCurrent = seen.activeSince >= seen.succeededAt && seen.activeSince <= reminderDueAt + TICK_SECONDS;
  return (
    isCurrent && (seen.reason === 'RunFailed' || isCatchingUp(seen, view.alertAfter, view.now, resumedAt))
  );
}

/** No run can end the alert during an exclusion. */
function awaitsEndOfExclusion({ id, reason, reminderDueAt }: Alert, { observations, now }: View): boolean {
  if (reason !== 'RunFailed' || !observations.get(id)?.isExcluded) return false;
  return now - (reminderDueAt ?? now) < LONG_PAUSE_SECONDS;
}

export function isReminderReady(alert: Alert, view: View): boolean {
  if (alert.reminderDueAt === undefined) return false;
  return !awaitsCurrentRun(alert, view) && !awaitsEndOfExclusion(alert, view);
}
