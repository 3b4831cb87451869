/** Builds the holds of a follower's slot, with the sentences that verdicts and alerts show. */

import type { Decision } from '#core/kind/kind.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import type { NeededState, PredecessorHold } from './predecessor.ts';

/** The reason of a verdict whose slot waits for its predecessor. */
export const AWAITS_SUCCESS = 'AwaitsSuccess';

const HELD = { code: 'held', reason: AWAITS_SUCCESS, target: '' } as const;

export const NEEDED_STATE_TEXTS: Readonly<Record<NeededState, string>> = {
  succeeded: 'has succeeded',
  due: 'has not started',
  running: 'is running',
  failed: 'has failed',
  suspended: 'is suspended',
  excluded: 'is excluded',
  skipped: 'has no run',
  unconfirmed: 'has no confirmed success',
};

/** Such as `the slot 2027-03-10T03:00:00Z of CronJob extract, which has failed`. */
function neededText(label: string, slot: Instant, state: NeededState): string {
  return `the slot ${formatInstant(slot)} of ${label}, which ${NEEDED_STATE_TEXTS[state]}`;
}

export function heldBy(label: string, slot: Instant, state: NeededState): PredecessorHold {
  return { ...HELD, what: `it waits for ${neededText(label, slot, state)}`, needed: { slot, state } };
}

export function heldForNextSlot(label: string, slot: Instant, state: NeededState): PredecessorHold {
  const what = `its next slot takes over, and needs ${neededText(label, slot, state)}`;
  return { ...HELD, what, needed: { slot, state }, takenOverAt: slot };
}

export function heldByProblem(what: string): PredecessorHold {
  return { ...HELD, what };
}

export function heldByUnread(label: string, reason: string): PredecessorHold {
  return {
    code: 'unreadable',
    target: '',
    what: `it waits for ${label}, which could not be read: ${reason}`,
  };
}

export function awaitsPredecessor(decision: Decision): boolean {
  return decision.state === 'blocked' && decision.plan.blocked[0]?.reason === AWAITS_SUCCESS;
}
