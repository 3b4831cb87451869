import { MinutehandError, notice } from '#app/session/result.ts';
import { type RecordedPart, withPart } from '#backups/stop/stop-record.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { owesStart, recordParts } from './hold.ts';
import { isLive } from './live.ts';
import { type RestoreRequest, withChosenBackups, withNodeAntiAffinity } from './request.ts';
import { awaitTurn, patience, plannedOf, type Run } from './run.ts';
import { type Planned, type Restore, withEnding } from './steps.ts';
import { partIdentity } from './stops.ts';
import { createRestoreJob } from './submit.ts';
import { type Ending, watchRestore } from './watch.ts';

/** Undefined if the command does not wait for this RestoreJob. */
function restoreWait(run: Run, laterStop: boolean): number | undefined {
  if (owesStart(run.hold) || laterStop) return Infinity;
  return isLive(run.hold.session) && plannedOf(run).length > 1 ? patience(run) : run.options.waitSeconds;
}

/** All planned parts, so that a later command knows what is missing, and the RestoreJob that is created next. */
function partsWithAttempt(run: Run, part: Planned, { job }: RestoreRequest): readonly RecordedPart[] {
  const { parameters = {} } = run.options;
  return plannedOf(run).reduce((parts, one) => {
    const { twins, ...identity } = partIdentity(one.request, one.ties);
    const jobs = one === part ? [job.metadata.name] : [];
    const overrides = Object.keys(parameters).length > 0 ? { parameters } : {};
    return withPart(parts, { ...identity, ...overrides, backup: one.request.backup.key.name, jobs }, twins);
  }, run.hold.parts);
}

async function submit(run: Run, part: Planned, request: RestoreRequest, laterStop: boolean): Promise<Ending> {
  const { hold } = run;
  const { name } = request.job.metadata;
  await awaitTurn(run, request);
  await recordParts(hold, partsWithAttempt(run, part, request));
  try {
    await createRestoreJob(hold.session, request);
  } catch (error) {
    // Without an answer, the RestoreJob may exist.
    if (error instanceof MinutehandError && error.code !== 'Unavailable')
      hold.outcomes.set(name, 'unchanged');
    throw error;
  }
  const ending = await watchRestore(hold, request, restoreWait(run, laterStop));
  hold.outcomes.set(name, ending.outcome ?? (ending.error ? 'partly-changed' : 'unfinished'));
  return ending;
}

/** @param laterStop a workload stops after this restore, so the command must see its end */
export async function restorePart(run: Run, part: Planned, laterStop: boolean): Promise<Restore> {
  const { session } = run.hold;
  const later = plannedOf(run).filter((one) => one !== part);
  let request = withChosenBackups(
    part.request,
    later.map((one) => one.request),
  );
  let ending = await submit(run, part, request, laterStop);
  if (run.options.dryRun !== undefined) return { ...part, request: undefined, job: ending.job };
  if (ending.isRejected && request.files?.mayGuardOneNode) {
    const what = `the cluster rejects the anti-affinity of RestoreJob ${request.job.metadata.name}`;
    session.notices.push(
      notice(`${what}, so a new one keeps the application only from its own node`, 'warning'),
    );
    request = withNodeAntiAffinity(request);
    ending = await submit(run, part, request, laterStop);
  }
  const next = request.files?.antiAffinity === 'cluster' ? 'node' : 'none';
  const needed = omitUndefined({ neededParameters: ending.isRejected ? { antiAffinity: next } : undefined });
  const isAwaited = restoreWait(run, laterStop) !== undefined;
  return withEnding({ ...part, row: { ...part.row, ...needed } }, ending, isAwaited);
}
