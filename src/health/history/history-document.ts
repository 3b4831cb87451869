import { toVerificationDocument } from '#core/kind/restore-evidence.ts';
import { toLogTailDocument } from '#core/model/container-log.ts';
import { formatInstant, formatOrNull } from '#core/time/instant.ts';
import type { HistoryDocument } from './history-schema.ts';
import type { ScheduleHistory, SlotRecord, TestRecord } from './records.ts';
import { summarize } from './summary.ts';

function toSlotDocument(record: SlotRecord, series: string): HistoryDocument['slots'][number] {
  const { outcome, slot, last, count, isManual, startedAt, seconds, cause } = record;
  return {
    slot: formatInstant(slot),
    outcome,
    ...(count > 1 && { count, lastSlot: formatInstant(last) }),
    ...(series !== '' && { series }),
    ...(isManual && { manual: true }),
    startedAt: formatOrNull(startedAt),
    durationSeconds: seconds ?? null,
    ...(cause && { cause }),
    ...toLogTailDocument(record.logTail),
  };
}

function toTestDocument(record: TestRecord): NonNullable<HistoryDocument['restoreTests']>[number] {
  const { seconds, count, first } = record;
  return {
    ...toVerificationDocument(record),
    durationSeconds: seconds,
    ...(count > 1 && { count, firstCompletedAt: formatInstant(first) }),
  };
}

/** The records of all series, oldest first. The series is named only if there are several. */
export function allRecords({
  series,
}: ScheduleHistory): readonly (SlotRecord & { readonly series: string })[] {
  return series
    .flatMap(({ name, records }) => records.map((one) => ({ ...one, series: series.length > 1 ? name : '' })))
    .sort((a, b) => a.slot - b.slot);
}

/** @param isWhole lists all records instead of the recent ones of the main series */
export function toHistoryDocument(
  history: ScheduleHistory | undefined,
  isWhole: boolean,
): { readonly history?: HistoryDocument } {
  const summary = summarize(history);
  if (history === undefined || summary === undefined) return {};
  const { since, counts, successRate = null, usualSeconds = null } = summary;
  const slots = isWhole
    ? allRecords(history).map((one) => toSlotDocument(one, one.series))
    : [...new Set(summary.slots)].map((one) => toSlotDocument(one, ''));
  return {
    history: {
      since: formatInstant(since),
      counts,
      successRate,
      usualDurationSeconds: usualSeconds,
      slots,
      ...(isWhole && history.tests && { restoreTests: history.tests.map(toTestDocument) }),
    },
  };
}
