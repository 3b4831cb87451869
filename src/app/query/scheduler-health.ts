import { worstFirst } from '#analysis/health/assess.ts';
import type { ScheduleHealth } from '#analysis/health/health.ts';
import { type CheckedHealth, type Installation, withSchedulerProblem } from '#analysis/health/scheduler.ts';
import { listTickCronJobs, readChartPermissions } from '#app/load/installed-config.ts';
import { isSelected } from '#app/load/select.ts';
import type { Evaluation } from '#app/tick/evaluate.ts';
import type { Entry } from '#core/decide/settle.ts';
import { isHandedOver } from '#core/kind/handover.ts';
import { keyId } from '#core/object/key.ts';

async function readInstallation(
  { store, options, config }: Evaluation,
  entries: readonly Entry[],
): Promise<Installation> {
  const listing = await listTickCronJobs(store);
  const hasHandover = entries.some(({ kind, schedule }) => isHandedOver(kind, schedule.object));
  return {
    cronJobs: listing.state === 'read' ? listing.objects.map(({ object }) => object) : [],
    isComplete: listing.state === 'read' && !listing.scope && !listing.incomplete,
    chart: hasHandover ? await readChartPermissions(store) : undefined,
    hasConfig: options.config !== undefined,
    isSelected: (schedule) => isSelected(schedule, config),
  };
}

/** Reads how Minutehand is installed, and checks that ticks will start the schedules that it runs. */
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
  const installation = await readInstallation(evaluation, entries);
  return worstFirst(
    rows.map((row) => {
      const entry = ownEntry(row);
      return entry ? withSchedulerProblem(row, entry, installation, evaluation.now) : row;
    }),
  );
}
