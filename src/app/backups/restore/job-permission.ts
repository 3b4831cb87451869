/** Checks that the installed ticks may create the Job of a restore. An object that cannot be read stops nothing. */

import { liveReader } from '#app/health/next-run/live-reader.ts';
import { schedulerOf } from '#app/health/next-run/read-scheduler.ts';
import { installationOf, type Session } from '#app/session/load/session.ts';
import { rejected } from '#app/session/result.ts';
import { JOB_DRIVER_GROUP } from '#backups/api/resources.ts';
import type { RestorePoint } from '#backups/restore/restore-point.ts';
import type { KubeObject } from '#core/object/object.ts';
import { type StartProblem, startProblemText } from '#core/run/start-problem.ts';
import { unmetNeeds } from '#health/next-run/needs.ts';
import {
  bindingNeedsIn,
  forbiddenJobsProblem,
  forbidsJobsIn,
  type Scheduler,
  schedulerFor,
} from '#health/next-run/scheduler.ts';

async function permissionProblems(
  { store }: Session,
  namespace: string,
  scheduler: Scheduler,
): Promise<readonly StartProblem[]> {
  if (forbidsJobsIn(namespace, scheduler)) return [forbiddenJobsProblem(namespace, scheduler)];
  const needs = bindingNeedsIn(namespace, scheduler);
  const reader = liveReader(store);
  // The first pass only collects the lookups.
  unmetNeeds(needs, namespace, reader.live.object);
  await reader.read();
  return unmetNeeds(needs, namespace, reader.live.object);
}

export async function assertJobIsPermitted(
  session: Session,
  { key, object, strategy }: RestorePoint,
  plan: KubeObject | undefined,
): Promise<void> {
  if (session.ref.kind !== 'cluster' || strategy.group !== JOB_DRIVER_GROUP) return;
  const installed = schedulerOf(await installationOf(session));
  const problems = await permissionProblems(session, key.namespace, schedulerFor(installed, plan ?? object));
  if (problems.length > 0)
    throw rejected(`nothing was restored in namespace ${key.namespace}: ${startProblemText(problems)}`);
}
