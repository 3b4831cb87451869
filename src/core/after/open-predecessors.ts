/** Decides whether a follower's slot waits for its predecessor. The follower only reads, so nothing is stored. */

import { whyIncomplete } from '#core/group/group.ts';
import type { Member, MemberLists } from '#core/group/members.ts';
import { afterFinding } from '#core/kind/after-annotation.ts';
import type { Finding, Settings } from '#core/kind/kind.ts';
import { openSchedule } from '#core/kind/open-schedule.ts';
import { readRuns } from '#core/kind/read-runs.ts';
import { settingsFor } from '#core/kind/settings-for.ts';
import { listingOf, objectsOf, typeId } from '#core/model/observed.ts';
import { referentsOf } from '#core/model/referents.ts';
import { type PredecessorName, predecessorNamedBy } from '#core/object/after.ts';
import { lazy, memoized } from '#core/object/memoized.ts';
import type { KubeObject } from '#core/object/object.ts';
import { indexRuns, type RunIndex } from '#core/run/run-index.ts';
import type { Instant } from '#core/time/instant.ts';
import { heldBy, heldByProblem, heldByUnread, heldForNextSlot } from './hold.ts';
import { type FoundPredecessor, findPredecessor, isInCycle, nearestPredecessorName } from './links.ts';
import type { Predecessor, PredecessorHold, PredecessorLookup, PredecessorRuns } from './predecessor.ts';
import { neededSlot, stateOf, successFrom, withSlots } from './predecessor-runs.ts';

export interface PredecessorInput extends MemberLists {
  readonly settings: Settings;
  readonly now: Instant;
  /** Prebuilt indexes of the runs, by type. */
  readonly indexes?: ReadonlyMap<string, RunIndex>;
  /** A simulation has later versions of the listed schedules. */
  readonly current?: (listed: KubeObject) => KubeObject;
}

function missingPredecessor(
  { kind, name }: PredecessorName,
  label: string,
  nearest: string | undefined,
): Finding {
  const hint = kind === 'CronJob' ? `; for a Plan, write plan/${name}` : '';
  const finding = afterFinding('warning', {
    what: `names ${label}, which was not found in this namespace, so no run starts`,
    fix: nearest ? `did you mean ${nearest}?` : `correct the name, or remove the annotation${hint}`,
  });
  return { ...finding, code: 'MissingReference' };
}

function kindTurnedOff(label: string): Finding {
  return afterFinding('warning', {
    what: `names ${label}, whose kind is turned off, so no run starts`,
    fix: 'turn the kind on in the configuration, or remove the annotation',
  });
}

function selfReference(): Finding {
  return afterFinding('error', {
    what: 'names this CronJob itself, so no run starts',
    fix: 'remove the annotation; a CronJob cannot wait for its own earlier run, so check that in the container',
  });
}

function cycle(label: string): Finding {
  return afterFinding('error', {
    what: `leads back here through ${label}, so no run starts`,
    fix: 'remove the annotation from one schedule of the cycle',
  });
}

/** Returns a function that opens each listed schedule once. */
export function scheduleReader(input: PredecessorInput): (member: Member) => PredecessorRuns | undefined {
  const { observed, settings, now, current } = input;
  const indexes = new Map(input.indexes);
  const opened = new Map<KubeObject, PredecessorRuns | undefined>();

  function open({ kind, object: listed }: Member): PredecessorRuns | undefined {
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

export function openPredecessors(input: PredecessorInput): PredecessorLookup {
  const { settings, now } = input;
  const readSchedule = scheduleReader(input);

  function open(follower: KubeObject, named: PredecessorName, found: FoundPredecessor): Predecessor {
    const label = `${named.kind} ${named.name}`;
    const member = found.state === 'found' ? found : undefined;
    const read = (): PredecessorRuns | undefined => member && readSchedule(member);
    const problem = findProblem();

    function findProblem(): Finding | undefined {
      if (found.state === 'missing')
        return missingPredecessor(named, label, nearestPredecessorName(follower, named, input));
      if (found.state === 'turnedOff') return kindTurnedOff(label);
      if (named.kind === follower.kind && named.name === follower.metadata.name) return selfReference();
      return isInCycle(follower, input) ? cycle(label) : undefined;
    }

    function needed(slot: Instant): Instant | undefined {
      const predecessor = read();
      return predecessor && neededSlot(predecessor, slot);
    }

    function releasedAt(slot: Instant): Instant | undefined {
      const predecessor = read();
      return predecessor && successFrom(predecessor, neededSlot(predecessor, slot));
    }

    /**
     * The predecessor's slot that the follower's next slot needs, once its time has come. After a bad night, its success at
     * 03:11 would otherwise start a follower of 04:00 twice: for yesterday's slot, and at 04:00.
     */
    function reachedForNext(predecessor: PredecessorRuns, slot: Instant, next: Instant): Instant | undefined {
      if (now - slot <= settingsFor(settings, follower).graceSeconds) return undefined;
      const coming = neededSlot(predecessor, next);
      return coming > neededSlot(predecessor, slot) && coming <= now ? coming : undefined;
    }

    function holdOf(slot: Instant, next?: Instant): PredecessorHold | undefined {
      if (problem !== undefined) return heldByProblem(problem.what);
      const unread = whyUnread(found, input);
      if (unread !== undefined) return heldByUnread(label, unread);
      const predecessor = read();
      if (predecessor === undefined) return heldByProblem(`it waits for ${label}, which is invalid`);
      return holdByRuns(predecessor, slot, next);
    }

    function holdByRuns(
      predecessor: PredecessorRuns,
      slot: Instant,
      next: Instant | undefined,
    ): PredecessorHold | undefined {
      const reached = next && reachedForNext(predecessor, slot, next);
      if (reached !== undefined) return heldForNextSlot(label, reached, stateOf(predecessor, reached));
      const from = neededSlot(predecessor, slot);
      const state = stateOf(predecessor, from);
      return state === 'succeeded' ? undefined : heldBy(label, from, state);
    }

    const above = (): Predecessor | undefined => member && predecessorOf(member.object);
    return { ...named, label, member, problem, read, above, needed, releasedAt, holdOf };
  }

  function predecessorOf(follower: KubeObject): Predecessor | undefined {
    const named = predecessorNamedBy(follower);
    const found = named && findPredecessor(follower, input);
    return named && found && open(follower, named, found);
  }

  return predecessorOf;
}
