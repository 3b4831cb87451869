import { omitUndefined, unlessEmpty } from '#core/object/omit-undefined.ts';
import { apiVersionOf, EVENT } from '#core/object/resource.ts';
import type {
  AppliedChange,
  AppliedOrder,
  AppliedRetention,
  AppliedSchedule,
  ApplyReport,
} from './applied.ts';
import { toObjectDocument } from './change-document.ts';
import { toDiagnosticDocument } from './diagnostic-document.ts';
import { maskText, newMask } from './mask.ts';
import { toVerdictDocument } from './verdict-document.ts';

/** The JSON form of an apply report. */
export type AppliedDocument = ReturnType<typeof toAppliedDocument>;

function toAppliedChange({ change, state, message }: AppliedChange) {
  const type = change.verb === 'event' ? EVENT : change.type;
  return omitUndefined({
    verb: change.verb,
    object: toObjectDocument(apiVersionOf(type), change.key),
    state,
    message: message && maskText(message, newMask()),
  });
}

function toAppliedSchedule({ schedule, verdict, applied }: AppliedSchedule) {
  return omitUndefined({
    ...toObjectDocument(apiVersionOf(schedule.type), schedule.key),
    verdict: toVerdictDocument(verdict),
    applied: applied.map(toAppliedChange),
  });
}

function toAppliedRetention({ owner, applied }: AppliedRetention) {
  return omitUndefined({
    ...toObjectDocument(apiVersionOf(owner.type), owner.key),
    applied: applied.map(toAppliedChange),
  });
}

function toAppliedOrder({ work, state, applied }: AppliedOrder) {
  return omitUndefined({
    ...toObjectDocument(apiVersionOf(work.type), work.key),
    driver: work.driver,
    state,
    applied: applied.map(toAppliedChange),
  });
}

export function countApplied(report: ApplyReport): Readonly<Record<AppliedChange['state'], number>> {
  const counts = { done: 0, unnecessary: 0, failed: 0, skipped: 0 };
  for (const { applied } of [...report.schedules, ...report.retention, ...report.works]) {
    for (const { state } of applied) counts[state] += 1;
  }
  return counts;
}

export function toAppliedDocument(report: ApplyReport) {
  return omitUndefined({
    formatVersion: 1,
    partial: report.partial,
    counts: countApplied(report),
    schedules: report.schedules.map(toAppliedSchedule),
    retention: unlessEmpty(report.retention)?.map(toAppliedRetention),
    works: unlessEmpty(report.works)?.map(toAppliedOrder),
    diagnostics: report.diagnostics.map(toDiagnosticDocument),
  });
}
