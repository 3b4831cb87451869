/** The part of `diff` that finds the runs that could no longer start. */

import { fromCollected } from '#app/health/next-run/coverage-objects.ts';
import {
  declaredNextRuns,
  indexDeclared,
  mergeProblems,
  withStartDiagnostics,
} from '#app/health/next-run/declared-next-runs.ts';
import { schedulerOf } from '#app/health/next-run/read-scheduler.ts';
import { NOT_DECLARED } from '#app/session/load/installation.ts';
import { foundIn } from '#app/session/load/releases.ts';
import type { Tick } from '#app/tick/tick.ts';
import { decidedEntries } from '#core/forecast/entries.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject, ObjectKey, SourcedObject } from '#core/object/object.ts';
import { type Scheduler, schedulerFor } from '#health/next-run/scheduler.ts';
import { inspectUnrendered, mayCreate } from '#review/coverage/unrendered.ts';
import type { ComparedSide } from '#review/diff/compare/lookup.ts';
import { idOf } from './live-state.ts';
import type { TargetPair } from './merge-target.ts';
import type { ConfiguredSide } from './side-settings.ts';

type Pair<T> = readonly [base: T, head: T];

/**
 * Adds to each side why the next runs of its schedules cannot start. The comparison reports the new reasons.
 * @param affected the only namespaces that can have new ones, if they are known
 */
export async function withNextRuns(
  sides: Pair<ComparedSide>,
  inputs: Pair<ConfiguredSide>,
  ticks: Pair<Tick>,
  targets: TargetPair | undefined,
  affected: readonly string[] | undefined,
): Promise<Pair<ComparedSide>> {
  const objectsOf = (index: 0 | 1): readonly SourcedObject[] => [
    ...inputs[index].input.objects,
    ...(targets?.[index].collected() ?? []).map(fromCollected),
  ];
  // In a repository, the prediction of the merge checks the pods. A cluster has no manifests that show what is old.
  const checksPods = targets === undefined && inputs[0].source.kind !== 'cluster';
  const check = async (index: 0 | 1, scheduler: Scheduler, isRemoved: (key: ObjectKey) => boolean) => {
    const [side, tick, { request, references }] = [sides[index], ticks[index], inputs[index]];
    const entries = decidedEntries(tick.reconciliation).filter(
      ({ schedule }) => affected?.includes(schedule.object.metadata.namespace ?? '') ?? true,
    );
    const ofRuns = await declaredNextRuns(entries, {
      ...tick,
      now: request.now,
      drivers: request.ports.drivers,
      objects: objectsOf(index),
      scheduler,
      references,
      isRemoved,
    });
    const startProblems = checksPods ? mergeProblems(ofRuns, references.podProblems()) : ofRuns;
    // A schedule of the cluster can be affected without being declared.
    const sources = new Map(
      [...entries.map(({ schedule: { object } }) => ({ object })), ...side.sources].map((one) => [
        idOf(one),
        one,
      ]),
    );
    return {
      ...side,
      startProblems,
      diagnostics: withStartDiagnostics(side.diagnostics, startProblems, [...sources.values()]),
    };
  };
  // An object may have moved into an input that is not rendered.
  const oldInputs = new Set(targets?.[0].unresolved.map(({ id }) => id));
  const newInputs = (targets?.[1].unresolved ?? [])
    .filter(({ id }) => !oldInputs.has(id))
    .map(inspectUnrendered);
  const { find } = indexDeclared(objectsOf(0));
  const isRemoved = (key: ObjectKey): boolean =>
    sides[1].complete && find(key).state === 'found' && !newInputs.some((one) => mayCreate(one, key));
  const [{ installation: before }, { installation: after }] = inputs;
  const isUninstalled =
    after === NOT_DECLARED && foundIn(before).some(({ cronJob }) => cronJob && isRemoved(keyOf(cronJob)));
  const [former, current] = [schedulerOf(before), schedulerOf(after)];
  const bySchedule = (schedule: KubeObject): Scheduler => ({
    ...schedulerFor(current, schedule),
    formerModes: schedulerFor(former, schedule).modes,
  });
  return [
    await check(0, former, () => false),
    await check(1, isUninstalled ? { outage: 'removed' } : { bySchedule }, isRemoved),
  ];
}
