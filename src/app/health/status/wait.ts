/** Waits for a run or an order, and reports its progress and the cause of a failure. */

import { objectsIn } from '#app/session/load/list.ts';
import type { Call, Session } from '#app/session/load/session.ts';
import type { Optional, WriteOptions } from '#app/session/options.ts';
import { invalidOptions, MinutehandError, notice } from '#app/session/result.ts';
import { NO_DATABASE_STATUS } from '#backups/api/ready-reasons.ts';
import { BACKUP } from '#backups/api/resources.ts';
import { isUndoName } from '#backups/restore/undo-backup.ts';
import { keyOf, keyText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { textMember } from '#core/object/value-at.ts';
import { latestWarning, statusMessage } from '#health/status/causes.ts';
import { jobPhase } from '#kubernetes/api/job-phase.ts';
import { hasRunningContainer } from '#kubernetes/api/job-trouble.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { causeText } from '#kubernetes/pods/cause.ts';
import { parseCause } from '#kubernetes/pods/parse-cause.ts';
import { jobCause, podCauseText } from '#kubernetes/pods/pod-cause.ts';
import { causeKey } from '#kubernetes/pods/same-cause.ts';
import { readOrderLog, readOrderPods, subjectOf } from './order-job.ts';
import { listWarnings } from './read-health.ts';

export type WaitOptions = Optional<{
  /** Waits this long for the result. The status is then `partial` unless the result is a success. */
  waitSeconds: number;
}>;

export const POLL_MS = 1000;

export function pollPause(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, POLL_MS));
}

export function assertCanWait({ ref, options }: Call<WaitOptions & WriteOptions>, follows = false): void {
  const waits = follows || options.waitSeconds !== undefined;
  if (waits && (options.dryRun !== undefined || ref.kind !== 'cluster'))
    throw invalidOptions('waiting for the result needs a cluster and cannot be used with `dryRun`');
}

/** Shows the notices now, so that a wait does not hold them back until it is too late to act. */
export function announceNotices({ ports, notices }: Session): void {
  if (ports.announce) notices.splice(0).forEach(ports.announce);
}

/** Starts an extra tick if one of these unfinished objects waits for a tick. */
export async function hurry(session: Session, objects: readonly KubeObject[]): Promise<void> {
  const { hurryOrders } = await import('#app/health/extra-ticks/extra-ticks.ts');
  await hurryOrders(session, objects);
}

export interface WaitHooks {
  /** Changes the text of a phase. */
  readonly reword?: (phase: string) => string;
  /** Gets each unfinished object after each read, and ends the wait by returning true. */
  readonly shouldEnd?: ((object: KubeObject) => Promise<boolean>) | undefined;
}

/** Returns the objects once none is open, or as they are when the time is up. A failed read is tried again. */
export async function awaitObjects(
  session: Session,
  type: ResourceType,
  objects: readonly KubeObject[],
  seconds: number,
  isOpen: (object: KubeObject) => boolean,
  { reword, shouldEnd }: WaitHooks = {},
): Promise<readonly KubeObject[]> {
  const { store, ports } = session;
  const isShown = (session.options as WaitOptions).waitSeconds !== undefined;
  if (isShown) announceNotices(session);
  const report = progressReporter(session, reword);
  const reread = async (object: KubeObject): Promise<KubeObject> => {
    const read = await store.get(type, keyOf(object));
    if (read.state === 'missing')
      throw new MinutehandError(
        'NotFound',
        `${type.kind} ${object.metadata.name} was deleted before its result was read`,
      );
    return read.state === 'found' ? read.object : object;
  };
  let latest = objects;
  const end = performance.now() + seconds * 1000;
  while (performance.now() < end && latest.some(isOpen) && !ports.isStopped()) {
    if (isShown) {
      await Promise.all(latest.filter(isOpen).map(report));
      await hurry(session, latest.filter(isOpen));
    }
    await pollPause();
    latest = await Promise.all(latest.map((object) => (isOpen(object) ? reread(object) : object)));
    for (const object of latest.filter(isOpen)) if (await shouldEnd?.(object)) return latest;
  }
  return latest;
}

/** Adds the error that `status` would show for a failed run. A Job's own status only counts the attempts. */
export async function reportFailure(session: Session, run: KubeObject, isLogShown = false): Promise<void> {
  const name = keyText(keyOf(run));
  const { cause } = await inspect(session, run, 0);
  if (cause && !statusMessage(run).includes(cause))
    session.notices.push(notice(`${name}: ${cause}`, 'error'));
  if (isLogShown) return;
  const { logTail } = await readOrderLog(session, run);
  for (const line of logTail?.lines ?? []) session.notices.push(notice(`its log has: ${line}`));
}

/** How often pods and events are listed while the awaited object does not change. */
const INSPECTION_MS = 5000;
/** Ticks run every minute. */
const PICKUP_MS = 150_000;
const UNTOUCHED = 'not started yet';

/** A pod is still Pending while an init container writes the dump. */
function podPhase(pod: KubeObject): string {
  return `pod ${hasRunningContainer(pod) ? 'Running' : textMember(pod.status, 'phase')}`;
}

function whyUntouched(
  { installation }: Session,
  { apiVersion }: KubeObject,
  waitedMs: number,
): string | undefined {
  if (apiVersion.startsWith(BACKUP.group)) {
    if (installation.state === 'none')
      return 'Minutehand is not installed, so it needs another controller or minutehand reconcile';
    if (installation.state === 'found' && installation.suspended)
      return "Minutehand's CronJob is suspended or only previews changes, so it needs another controller or minutehand reconcile";
  }
  return waitedMs > PICKUP_MS ? 'nothing has started it; check the ticks with minutehand status' : undefined;
}

async function hasEnded(session: Session, name: string, pods: readonly KubeObject[]): Promise<boolean> {
  const phases = pods.map(({ status }) => textMember(status, 'phase'));
  if (!phases.includes('Failed')) return pods.length > 0 && phases.every((phase) => phase === 'Succeeded');
  const read = await session.store.get(JOB, {
    group: JOB.group,
    kind: JOB.kind,
    namespace: pods[0]?.metadata.namespace ?? '',
    name,
  });
  return read.state === 'found' && ['succeeded', 'failed'].includes(jobPhase(read.object));
}

/** An undo Backup of a lost application finds no data. That is no failure, and the result says so. */
function troubleOf(
  { metadata }: KubeObject,
  job: string,
  pods: readonly KubeObject[],
  events: readonly KubeObject[],
): ReturnType<typeof jobCause> {
  const found = jobCause(job, pods, events);
  const isEmpty = found?.cause.some((part) => part.kind === 'exit' && part.code === NO_DATABASE_STATUS);
  return isEmpty && isUndoName(metadata.name) ? undefined : found;
}

/** Reads the pods and events of a run, a restore or a Backup's test, and finds the cause as `status` does. */
async function inspect(
  session: Session,
  object: KubeObject,
  waitedMs: number,
): Promise<{ phase: string; cause: string | undefined }> {
  const { namespace = '' } = object.metadata;
  const { job, listing } = await readOrderPods(session, object);
  const pods = objectsIn(listing);
  const events = objectsIn(await listWarnings(session, namespace));
  // A Backup's status says nothing about its test.
  const own = object.kind === BACKUP.kind ? undefined : textMember(object.status, 'phase');
  const ofPods = [...new Set(pods.map(podPhase))].sort();
  const phase =
    [own ?? [], ofPods].flat().join(', ') ||
    (listing.state === 'read' ? UNTOUCHED : 'unfinished; its pods cannot be read');
  const cause = listing.state === 'read' ? troubleOf(object, job, pods, events) : undefined;
  // The result states the cause of a failure.
  if (object.apiVersion.startsWith(BACKUP.group) && (await hasEnded(session, job, pods))) {
    const ending = ofPods.includes('pod Succeeded') ? 'pod Succeeded' : 'pod Failed';
    return { phase: `${ending}; the next tick records the result`, cause: undefined };
  }
  if (cause !== undefined || pods.length > 0) return { phase, cause: cause && podCauseText(cause) };
  const warning = latestWarning(object, { pods: () => pods, warnings: () => events }, session.now - 1);
  const message = own && statusMessage(object);
  return {
    phase,
    cause:
      message ||
      causeText(warning) ||
      (phase === UNTOUCHED ? whyUntouched(session, object, waitedMs) : undefined),
  };
}

/** Returns a function that announces each new phase and cause of an unfinished object. */
export function progressReporter(
  session: Session,
  reword: (phase: string) => string = (phase) => phase,
): (object: KubeObject) => Promise<void> {
  const { announce, clock } = session.ports;
  const started = clock();
  const seen = new Set<string>();
  const isNew = (...parts: unknown[]): boolean => seen.size < seen.add(parts.join()).size;
  return async (object) => {
    const name = subjectOf(object);
    const waited = clock() - started;
    if (!announce || !isNew(name, object.metadata.resourceVersion, Math.floor(waited / INSPECTION_MS)))
      return;
    const { phase, cause } = await inspect(session, object, waited);
    if (isNew(name, phase)) announce(notice(`${name}: ${reword(phase)}`));
    if (cause && isNew(name, causeKey(parseCause(cause)))) announce(notice(`${name}: ${cause}`, 'warning'));
  };
}
