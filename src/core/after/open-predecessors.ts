/**
 * Builds each follower's `Predecessor`, whose `holdOf` decides whether a slot waits. It holds a slot if the link is
 * broken, if the predecessor is unreadable or invalid, or if the needed slot has not succeeded. Ticks, health and `diff`
 * all ask it, so they agree.
 */

import { whyIncomplete } from '#core/group/group.ts';
import { ignoresAfter } from '#core/kind/after-annotation.ts';
import { settingsFor } from '#core/kind/settings-for.ts';
import { listingOf } from '#core/model/observed.ts';
import { type PredecessorName, predecessorLabel, predecessorNamedBy } from '#core/object/after.ts';
import { lazy } from '#core/object/lazy.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { Instant } from '#core/time/instant.ts';
import { heldByProblem, heldByUnread } from './hold.ts';
import { holdByRuns } from './hold-by-runs.ts';
import { findLinkProblem } from './link-problem.ts';
import { type FoundPredecessor, findPredecessor } from './links.ts';
import { neededSlot } from './needed-slot.ts';
import type { Predecessor, PredecessorHold, PredecessorLookup, ScheduleRuns } from './predecessor.ts';
import { type PredecessorInput, type ScheduleReader, scheduleReader } from './read-schedule.ts';
import { readResult } from './result-record.ts';
import { successFrom } from './success.ts';

/** A follower, the name in its annotation, and the result of looking that name up in the listed schedules. */
interface Link {
  readonly follower: KubeObject;
  readonly named: PredecessorName;
  readonly found: FoundPredecessor;
}

/** What the predecessors of all followers share. */
interface Shared {
  readonly input: PredecessorInput;
  readonly readSchedule: ScheduleReader;
  readonly predecessorOf: PredecessorLookup;
}

/** Returns a function that opens each follower's predecessor once. */
export function openPredecessors(input: PredecessorInput): PredecessorLookup {
  const shared = { input, readSchedule: scheduleReader(input), predecessorOf };
  const byFollower = new Map<KubeObject, Predecessor>();

  function predecessorOf(follower: KubeObject): Predecessor | undefined {
    const named = predecessorNamedBy(follower);
    const found = named && findPredecessor(follower, input);
    if (named === undefined || found === undefined) return undefined;
    return byFollower.getOrInsertComputed(follower, () =>
      openPredecessor({ follower, named, found }, shared),
    );
  }

  return predecessorOf;
}

/** Why the predecessor, or the list of its runs, could not be read. */
function whyUnread(found: FoundPredecessor, { observed }: PredecessorInput): string | undefined {
  if (found.state === 'unreadable') return found.reason;
  if (found.state !== 'found') return undefined;
  return whyIncomplete(listingOf(observed, found.kind.run), found.object);
}

function openPredecessor({ follower, named, found }: Link, shared: Shared): Predecessor {
  const { input, readSchedule, predecessorOf } = shared;
  const label = predecessorLabel(named);
  const member = found.state === 'found' ? found : undefined;
  const problem = findLinkProblem(follower, named, found, input);

  // Several followers share the predecessor's slots and runs, but each has its own record of them.
  const read = lazy((): ScheduleRuns | undefined => {
    const runs = member && readSchedule(member);
    return runs && { ...runs, seen: readResult(follower, runs.schedule.object) };
  });

  function needed(slot: Instant): Instant | undefined {
    const runs = read();
    return runs && neededSlot(runs, slot);
  }

  function releasedAt(slot: Instant): Instant | undefined {
    const runs = read();
    return runs && successFrom(runs, neededSlot(runs, slot));
  }

  function holdOf(slot: Instant, next?: Instant): PredecessorHold | undefined {
    if (problem !== undefined) return heldByProblem(problem.what);
    const unread = whyUnread(found, input);
    if (unread !== undefined) return heldByUnread(label, unread);
    const runs = read();
    if (runs === undefined) return heldByProblem(`it waits for ${label}, which is invalid`);
    const { graceSeconds } = settingsFor(input.settings, follower);
    return holdByRuns(label, runs, { slot, next, now: input.now, graceSeconds });
  }

  /** In a chain, the predecessor is itself a follower. */
  function above(): Predecessor | undefined {
    const runs = read();
    // A Plan, or a CronJob that Kubernetes runs, waits for nothing, whatever its annotation names.
    if (runs !== undefined && ignoresAfter(runs.schedule)) return undefined;
    return member && predecessorOf(member.object);
  }

  const areRunsRead = (): boolean => whyUnread(found, input) === undefined;
  return { ...named, label, member, problem, read, above, needed, releasedAt, areRunsRead, holdOf };
}
