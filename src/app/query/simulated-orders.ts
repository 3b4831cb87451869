import type { IndexRange, PartRule, PodResultRules } from '#analysis/simulation/orders/pod-results.ts';
import type { SimulatedOrders } from '#analysis/simulation/state.ts';
import type { Evaluation } from '#app/tick/evaluate.ts';
import { decidedEntry } from '#core/forecast/entries.ts';
import type { Driver } from '#core/kind/driver.ts';
import { typeId } from '#core/model/observed.ts';
import { controllerOf } from '#core/object/owner.ts';

/** The active driver that supports simulation, if any. */
function simulatedDriver({ tick }: Evaluation): (Driver & Required<Pick<Driver, 'play'>>) | undefined {
  for (const driver of tick.drivers) {
    const { play, id } = driver;
    if (play !== undefined && tick.settings.writers[id] === 'manage') return { ...driver, play };
  }
  return undefined;
}

/** The orders to simulate. Undefined if no active driver supports simulation. */
export function ordersToSimulate(evaluation: Evaluation, ends: PodResultRules): SimulatedOrders | undefined {
  const driver = simulatedDriver(evaluation);
  if (driver === undefined) return undefined;
  const { works } = evaluation.tick.reconciliation;
  const orders = [...works.values()].flatMap(({ driver: { id }, work }) => {
    const { type, source, state } = work;
    if (id !== driver.id || !driver.play.isPlayed(source.object)) return [];
    return [{ type, object: source.object, ...(state === 'finished' ? { over: work } : {}) }];
  });
  return { driver, play: driver.play, orders, parts: evaluation.tick.besides, ends };
}

/** A name that a pod rule can use, and its number of completion indexes. */
type IndexCount = readonly [name: string, places: number];

function indexesOfOrders({ play, orders }: SimulatedOrders): readonly IndexCount[] {
  return orders.flatMap(({ object }) => {
    const names = [object.metadata.name, controllerOf(object)?.name];
    const places = play.places(object);
    return names.flatMap((name): readonly IndexCount[] => (name === undefined ? [] : [[name, places]]));
  });
}

/** The schedules that create simulated orders. */
function indexesOfSchedules(
  evaluation: Evaluation,
  { driver, play }: SimulatedOrders,
): readonly IndexCount[] {
  const { changeSet, tick, now } = evaluation;
  const types = new Set(driver.orders.map(typeId));
  const kinds = tick.kinds.filter(({ run }) => types.has(typeId(run)));
  const makers = new Set(kinds.map(({ resource }) => typeId(resource)));
  return changeSet.schedules.flatMap(({ key, type }): readonly IndexCount[] => {
    if (!makers.has(typeId(type))) return [];
    const made = decidedEntry(tick.reconciliation, key)?.schedule.manualRuns(now).runs ?? [];
    if (made.length === 0) return [[key.name, Number.POSITIVE_INFINITY]];
    const simulated = made.map(({ build }) => build()).filter(play.isPlayed);
    return simulated.map((one) => [key.name, play.places(one)]);
  });
}

/** The names of simulated orders, their owners and their schedules, with the number of indexes of each. */
export function indexCountsByJobName(
  evaluation: Evaluation,
  simulated: SimulatedOrders | undefined,
): ReadonlyMap<string, number> {
  const names = new Map<string, number>();
  if (simulated === undefined) return names;
  for (const [name, places] of [...indexesOfOrders(simulated), ...indexesOfSchedules(evaluation, simulated)])
    names.set(name, Math.max(places, names.get(name) ?? 0));
  return names;
}

function missingIndexMessage(name: string, { first, last }: IndexRange, places: number): string {
  const given = `\`pods\` ${name}/${first === last ? first : `${first}-${last}`}`;
  return places === 0
    ? `${given}: this is not an Indexed Job; use ${name}=DURATION for all of its pods`
    : `${given}: its indexes are ${places === 1 ? 'just 0' : `0 to ${places - 1}`}`;
}

/**
 * Describes the first pod rule that matches no pod.
 * @param known the number of indexes, by Job or schedule name
 */
export function unmatchedPodRuleMessage(
  rules: readonly PartRule[],
  known: ReadonlyMap<string, number>,
): string | undefined {
  for (const { order, places = [] } of rules) {
    if (order === undefined) continue;
    const count = known.get(order);
    if (count === undefined)
      return `\`pods\` ${order}: no simulated Job has this name; specify a Job with spec.managedBy: minutehand.dev/job, or its CronJob`;
    const missing = places.find(({ last }) => last >= count);
    if (missing !== undefined) return missingIndexMessage(order, missing, count);
  }
  return undefined;
}
