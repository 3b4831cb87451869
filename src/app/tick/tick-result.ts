/** Joins the passes of a tick into one result. */

import { MinutehandError, type ResultStatus } from '#app/session/result.ts';
import type { ApplyReport } from '#core/change/applied.ts';
import { toAppliedDocument } from '#core/change/applied-document.ts';
import type { ChangeSetDocument } from '#core/change/change-set-schema.ts';
import { toChangeSetDocument } from '#core/change/document.ts';
import type { Lag } from '#core/model/lag.ts';
import type { Observed } from '#core/model/observed.ts';
import { isReported } from '#core/reconcile/orders.ts';
import { toLagDocument } from '#health/telemetry/lag-document.ts';
import type { TickOutcome } from '#health/telemetry/tick-record.ts';
import { joinChangeSets, joinDiagnostics, joinReports } from './join-plans.ts';
import type { PlanResult } from './plan.ts';
import { type Evaluation, resultStatusOfReads, wholeChangeSet } from './tick.ts';

/** A decision that was checked and applied. Its `diagnostics` are those of the store after the writes. */
export interface AppliedPass extends Evaluation {
  readonly passedSelfCheck: boolean;
  readonly report: ApplyReport;
}

/** A follow-up or sweep, or the error that ended it. */
export type LaterPass = AppliedPass | MinutehandError;

export interface TickDocument {
  readonly formatVersion: 1;
  readonly changeSet: ChangeSetDocument;
  readonly applied: ReturnType<typeof toAppliedDocument>;
  readonly lag?: ReturnType<typeof toLagDocument>;
}

export interface TickResult extends PlanResult<TickDocument> {
  readonly outcome: TickOutcome;
  readonly lag: Lag | undefined;
  /** The long lists of schedules after the tick's writes, if they were kept. */
  readonly keptSchedules?: (() => Observed) | undefined;
}

function statusOf(pass: AppliedPass): ResultStatus {
  return !pass.failedReads && (pass.report.partial || !pass.passedSelfCheck)
    ? 'partial'
    : resultStatusOfReads(pass);
}

/** Reports a tick, its follow-up and its sweep as one. */
export function buildTickResult(
  slots: AppliedPass,
  later: readonly LaterPass[],
  isWhole: boolean,
  lag: Lag | undefined,
): TickResult {
  const { kinds, drivers, reconciliation } = slots.tick;
  const applied = later.filter((pass): pass is AppliedPass => !(pass instanceof MinutehandError));
  const passes = [slots, ...applied];
  const changeSet = passes.map(({ tick, input }) => wholeChangeSet(tick, input)).reduce(joinChangeSets);
  const report = passes.map((pass) => pass.report).reduce(joinReports);
  const laterWorks = applied.flatMap(({ tick }) => [...tick.reconciliation.works]);
  const reported = laterWorks.filter(([, { work }]) => isReported(work));
  const works = new Map([...reported.toReversed(), ...reconciliation.works]);
  const hasLaterFailed = later.some(
    (pass) => pass instanceof MinutehandError || statusOf(pass) !== 'complete',
  );
  const scheduleKinds = kinds.map(({ resource }) => resource.kind);
  const orderKinds = [...new Set(drivers.flatMap(({ orders }) => orders.map(({ kind }) => kind)))];
  return {
    status: hasLaterFailed ? 'partial' : statusOf(slots),
    diagnostics: [
      changeSet.diagnostics,
      slots.diagnostics,
      ...later.map(({ diagnostics }) => diagnostics),
      report.diagnostics,
    ].reduce(joinDiagnostics),
    failedReads: passes.some(({ failedReads }) => failedReads),
    lag,
    reconciliation: { ...reconciliation, changeSet, works },
    outcome: { changeSet, report, isWhole, works, kinds: scheduleKinds, orderKinds },
    document: () => ({
      formatVersion: 1,
      changeSet: toChangeSetDocument(changeSet),
      applied: toAppliedDocument(report),
      ...(lag && { lag: toLagDocument(lag) }),
    }),
  };
}
