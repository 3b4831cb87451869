/** Converts the weekly summary to its JSON form. */

import { toVerificationDocument, type VerificationDocument } from '#core/kind/restore-evidence.ts';
import { maskText, newMask } from '#core/mask/mask.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { formatInstant, formatOrNull } from '#core/time/instant.ts';
import { type Cause, causeText } from '#kubernetes/pods/cause.ts';
import type { ScheduleWeek } from './schedule-week.ts';
import { lateInstallTime, type Week } from './week.ts';

interface ScheduleWeekDocument extends ObjectKey, Pick<ScheduleWeek, 'health' | 'coverage' | 'counts'> {
  readonly causes: Readonly<Record<keyof ScheduleWeek['causes'], readonly string[]>>;
  readonly muted: boolean;
  readonly pause: NonNullable<ScheduleWeek['pause']> | null;
  readonly recordedSince: string | null;
  /** Only for a Plan. */
  readonly verification?: VerificationDocument | null;
  readonly failedRestoreTests?: number;
}

export interface WeekDocument extends Pick<Week, 'verdict' | 'counts'> {
  readonly from: string;
  readonly to: string;
  readonly lastTick: string | null;
  /** The time of the first tick, if the week began before it. */
  readonly installedAt: string | null;
  /** The gaps of an hour or more in the ticks, oldest first. */
  readonly gaps: readonly { readonly from: string; readonly to: string; readonly routine: boolean }[];
  readonly schedules: readonly ScheduleWeekDocument[];
  /** The schedules that ran in the week, and no longer exist. */
  readonly gone: readonly ObjectKey[];
}

function testFields({ newest, failed }: NonNullable<ScheduleWeek['tests']>) {
  const masked = newest && { ...newest, message: newest.message && maskText(newest.message, newMask()) };
  return { verification: masked ? toVerificationDocument(masked) : null, failedRestoreTests: failed };
}

function toScheduleDocument(schedule: ScheduleWeek): ScheduleWeekDocument {
  const { key, health, isMuted, pause = null, coverage, recordedSince, counts, causes, tests } = schedule;
  const textsOf = (all: readonly Cause[]): readonly string[] => all.map((cause) => causeText(cause));
  return {
    ...key,
    health,
    muted: isMuted,
    pause,
    coverage,
    recordedSince: formatOrNull(recordedSince),
    counts,
    causes: { failed: textsOf(causes.failed), lost: textsOf(causes.lost), skipped: textsOf(causes.skipped) },
    ...(tests && testFields(tests)),
  };
}

function toGapDocuments({ gaps, stops }: Week): WeekDocument['gaps'] {
  const all = [...gaps, ...stops].sort((a, b) => a.from - b.from);
  return all.map((gap) => ({
    from: formatInstant(gap.from),
    to: formatInstant(gap.to),
    routine: stops.includes(gap),
  }));
}

export function toWeekDocument(week: Week): WeekDocument {
  const { from, to, lastTick, verdict, counts, schedules } = week;
  return {
    from: formatInstant(from),
    to: formatInstant(to),
    lastTick: typeof lastTick === 'number' ? formatInstant(lastTick) : null,
    installedAt: formatOrNull(lateInstallTime(week)),
    gaps: toGapDocuments(week),
    verdict,
    counts,
    schedules: schedules.map(toScheduleDocument),
    gone: week.gone,
  };
}
