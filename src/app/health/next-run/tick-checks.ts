/** Spreads the checks of the next runs over the ticks, so that each problem is found before its slot. */

import type { Session } from '#app/session/load/session.ts';
import type { Entry } from '#core/decide/settle.ts';
import type { AnyEntry } from '#core/forecast/entries.ts';
import type { ScheduleKind } from '#core/kind/kind.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { Instant } from '#core/time/instant.ts';
import { mayRun, type OpenSchedule } from '#health/next-run/next-run.ts';
import { exclusionOf } from '#health/next-run/scheduler.ts';
import { liveReader } from './live-reader.ts';
import { type CheckDepth, type NextRunOptions, readNextRuns } from './read-next-runs.ts';
import { readOwnScheduler } from './read-scheduler.ts';

/** Every schedule is checked in full once in this many minutes. */
const ROUND_MINUTES = 15;
/** Few slots are due in this minute of a round. */
const QUIET_MINUTE = 13;
const SCHEDULES_PER_TURN = 50;
/** The objects that a kind's schedules name are read in every tick, if it has at most this many. */
const FEW_SCHEDULES = 10;
/** A schedule is checked again this shortly before its slot. */
const LEAD_SECONDS = 180;
/** Keeps the checks from using up the time for health, when many schedules are new or unhealthy. */
const MAX_LOOKUPS = 2000;

export interface TickChecks {
  /** Whether the health of the schedule must be judged, because its next run may not start. */
  readonly hasProblem: (entry: OpenSchedule) => boolean;
  /** Returns the options for checking the schedules whose health is judged. */
  readonly optionsFor: (entries: readonly AnyEntry[]) => NextRunOptions;
}

/**
 * Selects the schedules that a tick checks without a sign of trouble. Neighbours in the list share a turn, because
 * they share the reads of their namespace. Few Plans share one turn, so that other ticks need no template language.
 */
function selectDue<T extends AnyEntry>(
  entries: readonly T[],
  nextOf: (entry: T) => Instant | undefined,
  now: Instant,
): ReadonlyMap<T, CheckDepth> {
  const due = new Map<T, CheckDepth>();
  const turn = (QUIET_MINUTE + ROUND_MINUTES - (Math.floor(now / 60) % ROUND_MINUTES)) % ROUND_MINUTES;
  for (const all of Map.groupBy(entries, ({ kind }) => kind).values()) {
    if (all.length <= FEW_SCHEDULES) for (const entry of all) due.set(entry, 'objects');
    const size = Math.max(SCHEDULES_PER_TURN, Math.ceil(all.length / ROUND_MINUTES));
    const imminent = all.filter((entry) => (nextOf(entry) ?? Infinity) - now <= LEAD_SECONDS);
    for (const entry of all.slice(turn * size, (turn + 1) * size)) due.set(entry, 'job');
    // The ticks before a slot take different parts of a long list.
    const parts = Math.ceil(imminent.length / SCHEDULES_PER_TURN);
    for (const [index, entry] of imminent.entries())
      if (index % parts === turn % parts) due.set(entry, 'job');
  }
  return due;
}

/** @param maySkip whether the health of an unchanged schedule of the kind is usually not judged again */
export async function planTickChecks(
  session: Session,
  entries: readonly Entry[],
  maySkip: (kind: ScheduleKind) => boolean,
): Promise<TickChecks> {
  const { history, now, settings } = session;
  const { drivers } = session.ports;
  const isOwn = (entry: OpenSchedule): boolean => mayRun(entry, { drivers, settings });
  const ownScheduler = entries.some(isOwn) ? await readOwnScheduler(session) : {};
  const shared = { ownScheduler, reader: liveReader(session.store, MAX_LOOKUPS) };
  const idOf = ({ schedule }: Pick<AnyEntry, 'schedule'>): string => keyId(keyOf(schedule.object));
  const storedOf = (object: KubeObject) => history?.get(keyId(keyOf(object)), object.metadata.uid);
  const due = selectDue(entries, ({ decision }) => ('next' in decision ? decision.next : undefined), now);

  // Checking these first spares the tick from judging those that have no problem.
  const skippable = history ? [...due.keys()].filter(({ kind }) => maySkip(kind)) : [];
  const { problems } = await readNextRuns(session, { observed: new Map(), settings }, skippable, shared);
  const troubled = new Set<OpenSchedule['schedule']>(
    skippable.filter((entry) => problems.get(idOf(entry))?.length).map(({ schedule }) => schedule),
  );
  const isExcluded = (entry: OpenSchedule): boolean =>
    !!ownScheduler.permissions &&
    !!exclusionOf({ kind: entry.kind, object: entry.schedule.object }, ownScheduler) &&
    isOwn(entry);

  const optionsFor = (judged: readonly AnyEntry[]): NextRunOptions => {
    const forecasts = judged.filter(({ decision }) => decision === undefined);
    const dueForecasts = selectDue(
      forecasts,
      ({ schedule }) => storedOf(schedule.object)?.series[0]?.next,
      now,
    );
    const depths = new Map([...due, ...dueForecasts].map(([entry, depth]) => [idOf(entry), depth]));
    let editsLeft = SCHEDULES_PER_TURN;
    const depthOf = (schedule: KubeObject): CheckDepth => {
      const { version, unknownSince, doubts = [] } = storedOf(schedule) ?? {};
      // A new or unhealthy schedule is checked in full, so that an alert ends only when its cause does.
      if (!version && (unknownSince === undefined || doubts.length > 0)) return 'job';
      if (version && version !== schedule.metadata.resourceVersion && editsLeft > 0) {
        editsLeft -= 1;
        return 'job';
      }
      return depths.get(keyId(keyOf(schedule))) ?? 'lists';
    };
    return { ...shared, depthOf };
  };
  return { hasProblem: (entry) => troubled.has(entry.schedule) || isExcluded(entry), optionsFor };
}
