import { toObjectDocument } from '#core/change/change-document.ts';
import { toVerificationDocument } from '#core/kind/restore-evidence.ts';
import { maskText, newMask } from '#core/mask/mask.ts';
import { toLogTailDocument } from '#core/model/container-log.ts';
import { isMuted, muteEnd } from '#core/object/mute.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import type { Installer } from '#core/text/install-advice.ts';
import { formatInstant, formatOrNull, type Instant } from '#core/time/instant.ts';
import { toHistoryDocument } from '#health/history/history-document.ts';
import type { HistoryState } from '#health/history/records.ts';
import { causeText } from '#kubernetes/pods/cause.ts';
import { allWarnings, countHealth, type Diagnosis, type ScheduleHealth } from './health.ts';
import type { HealthDocument, StatusDocument } from './status-schema.ts';

export interface HealthReport {
  readonly rows: readonly ScheduleHealth[];
  readonly now: Instant;
  readonly complete: boolean;
  /** The cluster that was read, if any. */
  readonly source?: string | undefined;
  /** The cron expressions of each schedule, by `keyId`. */
  readonly expressions?: ReadonlyMap<string, string>;
  /** Undefined for input that cannot have a run history. */
  readonly history?: HistoryState | undefined;
  /** The document lists every record, and not only the recent ones. */
  readonly isWhole?: boolean | undefined;
  readonly installer?: Installer | undefined;
}

export function toHealthDocument(
  { state, reason, message, since, cause, logs, logTail }: Diagnosis & Pick<ScheduleHealth, 'state'>,
  mask = newMask(),
): HealthDocument {
  return {
    health: state,
    reason,
    message: maskText(message, mask),
    since: formatOrNull(since),
    ...(cause && { cause: maskText(causeText(cause), mask) }),
    ...(logs && { logs }),
    ...toLogTailDocument(logTail),
  };
}

export function* scheduleDocuments({
  rows,
  now,
  isWhole = false,
}: HealthReport): Generator<StatusDocument['schedules'][number]> {
  const mask = newMask();
  for (const { lastSuccess, activeRun, ...row } of rows) {
    const warnings = allWarnings(row);
    yield {
      ...toObjectDocument(apiVersionOf(row.type), row.key),
      ...toHealthDocument(row, mask),
      lastSuccess: formatOrNull(lastSuccess),
      lastSuccessAgeSeconds: lastSuccess === undefined ? null : now - lastSuccess,
      consecutiveFailures: row.consecutiveFailures ?? null,
      ...(row.isFailureCountLowerBound && { isFailureCountLowerBound: true }),
      ...(row.slotsWithoutSuccess && { slotsWithoutSuccess: row.slotsWithoutSuccess }),
      activeRun: activeRun ? { name: activeRun.name ?? null, since: formatOrNull(activeRun.since) } : null,
      next: formatOrNull(row.next),
      ...(row.freeze?.state === 'frozen' && { frozenUntil: formatInstant(row.freeze.until) }),
      ...(row.freeze?.state === 'ended' && { hasEnded: true }),
      ...(isMuted(row.metadata, now) && { mute: { until: formatOrNull(muteEnd(row.metadata)) } }),
      ...(row.verification && { verification: toVerificationDocument(row.verification) }),
      ...(warnings.length > 0 && { warnings }),
      ...toHistoryDocument(row.history, isWhole),
    };
  }
}

export function toStatusDocument(
  report: HealthReport,
  schedules = [...scheduleDocuments(report)],
): StatusDocument {
  const { rows, now, complete, history } = report;
  return {
    formatVersion: 1,
    now: formatInstant(now),
    complete,
    ...(history && { history }),
    counts: countHealth(rows),
    schedules,
  };
}
