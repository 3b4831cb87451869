import { type Observed, objectsOf } from '#core/model/observed.ts';
import { OWNER_UID_ANNOTATION, SLOT_ANNOTATION } from '#core/object/annotations.ts';
import { compareText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { isFinished, type Run } from '#core/run/phase.ts';
import { indexRuns, type RunIndex } from '#core/run/run-index.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import type { RunReader, RunsCapability, ScheduleWithRuns } from './kind.ts';

const NO_RUNS: readonly Run[] = [];
const NO_OBJECTS: readonly KubeObject[] = [];

/** Returns each object once, even if it has several of the keys. */
function objectsUnder(index: RunIndex, keys: readonly string[]): readonly KubeObject[] {
  const [first, ...others] = keys;
  if (first === undefined) return NO_OBJECTS;
  const objects = index.underKey(first);
  const more = others.flatMap((key) => index.underKey(key));
  return more.length === 0 ? objects : [...new Set([...objects, ...more])];
}

/** Reads the runs that are indexed under any of the keys, sorted by name. */
export function readRuns(
  index: RunIndex,
  keys: readonly string[],
  read: (object: KubeObject) => Run | undefined,
): readonly Run[] {
  const objects = objectsUnder(index, keys);
  if (objects.length === 0) return NO_RUNS;
  return objects
    .flatMap((object) => read(object) ?? [])
    .sort((a, b) => compareText(a.object.metadata.name, b.object.metadata.name));
}

export function readManualRuns(
  kind: RunsCapability,
  schedule: RunReader,
  observed: Observed,
): readonly Run[] {
  return objectsOf(observed, kind.run).flatMap(({ object }) => schedule.readManualRun(object) ?? []);
}

/** Reads other owners' runs that can hold this schedule, without an index. */
export function readOthers(kind: RunsCapability, schedule: RunReader, observed: Observed): readonly Run[] {
  const keys = schedule.otherKeys();
  if (keys.length === 0) return NO_RUNS;
  return readRuns(indexRuns(objectsOf(observed, kind.run), kind.runKeys), keys, schedule.readOther);
}

type Named = Pick<ScheduleWithRuns, 'object' | 'anchor' | 'isRunName'>;

/** Whether Minutehand created the run for this schedule and slot. A run deleted before it finishes does not count. */
function proves(run: Run, slot: Instant, { object, isRunName }: Named): boolean {
  const { annotations, name } = run.object.metadata;
  return (
    !run.manual &&
    !(run.terminating && !isFinished(run)) &&
    annotations?.[OWNER_UID_ANNOTATION] === object.metadata.uid &&
    annotations?.[SLOT_ANNOTATION] === formatInstant(slot) &&
    isRunName(name, slot)
  );
}

/**
 * Returns the latest slot after the anchor that has a run, which means that a status write was lost. The
 * anchor must advance to it before the run is pruned, or the slot would run twice.
 */
export function latestUnrecordedSlot(schedule: Named, runs: readonly Run[]): Instant | undefined {
  return runs.reduce<Instant | undefined>((newest, run) => {
    const { slot } = run;
    if (slot === undefined || slot <= (newest ?? schedule.anchor)) return newest;
    return proves(run, slot, schedule) ? slot : newest;
  }, undefined);
}
