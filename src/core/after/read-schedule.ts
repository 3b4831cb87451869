/** Opens a listed schedule with its slots and runs, so that a follower can ask about them. */

import { compileSchedule } from '#core/decide/decide.ts';
import { withSlotsDueAfterEdit } from '#core/decide/due-after-edit.ts';
import type { Member, MemberLists } from '#core/group/members.ts';
import type { Settings } from '#core/kind/kind.ts';
import { openSchedule } from '#core/kind/open-schedule.ts';
import { readRuns } from '#core/kind/read-runs.ts';
import { settingsFor } from '#core/kind/settings-for.ts';
import { objectsOf, typeId } from '#core/model/observed.ts';
import { referentsOf } from '#core/model/referents.ts';
import { lazy } from '#core/object/lazy.ts';
import type { KubeObject } from '#core/object/object.ts';
import { indexRuns, type RunIndex } from '#core/run/run-index.ts';
import { withDroppedSlots } from '#core/slot/calendar/holidays.ts';
import { withoutLowerBound } from '#core/slot/timing.ts';
import type { Instant } from '#core/time/instant.ts';
import type { ScheduleRuns } from './predecessor.ts';

export interface PredecessorInput extends MemberLists {
  readonly settings: Settings;
  readonly now: Instant;
  /** Indexes of the runs that the caller has already built, by type. */
  readonly indexes?: ReadonlyMap<string, RunIndex>;
  /** Maps a listed schedule to its current version. A simulation changes schedules after it has listed them. */
  readonly current?: (listed: KubeObject) => KubeObject;
}

/** Returns undefined if the schedule is invalid. */
export type ScheduleReader = (member: Member) => ScheduleRuns | undefined;

/** The reader opens each schedule once, and reads its runs only when they are asked for. */
export function scheduleReader(input: PredecessorInput): ScheduleReader {
  const { observed, settings, now, current } = input;
  const runIndexes = new Map(input.indexes);
  const opened = new Map<KubeObject, ScheduleRuns | undefined>();

  function open({ kind, object: listed }: Member): ScheduleRuns | undefined {
    const object = current?.(listed) ?? listed;
    const result = openSchedule(kind, { object }, { settings, now, referents: referentsOf(observed) });
    if (result.state === 'invalid') return undefined;
    const { graceSeconds } = settingsFor(settings, object);
    const schedule = withSlotsDueAfterEdit(
      { kind, schedule: result.schedule, proved: undefined },
      now,
      graceSeconds,
    );
    const compiled = compileSchedule(schedule);
    if (!compiled.ok) return undefined;
    const { timing } = compiled;
    // A follower can need a slot that the timing leaves out: one on a holiday, or one from before the last edit.
    const slots = withoutLowerBound(withDroppedSlots(timing));

    const runs = lazy(() => {
      const buildIndex = (): RunIndex => indexRuns(objectsOf(observed, kind.run), kind.runKeys);
      const index = runIndexes.getOrInsertComputed(typeId(kind.run), buildIndex);
      const owned = readRuns(index, schedule.ownKeys, schedule.readRun);
      // An owner reference has no effect across namespaces, and must not let one tenant release the job of another.
      return owned.filter((run) => run.object.metadata.namespace === object.metadata.namespace);
    });
    return { kind, schedule, timing, slots, runs };
  }

  return (member) => opened.getOrInsertComputed(member.object, () => open(member));
}
