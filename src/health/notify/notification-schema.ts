import * as z from 'zod/mini';
import { count, described, published, time } from '#core/change/schema-parts.ts';
import { HEALTH_STATES } from '#health/status/health.ts';
import { EVENT_STATUSES } from './event.ts';

/** The body that a sink of the type `webhook` receives. */
function notificationSchema() {
  const text = () => z.nullable(z.string());
  const event = z.strictObject({
    status: described(z.enum(EVENT_STATUSES), 'Every status except firing and reminder ends the alert'),
    group: z.string(),
    kind: z.string(),
    namespace: z.string(),
    name: z.string(),
    health: described(z.enum(HEALTH_STATES), 'The last unhealthy state'),
    reason: described(z.string(), 'The reason code for that state'),
    message: text(),
    cause: described(text(), 'Masked and shortened text from a run, pod or event'),
    warnings: described(
      z.optional(z.array(z.string())),
      "A Plan's first two warnings, with the latest loss of data first",
    ),
    note: described(z.optional(z.string()), "The text of the schedule's annotation minutehand.dev/note"),
    logs: described(text(), 'The command that prints the log'),
    logsWarning: described(z.optional(z.string()), 'Says why that command may soon fail'),
    rerun: described(z.optional(z.string()), 'The command that repeats a failed run'),
    logTail: described(
      z.optional(z.array(z.string())),
      "The lines with the error from the failed container's log, masked and shortened",
    ),
    since: described(
      time(),
      'When a tick first found the problem. With the object, it identifies the alert.',
    ),
    endedAt: z.nullable(time()),
    flapping: described(z.boolean(), 'The schedule broke within an hour of a recovery'),
    missed: described(z.boolean(), 'The alert ended before its start could be sent'),
  });
  return z.strictObject({
    formatVersion: z.literal(1),
    time: time(),
    cluster: text(),
    shard: z.nullable(z.strictObject({ index: count(), count: count() })),
    test: z.boolean(),
    summary: z.string(),
    untracked: described(count(), 'Unhealthy schedules that have no alert, because the state is full'),
    events: z.array(event),
  });
}

export function notificationJsonSchema(): object {
  return published(notificationSchema(), 'notification');
}
