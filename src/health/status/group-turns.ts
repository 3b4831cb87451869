/** Reconstructs which member had a concurrency group at which time. Ticks store nothing about that. */

import { createdAt } from '#core/decide/stuck-run.ts';
import type { ConcurrencyGroup, MemberRun } from '#core/group/group.ts';
import { SLOT_ANNOTATION } from '#core/object/annotations.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import { itemsAt } from '#core/object/value-at.ts';
import { isFinished } from '#core/run/phase.ts';
import { type Instant, latestOf, parseInstant } from '#core/time/instant.ts';

export interface Turn {
  readonly member: KubeObject;
  readonly from: number;
  /** Infinity while the run is unfinished. */
  readonly until: number;
  /** No tick gave it the turn: it is a manual run, a backfill or the run of another controller. */
  readonly skipsQueue: boolean;
}

const knownTurns = new WeakMap<ConcurrencyGroup, readonly Turn[]>();

function timeAt(value: Json | undefined, field: string): Instant | undefined {
  return timeOf(readTime(value, field));
}

function endOf({ status }: KubeObject): Instant | undefined {
  const transitions = itemsAt(status, 'conditions').map((one) => timeAt(one, 'lastTransitionTime'));
  return timeAt(status, 'completedAt') ?? latestOf(transitions);
}

function turnOfRun({ member, run }: MemberRun): Turn {
  const { object } = run;
  const slot = parseInstant(object.metadata.annotations?.[SLOT_ANNOTATION] ?? '');
  const from = createdAt(object) ?? slot ?? 0;
  const until = isFinished(run) ? (endOf(object) ?? from) : Infinity;
  const skipsQueue = slot === undefined || slot < (timeAt(member.status, 'lastScheduleTime') ?? 0);
  return { member, from, until, skipsQueue };
}

/** The member's last turn according to its status, if its run was deleted or not read. */
function recordedTurn(member: KubeObject, ofRuns: readonly Turn[] = []): Turn | undefined {
  const { status } = member;
  const until = latestOf([timeAt(status, 'lastSuccessfulTime'), timeAt(status, 'lastFailureTime')]);
  if (until === undefined) return undefined;
  if (ofRuns.some((turn) => turn.until >= until && turn.until !== Infinity)) return undefined;
  const from = Math.min(timeAt(status, 'lastScheduleTime') ?? until, until);
  return { member, from, until, skipsQueue: false };
}

/** The turn that ended last comes first. */
function turnsOf(group: ConcurrencyGroup): readonly Turn[] {
  return knownTurns.getOrInsertComputed(group, () => {
    const ofRuns = group.runs().map(turnOfRun);
    const byMember = Map.groupBy(ofRuns, ({ member }) => member);
    const recorded = group
      .members()
      .flatMap(({ object }) => recordedTurn(object, byMember.get(object)) ?? []);
    return [...ofRuns, ...recorded].sort((a, b) =>
      a.until === b.until ? a.from - b.from : b.until - a.until,
    );
  });
}

/**
 * Returns the turns that kept the group busy without a pause up to `end`, last first. None ended before `start`.
 * @param tolerance the time that may pass until a tick gives the group to the next member
 */
export function busyPeriod(
  group: ConcurrencyGroup,
  start: number,
  end: number,
  tolerance: number,
): readonly Turn[] {
  const period: Turn[] = [];
  let reached = end;
  for (const turn of turnsOf(group)) {
    if (turn.until < Math.max(start, reached - tolerance)) break;
    if (turn.from > end) continue;
    period.push(turn);
    reached = Math.min(reached, turn.from);
  }
  return period;
}
