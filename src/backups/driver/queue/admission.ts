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

/**
 * How far a run has come. `unmarked`: no tick has queued it. `waiting`: it has had no place yet. `starting`: a tick has
 * sent the create of its Job once, and may have been interrupted. `rejected`: that create has failed.
 */
type Turn = 'unmarked' | 'waiting' | 'starting' | 'rejected';

interface Candidate extends Waiter {
  readonly turn: Turn;
}

function turnOf(object: KubeObject, { wait, attempts }: QueueMark): Turn {
  if (attempts === undefined) return wait === undefined ? 'unmarked' : 'waiting';
  // A restore test records only the attempts that have failed.
  const hasFailed =
    object.kind === BACKUP.kind || readyReasonOf(object) === JOB_REJECTED || attempts.first !== attempts.last;
  return hasFailed ? 'rejected' : 'starting';
}

function candidateOf(object: KubeObject, { now }: DriverInput): Candidate {
  const isTest = object.kind === BACKUP.kind;
  const mark = isTest ? restoreTestMark(object) : backupJobMark(object);
  const since = isTest
    ? verificationOf(object).verifyingSince
    : (scheduledSlotOf(object) ?? createdAt(object));
  const turn = turnOf(object, mark);
  // Only a rejection costs a run its place in the order.
  const attempts = turn === 'rejected' ? mark.attempts : undefined;
  return { object, since: since ?? now, turn, wait: mark.wait, attempts };
}

/** Shards have no common lock. They agree on the order only of the runs that an earlier tick has marked. */
function isKnownToAllShards({ turn }: Candidate, { settings }: DriverInput): boolean {
  return !settings.isSharded || turn !== 'unmarked';
}

/** The waiting runs that another shard, selection or decision of this tick is responsible for. They keep their turns. */
function otherWaiters(input: DriverInput): readonly Candidate[] {
  const isWaiting = (waiter: Candidate): boolean => {
    const earlier = earlierDecision(waiter.object, input);
    if (earlier !== undefined) return isQueueReason(earlier.reason);
    if (input.settings.isSharded && (waiter.turn === 'starting' || waiter.turn === 'rejected')) return true;
    return waiter.wait !== undefined && !isAbandoned(waiter, input.now);
  };
  return [BACKUP_JOB, BACKUP].flatMap((type) => {
    const own = new Set(objectsOf(input.observed, type).map(({ object }) => object));
    const others = everyOrder(type, input).filter((one) => !own.has(one));
    return others.map((one) => candidateOf(one, input)).filter(isWaiting);
  });
}

function canCount({ observed, settings }: DriverInput): boolean {
  return (
    !settings.isSweep && [BACKUP_JOB, BACKUP].every((type) => listingOf(observed, type).state === 'read')
  );
}

/** A run whose create was sent keeps that record, and with it the server's message. */
function needsWrite({ turn, wait }: Candidate, current: QueueWait, isCounted: boolean): boolean {
  if (wait === undefined) return turn === 'unmarked';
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
  const own = ready.map((one) => candidateOf(one, input));
  const others = otherWaiters(input).filter((one) => !holders.some(({ object }) => object === one.object));
  const queue = inTurn([...own, ...others], input.now);
  const admitted = queue.filter((one) => isKnownToAllShards(one, input)).slice(0, free);
  const starting = admitted.map(({ object }) => ({ object, since: input.now }));
  const wait = waitBehind([...holders, ...starting], limit, input);
  const waiting = queue.filter((one) => !admitted.includes(one));
  for (const [index, one] of waiting.entries())
    postponed.set(one.object, { wait, position: index + 1, needsWrite: needsWrite(one, wait, isCounted) });
  return postponed;
}
