/** The seven invariants. They see only the manifests, the runs that were started, and the printed run history. */

import { type Clock, isExcluded, isSlot, matches, type Sketch, utcText } from './sketch.ts';

const GRACE_SECONDS = 90;

export type Actor = 'tick' | 'backfill' | 'repeat' | 'run' | 'kubernetes';

export interface Start {
  readonly name: string;
  readonly actor: Actor;
  /** Undefined for a manual run. */
  readonly slot: number | undefined;
  readonly at: number;
}

export interface TrueRun extends Start {
  readonly exists: () => boolean;
  /** The last complete tick that began while the run existed. */
  seenAt?: number;
  ended?: { readonly at: number; readonly hasSucceeded: boolean };
}

/** What has really happened so far. */
export interface Ledger {
  readonly clock: Clock;
  readonly sketches: Map<string, Sketch>;
  readonly runs: TrueRun[];
  /** The edits of a schedule's times, each with the schedule before it. */
  readonly moves: { readonly at: number; readonly before: Sketch }[];
  /** By schedule: the times that were a slot when they passed. */
  readonly passed: Map<string, number[]>;
  /** By schedule: those of them that still were a slot at the next complete tick. */
  readonly confirmed: Map<string, number[]>;
}

interface HistoryItem {
  readonly slot: string;
  readonly lastSlot?: string;
  readonly manual?: boolean;
  readonly outcome: string;
  readonly cause?: string;
}

function runsOf({ runs }: Ledger, name: string): TrueRun[] {
  return runs.filter((run) => run.name === name);
}

function movesSince({ moves }: Ledger, name: string, since: number): Ledger['moves'] {
  return moves.filter(({ at, before }) => before.name === name && at >= since);
}

function isLate({ slot, at }: Start): boolean {
  return slot !== undefined && at - slot > GRACE_SECONDS;
}

/** Whether a complete tick has seen the success of the run. */
function isKnownSuccess({ ended, seenAt = 0 }: TrueRun): boolean {
  return ended?.hasSucceeded === true && seenAt > ended.at;
}

/**
 * 1. A tick never starts a slot that has had a run. A backfill never starts one whose run still exists, nor, without
 * `--repeat`, one whose last run is a known success.
 */
function repeatsSlot(ledger: Ledger, { name, slot, actor }: Start): boolean {
  const earlier = runsOf(ledger, name).filter((run) => slot !== undefined && run.slot === slot);
  if (actor === 'tick' || earlier.length === 0) return earlier.length > 0;
  return earlier.some((run) => run.exists()) || (actor === 'backfill' && isKnownSuccess(earlier.at(-1)));
}

/** 2. No tick or backfill starts a run during an exclusion, if its slot is older than the grace period. */
function startsInExclusion({ clock, sketches }: Ledger, start: Start): boolean {
  return isLate(start) && isExcluded(clock, sketches.get(start.name), start.at);
}

/** 3. No tick, `run` or backfill starts a member while a run of its group is unfinished. */
function overlapsInGroup({ sketches, runs }: Ledger, { name }: Start): boolean {
  const { group } = sketches.get(name);
  return group !== '' && runs.some((run) => sketches.get(run.name).group === group && !run.ended);
}

/**
 * 4. When a follower's slot starts, a run of its predecessor has succeeded since the needed slot. That run is for that slot
 * or a later one, or was started by hand since. Any other run passes for it only if it was deleted before a tick could
 * see it, at or after the needed slot, or if an edit has moved its time to the needed slot, which had passed by
 * then or is excluded.
 */
function overtakesPredecessor(ledger: Ledger, { name, slot }: Start): boolean {
  const { clock, sketches } = ledger;
  const { after } = sketches.get(name);
  if (after === undefined || slot === undefined) return false;
  const predecessor = sketches.get(after.split('/')[1]);
  const earliest = slot - 400 * 86_400;
  let needed = slot;
  // An excluded slot is needed too, because a skipped slot is no success.
  while (needed > earliest && !matches(clock, predecessor, needed)) needed -= clock.stepSeconds;
  const successes = runsOf(ledger, predecessor.name).filter(
    ({ ended }) => ended?.hasSucceeded && ended.at >= needed,
  );
  const isUnseen = (run: TrueRun): boolean => !run.exists() && (run.seenAt ?? 0) < needed;
  let earlier = needed - clock.stepSeconds;
  while (earlier > earliest && !matches(clock, predecessor, earlier)) earlier -= clock.stepSeconds;
  const isAtOldTime = ({ slot: old, ended }: TrueRun): boolean =>
    ended?.hasSucceeded &&
    needed - old <= old - earlier &&
    movesSince(ledger, predecessor.name, isExcluded(clock, predecessor, needed) ? old : needed).length > 0;
  if (runsOf(ledger, predecessor.name).some(isAtOldTime)) return false;
  return !successes.some((run) => (run.slot ?? run.at) >= needed || isUnseen(run));
}

/**
 * 5. A tick starts a run later than the grace period only if a slot is owed. That is a time, after the last slot that
 * a tick started, which was a slot when it passed. Or a move has put the slot into the past, and it is a Plan's, or
 * nearer to the old schedule's coming slot than to the last run.
 */
function inventsSlot(ledger: Ledger, start: Start): boolean {
  if (start.actor !== 'tick' || !isLate(start)) return false;
  const ofTicks = runsOf(ledger, start.name).filter(({ actor }) => actor === 'tick');
  const last = Math.max(...ofTicks.map(({ slot }) => slot));
  if (ledger.passed.get(start.name).some((slot) => slot > last)) return false;
  const { clock } = ledger;
  return !movesSince(ledger, start.name, start.slot).some(({ at, before }) => {
    if (before.type === 'plan' || ofTicks.length === 0) return true;
    for (let coming = start.slot; coming < 2 * start.slot - last; coming += clock.stepSeconds)
      if (coming > at && isSlot(clock, before, coming)) return true;
    return false;
  });
}

/**
 * 7. Each run is for a time that was a slot when it passed, or that is one now. So the second pass of a repeated time
 * gets no run under the safe rule, even if the schedule has only just changed to that rule.
 */
function startsWithoutSlot({ clock, sketches, passed }: Ledger, { name, slot }: Start): boolean {
  return slot !== undefined && !passed.get(name).includes(slot) && !isSlot(clock, sketches.get(name), slot);
}

const START_RULES = {
  '1, a slot runs twice': repeatsSlot,
  '2, a late run starts in an exclusion': startsInExclusion,
  '3, members of a group overlap': overlapsInGroup,
  '4, a follower overtakes its predecessor': overtakesPredecessor,
  '5, a late run starts without an owed slot': inventsSlot,
  '7, a run is for no slot': startsWithoutSlot,
};

/** Checks a run that Minutehand is about to start. */
export function breachesOfStart(ledger: Ledger, start: Start): string[] {
  const broken = Object.entries(START_RULES).filter(([, isBroken]) => isBroken(ledger, start));
  const slot = start.slot === undefined ? 'no slot' : utcText(start.slot);
  return broken.map(([rule]) => `invariant ${rule}: ${start.actor} starts ${start.name} for ${slot}`);
}

/** Notes which of the times since the previous complete tick are still slots. */
export function confirmSlots({ clock, sketches, passed, confirmed }: Ledger, previousTick: number): void {
  for (const [name, slots] of passed) {
    const kept = slots.filter((slot) => slot > previousTick && isSlot(clock, sketches.get(name), slot));
    confirmed.get(name).push(...kept);
  }
}

export function slotsWithoutRun(ledger: Ledger, name: string, upTo: number): number[] {
  const started = new Set(runsOf(ledger, name).map(({ slot }) => slot));
  return ledger.confirmed.get(name).filter((slot) => slot <= upTo && !started.has(slot));
}

/**
 * 6. Take each time that was a slot when it passed, and still was at the next tick. Once ticks have resumed, it has had
 * a run, or the history has it as `skipped` or `missed`, with a cause. The history need not explain a slot from before the
 * first complete tick, but must not invent a run for it.
 */
export function breachesOfHistory(
  name: string,
  slots: readonly number[],
  items: readonly HistoryItem[],
  firstTick: number,
): string[] {
  return slots.map(utcText).flatMap((slot) => {
    const covering = items.filter(
      (one) => !one.manual && one.slot <= slot && slot <= (one.lastSlot ?? one.slot),
    );
    if (covering.some(({ outcome, cause }) => ['skipped', 'missed'].includes(outcome) && cause)) return [];
    if (slot < utcText(firstTick) && covering.every(({ outcome }) => outcome === 'unknown')) return [];
    return `invariant 6, a slot has no run and no reason (${covering[0]?.outcome ?? 'no record'}): ${name} ${slot}`;
  });
}
