/** Decides which backups and restore tests get one of the places of `budgets.maxRunningBackups`. */

import { backupJobMark, type QueueMark, restoreTestMark } from '#backups/api/queue-mark.ts';
import { isQueueReason, JOB_REJECTED, readyReasonOf } from '#backups/api/ready-reasons.ts';
import { BACKUP, BACKUP_JOB } from '#backups/api/resources.ts';
import { scheduledSlotOf } from '#backups/api/scheduled-slot.ts';
import { earlierDecision } from '#backups/driver/order/earlier-decision.ts';
import { verificationOf } from '#backups/restore-test/verification.ts';
import { createdAt } from '#core/decide/stuck-run.ts';
import type { DriverInput, OrderInput } from '#core/kind/driver.ts';
import { listingOf, objectsOf } from '#core/model/observed.ts';
import type { KubeObject } from '#core/object/object.ts';
import { type QueueWait, RENEW_SECONDS } from '#core/run/queue-wait.ts';
import { everyOrder, findHolders, waitBehind } from './holders.ts';
import { inTurn, isAbandoned, type Waiter } from './turns.ts';

/** The decision about a run that gets no place in this tick. */
export interface Postponement {
  readonly wait: QueueWait;
  /** Its position among the runs that still wait, from 1. */
  readonly position: number;
  readonly needsWrite: boolean;
}

function markOf(object: KubeObject): QueueMark {
  return object.kind === BACKUP.kind ? restoreTestMark(object) : backupJobMark(object);
}

/** Shards have no common lock. They agree on the order only of the runs that an earlier tick has marked. */
function isKnownToAllShards({ object }: Waiter, { settings }: DriverInput): boolean {
  const { wait, attempts } = markOf(object);
  return !settings.isSharded || (wait ?? attempts) !== undefined;
}

function waiterOf(object: KubeObject, { now }: DriverInput): Waiter {
  if (object.kind === BACKUP.kind)
    return { object, since: verificationOf(object).verifyingSince ?? now, ...restoreTestMark(object) };
  const since = scheduledSlotOf(object) ?? createdAt(object) ?? now;
  const { wait, attempts } = backupJobMark(object);
  // One interrupted start is not a failed create, so the BackupJob keeps its turn.
  const hasFailed = readyReasonOf(object) === JOB_REJECTED || attempts?.first !== attempts?.last;
  return { object, since, wait, attempts: hasFailed ? attempts : undefined };
}

/** The waiting runs that another shard, selection or decision of this tick is responsible for. They keep their turns. */
function otherWaiters(input: DriverInput): readonly Waiter[] {
  const isWaiting = (waiter: Waiter): boolean => {
    const earlier = earlierDecision(waiter.object, input);
    if (earlier !== undefined) return isQueueReason(earlier.reason);
    if (input.settings.isSharded && markOf(waiter.object).attempts !== undefined) return true;
    return waiter.wait !== undefined && !isAbandoned(waiter, input.now);
  };
  return [BACKUP_JOB, BACKUP].flatMap((type) => {
    const own = new Set(objectsOf(input.observed, type).map(({ object }) => object));
    const others = everyOrder(type, input).filter((one) => !own.has(one));
    return others.map((one) => waiterOf(one, input)).filter(isWaiting);
  });
}

function canCount({ observed, settings }: DriverInput): boolean {
  return (
    !settings.isSweep && [BACKUP_JOB, BACKUP].every((type) => listingOf(observed, type).state === 'read')
  );
}

/** A run whose create was sent keeps that record, and with it the server's message. */
function needsWrite(object: KubeObject, current: QueueWait, isCounted: boolean): boolean {
  const { wait, attempts } = markOf(object);
  if (wait === undefined) return attempts === undefined;
  const isOld = Math.abs(current.seenAt - wait.seenAt) >= RENEW_SECONDS;
  return isCounted && (isOld || wait.isBlocked !== current.isBlocked);
}

/**
 * Returns the runs that must wait.
 * @param ready the BackupJobs, and the Backups with a restore test, that lack nothing but a place
 */
export function postponeOverLimit(
  ready: readonly KubeObject[],
  limit: number,
  input: OrderInput,
): ReadonlyMap<KubeObject, Postponement> {
  const postponed = new Map<KubeObject, Postponement>();
  if (ready.length === 0) return postponed;
  const isCounted = canCount(input);
  const holders = findHolders(input);
  const free = isCounted ? Math.max(0, limit - holders.length) : 0;
  const own = ready.map((one) => waiterOf(one, input));
  const others = otherWaiters(input).filter((one) => !holders.some(({ object }) => object === one.object));
  const queue = inTurn([...own, ...others], input.now);
  const admitted = queue.filter((one) => isKnownToAllShards(one, input)).slice(0, free);
  const starting = admitted.map(({ object }) => ({ object, since: input.now }));
  const wait = waitBehind([...holders, ...starting], limit, input);
  const waiting = queue.filter((one) => !admitted.includes(one));
  for (const [index, { object }] of waiting.entries())
    postponed.set(object, { wait, position: index + 1, needsWrite: needsWrite(object, wait, isCounted) });
  return postponed;
}
