import type { Settings } from '#core/kind/kind.ts';
import { typesOf } from '#core/kind/types-of.ts';
import { type Observed, typeId } from '#core/model/observed.ts';
import { observedOf } from '#core/model/referents.ts';
import type { KubeObject } from '#core/object/object.ts';
import { simulate } from '#explain/simulation/simulate.ts';
import { KINDS } from '#kinds.ts';
import { type History, tickEveryMinute } from './every-minute.ts';
import { type ScheduleSummary, summarizeSimulation } from './shown.ts';

/** The default grace period. CronJobs are managed, as in a simulation. */
export const SETTINGS: Settings = {
  graceSeconds: 90,
  defaultTimeZone: 'UTC',
  writers: { 'cron-job': 'manage' },
  retention: {},
};

/** Returns a listing for every type that a tick reads, even if it is empty. */
export function observe(objects: readonly KubeObject[]): Observed {
  const found = observedOf(objects.map((object) => ({ object })));
  return new Map(
    typesOf(KINDS, []).map((type) => [
      typeId(type),
      found.get(typeId(type)) ?? { state: 'read', objects: [] },
    ]),
  );
}

/** Gives the runs of every kind the same duration. */
export function uniformDurations(seconds: number): History['durations'] {
  return Object.fromEntries(KINDS.map(({ resource }) => [resource.kind, seconds]));
}

type Named = Readonly<Record<string, ScheduleSummary>>;

/** Returns the results of the simulation (`fast`) and of a real tick every minute (`slow`). */
export async function simulateAndReplay(
  history: History,
): Promise<{ readonly fast: Named; readonly slow: Named }> {
  const { objects, settings, from, until, offset, durations, end } = history;
  const given = new Map(KINDS.map(({ id, resource }) => [id, durations[resource.kind] ?? 0]));
  const simulation = simulate({
    observed: observe(objects),
    kinds: KINDS,
    settings,
    from,
    until,
    tickOffsetSeconds: offset,
    durations: { given, assumedSeconds: 300 },
    end,
  });
  return { fast: summarizeSimulation(simulation), slow: await tickEveryMinute(history) };
}
