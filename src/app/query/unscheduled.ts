/** Finds the schedules that no tick will start, before they miss a slot. */

import { worstFirst } from '#analysis/health/assess.ts';
import {
  type Diagnosis,
  isUnhealthy,
  type ScheduleHealth,
  STATE_BY_REASON,
} from '#analysis/health/health.ts';
import { type ChartPermissions, listTickCronJobs, readChartPermissions } from '#app/load/installed-config.ts';
import { isSelected } from '#app/load/select.ts';
import type { Evaluation } from '#app/tick/evaluate.ts';
import type { Entry } from '#core/decide/settle.ts';
import { isHandedOver } from '#core/kind/handover.ts';
import { textMember } from '#core/object/canonical.ts';
import { keyId } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { valueAt } from '#core/object/value-at.ts';
import { fieldOf } from '#core/text/field-of.ts';
import { formatInstant, type Instant, parseInstant } from '#core/time/instant.ts';

/** In seconds, as in the alert MinutehandTickNotSucceeding. */
const MAX_TICK_AGE = 300;

export interface CheckedHealth extends ScheduleHealth {
  /** Why no tick starts it. */
  readonly unscheduled?: string;
}

type Problem = Diagnosis & Pick<CheckedHealth, 'unscheduled'>;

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

function stopped(state: string): Problem {
  const message = `Minutehand's CronJob ${state}, so no tick is running, unless you start ticks in another way`;
  return { reason: 'NoScheduler', message, unscheduled: message };
}

const MISSING = stopped('is not installed');
const SUSPENDED = stopped('is suspended');

/** Checks one of Minutehand's own CronJobs. */
function tickProblem({ spec = {}, status }: KubeObject, now: Instant): Problem | undefined {
  if (valueAt(spec, ['suspend']) === true) return SUSPENDED;
  const args = valueAt(spec, ['jobTemplate', 'spec', 'template', 'spec', 'containers', 0, 'args']);
  if (Array.isArray(args) && (args[0] === 'plan' || args.some((arg) => `${arg}`.startsWith('--dry-run'))))
    return stopped('only previews changes');
  const last = parseInstant(textMember(status, 'lastSuccessfulTime') ?? '');
  if (last !== undefined && now - last <= MAX_TICK_AGE) return undefined;
  // A tick that exits with 3 still starts the runs that it can.
  const since = last === undefined ? 'yet' : `since ${formatInstant(last)}`;
  const message = `no tick has succeeded ${since}, so the next run may not start; check the log of the ticks`;
  return { reason: 'NoScheduler', message };
}

async function problemFinder(
  evaluation: Evaluation,
  entries: readonly Entry[],
): Promise<(entry: Entry) => Problem | undefined> {
  const listing = await listTickCronJobs(evaluation.store);
  const isComplete = listing.state === 'read' && !listing.scope && !listing.incomplete;
  const ticks = listing.state === 'read' ? listing.objects : [];
  const problems = ticks.map(({ object }) => tickProblem(object, evaluation.now));
  const problem = isComplete && !problems.includes(undefined) ? (problems[0] ?? MISSING) : undefined;
  // Whoever passes a configuration may run the ticks outside the cluster.
  const hasConfig = evaluation.options.config !== undefined;
  const hasHandover = entries.some(({ kind, schedule }) => isHandedOver(kind, schedule.object));
  const chart = hasHandover ? await readChartPermissions(evaluation.store) : undefined;
  return (entry) => {
    // Without a handover or an installation, another scheduler may run it.
    if (!isHandedOver(entry.kind, entry.schedule.object))
      return problem === MISSING || (problem === SUSPENDED && hasConfig) ? undefined : problem;
    // Another installation may select the schedule.
    const message = ticks.length > 1 ? undefined : whyLeftOut(entry, evaluation, chart);
    if (message !== undefined) return { reason: 'Misconfigured', message, unscheduled: message };
    return problem === MISSING && hasConfig ? undefined : problem;
  };
}

/** Earlier successes do not make a schedule healthy if nothing starts its next run. */
export async function withSchedulerProblems(
  evaluation: Evaluation,
  rows: readonly ScheduleHealth[],
): Promise<readonly CheckedHealth[]> {
  if (evaluation.ref.kind !== 'cluster') return rows;
  const { schedules } = evaluation.changeSet;
  const ours = new Set(
    schedules.filter(({ verdict }) => verdict.code !== 'observed').map(({ key }) => keyId(key)),
  );
  const ownEntry = ({ key }: ScheduleHealth): Entry | undefined => {
    const entry = evaluation.tick.reconciliation.entries.get(keyId(key));
    return entry?.decision && ours.has(keyId(key)) ? entry : undefined;
  };
  const entries = rows.flatMap((row) => ownEntry(row) ?? []);
  if (entries.length === 0) return rows;
  const problemOf = await problemFinder(evaluation, entries);
  return worstFirst(
    rows.map((row): CheckedHealth => {
      const entry = ownEntry(row);
      const problem = entry && problemOf(entry);
      if (problem === undefined) return row;
      const { reason, message, ...unscheduled } = problem;
      const checked = { ...row, ...unscheduled };
      if (row.state === 'suspended') return checked;
      if (isUnhealthy(row.state)) return { ...checked, message: `${row.message}; ${message}` };
      return { ...checked, reason, message, state: STATE_BY_REASON[reason] };
    }),
  );
}
