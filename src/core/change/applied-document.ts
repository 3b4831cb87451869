import { apiVersionOf, EVENT } from '#core/object/resource.ts';
import type { DiagnosticDocument, ObjectDocument, VerdictDocument } from '#schemas/schema-parts.ts';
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

export interface AppliedChangeDocument {
  readonly verb: AppliedChange['change']['verb'];
  readonly object: ObjectDocument;
  readonly state: AppliedChange['state'];
  readonly message?: string;
}

export interface AppliedScheduleDocument extends ObjectDocument {
  readonly verdict: VerdictDocument;
  readonly applied: readonly AppliedChangeDocument[];
}

export interface AppliedOrderDocument extends Omit<AppliedScheduleDocument, 'verdict'> {
  readonly driver: string;
  readonly state: AppliedOrder['state'];
}

/** The JSON form of an apply report. */
export interface AppliedDocument {
  readonly formatVersion: 1;
  readonly partial: boolean;
  readonly counts: Readonly<Record<AppliedChange['state'], number>>;
  readonly schedules: readonly AppliedScheduleDocument[];
  /** Omitted if retention deletes nothing. */
  readonly retention?: readonly Omit<AppliedScheduleDocument, 'verdict'>[];
  /** Omitted if no order had changes. */
  readonly works?: readonly AppliedOrderDocument[];
  readonly diagnostics: readonly DiagnosticDocument[];
}

function toAppliedChange({ change, state, message }: AppliedChange): AppliedChangeDocument {
  const type = change.verb === 'event' ? EVENT : change.type;
  return {
    verb: change.verb,
    object: toObjectDocument(apiVersionOf(type), change.key),
    state,
    ...(message === undefined ? {} : { message: maskText(message, newMask()) }),
  };
}

function toAppliedSchedule({ schedule, verdict, applied }: AppliedSchedule): AppliedScheduleDocument {
  return {
    ...toObjectDocument(apiVersionOf(schedule.type), schedule.key),
    verdict: toVerdictDocument(verdict),
    applied: applied.map(toAppliedChange),
  };
}

function toAppliedRetention({ owner, applied }: AppliedRetention): Omit<AppliedScheduleDocument, 'verdict'> {
  return { ...toObjectDocument(apiVersionOf(owner.type), owner.key), applied: applied.map(toAppliedChange) };
}

function toAppliedOrder({ work, state, applied }: AppliedOrder): AppliedOrderDocument {
  const { type, key, driver } = work;
  return {
    ...toObjectDocument(apiVersionOf(type), key),
    driver,
    state,
    applied: applied.map(toAppliedChange),
  };
}

export function countApplied(report: ApplyReport): AppliedDocument['counts'] {
  const counts = { done: 0, unnecessary: 0, failed: 0, skipped: 0 };
  for (const { applied } of [...report.schedules, ...report.retention, ...report.works]) {
    for (const { state } of applied) counts[state] += 1;
  }
  return counts;
}

export function toAppliedDocument(report: ApplyReport): AppliedDocument {
  return {
    formatVersion: 1,
    partial: report.partial,
    counts: countApplied(report),
    schedules: report.schedules.map(toAppliedSchedule),
    ...(report.retention.length === 0 ? {} : { retention: report.retention.map(toAppliedRetention) }),
    ...(report.works.length === 0 ? {} : { works: report.works.map(toAppliedOrder) }),
    diagnostics: report.diagnostics.map(toDiagnosticDocument),
  };
}
