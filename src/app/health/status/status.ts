/** The use case of `status`. */

import { expectsHistory, historyState } from '#app/session/history/command-history.ts';
import { installerIn } from '#app/session/load/install-advice.ts';
import type { Call, Loaded } from '#app/session/load/session.ts';
import type { CommonOptions, Optional } from '#app/session/options.ts';
import { notice, type UseCaseResult } from '#app/session/result.ts';
import { scheduleOnlyTickOptions, withAllSchedules } from '#app/tick/select/find-schedule.ts';
import { type EvaluateOptions, type Evaluation, resultStatusOfReads } from '#app/tick/tick.ts';
import { PLAN } from '#backups/api/resources.ts';
import { expressionsText } from '#core/forecast/entries.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { keyId } from '#core/object/key.ts';
import { type HealthReport, toStatusDocument } from '#health/status/status-document.ts';
import type { StatusDocument } from '#health/status/status-schema.ts';
import { readHealth } from './read-health.ts';
import { stoppedWorkloadWarnings } from './stopped-workloads.ts';

export type StatusOptions = CommonOptions &
  Optional<{
    /** `KIND/NAME`. Default: all schedules. */
    schedule: string;
    /** Lists every recorded slot instead of the last ten, and takes slots from the existing runs if none is recorded. */
    history: boolean;
  }>;

export interface StatusResult extends UseCaseResult<StatusDocument>, HealthReport {
  readonly expectsHistory: boolean;
}

const CAPTURE_NOTICE = notice(
  'a capture lacks objects that runs need, such as Secrets and Services, so a schedule whose next run cannot start may look healthy',
);

/**
 * Looks for the workloads that a restore has left stopped. A copy for staging may be in a namespace without any Plan.
 * A cluster that has only other schedules is spared the requests.
 */
async function findStopped(
  evaluation: Evaluation,
  rows: HealthReport['rows'],
  isOfOne: boolean,
): Promise<readonly Diagnostic[]> {
  const hasOnlyOthers = rows.length > 0 && rows.every(({ type }) => type !== PLAN);
  if (evaluation.ref.kind !== 'cluster' || hasOnlyOthers) return [];
  const namespaces = isOfOne ? rows.map(({ key }) => key.namespace) : evaluation.selection.namespaces;
  return stoppedWorkloadWarnings(evaluation, namespaces);
}

/** Reports the health of every schedule, worst first. */
export function status(call: Call<StatusOptions>): Promise<StatusResult> {
  const { ref, options } = call;
  const overrides = (loaded: Loaded): EvaluateOptions => ({
    ...scheduleOnlyTickOptions(loaded),
    reading: options.history ? 'history' : 'health',
  });
  return withAllSchedules(
    { ...call, overrides, readsHistory: true, scope: 'all' },
    async (evaluation, changeSet) => {
      const { tick, now, failedReads } = evaluation;
      const reading = await readHealth(evaluation, tick, changeSet, {
        startsHistory: options.history,
        logs: {},
      });
      const { rows } = reading;
      if (ref.kind === 'capture' && evaluation.origin === 'cluster') evaluation.notices.push(CAPTURE_NOTICE);
      const listed = new Set(rows.map(({ key }) => keyId(key)));
      // A row already gives the reason for its schedule.
      const diagnostics = changeSet.diagnostics.filter(
        ({ object, code }) => code !== 'KindAbsent' && !(object && listed.has(keyId(object))),
      );
      const complete =
        !failedReads &&
        !diagnostics.some(({ code }) => code === 'ForecastUnreadable' || code === 'NamespaceFallback');
      const stopped = await findStopped(evaluation, rows, options.schedule !== undefined);
      const health = {
        rows,
        now,
        complete,
        source: ref.kind === 'cluster' ? evaluation.store.description : undefined,
        expressions: new Map(
          [...listed].map((id) => [id, expressionsText(tick.reconciliation.entries.get(id))]),
        ),
        history: historyState(evaluation, rows),
        isWhole: options.history,
        installer: installerIn(evaluation.installation),
      };
      return {
        ...health,
        expectsHistory: expectsHistory(evaluation),
        status: resultStatusOfReads(evaluation),
        diagnostics: [...diagnostics, ...reading.diagnostics, ...stopped],
        document: () => toStatusDocument(health),
      };
    },
  );
}
