/** Finds the handed-over schedules that no tick will start, before they miss a slot. */
import { type ChartPermissions, listTickCronJobs, readChartPermissions } from '#app/load/installed-config.ts';
import { isSelected } from '#app/load/select.ts';
import type { Evaluation } from '#app/tick/evaluate.ts';
import type { Entry } from '#core/decide/settle.ts';
import { worstFirst } from '#core/health/assess.ts';
import { type Diagnosis, isUnhealthy, type ScheduleHealth, STATE_BY_REASON } from '#core/health/health.ts';
import { isHandedOver } from '#core/kind/handover.ts';
import { keyId } from '#core/object/key.ts';
import { memberAt } from '#core/object/value-at.ts';
import { fieldOf } from '#core/text/field-of.ts';

export interface CheckedHealth extends ScheduleHealth {
  /** Why no tick starts it. */
  readonly unscheduled?: string;
}

function whyLeftOut(
  { kind, schedule: { object } }: Entry,
  { config }: Evaluation,
  chart: ChartPermissions | undefined,
): string | undefined {
  const [field, { namespace = '' }] = [fieldOf(kind.id), object.metadata];
  if (!isSelected(object, config))
    return 'the configured namespaces or selector exclude it, so ticks ignore it';
  if (chart?.handover.includes(field) === false)
    return `ticks may not start its runs; add ${field} to the chart's value handover`;
  const { workloadNamespaces = [] } = chart ?? {};
  return kind.run.kind === 'Job' && workloadNamespaces.length > 0 && !workloadNamespaces.includes(namespace)
    ? `ticks may not create its Jobs; add ${namespace} to the chart's value workloadNamespaces`
    : undefined;
}

async function problemFinder(evaluation: Evaluation): Promise<(entry: Entry) => Diagnosis | undefined> {
  const listing = await listTickCronJobs(evaluation.store);
  const isComplete = listing.state === 'read' && !listing.scope && !listing.incomplete;
  const ticks = listing.state === 'read' ? listing.objects : [];
  // Whoever passes a configuration may run the ticks outside the cluster.
  const isStopped =
    isComplete &&
    (ticks.length > 0 || evaluation.options.config === undefined) &&
    ticks.every(({ object }) => memberAt(object.spec, 'suspend') === true);
  const state = ticks.length === 0 ? 'is not installed' : 'is suspended';
  const stopped = `Minutehand's CronJob ${state}, so no tick is running, unless you start ticks in another way`;
  const chart = await readChartPermissions(evaluation.store);
  return (entry) => {
    // Another installation may select the schedule.
    const message = ticks.length > 1 ? undefined : whyLeftOut(entry, evaluation, chart);
    if (message !== undefined) return { reason: 'Misconfigured', message };
    return isStopped ? { reason: 'NoScheduler', message: stopped } : undefined;
  };
}

/** Earlier successes do not make a handed-over schedule healthy if nothing starts its next run. */
export async function withSchedulerProblems(
  evaluation: Evaluation,
  rows: readonly ScheduleHealth[],
): Promise<readonly CheckedHealth[]> {
  const handedOver = ({ key }: ScheduleHealth): Entry | undefined => {
    const entry = evaluation.tick.reconciliation.entries.get(keyId(key));
    return entry?.decision && isHandedOver(entry.kind, entry.schedule.object) ? entry : undefined;
  };
  if (evaluation.ref.kind !== 'cluster' || !rows.some(handedOver)) return rows;
  const problemOf = await problemFinder(evaluation);
  return worstFirst(
    rows.map((row): CheckedHealth => {
      const entry = handedOver(row);
      const problem = entry && problemOf(entry);
      if (problem === undefined) return row;
      const checked = { ...row, unscheduled: problem.message };
      if (row.state === 'suspended') return checked;
      if (isUnhealthy(row.state)) return { ...checked, message: `${row.message}; ${problem.message}` };
      return { ...checked, ...problem, state: STATE_BY_REASON[problem.reason] };
    }),
  );
}
