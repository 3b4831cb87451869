import type { ChangeSet, ScheduleChanges } from '#core/change/change-set.ts';
import type { EntryList } from '#core/forecast/entries.ts';
import { effectiveVerdict } from '#core/model/verdict.ts';
import { keyId } from '#core/object/key.ts';
import { entryHealth } from './entry-health.ts';
import { externalHealth } from './external-health.ts';
import type { Diagnosis, RunFacts, ScheduleHealth } from './health.ts';
import { HEALTH_STATES, STATE_BY_REASON } from './health.ts';

type Decided = EntryList & {
  readonly changeSet: Pick<ChangeSet, 'schedules' | 'now' | 'graceSeconds'>;
};

/** Allows for a restart of the scheduler. */
const MIN_TOLERANCE = 300;

function diagnose({ key, verdict }: ScheduleChanges, { changeSet, entries }: Decided): Diagnosis & RunFacts {
  const { code, detail } = effectiveVerdict(verdict);
  const clock = { now: changeSet.now, tolerance: Math.max(MIN_TOLERANCE, changeSet.graceSeconds) };
  const entry = entries.get(keyId(key));
  const health = entry && (entry.decision ? entryHealth(entry, clock) : externalHealth(entry, clock));
  if (code === 'invalid')
    return { ...health, reason: 'Invalid', message: detail ?? 'the schedule is invalid' };
  if (code === 'deleting') return { ...health, reason: 'Deleting', message: 'the schedule is being deleted' };
  return health ?? { reason: 'Unreadable', message: detail ?? 'its runs could not be read' };
}

export function assessSchedule(schedule: ScheduleChanges, decided: Decided): ScheduleHealth {
  const { type, key, verdict } = schedule;
  const diagnosis = diagnose(schedule, decided);
  const state = STATE_BY_REASON[diagnosis.reason];
  return {
    type,
    key,
    state,
    next: state === 'suspended' ? undefined : effectiveVerdict(verdict).next,
    ...diagnosis,
  };
}

export function worstFirst(rows: readonly ScheduleHealth[]): readonly ScheduleHealth[] {
  return rows.toSorted((a, b) => HEALTH_STATES.indexOf(a.state) - HEALTH_STATES.indexOf(b.state));
}

export function assessHealth(decided: Decided): readonly ScheduleHealth[] {
  return worstFirst(decided.changeSet.schedules.map((schedule) => assessSchedule(schedule, decided)));
}
