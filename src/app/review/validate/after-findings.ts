/**
 * Compares a follower's times with those of its predecessor, for `validate` and `diff`. Ticks skip these checks.
 *
 * A slot of a follower needs its predecessor's latest slot at or before it. The warnings are for times with which that
 * rule probably does not do what the author meant: the follower starts on old data, or its deadline ends the wait.
 */

import { neededSlot } from '#core/after/needed-slot.ts';
import { openPredecessors } from '#core/after/open-predecessors.ts';
import type { ScheduleRuns } from '#core/after/predecessor.ts';
import type { PredecessorInput } from '#core/after/read-schedule.ts';
import { compileSchedule } from '#core/decide/decide.ts';
import { afterFinding } from '#core/kind/after-annotation.ts';
import type { Finding, Schedule, ScheduleKind } from '#core/kind/kind.ts';
import { writerOf } from '#core/kind/writer.ts';
import { firstAfter } from '#core/slot/search.ts';
import { type Timing, withoutLowerBound } from '#core/slot/timing.ts';
import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
import { spanText } from '#core/time/span-text.ts';
import { HOUR } from '#core/time/units.ts';
import { findReuses, PREVIOUS_DAY_SECONDS, type Reuse } from './reused-success.ts';

/** A follower this soon before its predecessor was probably meant to run after it. */
const SOON_SECONDS = 6 * HOUR;
/** Two weeks of a daily pair, so that every weekday is covered. */
const CHECKED_ROUNDS = 14;

/** A slot of the predecessor, and the earliest slot of the follower that needs it: Monday's 03:00 and Monday's 04:00. */
interface Round {
  /** The predecessor's slot. */
  readonly needed: Instant;
  /** The follower's slot. */
  readonly slot: Instant;
  /** The predecessor's slot after `needed`, or infinity. */
  readonly nextOfPredecessor: number;
  /** The follower's slot after `slot`, or infinity. */
  readonly nextOfFollower: number;
}

/**
 * Steps through both schedules in turn: the predecessor's coming slot, the follower's first slot from then on, the
 * predecessor's first slot after that, and so on. Of a more frequent schedule, the slots in between are left out.
 */
function comingRounds(predecessor: ScheduleRuns, follower: Timing, now: Instant): readonly Round[] {
  const rounds: Round[] = [];
  let coming = firstAfter(predecessor.slots, now);
  while (coming !== undefined && rounds.length < CHECKED_ROUNDS) {
    const slot = firstAfter(follower, instant(coming - 1));
    if (slot === undefined) break;
    coming = firstAfter(predecessor.slots, slot);
    rounds.push({
      needed: neededSlot(predecessor, slot),
      slot,
      nextOfPredecessor: coming ?? Infinity,
      nextOfFollower: firstAfter(follower, slot) ?? Infinity,
    });
  }
  return rounds;
}

/** `load` runs daily at 02:00, and `extract` at 03:00. Each run of `load` then starts on the data of the day before. */
function findEarlyFollower(label: string, rounds: readonly Round[]): Finding | undefined {
  const round = rounds.find(({ slot, needed, nextOfFollower, nextOfPredecessor }) => {
    const isPredecessorSoon = nextOfPredecessor - slot <= SOON_SECONDS;
    const isLastSlotBefore = nextOfFollower >= nextOfPredecessor;
    const usesOldRun = slot - needed >= PREVIOUS_DAY_SECONDS;
    return isPredecessorSoon && isLastSlotBefore && usesOldRun;
  });
  if (round === undefined) return undefined;
  return afterFinding('warning', {
    what: `names ${label}, which runs ${spanText(round.nextOfPredecessor - round.slot)} after this CronJob`,
    why: `a slot needs the latest slot at or before it, so this CronJob starts on a run from ${spanText(round.slot - round.needed)} before`,
    fix: `give this CronJob the same time as ${label}, or a later one`,
  });
}

/** Reports the first date on which the predecessor has no new run, for example because a clock change skips its hour. */
function findReusedSuccess(label: string, [reuse]: readonly Reuse[]): Finding | undefined {
  if (reuse === undefined) return undefined;
  return afterFinding('warning', {
    what: `names ${label}, which has no new run before the slot ${formatInstant(reuse.slot)}`,
    why: `a slot needs the latest slot at or before it, so that one starts on the previous round's run, from ${spanText(reuse.slot - reuse.needed)} before`,
    fix: 'give both schedules the same time zone and days, and avoid the hour that a clock change skips',
  });
}

/** `load` runs at 03:00 with a deadline of five minutes. It loses each night on which `extract`, at 03:00, takes longer. */
function findShortDeadline(label: string, rounds: readonly Round[], deadline: number): Finding | undefined {
  // A deadline after the follower's next slot drops nothing, because that slot takes over anyway.
  const expiring = rounds.filter(({ slot, nextOfFollower }) => slot + deadline < nextOfFollower);
  // The time that the predecessor has, from its own slot to the follower's deadline. Less than an hour is too tight.
  const seconds = Math.min(...expiring.map(({ slot, needed }) => slot + deadline - needed));
  if (seconds >= HOUR) return undefined;
  return afterFinding('warning', {
    what: `drops a run unless ${label} succeeds within ${spanText(seconds)} of its slot`,
    why: 'the starting deadline includes the wait',
    fix: 'remove or raise spec.startingDeadlineSeconds',
  });
}

/** Returns nothing for a schedule that names no predecessor, or that Kubernetes still runs. */
export function followerFindings(
  kind: ScheduleKind,
  schedule: Schedule,
  input: PredecessorInput,
): readonly Finding[] {
  const { object, deadlineSeconds = Infinity } = schedule;
  const predecessor = openPredecessors(input)(object);
  if (predecessor === undefined || writerOf(kind, object, input.settings).state === 'observed') return [];
  if (predecessor.problem !== undefined) return [predecessor.problem];
  const compiled = compileSchedule(schedule);
  const runs = predecessor.read();
  if (!compiled.ok || runs === undefined) return [];
  const { label } = predecessor;
  const timing = withoutLowerBound(compiled.timing);
  const rounds = comingRounds(runs, timing, input.now);
  // An early follower always starts on old data, so a second warning about single dates would add nothing.
  const findings = [
    findEarlyFollower(label, rounds) ?? findReusedSuccess(label, findReuses(runs, timing, input.now)),
    findShortDeadline(label, rounds, deadlineSeconds),
  ];
  return findings.filter((finding) => finding !== undefined);
}
