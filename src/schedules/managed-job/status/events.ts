import type { EventDraft } from '#core/kind/kind.ts';
import type { KubeObject } from '#core/object/object.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import type { JobSpec } from '#schedules/managed-job/job-spec.ts';
import type { Pod } from '#schedules/managed-job/pods/pod.ts';
import type { JobOutcome } from '#schedules/managed-job/verdict.ts';
import type { JobStatus } from './job-status.ts';

export function suspensionEvent(suspended: boolean, now: Instant): EventDraft {
  return {
    type: 'Normal',
    reason: suspended ? 'Suspended' : 'Resumed',
    action: suspended ? 'Suspend' : 'Resume',
    note: suspended ? 'Job suspended' : 'Job resumed',
    // A Job can be suspended more than once.
    identity: formatInstant(now),
  };
}

export function endEvents(
  { ending, reason, message }: JobOutcome,
  { completions }: JobSpec,
  { succeeded }: JobStatus,
): readonly EventDraft[] {
  if (ending === 'failure')
    return [{ type: 'Warning', reason, action: 'Fail', note: message, identity: 'end' }];
  const done: EventDraft = {
    type: 'Normal',
    reason: 'Completed',
    action: 'Complete',
    note: 'Job completed',
    identity: 'end',
  };
  if (completions === undefined || succeeded <= completions) return [done];
  const note = 'Too many succeeded pods running after completion count reached';
  return [{ ...done, type: 'Warning', reason: 'TooManySucceededPods', note }, done];
}

export const UNKNOWN_MODE_EVENT: EventDraft = {
  type: 'Warning',
  reason: 'UnknownCompletionMode',
  action: 'Skip',
  note: 'Skipped Job sync because completion mode is unknown',
  identity: 'mode',
};

export function podEvents(creates: readonly KubeObject[], deletes: readonly Pod[]): readonly EventDraft[] {
  const created = creates.map(
    ({ metadata: { name } }) => ['SuccessfulCreate', 'Create', 'Created', name] as const,
  );
  const deleted = deletes.map(({ name }) => ['SuccessfulDelete', 'Delete', 'Deleted', name] as const);
  return [...created, ...deleted].map(([reason, action, verb, name]) => ({
    type: 'Normal',
    reason,
    action,
    note: `${verb} pod: ${name}`,
    identity: name,
  }));
}

export function failedCreateEvent(message: string): EventDraft {
  return {
    type: 'Warning',
    reason: 'FailedCreate',
    action: 'Create',
    note: `Error creating: ${message}`,
    // A repeated failure emits one event.
    identity: message,
  };
}

/** Above this number, events with the same reason are combined. */
const MOST_ALONE = 3;

/** Combines the events for many created or deleted pods into one. */
export function combinePodEvents(events: readonly EventDraft[]): readonly EventDraft[] {
  return ['SuccessfulCreate', 'SuccessfulDelete'].reduce<readonly EventDraft[]>((all, reason) => {
    const alike = all.filter((event) => event.reason === reason);
    const [first] = alike;
    if (first === undefined || alike.length <= MOST_ALONE) return all;
    const names = alike.map(({ identity }) => identity);
    const verb = reason === 'SuccessfulCreate' ? 'Created' : 'Deleted';
    const note = `${verb} ${names.length} pods: ${names.slice(0, MOST_ALONE).join(', ')} and ${names.length - MOST_ALONE} more`;
    const gathered = { ...first, note, identity: `${first.identity} and ${names.length - 1} more` };
    return [gathered, ...all.filter((event) => event.reason !== reason)];
  }, events);
}
