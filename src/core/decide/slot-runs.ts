import type { Schedule, ScheduleKind } from '#core/kind/kind.ts';
import type { Referents } from '#core/model/referents.ts';
import type { KubeObject } from '#core/object/object.ts';
import { isRunOfSlot } from '#core/run/ownership.ts';
import { isFinished, type Run } from '#core/run/phase.ts';
import type { PlannedRun, RunPlan, UnmetTarget } from '#core/run/plan.ts';
import type { RunIndex } from '#core/run/run-index.ts';
import type { Instant } from '#core/time/instant.ts';

/** The runs that a slot needs, grouped by whether they exist, are terminating, are blocked or can be created. */
export interface SlotRunStates {
  readonly existing: readonly Run[];
  readonly leaving: readonly Run[];
  readonly unmet: readonly UnmetTarget[];
  readonly missing: readonly PlannedRun[];
}

/** `taken`: an object with another owner has the name. A `Run` may be terminating. */
type Place = 'missing' | 'taken' | Run;

function placeOf(planned: PlannedRun, found: Found, input: DecideInput, slot: Instant): Place {
  const { name, target } = planned;
  // Built lazily, only to compare it with an existing run.
  let built: KubeObject | undefined;
  const isSameTarget = ({ object }: Run): boolean => {
    built ??= planned.build();
    return input.kind.isSameTarget(object, built);
  };
  const named = input.index.named(input.schedule.object.metadata.namespace ?? '', name);
  // A slot's only run is matched by slot, regardless of its name. Multiple runs are matched by name.
  const single = found.single && target === '' ? found.runs[0] : undefined;
  const same = found.runs.find(isSameTarget);
  const run = single ?? same ?? found.byName.get(name) ?? ownedRunWithName(input, named, slot);
  if (run === undefined) return named === undefined ? 'missing' : 'taken';
  return isSameTarget(run) ? run : 'taken';
}

interface Found {
  readonly runs: readonly Run[];
  readonly byName: ReadonlyMap<string, Run>;
  /** The slot needs exactly one run. */
  readonly single: boolean;
}

export function classifySlotRuns(input: DecideInput, plan: RunPlan, slot: Instant): SlotRunStates {
  const existing: Run[] = [];
  const leaving: Run[] = [];
  const unmet: UnmetTarget[] = plan.blocked.map((blocker) => {
    return { state: 'blocked', target: blocker.target, blocker };
  });
  const missing: PlannedRun[] = [];
  const runs = input.runs.filter((run) => !run.manual && run.slot === slot);
  const byName = new Map(runs.map((run) => [run.object.metadata.name, run]));
  const found = { runs, byName, single: plan.runs.length === 1 };
  // Deduplicate planned runs by name.
  const planned = new Map([...plan.runs].reverse().map((one) => [one.name, one]));
  for (const one of plan.runs.filter(({ name }, index) => planned.get(name) === plan.runs[index])) {
    const { target, name } = one;
    const place = placeOf(one, found, input, slot);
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
  { kind, schedule, runs }: DecideInput,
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

export interface DecideInput {
  readonly kind: ScheduleKind;
  readonly schedule: Schedule;
  readonly runs: readonly Run[];
  /** Called only if a slot is due. */
  readonly others: () => readonly Run[];
  readonly proved: Instant | undefined;
  readonly index: RunIndex;
  readonly referents: Referents;
  readonly graceSeconds: number;
  readonly now: Instant;
}
