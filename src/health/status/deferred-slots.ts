/** Recognizes a due slot that waits for a create budget. Ticks store nothing about it, so the runs ahead are the evidence. */

import type { Entry } from '#core/decide/settle.ts';
import { createdAt } from '#core/decide/stuck-run.ts';
import { awaitsTurn } from '#core/group/hold.ts';
import { allObjects, type Observed, objectsOf } from '#core/model/observed.ts';
import { OWNER_UID_ANNOTATION, SLOT_ANNOTATION } from '#core/object/annotations.ts';
import { keyId, keyOf, keyText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { controllerOf } from '#core/object/owner.ts';
import { type Instant, parseInstant } from '#core/time/instant.ts';
import { spanText } from '#core/time/span-text.ts';
import { TICK_SECONDS } from '#core/time/units.ts';
import type { HealthContext } from './health.ts';
import type { Deferral } from './run-series.ts';

interface CreatedRun {
  readonly object: KubeObject;
  readonly slot: Instant;
  readonly created: Instant;
  /** When the run of its schedule before it was created, if that was read. */
  readonly previous: Instant | undefined;
}

const createdRuns = new WeakMap<Observed, readonly CreatedRun[]>();

/** The runs that ticks have created for slots, newest first. */
function readCreatedRuns(observed: Observed): readonly CreatedRun[] {
  const runs = allObjects(observed).flatMap(({ object }) => {
    const slot = parseInstant(object.metadata.annotations?.[SLOT_ANNOTATION] ?? '');
    const created = slot && createdAt(object);
    return slot === undefined || created === undefined ? [] : { object, slot, created };
  });
  // A driver copies a run's slot to its workload, which uses no budget.
  const uids = new Set(runs.map(({ object }) => object.metadata.uid));
  const lastByOwner = new Map<string | undefined, Instant>();
  const result: CreatedRun[] = [];
  for (const run of runs.sort((a, b) => a.created - b.created)) {
    const owner = run.object.metadata.annotations?.[OWNER_UID_ANNOTATION];
    if (owner === undefined || uids.has(owner)) continue;
    result.push({ ...run, previous: lastByOwner.get(owner) });
    lastByOwner.set(owner, run.created);
  }
  return result.reverse();
}

/** A frequent schedule waits with its oldest slot, and then runs its latest one. It gets ahead only once. */
function wasAhead({ slot, created, previous }: CreatedRun, due: Instant): boolean {
  return slot <= due || (created - slot >= TICK_SECONDS && (previous ?? 0) < due);
}

/** A selection can leave out the schedule of a run. Its lane is then unknown, and may be the same. */
function mayShareLane({ kind, schedule }: Entry, run: KubeObject, { entries }: HealthContext): boolean {
  const lanes = schedule.lanes(undefined).map(keyId);
  if (run.kind !== kind.run.kind || lanes.length === 0) return false;
  const { namespace } = keyOf(run);
  const owner = entries?.get(
    keyId({ ...keyOf(schedule.object), namespace, name: controllerOf(run)?.name ?? '' }),
  );
  if (owner?.decision === undefined) return true;
  return owner.schedule.lanes(run).some((lane) => lanes.includes(keyId(lane)));
}

/** Whether one tick can have used up the limit. Health does not read every run of a large cluster, so its size counts too. */
function isReachable(
  limit: number,
  { kind }: Entry,
  runs: readonly CreatedRun[],
  due: Instant,
  observed: Observed,
): boolean {
  if (objectsOf(observed, kind.resource).length > limit) return true;
  const recent = runs.filter(({ created }) => created >= due);
  return recent.some(
    ({ created }, index) => created - (recent[index + limit - 1]?.created ?? 0) < TICK_SECONDS,
  );
}

/** The runs that another controller starts use no budget. */
export function mayBeDeferred({ decision, isLeftToOthers }: Entry): boolean {
  if (isLeftToOthers !== undefined) return false;
  return decision.state === 'fire' || decision.state === 'deferred' || awaitsTurn(decision);
}

/** Returns undefined unless a budget has gone to other runs since the slot became due. */
export function findDeferral(entry: Entry, due: Instant, context: HealthContext): Deferral | undefined {
  const { observed, now, tolerance, budgets: { maxCreates, maxCreatesPerLane } = {} } = context;
  if ((maxCreates ?? maxCreatesPerLane) === undefined || !mayBeDeferred(entry)) return undefined;
  const runs = createdRuns.getOrInsertComputed(observed, () => readCreatedRuns(observed));
  const limits = Object.entries({ maxCreates, maxCreatesPerLane }).filter(
    ([, value]) => value !== undefined && isReachable(value, entry, runs, due, observed),
  );
  if (limits.length === 0) return undefined;
  const setting = limits.map(([name, value]) => `budgets.${name} is ${value}`).join(' and ');
  if (limits.some(([, value]) => value === 0)) return { isMoving: false, cause: setting };
  const sharesBudget = (run: KubeObject): boolean =>
    limits.some(([name]) => name === 'maxCreates') || mayShareLane(entry, run, context);
  const isAhead = (run: CreatedRun): boolean =>
    run.created <= now + tolerance && wasAhead(run, due) && sharesBudget(run.object);
  const last = runs.find((run) => run.created < due || isAhead(run));
  if (last === undefined || last.created < due) return undefined;
  if (now - last.created <= tolerance)
    return { isMoving: true, cause: `${setting}, and older slots go first` };
  const lastRun = `${keyText(keyOf(last.object))}, was created ${spanText(now - last.created)} ago`;
  return {
    isMoving: false,
    cause: `${setting}, and the last run ahead of it, ${lastRun}; check the log of the ticks`,
  };
}
