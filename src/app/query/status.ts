import { type HealthReport, toStatusDocument } from '#analysis/health/status-document.ts';
import type { StatusDocument } from '#analysis/health/status-schema.ts';
import { historyState } from '#app/history/command-history.ts';
import type { StoreRef } from '#app/load/session.ts';
import type { CommonOptions, Optional } from '#app/options.ts';
import type { Ports } from '#app/ports.ts';
import type { UseCaseResult } from '#app/result.ts';
import { type Evaluation, resultStatusOfReads } from '#app/tick/evaluate.ts';
import { expressionsText } from '#core/forecast/entries.ts';
import { keyId } from '#core/object/key.ts';
import { findSchedules, scheduleOnlyTickOptions, withAllSchedules } from './find-schedule.ts';
import type { ObjectRef } from './object-ref.ts';
import { readHealth } from './read-health.ts';

export type StatusOptions = CommonOptions &
  Optional<{
    /** `KIND/NAME`. Default: all schedules. */
    schedule: string;
    /** Lists every recorded slot instead of the last ten, and takes slots from the existing runs if none is recorded. */
    history: boolean;
  }>;

export interface StatusResult extends UseCaseResult<StatusDocument>, HealthReport {}

/** Reports the health of every schedule, worst first. */
export function status(ports: Ports, store: StoreRef, options: StatusOptions): Promise<StatusResult> {
  const report = async (evaluation: Evaluation, ref: ObjectRef | undefined): Promise<StatusResult> => {
    const { tick, now, failedReads } = evaluation;
    const changeSet = findSchedules(evaluation, ref);
    const reading = await readHealth(evaluation, tick, changeSet, { startsHistory: options.history });
    const { rows } = reading;
    const listed = new Set(rows.map(({ key }) => keyId(key)));
    // A row already gives the reason for its schedule.
    const diagnostics = changeSet.diagnostics.filter(
      ({ object, code }) => code !== 'KindAbsent' && !(object && listed.has(keyId(object))),
    );
    const complete =
      !failedReads &&
      !diagnostics.some(({ code }) => code === 'ForecastUnreadable' || code === 'NamespaceFallback');
    const health = {
      rows,
      now,
      complete,
      source: store.kind === 'cluster' ? evaluation.store.description : undefined,
      expressions: new Map(
        [...listed].map((id) => [id, expressionsText(tick.reconciliation.entries.get(id))]),
      ),
      history: historyState(evaluation.history, rows),
      isWhole: options.history,
    };
    return {
      ...health,
      status: resultStatusOfReads(evaluation),
      diagnostics: [...diagnostics, ...reading.diagnostics],
      document: () => toStatusDocument(health),
    };
  };
  return withAllSchedules(ports, store, options, report, {
    overrides: (loaded) => ({
      ...scheduleOnlyTickOptions(loaded),
      reading: options.history ? 'history' : 'health',
    }),
    history: true,
    scope: 'all',
  });
}
