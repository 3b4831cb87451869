import type { Schedule, ScheduleKind } from '#core/kind/kind.ts';
import type { KubeObject } from '#core/object/object.ts';
import { isRunOfSlot } from '#core/run/ownership.ts';
import { isFinished, type Run } from '#core/run/phase.ts';
import type { PlannedRun, RunPlan, UnmetTarget } from '#core/run/plan.ts';
import type { RunIndex } from '#core/run/run-index.ts';
import type { Instant } from '#core/time/instant.ts';

/** A schedule with its own runs, and the index of all runs of that type. */
export interface ScheduleRuns {
  readonly kind: ScheduleKind;
  readonly schedule: Schedule;
  readonly runs: readonly Run[];
  readonly index: RunIndex;
}

/** The runs that a slot needs, grouped by whether they exist, are terminating, are blocked or can be created. */
export interface SlotRunStates {
  readonly existing: readonly Run[];
  readonly leaving: readonly Run[];
  readonly unmet: readonly UnmetTarget[];
  readonly missing: readonly PlannedRun[];
}

export function classifySlotRuns(input: ScheduleRuns, plan: RunPlan, slot: Instant): SlotRunStates {
  const { kind, schedule, index } = input;
  const runs = input.runs.filter((run) => !run.manual && run.slot === slot);
  const byName = new Map(runs.map((run) => [run.object.metadata.name, run]));

  /** `taken`: an object with another owner has the name. A `Run` may be terminating. */
  function placeOf(planned: PlannedRun): 'missing' | 'taken' | Run {
    const { name, target } = planned;
    // Built lazily, only to compare it with an existing run.
    let built: KubeObject | undefined;
    const isSameTarget = ({ object }: Run): boolean => {
      built ??= planned.build();
      return kind.isSameTarget(object, built);
    };
    const named = index.named(schedule.object.metadata.namespace ?? '', name);
    // A slot's only run is matched by slot, regardless of its name. Multiple runs are matched by name.
    const single = plan.runs.length === 1 && target === '' ? runs[0] : undefined;
    const run = single ?? runs.find(isSameTarget) ?? byName.get(name) ?? ownedRunWithName(input, named, slot);
    if (run === undefined) return named === undefined ? 'missing' : 'taken';
    return isSameTarget(run) ? run : 'taken';
  }

  const existing: Run[] = [];
  const leaving: Run[] = [];
  const unmet = plan.blocked.map(
    (blocker): UnmetTarget => ({ state: 'blocked', target: blocker.target, blocker }),
  );
  const missing: PlannedRun[] = [];
  const seen = new Set<string>();
  for (const one of plan.runs) {
    const { target, name } = one;
    if (seen.has(name)) continue;
    seen.add(name);
    const place = placeOf(one);
    if (place === 'missing') missing.push(one);
    else if (place === 'taken') unmet.push({ state: 'taken', target, name });
    // An existing run completes its slot, unless it is being deleted before it finished.
    else if (place.terminating && !isFinished(place)) {
      leaving.push(place);
      unmet.push({ state: 'leaving', target, name });
    } else existing.push(place);
  }
  return { existing, leaving, unmet, missing };
}

/** An owned run with the slot's name belongs to that slot, unless its annotation names another. */
function ownedRunWithName(
  { kind, schedule, runs }: ScheduleRuns,
  named: KubeObject | undefined,
  slot: Instant,
): Run | undefined {
  const { uid } = schedule.object.metadata;
  if (named === undefined || !isRunOfSlot(named, { uid, slot, ownedBy: kind.rules.ownedBy }))
    return undefined;
  const known = runs.find(({ object }) => object === named);
  const terminating = named.metadata.deletionTimestamp !== undefined;
  return known ?? { object: named, phase: kind.phaseOf(named), phaseText: '', terminating, manual: true };
}
