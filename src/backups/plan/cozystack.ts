/* The behaviour of Cozystack's Plan controller: cozystack/internal/backupcontroller/plan_controller.go. */

import { timingOf as timingOfDecision } from '#core/decide/entry-timing.ts';
import type { Decision, Finding, Settled, SettleInput } from '#core/kind/kind.ts';
import type { TimingSource } from '#core/model/timing-source.ts';
import { OWNER_UID_ANNOTATION, SUSPEND_ANNOTATION } from '#core/object/annotations.ts';
import { conditionOf, isConditionTrue, withCondition } from '#core/object/condition.ts';
import type { KubeObject } from '#core/object/object.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import { EVERY } from '#core/slot/macro.ts';
import { firstAfter } from '#core/slot/search.ts';
import { withoutLowerBound } from '#core/slot/timing.ts';
import { parseGoDuration } from '#core/time/duration.ts';
import type { Instant } from '#core/time/instant.ts';
import { HOUR } from '#core/time/units.ts';
import { type PlanSchedule, timingOf } from './schema.ts';

export const COZYSTACK = 'the Cozystack backup controller';

/** It creates the first slot of the last five minutes unless that BackupJob exists, and then sleeps as long. */
export const COZYSTACK_WINDOW_SECONDS = 300;

const CONDITION = 'OtherScheduler';
/** The condition lasts at least this long, so that it does not flap while the two schedulers take turns. */
const CONDITION_SECONDS = HOUR;
const CHOOSE_ONE = 'set backupPlan: observe, or stop that controller; see docs/guides/handover.md';

/** Cozystack ignores the type, and accepts `@every`. */
export function cozystackTiming({ cron = '' }: PlanSchedule): TimingSource {
  const source = timingOf({ cron });
  const period = cron.startsWith(EVERY) ? parseGoDuration(cron.slice(EVERY.length)) : undefined;
  if (period === undefined) return source;
  if (period <= COZYSTACK_WINDOW_SECONDS) return { ...source, dialect: { ...source.dialect, every: true } };
  const refused = {
    code: 'InvalidSchedule',
    text: cron,
    what: `${COZYSTACK} never starts the schedule ${JSON.stringify(cron.slice(0, 60))}`,
    why: 'it counts the interval from five minutes ago each time, so a longer one never ends',
    fix: 'use five fields, such as 0 * * * *',
  } as const;
  return { ...source, refused };
}

/** The number of future slots in which to look for a short gap. */
const SLOTS_AHEAD = 60;

/** Notes that Cozystack drops slots that follow each other within its window. */
export function droppedSlotNotes(decision: Decision, now: Instant): readonly Finding[] {
  const timing = timingOfDecision(decision);
  if (timing === undefined) return [];
  const slots = withoutLowerBound(timing);
  let slot = firstAfter(slots, now);
  for (let left = SLOTS_AHEAD; left > 0 && slot !== undefined; left -= 1) {
    const next = firstAfter(slots, slot);
    if (next !== undefined && next - slot < COZYSTACK_WINDOW_SECONDS)
      return [
        {
          code: 'SlotsTooClose',
          severity: 'note',
          path: ['spec', 'schedule', 'cron'],
          what: `${COZYSTACK} starts only one slot in five minutes, up to five minutes late, and skips the others`,
          fix: 'keep the slots at least five minutes apart, or let Minutehand schedule the Plan',
        },
      ];
    slot = next;
  }
  return [];
}

/** Cozystack sets no limit, and only some of its strategies name a Job after the BackupJob. */
export function asObservedNameWarning(finding: Finding): Finding {
  return {
    ...finding,
    severity: 'warning',
    what: `${finding.what} if Minutehand schedules the Plan`,
    why: `${COZYSTACK} accepts the name, but a strategy that names a Job after the BackupJob may fail`,
  };
}

export function isAlsoScheduled({ status }: KubeObject): boolean {
  return isConditionTrue(status, CONDITION);
}

export const IGNORED_SUSPENSION: Finding = {
  code: 'SuspensionIgnored',
  severity: 'note',
  path: ['metadata', 'annotations', SUSPEND_ANNOTATION],
  what: `${COZYSTACK} ignores ${SUSPEND_ANNOTATION} and still starts backups; only retention is paused`,
  fix: 'to stop the backups, delete the Plan, which keeps its Backups, or stop that controller',
};

/**
 * Records in a condition whether Cozystack also creates the Plan's BackupJobs, and reports it when that begins. Only a
 * tick with a due slot has read the runs that show it.
 */
export function withOtherScheduler(plan: KubeObject, input: SettleInput, settled: Settled): Settled {
  const { decision, runs, now } = input;
  const due = 'owed' in decision ? decision.owed?.slot : undefined;
  if (due === undefined) return settled;
  const foreign = runs.filter(
    ({ slot, object }) =>
      slot !== undefined && object.metadata.annotations?.[OWNER_UID_ANNOTATION] === undefined,
  );
  const recent = foreign.find(({ slot = 0 }) => now - slot <= 2 * COZYSTACK_WINDOW_SECONDS);
  const withState = (status: 'True' | 'False', reason: string, message: string): Settled => {
    const conditions = withCondition(settled.status, { type: CONDITION, status, reason, message }, now);
    return { ...settled, status: { ...settled.status, conditions } };
  };
  if (isAlsoScheduled(plan)) {
    const since = timeOf(readTime(conditionOf(plan.status, CONDITION), 'lastTransitionTime')) ?? 0;
    const isGone = !recent && foreign.every(({ slot }) => slot !== due) && now - since > CONDITION_SECONDS;
    return isGone ? withState('False', 'OnlyScheduler', 'only Minutehand schedules this Plan') : settled;
  }
  if (recent === undefined) return settled;
  const { name } = recent.object.metadata;
  const what = `${COZYSTACK} also schedules this Plan: it created ${name}`;
  const why = 'no slot runs twice, but it ignores suspension, Forbid, deadlines and unfinished restores';
  const note = `${what}; ${CHOOSE_ONE}`;
  return {
    ...withState('True', CONDITION, note),
    events: [
      ...settled.events,
      { type: 'Warning', reason: CONDITION, action: 'Schedule', note, identity: name },
    ],
    findings: [
      ...settled.findings,
      { code: CONDITION, severity: 'warning', path: ['metadata', 'name'], what, why, fix: CHOOSE_ONE },
    ],
  };
}
