import { startOfRun } from '#core/decide/stuck-run.ts';
import type { KubeObject } from '#core/object/object.ts';
import { inferredRun, isFinished, type Run } from '#core/run/phase.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { hasResult, RECENT_RECORDS, type SeriesHistory, type SlotRecord } from './records.ts';
import { wasStuck } from './stored-causes.ts';

const GONE: KubeObject = { apiVersion: '', kind: 'run', metadata: { name: '' } };

function isManual({ manual, slot }: Run): boolean {
  return manual || slot === undefined;
}

export function slotOfRun(run: Run): Instant | undefined {
  return isManual(run) ? startOfRun(run) : run.slot;
}

/**
 * Identifies a record by its minute, because another operator's run and the events about it can differ by seconds. A
 * manual run's key is its negative second.
 */
export function keyOfRecord({ isManual, slot }: Pick<SlotRecord, 'isManual' | 'slot'>): number {
  return isManual ? -slot : Math.floor(slot / 60);
}

export function keyOfRun(run: Run): number {
  return keyOfRecord({ isManual: isManual(run), slot: slotOfRun(run) ?? instant(0) });
}

function standIn(record: SlotRecord): Run {
  const { outcome, slot, isManual, startedAt = slot, seconds, cause, logTail } = record;
  const finishedAt: Instant | undefined = seconds === undefined ? undefined : instant(startedAt + seconds);
  return {
    ...inferredRun(GONE, outcome === 'failed' ? 'failed' : 'succeeded'),
    manual: isManual === true,
    startedAt,
    recorded: { cause, isGone: true },
    recordedLog: logTail,
    warning: outcome === 'failed' || wasStuck(record) ? undefined : cause,
    ...(!isManual && { slot }),
    ...(finishedAt && { finishedAt }),
  };
}

/** Returns a placeholder for a failed run that was deleted. Only its slot is known. */
export function deletedFailure(slot: Instant): Run {
  return standIn({ outcome: 'failed', slot, last: slot, count: 1 });
}

/** Adds the recorded runs that were deleted or not read, and the recorded causes and logs of the others. */
export function withRecordedRuns(live: readonly Run[], series: SeriesHistory | undefined): readonly Run[] {
  if (series === undefined) return live;
  const singles = series.records.filter((record) => record.count === 1);
  const results = singles.filter(hasResult);
  // Older runs only give the usual duration, which matters while a run is active.
  const lastSuccess = results.findLastIndex(({ outcome }) => outcome === 'succeeded');
  const wanted = results.slice(live.every(isFinished) ? Math.max(0, lastSuccess - 1) : -RECENT_RECORDS);
  if (live.length === 0) return wanted.map(standIn);
  const groups = Map.groupBy(
    live.filter(({ phase }) => phase !== 'inert'),
    keyOfRun,
  );
  const gone = wanted.filter((record) => {
    const left = groups.get(keyOfRecord(record))?.length ?? 0;
    return left === 0 || (record.outcome === 'failed' && left < (record.width ?? 1));
  });
  const byKey = new Map(singles.map((record) => [keyOfRecord(record), record]));
  const explained = live.map((run): Run => {
    const { cause, logTail, outcome } = byKey.get(keyOfRun(run)) ?? {};
    const withLog = logTail === undefined ? run : { ...run, recordedLog: logTail };
    if (cause === undefined || run.phase !== 'failed') return withLog;
    return { ...withLog, recorded: { cause, isGone: false, hasFailed: outcome === 'failed' } };
  });
  return [...explained, ...gone.map(standIn)];
}
