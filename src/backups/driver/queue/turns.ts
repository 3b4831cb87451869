/** Orders the backups and restore tests that are ready to start. */

import type { Attempts, QueueMark } from '#backups/api/queue-mark.ts';
import { compareKeys, keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { RENEW_SECONDS } from '#core/run/queue-wait.ts';
import { type Instant, instant, later } from '#core/time/instant.ts';

export interface Waiter extends QueueMark {
  /** A BackupJob, or the Backup to test. */
  readonly object: KubeObject;
  readonly since: Instant;
}

const MIN_BACKOFF_SECONDS = 180;

/** Whether ticks should have renewed the wait by this time. */
export function isAbandoned({ wait }: Waiter, at: number): boolean {
  return wait !== undefined && at - wait.seenAt > 2 * RENEW_SECONDS;
}

function attemptsByNamespace(waiters: readonly Waiter[]): ReadonlyMap<string | undefined, Attempts> {
  const joined = new Map<string | undefined, Attempts>();
  for (const { object, attempts } of waiters) {
    if (attempts === undefined) continue;
    const known = joined.get(object.metadata.namespace) ?? attempts;
    const first = instant(Math.min(known.first, attempts.first));
    joined.set(object.metadata.namespace, { first, last: later(known.last, attempts.last) });
  }
  return joined;
}

/** After a failed create, a run counts as just arrived, for as long again as its creates have been failing. */
function arrivalOf(since: Instant, attempts: Attempts | undefined, now: Instant): number {
  if (attempts === undefined) return since;
  const { first, last } = attempts;
  const backoff = Math.max(MIN_BACKOFF_SECONDS, last - first);
  return now < last + backoff ? Math.max(since, last + 1) : since;
}

/**
 * Sorts the oldest first. A retry needs a place, because it may succeed. So that retries cannot use up the places, a
 * failed create sends its whole namespace to the back: a webhook or a quota would reject the others there too.
 */
export function inTurn<W extends Waiter>(waiters: readonly W[], now: Instant): readonly W[] {
  const failing = attemptsByNamespace(waiters);
  const lastRenewal = waiters.reduce((latest, { wait }) => Math.max(latest, wait?.seenAt ?? 0), 0);
  const ranked = waiters.map((waiter) => {
    const { object, since, attempts } = waiter;
    // Ticks renew the others, so they cannot write to this one, and cannot record its attempts either.
    const isUnwritable = isAbandoned(waiter, lastRenewal);
    const shared = isUnwritable ? now + 1 : arrivalOf(since, failing.get(object.metadata.namespace), now);
    return { waiter, shared, own: arrivalOf(since, attempts, now), key: keyOf(object) };
  });
  ranked.sort((a, b) => a.shared - b.shared || a.own - b.own || compareKeys(a.key, b.key));
  return ranked.map(({ waiter }) => waiter);
}
