import type { Lag } from '#analysis/telemetry/lag.ts';
import { toLagDocument } from '#analysis/telemetry/lag-document.ts';
import type { TickOutcome } from '#analysis/telemetry/tick-record.ts';
import { MinutehandError, type ResultStatus } from '#app/result.ts';
import type { ApplyReport } from '#core/change/applied.ts';
import { toAppliedDocument } from '#core/change/applied-document.ts';
import { type ChangeSet, countChanges } from '#core/change/change-set.ts';
import type { ChangeSetDocument } from '#core/change/change-set-schema.ts';
import { toChangeSetDocument } from '#core/change/document.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { compareKeys, keyId } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { isReported } from '#core/reconcile/orders.ts';
import { type Evaluation, resultStatusOfReads } from './evaluate.ts';
import type { PlanResult } from './plan.ts';
import { wholeChangeSet } from './tick.ts';

/** A decision that was checked and applied. Its `diagnostics` are those of the store after the writes. */
export interface AppliedPass extends Evaluation {
  readonly passedSelfCheck: boolean;
  readonly report: ApplyReport;
}

export interface TickDocument {
  readonly formatVersion: 1;
  readonly changeSet: ChangeSetDocument;
  readonly applied: ReturnType<typeof toAppliedDocument>;
  readonly lag?: ReturnType<typeof toLagDocument>;
}

export interface TickResult extends PlanResult<TickDocument> {
  readonly outcome: TickOutcome;
  readonly lag: Lag | undefined;
}

/** Concatenates `field` of the entries for the same object. The first entry keeps its verdict. */
function joined<Field extends string, T extends Readonly<Record<Field, readonly unknown[]>>>(
  first: readonly T[],
  second: readonly T[],
  field: Field,
  keyOf: (entry: T) => ObjectKey,
): readonly T[] {
  if (second.length === 0) return first;
  const byKey = new Map(first.map((entry) => [keyId(keyOf(entry)), entry]));
  for (const entry of second) {
    const id = keyId(keyOf(entry));
    const earlier = byKey.get(id);
    byKey.set(
      id,
      earlier === undefined ? entry : { ...earlier, [field]: [...earlier[field], ...entry[field]] },
    );
  }
  return [...byKey.values()].sort((a, b) => compareKeys(keyOf(a), keyOf(b)));
}

function joinDiagnostics(first: readonly Diagnostic[], second: readonly Diagnostic[]): readonly Diagnostic[] {
  const idOf = ({ object, what }: Diagnostic): string => `${object && keyId(object)} ${what}`;
  const known = new Set(first.map(idOf));
  return [...first, ...second.filter((one) => !known.has(idOf(one)))];
}

function joinChangeSets(first: ChangeSet, second: ChangeSet): ChangeSet {
  const schedules = joined(
    first.schedules,
    second.schedules.filter(({ changes }) => changes.length > 0),
    'changes',
    ({ key }) => key,
  );
  const retention = joined(first.retention, second.retention, 'changes', ({ key }) => key);
  const works = joined(first.works, second.works, 'changes', ({ key }) => key);
  const counts = countChanges(schedules, retention, works, first.counts.works?.failedEarlier);
  return {
    ...first,
    schedules,
    retention,
    works,
    counts,
    diagnostics: joinDiagnostics(first.diagnostics, second.diagnostics),
  };
}

function joinReports(first: ApplyReport, second: ApplyReport): ApplyReport {
  return {
    schedules: joined(first.schedules, second.schedules, 'applied', ({ schedule }) => schedule.key),
    retention: joined(first.retention, second.retention, 'applied', ({ owner }) => owner.key),
    works: joined(first.works, second.works, 'applied', ({ work }) => work.key),
    diagnostics: joinDiagnostics(first.diagnostics, second.diagnostics),
    partial: first.partial || second.partial,
  };
}

function statusOf(pass: AppliedPass): ResultStatus {
  return !pass.failedReads && (pass.report.partial || !pass.passedSelfCheck)
    ? 'partial'
    : resultStatusOfReads(pass);
}

/** Reports a tick and its sweep as one. */
export function buildTickResult(
  slots: AppliedPass,
  sweep: AppliedPass | MinutehandError | undefined,
  isWhole: boolean,
  lag: Lag | undefined,
): TickResult {
  const { kinds, drivers, reconciliation } = slots.tick;
  const passes = sweep === undefined || sweep instanceof MinutehandError ? [slots] : [slots, sweep];
  const changeSet = passes.map(({ tick, input }) => wholeChangeSet(tick, input)).reduce(joinChangeSets);
  const report = passes.map((pass) => pass.report).reduce(joinReports);
  const swept = [...(passes[1]?.tick.reconciliation.works ?? [])].filter(([, { work }]) => isReported(work));
  const works = new Map([...swept, ...reconciliation.works]);
  const hasSweepFailed = sweep instanceof MinutehandError || (sweep && statusOf(sweep) !== 'complete');
  const orderKinds = [...new Set(drivers.flatMap(({ orders }) => orders.map(({ kind }) => kind)))];
  return {
    status: hasSweepFailed ? 'partial' : statusOf(slots),
    diagnostics: [
      changeSet.diagnostics,
      slots.diagnostics,
      sweep?.diagnostics ?? [],
      report.diagnostics,
    ].reduce(joinDiagnostics),
    failedReads: passes.some(({ failedReads }) => failedReads),
    lag,
    reconciliation: { ...reconciliation, changeSet, works },
    outcome: {
      changeSet,
      report,
      isWhole,
      works,
      kinds: kinds.map(({ resource }) => resource.kind),
      orderKinds,
    },
    document: () => ({
      formatVersion: 1,
      changeSet: toChangeSetDocument(changeSet),
      applied: toAppliedDocument(report),
      ...(lag && { lag: toLagDocument(lag) }),
    }),
  };
}
