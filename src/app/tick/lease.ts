/** The Lease that lets only one tick run at a time. */

import type { LeaseName } from '#app/session/config/parsers.ts';
import type { Session } from '#app/session/load/session.ts';
import { MinutehandError, notice, type UseCaseResult } from '#app/session/result.ts';
import { type Lag, lagOf, withGaps } from '#core/model/lag.ts';
import type { Shard } from '#core/reconcile/shard.ts';
import { EXTRA_TICK_SUFFIX } from '#core/text/holder-text.ts';
import { shell } from '#core/text/shell-quote.ts';
import { formatDuration } from '#core/time/duration.ts';
import { formatInstant } from '#core/time/instant.ts';
import type { TickOutcome } from '#health/telemetry/tick-record.ts';
import type { AcquiredLease, LeaseAcquireResult, LeaseHolder, LeaseLock } from '#store/port.ts';
import { assertClockIsNotAhead } from './clock-check.ts';

export interface HeldLease extends Pick<AcquiredLease, 'isLost' | 'renewIfDue'> {
  /** Undefined if earlier ticks are unknown, or if this tick covers only some schedules. */
  readonly lag: Lag | undefined;
}

interface LeaseRequest {
  readonly lease: LeaseName | undefined;
  readonly shard: Shard | undefined;
  /** Only a tick that covers every configured schedule is recorded as completed. */
  readonly coversAll: boolean;
  readonly isExtra: boolean;
  /** How long to wait for a Lease that an extra tick holds. */
  readonly waitMs: number;
}

const POLL_MS = 250;

/** Another process holds the Lease. */
class LeaseHeldError extends MinutehandError {
  readonly holder: LeaseHolder;

  constructor(summary: string, holder: LeaseHolder) {
    super('Unavailable', summary);
    this.holder = holder;
  }
}

/** Whether the error only means that a tick is running, and has not yet used up its time. */
export function isOverlap(error: unknown, nowMs: number, tickSeconds: number): error is MinutehandError {
  if (!(error instanceof LeaseHeldError)) return false;
  const { since, stuck } = error.holder;
  return stuck === undefined && since !== undefined && Math.abs(nowMs / 1000 - since) <= tickSeconds;
}

/** Shards run concurrently, so each has its own Lease. */
export function leaseName({ namespace, name }: LeaseName, shard: Shard | undefined): LeaseName {
  return shard === undefined ? { namespace, name } : { namespace, name: `${name}-${shard.index}` };
}

function expiryText({ until, stuck }: LeaseHolder, { namespace, name }: LeaseName): string {
  const free = `unless renewed, it expires at ${formatInstant(until)}`;
  if (stuck === undefined) return free;
  const { aheadSeconds } = stuck;
  const why =
    aheadSeconds > 0
      ? `the clock of its holder is ${formatDuration(aheadSeconds)} ahead of the local clock`
      : 'its duration is longer than any tick requests';
  const release = shell`kubectl delete lease ${name} -n ${namespace}`;
  const fix = `if no tick is running, release it with ${release}`;
  return `${why}: ${free}; ${fix}`;
}

/** An extra tick starts no slot, so a tick that left the work to it would lose its minute. */
async function takeAfterExtraTick(
  { ports }: Session,
  { take }: LeaseLock,
  waitMs: number,
): Promise<LeaseAcquireResult> {
  const end = performance.now() + waitMs;
  for (;;) {
    const attempt = await take();
    const isWorthWaiting = attempt.state === 'held' && attempt.by.isExtraTick && !attempt.by.stuck;
    if (!isWorthWaiting || performance.now() >= end || ports.isStopped()) return attempt;
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
}

function acquiredLease(
  attempt: LeaseAcquireResult,
  { description }: LeaseLock,
  lease: LeaseName,
): AcquiredLease {
  if (attempt.state === 'taken') return attempt.lease;
  if (attempt.state === 'failed') {
    const fix = attempt.fix === undefined ? '' : `; ${attempt.fix}`;
    throw new MinutehandError(
      'Unavailable',
      `${description} could not be acquired: ${attempt.message}: nothing was written${fix}`,
    );
  }
  const { by } = attempt;
  const since = by.since === undefined ? '' : ` since ${formatInstant(by.since)}`;
  const held = `${description} is held by ${by.name}${since}`;
  throw new LeaseHeldError(`${held}: nothing was written; ${expiryText(by, lease)}`, by);
}

function readLag(
  { recorded, gaps = [] }: AcquiredLease,
  { description }: LeaseLock,
  { now, notices }: Session,
): Lag | undefined {
  if (recorded.state !== 'unreadable') {
    const lag = lagOf(recorded.state === 'at' ? recorded.at : undefined, now);
    return withGaps(lag, gaps, now);
  }
  const message = `${description} records the last completed tick as ${recorded.text}, which is not a valid time: the lag is unknown`;
  notices.push(notice(message, 'warning'));
  return undefined;
}

type Completed = UseCaseResult & { readonly outcome: TickOutcome };

function joinLeases(a: HeldLease, b: HeldLease): HeldLease {
  return {
    lag: a.lag,
    isLost: () => a.isLost() || b.isLost(),
    renewIfDue: () => a.renewIfDue().then(b.renewIfDue),
  };
}

/**
 * Holds the Lease while `use` runs. Throws at once if another process holds it, unless that is an extra tick. A single
 * tick with the configuration of a sharded installation holds the Lease of every shard.
 */
export function withLease<R extends Completed>(
  session: Session,
  request: LeaseRequest,
  use: (held?: HeldLease) => Promise<R>,
): Promise<R> {
  const { installation } = session;
  const count = installation.state === 'found' && !request.shard ? installation.shards : 1;
  const holdFrom = (index: number, earlier?: HeldLease): Promise<R> =>
    index >= count
      ? use(earlier)
      : withOneLease(session, { ...request, shard: { index, count } }, (held) =>
          holdFrom(index + 1, earlier && held ? joinLeases(earlier, held) : held),
        );
  return count > 1 ? holdFrom(0) : withOneLease(session, request, use);
}

async function withOneLease<R extends Completed>(
  session: Session,
  { lease, shard, coversAll, isExtra, waitMs }: LeaseRequest,
  use: (held?: HeldLease) => Promise<R>,
): Promise<R> {
  const { store, ports, now, notices } = session;
  if (lease === undefined || store.openLease === undefined) return use();
  const name = leaseName(lease, shard);
  const onRead = (): void => assertClockIsNotAhead(session);
  const holder = (await ports.holder()) + (isExtra ? EXTRA_TICK_SUFFIX : '');
  const watermark = store.openLease({ ...name, holder, onRead });
  const held = acquiredLease(await takeAfterExtraTick(session, watermark, waitMs), watermark, name);
  const lag = coversAll ? readLag(held, watermark, session) : undefined;
  const release = async (isCompleted: boolean): Promise<boolean> => {
    const released = await (isCompleted ? held.release(now, lag?.gaps) : held.release(undefined));
    const lost = isCompleted ? `; the tick at ${formatInstant(now)} was not recorded as completed` : '';
    if (!released.ok)
      notices.push(
        notice(`${watermark.description} could not be released: ${released.message}${lost}`, 'error'),
      );
    return released.ok;
  };
  const result = await use({ ...held, lag }).catch(async (error: unknown) => {
    await release(false);
    throw error;
  });
  const isReleased = await release(coversAll && result.outcome.isWhole);
  return isReleased || result.status === 'failed' ? result : { ...result, status: 'partial' };
}
