import { worstFirst } from '#analysis/health/assess.ts';
import type { ScheduleHealth } from '#analysis/health/health.ts';
import {
  type CheckedHealth,
  hasRecentSuccess,
  type Installation,
  withSchedulerProblem,
} from '#analysis/health/scheduler.ts';
import { POD } from '#api/resources.ts';
import { listTickCronJobs } from '#app/load/cluster-installation.ts';
import { TICK_LABELS } from '#app/load/installation.ts';
import { isSelected } from '#app/load/select.ts';
import { installationOf } from '#app/load/session.ts';
import type { Evaluation } from '#app/tick/evaluate.ts';
import type { Entry } from '#core/decide/settle.ts';
import { isHandedOver } from '#core/kind/handover.ts';
import type { Listing } from '#core/model/observed.ts';
import { keyId } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';

function objectsIn(listing: Listing): readonly KubeObject[] {
  return listing.state === 'read' ? listing.objects.map(({ object }) => object) : [];
}

async function readInstallation(evaluation: Evaluation, entries: readonly Entry[]): Promise<Installation> {
  const { store, options, config, now } = evaluation;
  const listing = await listTickCronJobs(store);
  const hasHandover = entries.some(({ kind, schedule }) => isHandedOver(kind, schedule.object));
  const cronJobs = objectsIn(listing);
  const failing = cronJobs.filter((cronJob) => !hasRecentSuccess(cronJob, now));
  const namespaces = new Set(failing.map(({ metadata }) => metadata.namespace ?? ''));
  const pods = await Promise.all(
    [...namespaces].map((namespace) => store.listLabelled({ type: POD, namespace, labels: TICK_LABELS })),
  );
  const installation = hasHandover ? await installationOf(evaluation) : undefined;
  return {
    cronJobs,
    pods: pods.flatMap(objectsIn),
    isComplete: listing.state === 'read' && !listing.scope && !listing.incomplete,
    chart: installation?.state === 'found' ? installation.permissions : undefined,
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
