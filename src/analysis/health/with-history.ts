import { recordSlots } from '#analysis/history/record-slots.ts';
import type { SlotRecord } from '#analysis/history/records.ts';
import { type ScheduleHistory, shortUid } from '#analysis/history/records.ts';
import type { Instant } from '#core/time/instant.ts';
import { formatInstant } from '#core/time/instant.ts';
import { type Diagnosis, type HistoryFacts, isUnhealthyReason, STATE_BY_REASON } from './health.ts';
import { findIntermittentFailures, isLongUnknown } from './over-time.ts';
import { type Assessed, TICKS_STOPPED, viewOf } from './series-view.ts';
import type { RunSeries } from './track.ts';

/** Ticks record a slot at most two tolerances late. */
const STALE_TOLERANCES = 3;

/** The first slot that ticks should have recorded by now, and have not. */
function staleSince(
  stored: ScheduleHistory,
  tracks: readonly RunSeries[],
  { context }: Assessed,
): Instant | undefined {
  const limit = context.now - STALE_TOLERANCES * context.tolerance;
  return stored.series.find(
    ({ name, through, next = Infinity }) =>
      next < limit && tracks.find((track) => track.name === name)?.next(through) === next,
  )?.next;
}

/** Slots that passed without a tick are not failures of the schedule. */
function afterOutage(diagnosis: Diagnosis, records: readonly SlotRecord[]): Diagnosis {
  if (diagnosis.reason !== 'NoRecentSuccess') return diagnosis;
  const lost = records.filter(({ last, outcome }) => last >= (diagnosis.since ?? 0) && outcome !== 'running');
  if (lost[0] === undefined || lost.some(({ cause }) => cause !== TICKS_STOPPED)) return diagnosis;
  const message = `${TICKS_STOPPED}, so the slots from ${formatInstant(lost[0].slot)} on had no run; ticks have resumed`;
  return { ...diagnosis, reason: 'NoOutcome', message, cause: undefined };
}

/** Adds what was just seen to a schedule's history, and applies the rules that need a stored one. */
export function withHistory(
  stored: ScheduleHistory | undefined,
  seen: readonly RunSeries[],
  assessed: Assessed,
): Partial<Diagnosis> & HistoryFacts {
  const { entry, context } = assessed;
  const isMain = ({ name }: RunSeries): number => Number(name === entry.kind.backups?.trigger);
  const tracks = seen.toSorted((a, b) => isMain(b) - isMain(a));
  const series = tracks.map((track) =>
    recordSlots(
      stored?.series.find(({ name }) => name === track.name),
      viewOf(track, assessed),
    ),
  );
  const diagnosis = afterOutage(assessed.diagnosis, series[0]?.records ?? []);
  const isJudged = stored && !isUnhealthyReason(diagnosis) && !entry.schedule.suspended;
  const [problem] = isJudged
    ? tracks.flatMap(({ next }, index) => findIntermittentFailures(series[index]?.records ?? [], next) ?? [])
    : [];
  const { reason } = problem ?? diagnosis;
  // Nobody can fix a kind that records no outcomes.
  const isUnknown = STATE_BY_REASON[reason] === 'unknown' && reason !== 'NotRecorded';
  const unknownSince = isUnknown ? (stored?.unknownSince ?? context.now) : undefined;
  const { uid, resourceVersion = '' } = entry.schedule.object.metadata;
  const version = reason === 'Succeeded' || reason === 'Suspended' ? resourceVersion : '';
  const isSame =
    stored?.version === version &&
    stored.unknownSince === unknownSince &&
    stored.series.length === series.length &&
    series.every((one, index) => one === stored.series[index]);
  return {
    ...diagnosis,
    ...(problem && { ...problem, logs: undefined }),
    history: isSame ? stored : { uid: shortUid(uid), version, unknownSince, series },
    isHistoryNew: !isSame,
    historyStaleSince: stored && staleSince(stored, tracks, assessed),
    isLongUnknown: unknownSince && tracks.some(({ next }) => isLongUnknown(unknownSince, next, context.now)),
  };
}
