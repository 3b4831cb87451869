/**
 * The two checks that a tick makes between its writes: whether it must stop altogether, and whether its time for
 * cleanup is over. run-tick.ts creates them once, and all passes share them.
 */

import type { Session } from '#app/session/load/session.ts';
import { notice } from '#app/session/result.ts';
import type { HeldLease } from './lease.ts';

export interface TickLimits {
  /** The tick has received a signal or lost its Lease, and must write nothing more. */
  readonly isStopped: () => boolean;
  /** The time for cleanup is used up. Due runs still start. */
  readonly isOutOfTime: () => boolean;
}

/** Returns the checks for stopping and for the cleanup time budget. Each logs a warning the first time it is true. */
export function tickLimits(
  { ports, config, notices }: Session,
  lease: HeldLease | undefined,
  startedMs = ports.clock(),
): TickLimits {
  const logged = new Set<string>();
  const elapsedMs = (): number => ports.clock() - startedMs;
  function warnOnce(what: string, why: string): void {
    if (logged.has(why)) return;
    logged.add(why);
    notices.push(notice(`${what} stopped after ${Math.round(elapsedMs() / 1000)} s: ${why}`, 'warning'));
  }
  function reasonToStop(): string | undefined {
    if (ports.isStopped()) return "it received a signal, for example at its pod's deadline";
    return lease?.isLost() ? 'its Lease was taken over or could not be renewed' : undefined;
  }
  function isStopped(): boolean {
    const reason = reasonToStop();
    if (reason !== undefined) warnOnce('the tick', reason);
    return reason !== undefined;
  }
  function isOutOfTime(): boolean {
    const budgetMs = config.cleanupTimeMs ?? Infinity;
    if (elapsedMs() < budgetMs) return false;
    warnOnce('cleanup', 'budgets.cleanupTime is used up; if this repeats, give the tick more CPU or time');
    return true;
  }
  return { isStopped, isOutOfTime };
}
