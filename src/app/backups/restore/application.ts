/**
 * Restores each application as a whole: it stops the workloads, takes all undo Backups, restores the parts in turn, and
 * starts the workloads again. The first part that does not succeed ends the application's restore.
 */

import type { Session } from '#app/session/load/session.ts';
import { MinutehandError, notice, rejected } from '#app/session/result.ts';
import { replicasOf } from '#backups/stop/workload.ts';
import type { KubeObject } from '#core/object/object.ts';
import { HOUR } from '#core/time/units.ts';
import type { WorkloadRow } from './document.ts';
import { adopt, assertMayStop, awaitRecordedJobs, type Hold, openHold, release, stopAll } from './hold.ts';
import { isLive } from './live.ts';
import type { RestoreOptions } from './request.ts';
import { restorePart } from './restore-part.ts';
import { awaitTurn, eachPart, forAll, patience, plannedOf, type Run } from './run.ts';
import {
  attempt,
  followEarlier,
  holdBack,
  isPlanned,
  type Planned,
  type Restore,
  takeUndoBackup,
} from './steps.ts';
import { serverOf, survey } from './stops.ts';
import { assertMayStillStart } from './submit.ts';
import { applicationsOf } from './ties.ts';

export interface Restored {
  readonly parts: readonly Restore[];
  readonly workloads: readonly WorkloadRow[];
}

async function restoreParts(run: Run, isNow: (part: Planned) => boolean, laterStop: boolean): Promise<void> {
  await eachPart(run, async (part) => (isNow(part) ? restorePart(run, part, laterStop) : part));
}

/** Checks all parts again, because the question or a backup may have taken long. Returns the workloads to stop. */
async function checkAll(run: Run): Promise<readonly KubeObject[]> {
  const { hold, options } = run;
  const { session, namespace } = hold;
  const found = isLive(session) ? await survey(session, namespace, plannedOf(run)) : undefined;
  await eachPart(run, async (part) => {
    // Once `--lost` has judged a part, a backup that has begun meanwhile only delays it.
    if (part.isPresumedLost && part.undoPlan) await awaitTurn(run, part.request);
    else await assertMayStillStart(session, part.request, options);
    const obstacle = found?.obstacleOf(part);
    if (obstacle !== undefined) throw rejected(obstacle);
    return part;
  });
  const { workloads = [] } = found ?? {};
  await forAll(run, () => assertMayStop(hold, workloads));
  return workloads;
}

async function runSteps(run: Run): Promise<void> {
  const { hold, options } = run;
  const workloads = await checkAll(run);
  const claims = isLive(hold.session)
    ? plannedOf(run).flatMap(({ request }) => request.files?.claim ?? [])
    : [];
  // A database whose server would stop with its workload is restored first.
  const servers = plannedOf(run).flatMap((part) => serverOf(part, workloads) ?? []);
  const others = workloads.filter((one) => !servers.includes(one));
  const seconds = Math.max(options.waitSeconds ?? 0, HOUR);
  await forAll(run, async () => {
    await stopAll(hold, others, servers.length > 0 ? [] : claims, seconds);
    await awaitRecordedJobs(hold);
  });

  // The Backup by which `--lost` has judged a part lacks what the application wrote until its stop.
  const hasRun = others.some((one) => replicasOf(one) > 0);
  await eachPart(run, async (part) => {
    if (part.undoPlan === undefined || (part.row.undo?.state !== 'planned' && !hasRun)) return part;
    await awaitTurn(run, part.request);
    const requests = plannedOf(run).map(({ request }) => request);
    return takeUndoBackup(hold.session, part, requests, { ...options, waitSeconds: patience(run) });
  });

  if (servers.length > 0) {
    await restoreParts(run, (part) => serverOf(part, workloads) !== undefined, true);
    const stopServers = (): Promise<void> => stopAll(hold, [...new Set(servers)], claims, seconds);
    if (plannedOf(run).length > 0) await forAll(run, stopServers);
    else if (run.parts.every(({ row }) => row.outcome === 'restored')) await restart(hold, stopServers);
  }
  await restoreParts(run, () => true, false);
}

/** With no part left, the stop only keeps the application from going on with what it has read before the restore. */
async function restart({ session }: Hold, stop: () => Promise<void>): Promise<void> {
  try {
    await stop();
  } catch (error) {
    if (!(error instanceof MinutehandError)) throw error;
    session.notices.push(notice(`the application may not have been restarted: ${error.message}`, 'warning'));
  }
}

async function restoreApplication(
  session: Session,
  parts: readonly Restore[],
  options: RestoreOptions,
): Promise<Restored> {
  const hold = openHold(session, parts[0]?.row.namespace ?? '');
  const run: Run = {
    hold,
    options,
    parts,
  };
  let workloads: readonly WorkloadRow[];
  try {
    if (plannedOf(run).length > 0) await runSteps(run);
  } finally {
    workloads = await release(hold);
  }
  return { parts: run.parts, workloads };
}

/** Lets all finish before an error ends the command, because each may have stopped a workload. */
async function concurrently<T>(items: readonly T[], step: (item: T) => Promise<Restored>): Promise<Restored> {
  const results = (await Promise.allSettled(items.map(step))).map((one) => {
    if (one.status === 'rejected') throw one.reason;
    return one.value;
  });
  return {
    parts: results.flatMap(({ parts }) => parts),
    workloads: results.flatMap(({ workloads }) => workloads),
  };
}

/** `--lost` judges each part while the application runs. A survivor can then leave two separate applications. */
async function judgeAndRestore(
  session: Session,
  given: readonly Restore[],
  options: RestoreOptions,
): Promise<Restored> {
  const requests = given.flatMap(({ request }) => request ?? []);
  const waitSeconds = requests.length > 0 ? options.waitSeconds || HOUR : options.waitSeconds;
  const followed: Restore[] = [];
  for (const part of given)
    followed.push(await followEarlier(session, part, options.dryRun ? undefined : waitSeconds));
  const judged: Restore[] = [];
  for (const part of holdBack(session, followed))
    judged.push(
      isPlanned(part) && part.isPresumedLost && part.undoPlan
        ? await attempt(session, part, async () => {
            await assertMayStillStart(session, part.request, options);
            return takeUndoBackup(session, part, requests, options);
          })
        : part,
    );
  return concurrently(applicationsOf(holdBack(session, judged)), (parts) =>
    restoreApplication(session, parts, options),
  );
}

/** The applications are restored at the same time. The result has the parts in the given order. */
export async function restoreApplications(
  session: Session,
  all: readonly Restore[],
  options: RestoreOptions,
): Promise<Restored> {
  const { parts, workloads } = await concurrently(applicationsOf(all), (some) =>
    judgeAndRestore(session, some, options),
  );
  const byTies = new Map(parts.map((one) => [one.ties, one]));
  return { parts: all.map((one) => byTies.get(one.ties) ?? one), workloads };
}

/** Starts a workload that an earlier command has left stopped, if that command's restores have all succeeded by now. */
export async function finishEarlierStop(
  session: Session,
  workload: KubeObject,
): Promise<readonly WorkloadRow[]> {
  const hold = openHold(session, workload.metadata.namespace ?? '');
  await adopt(hold, workload);
  await awaitRecordedJobs(hold);
  return release(hold, false);
}
