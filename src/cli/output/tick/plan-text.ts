import type { ScheduleChanges } from '#core/change/change-set.ts';
import { timingOf } from '#core/decide/entry-timing.ts';
import { keyId } from '#core/object/key.ts';
import type { Reconciliation } from '#core/reconcile/reconcile.ts';
import { formatDuration } from '#core/time/duration.ts';
import type { Instant } from '#core/time/instant.ts';
import type { Zone } from '#core/time/zone.ts';
import { utcText } from '#render/text/moment-text.ts';
import type { TextOptions } from '#render/text/palette.ts';
import type { UnreadOptions } from '#render/text/unread-text.ts';
import { idleText, isIdle } from './idle-text.ts';
import { orderChangesText, retentionText, scheduleText } from './schedule-text.ts';
import { summaryText } from './summary-text.ts';
import type { VerdictView } from './verdict-text.ts';

export type PlanView = Pick<Reconciliation, 'changeSet' | 'entries' | 'works'>;

export interface PlanTextOptions extends TextOptions, UnreadOptions {
  /** Above this number, idle and observed schedules are only counted. */
  readonly idleLimit?: number;
}

const IDLE_LIMIT = 20;

export function zoneOf({ entries }: PlanView, { key }: ScheduleChanges): Zone | undefined {
  const decision = entries.get(keyId(key))?.decision;
  return timingOf(decision)?.zone;
}

/** Renders each schedule's changes and reasons, then the totals. */
export function planText(plan: PlanView, options: PlanTextOptions): string {
  const { changeSet } = plan;
  const { now, graceSeconds, schedules, retention, works } = changeSet;
  const heading = options.palette.strong(`Plan for ${utcText(now)}`);
  const limit = options.idleLimit ?? IDLE_LIMIT;
  const isObserved = ({ verdict }: ScheduleChanges): boolean => verdict.code === 'observed';
  const manyObserved = schedules.filter(isObserved).length > limit;
  const isBrief = (schedule: ScheduleChanges): boolean =>
    isIdle(schedule) || (manyObserved && isObserved(schedule));
  const active = schedules.filter((schedule) => !isBrief(schedule));
  const blocks = active.map((schedule) => scheduleText(schedule, viewOf(plan, schedule, now), options));
  const idle = schedules.filter(isBrief).map((schedule) => ({ schedule, view: viewOf(plan, schedule, now) }));
  const rest = idle.length === 0 ? [] : [idleText(idle, limit, options)];
  const parts = [
    `${heading}, grace ${formatDuration(graceSeconds)}`,
    ...blocks,
    ...retention.map((one) => retentionText(one, options)),
    ...works.map((work) => orderChangesText(work, options)),
    ...rest,
    summaryText(plan, options),
  ];
  return `${parts.join('\n\n')}\n`;
}

export function viewOf(plan: PlanView, schedule: ScheduleChanges, now: Instant): VerdictView {
  const entry = plan.entries.get(keyId(schedule.key));
  return { now, zone: zoneOf(plan, schedule), isSuspended: entry?.decision?.state === 'suspended' };
}
