/**
 * Builds each follower's `Predecessor`, whose `holdOf` decides whether a slot waits. It holds a slot if the link is
 * broken, if the predecessor is unreadable or invalid, or if the needed slot has not succeeded. Ticks, health and `diff`
 * all ask it, so they agree.
 */

import { whyIncomplete } from '#core/group/group.ts';
import type { Member, MemberLists } from '#core/group/members.ts';
import { ignoresAfter } from '#core/kind/after-annotation.ts';
import type { Settings } from '#core/kind/kind.ts';
import { openSchedule } from '#core/kind/open-schedule.ts';
import { readRuns } from '#core/kind/read-runs.ts';
import { settingsFor } from '#core/kind/settings-for.ts';
import { listingOf, objectsOf, typeId } from '#core/model/observed.ts';
import { referentsOf } from '#core/model/referents.ts';
import { type PredecessorName, predecessorLabel, predecessorNamedBy } from '#core/object/after.ts';
import { lazy, memoized } from '#core/object/memoized.ts';
import type { KubeObject } from '#core/object/object.ts';
import { indexRuns, type RunIndex } from '#core/run/run-index.ts';
import type { Instant } from '#core/time/instant.ts';
import { heldBy, heldByProblem, heldByUnread, heldForNextSlot } from './hold.ts';
import { findLinkProblem } from './link-problem.ts';
import { type FoundPredecessor, findPredecessor } from './links.ts';
import type { Predecessor, PredecessorHold, PredecessorLookup, ScheduleRuns } from './predecessor.ts';
import { neededSlot, stateOf, successFrom, withSlots } from './predecessor-runs.ts';
import { readResult } from './result-record.ts';

export interface PredecessorInput extends MemberLists {
  readonly settings: Settings;
  readonly now: Instant;
  /** Prebuilt indexes of the runs, by type. */
  readonly indexes?: ReadonlyMap<string, RunIndex>;
  /** A simulation has later versions of the listed schedules. */
  readonly current?: (listed: KubeObject) => KubeObject;
}

/** A slot that a follower would start now. */
interface FollowerSlot {
  readonly slot: Instant;
  /** The slot after it. A backfill has none. */
  readonly next: Instant | undefined;
  readonly now: Instant;
  /** How long after its time a slot still counts as on time. */
  readonly graceSeconds: number;
}

/** Returns a function that opens each listed schedule once. */
export function scheduleReader(input: PredecessorInput): (member: Member) => ScheduleRuns | undefined {
  const { observed, settings, now, current } = input;
  const indexes = new Map(input.indexes);
  const opened = new Map<KubeObject, ScheduleRuns | undefined>();

  function open({ kind, object: listed }: Member): ScheduleRuns | undefined {
    const object = current?.(listed) ?? listed;
    const result = openSchedule(kind, { object }, { settings, now, referents: referentsOf(observed) });
    if (result.state === 'invalid') return undefined;
    const { schedule } = result;
    const runs = lazy(() => {
      const build = (): RunIndex => indexRuns(objectsOf(observed, kind.run), kind.runKeys);
      const all = readRuns(memoized(indexes, typeId(kind.run), build), schedule.ownKeys, schedule.readRun);
      // An owner reference has no effect across namespaces, and must not let one tenant release the job of another.
      return all.filter((run) => run.object.metadata.namespace === object.metadata.namespace);
    });
    return withSlots({ kind, schedule, runs });
  }

  return (member) => memoized(opened, member.object, () => open(member));
}

function whyUnread(found: FoundPredecessor, { observed }: PredecessorInput): string | undefined {
  if (found.state === 'unreadable') return found.reason;
  if (found.state !== 'found') return undefined;
  return whyIncomplete(listingOf(observed, found.kind.run), found.object);
}

/**
 * Returns the time at which the follower's next slot has taken over from the due one, or undefined if it has not.
 *
 * `extract` runs at 03:00 and failed on Monday, so Monday's slot of `load` at 04:00 is still held. Tuesday's success at
 * 03:11 would start `load` twice: at once for Monday, and at 04:00. So from 03:00 on, Monday's slot stays held.
 */
function takeoverTime(
  predecessor: ScheduleRuns,
  { slot, next, now, graceSeconds }: FollowerSlot,
): Instant | undefined {
  if (next === undefined) return undefined;
  // Nothing takes over from a slot that is on time. If `load` runs at 02:59, a tick at 03:00:05 must not drop it.
  if (now - slot <= graceSeconds) return undefined;
  const neededByNext = neededSlot(predecessor, next);
  const needsNewRun = neededByNext > neededSlot(predecessor, slot);
  return needsNewRun && neededByNext <= now ? neededByNext : undefined;
}

function holdByRuns(
  label: string,
  opened: ScheduleRuns,
  follower: FollowerSlot,
): PredecessorHold | undefined {
  const takeover = takeoverTime(opened, follower);
  if (takeover !== undefined) return heldForNextSlot(label, takeover, stateOf(opened, takeover));
  const needed = neededSlot(opened, follower.slot);
  const state = stateOf(opened, needed);
  return state === 'succeeded' ? undefined : heldBy(label, needed, state);
}

/** Returns a function that opens each follower's predecessor once. */
export function openPredecessors(input: PredecessorInput): PredecessorLookup {
  const { settings, now } = input;
  const readSchedule = scheduleReader(input);
  const byFollower = new Map<KubeObject, Predecessor>();

  function open(follower: KubeObject, named: PredecessorName, found: FoundPredecessor): Predecessor {
    const label = predecessorLabel(named);
    const member = found.state === 'found' ? found : undefined;
    const problem = findLinkProblem(follower, named, found, input);
    const read = lazy((): ScheduleRuns | undefined => {
      const opened = member && readSchedule(member);
      return opened && { ...opened, seen: readResult(follower, opened.schedule.object) };
    });

    function needed(slot: Instant): Instant | undefined {
      const opened = read();
      return opened && neededSlot(opened, slot);
    }

    function releasedAt(slot: Instant): Instant | undefined {
      const opened = read();
      return opened && successFrom(opened, neededSlot(opened, slot));
    }

    function holdOf(slot: Instant, next?: Instant): PredecessorHold | undefined {
      if (problem !== undefined) return heldByProblem(problem.what);
      const unread = whyUnread(found, input);
      if (unread !== undefined) return heldByUnread(label, unread);
      const opened = read();
      if (opened === undefined) return heldByProblem(`it waits for ${label}, which is invalid`);
      const { graceSeconds } = settingsFor(settings, follower);
      return holdByRuns(label, opened, { slot, next, now, graceSeconds });
    }

    function above(): Predecessor | undefined {
      const opened = read();
      // A Plan, or a CronJob that Kubernetes runs, waits for nothing, whatever its annotation names.
      if (opened !== undefined && ignoresAfter(opened.schedule)) return undefined;
      return member && predecessorOf(member.object);
    }

    const areRunsRead = (): boolean => whyUnread(found, input) === undefined;
    return { ...named, label, member, problem, read, above, needed, releasedAt, areRunsRead, holdOf };
  }

  function predecessorOf(follower: KubeObject): Predecessor | undefined {
    const named = predecessorNamedBy(follower);
    const found = named && findPredecessor(follower, input);
    return named && found && memoized(byFollower, follower, () => open(follower, named, found));
  }

  return predecessorOf;
}
