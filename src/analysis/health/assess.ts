import type { ChangeSet, ScheduleChanges } from '#core/change/change-set.ts';
import { splitLogs } from '#core/decide/pod-cause.ts';
import type { EntryList } from '#core/forecast/entries.ts';
import type { Observed } from '#core/model/observed.ts';
import { referentsOf } from '#core/model/referents.ts';
import { effectiveVerdict } from '#core/model/verdict.ts';
import { keyId } from '#core/object/key.ts';
import { entryHealth } from './entry-health.ts';
import { externalHealth } from './external-health.ts';
import {
  type Diagnosis,
  type Evidence,
  HEALTH_STATES,
  type HealthContext,
  type RunFacts,
  type ScheduleHealth,
  STATE_BY_REASON,
} from './health.ts';

export interface HealthInput
  extends EntryList,
    Partial<Pick<HealthContext, 'evidence' | 'isExcerpt' | 'history'>> {
  readonly changeSet: Pick<ChangeSet, 'schedules' | 'now' | 'graceSeconds'>;
  readonly observed?: Observed;
}

/** Allows for a restart of the scheduler. */
const MIN_TOLERANCE = 300;
const NO_EVIDENCE: Evidence = { pods: () => undefined, warnings: () => [] };

function diagnose({ key, verdict }: ScheduleChanges, input: HealthInput): Diagnosis & RunFacts {
  const { changeSet, entries, observed = new Map(), evidence = NO_EVIDENCE, isExcerpt, history } = input;
  const { code, detail } = effectiveVerdict(verdict);
  const tolerance = Math.max(MIN_TOLERANCE, changeSet.graceSeconds);
  const context = {
    now: changeSet.now,
    tolerance,
    observed,
    referents: referentsOf(observed),
    evidence,
    isExcerpt,
    history,
  };
  const entry = entries.get(keyId(key));
  const health = entry && (entry.decision ? entryHealth(entry, context) : externalHealth(entry, context));
  const facts = { ...health, cause: undefined, logs: undefined };
  if (code === 'invalid')
    return { ...facts, reason: 'Invalid', message: detail ?? 'the schedule is invalid' };
  if (code === 'deleting') return { ...facts, reason: 'Deleting', message: 'the schedule is being deleted' };
  return health ?? { reason: 'Unreadable', message: detail ?? 'its runs could not be read' };
}

export function assessSchedule(schedule: ScheduleChanges, input: HealthInput): ScheduleHealth {
  const { type, key, verdict } = schedule;
  const diagnosis = diagnose(schedule, input);
  // The Job driver stores the logs command at the end of its message.
  const stored = diagnosis.cause === undefined ? undefined : splitLogs(diagnosis.cause);
  const state = STATE_BY_REASON[diagnosis.reason];
  return {
    type,
    key,
    state,
    next: state === 'suspended' ? undefined : effectiveVerdict(verdict).next,
    ...diagnosis,
    ...(stored?.logs && { cause: stored.text, logs: diagnosis.logs ?? stored.logs }),
  };
}

export function worstFirst<T extends ScheduleHealth>(rows: readonly T[]): readonly T[] {
  return rows.toSorted((a, b) => HEALTH_STATES.indexOf(a.state) - HEALTH_STATES.indexOf(b.state));
}

export function assessHealth(input: HealthInput): readonly ScheduleHealth[] {
  return worstFirst(input.changeSet.schedules.map((schedule) => assessSchedule(schedule, input)));
}
