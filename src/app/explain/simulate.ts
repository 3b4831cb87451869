/** The use case of `simulate`. */

import type { Call } from '#app/session/load/session.ts';
import type { CommonOptions, Optional } from '#app/session/options.ts';
import type { Registry } from '#app/session/ports.ts';
import { invalidOptions, MinutehandError, type UseCaseResult } from '#app/session/result.ts';
import { findSchedules } from '#app/tick/select/find-schedule.ts';
import {
  ambiguousName,
  kindNames,
  matchesRef,
  type ObjectRef,
  parseOrderRef,
  parseScheduleKind,
  parseScheduleRef,
} from '#app/tick/select/object-ref.ts';
import { type Evaluation, resultStatusOfReads } from '#app/tick/tick.ts';
import { withEvaluation } from '#app/tick/with-evaluation.ts';
import { selectPredecessors } from '#core/after/links.ts';
import { asDecidedEntry, decidedEntry } from '#core/forecast/entries.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { typeId } from '#core/model/observed.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { keyId } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { controllerOf } from '#core/object/owner.ts';
import { instant } from '#core/time/instant.ts';
import { DAY } from '#core/time/units.ts';
import { droppedRunWarnings } from '#explain/simulation/dropped-runs.ts';
import type { Durations } from '#explain/simulation/duration.ts';
import type { IndexRange, PartRule, PodResultRules } from '#explain/simulation/orders/pod-results.ts';
import { type ScheduleSimulation, type Simulation, simulateStepwise } from '#explain/simulation/simulate.ts';
import { type SimulationRemarks, toSimulationDocument } from '#explain/simulation/simulation-document.ts';
import type { SimulatedOrders } from '#explain/simulation/state.ts';

const DEFAULT_RUN_SECONDS = 300;

export type SimulateOptions = CommonOptions &
  Optional<{
    /** The `KIND/NAME` of the schedule or managed Job to report. Default: all. */
    object: string;
    /** Default: 30 days. */
    windowSeconds: number;
    /** How long runs take. An entry with a schedule `kind` takes precedence over one without. */
    durations: readonly { readonly kind?: string | undefined; readonly seconds: number }[];
    /** How the pods of managed Jobs end. */
    pods: readonly PartRule[];
    outcome: 'succeeded' | 'failed';
    tickOffsetSeconds: number;
    onProgress: (simulatedSeconds: number, total: number) => void;
  }>;

export interface SimulateResult extends UseCaseResult<ReturnType<typeof toSimulationDocument>> {
  readonly simulation: Simulation;
  readonly remarksOf: (schedule: ScheduleSimulation) => SimulationRemarks;
}

function durationsOf(registry: Registry, { durations = [] }: SimulateOptions): Durations {
  const general = durations.findLast(({ kind }) => kind === undefined)?.seconds;
  const given = new Map(general === undefined ? [] : registry.kinds.map(({ id }) => [id, general]));
  for (const { kind, seconds } of durations) {
    const types = kind === undefined ? [] : parseScheduleKind(registry, kind);
    for (const { id, resource } of registry.kinds) if (types.includes(resource)) given.set(id, seconds);
  }
  return { given, assumedSeconds: general ?? DEFAULT_RUN_SECONDS };
}

/** The orders to simulate. Undefined if no active driver supports simulation. */
function ordersToSimulate(evaluation: Evaluation, ends: PodResultRules): SimulatedOrders | undefined {
  const { drivers, settings, reconciliation, besides } = evaluation.tick;
  const driver = drivers.find(({ play, id }) => play !== undefined && settings.writers[id] === 'manage');
  const play = driver?.play;
  if (driver === undefined || play === undefined) return undefined;
  const orders = [...reconciliation.works.values()].flatMap(({ driver: { id }, work }) => {
    const { type, source, state } = work;
    if (id !== driver.id || !play.isPlayed(source.object)) return [];
    return [{ type, object: source.object, ...(state === 'finished' ? { over: work } : {}) }];
  });
  return { driver, play, orders, parts: besides, ends };
}

/** The names of simulated orders, their owners and their schedules, with the number of indexes of each. */
function indexCountsByJobName(
  { changeSet, tick, now }: Evaluation,
  { driver, play, orders }: SimulatedOrders,
): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  const add = (name: string | undefined, places: number): void => {
    if (name !== undefined) counts.set(name, Math.max(places, counts.get(name) ?? 0));
  };
  for (const { object } of orders)
    for (const name of [object.metadata.name, controllerOf(object)?.name]) add(name, play.places(object));
  const types = new Set(driver.orders.map(typeId));
  const kinds = tick.kinds.filter(({ run }) => types.has(typeId(run)));
  const makers = new Set(kinds.map(({ resource }) => typeId(resource)));
  for (const { key } of changeSet.schedules.filter(({ type }) => makers.has(typeId(type)))) {
    const made = decidedEntry(tick.reconciliation, key)?.schedule.manualRuns(now).runs ?? [];
    if (made.length === 0) add(key.name, Number.POSITIVE_INFINITY);
    for (const one of made.map(({ build }) => build()).filter(play.isPlayed)) add(key.name, play.places(one));
  }
  return counts;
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
function unmatchedPodRuleMessage(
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

/** @param wanted the `keyId`s of the schedules to report */
async function runTicks(
  evaluation: Evaluation,
  wanted: ReadonlySet<string>,
  durations: Durations,
  options: SimulateOptions,
): Promise<Simulation> {
  const { windowSeconds = 30 * DAY, outcome = 'succeeded', tickOffsetSeconds = 0, pods = [] } = options;
  const { tick, now, kinds, settings } = evaluation;
  const played = ordersToSimulate(evaluation, { rules: pods, outcome, seconds: durations.assumedSeconds });
  const counts =
    played && pods.length > 0 ? indexCountsByJobName(evaluation, played) : new Map<string, number>();
  const problem = unmatchedPodRuleMessage(pods, counts);
  if (problem !== undefined) throw invalidOptions(problem);
  const steps = simulateStepwise({
    observed: selectPredecessors(tick),
    kinds,
    settings,
    from: now,
    until: instant(now + windowSeconds),
    tickOffsetSeconds,
    durations,
    end: outcome,
    wanted,
    ...(played === undefined ? {} : { played }),
  });
  for (let step = steps.next(); ; step = steps.next()) {
    if (step.done) return step.value;
    options.onProgress?.(step.value - now, windowSeconds);
  }
}

function remarksFrom({ tick, changeSet }: Evaluation): (schedule: ScheduleSimulation) => SimulationRemarks {
  const verdicts = new Map(changeSet.schedules.map(({ key, verdict }) => [keyId(key), verdict]));
  return ({ key }) => {
    const id = keyId(key);
    const actor = verdicts.get(id)?.actor;
    const isExample = asDecidedEntry(tick.reconciliation.entries.get(id))?.range !== undefined;
    return { ...(actor === undefined ? {} : { actor }), ...(isExample ? { example: true } : {}) };
  };
}

function onlyOrdersOf(simulation: Simulation, ids: ReadonlySet<string>): Simulation {
  const orders = simulation.orders.filter(
    ({ schedule }) => schedule !== undefined && ids.has(keyId(schedule)),
  );
  return { ...simulation, orders };
}

/** Whether the schedule has an order of this name, or may create one. */
function mayOwn({ tick }: Evaluation, key: ObjectKey, { name }: ObjectRef): boolean {
  const runs = decidedEntry(tick.reconciliation, key)?.runs ?? [];
  return name.startsWith(`${key.name}-`) || runs.some(({ object }) => object.metadata.name === name);
}

/** An order that is recreated under the same name counts as the same order. */
function onlyOrder(simulation: Simulation, ref: ObjectRef, diagnostics: readonly Diagnostic[]): Simulation {
  const orders = simulation.orders.filter(({ key }) => matchesRef(key, ref));
  const distinct = distinctBy(orders, ({ key }) => keyId(key));
  if (distinct.length > 1) throw ambiguousName(distinct, 'objects');
  if (distinct.length === 1) return { ...simulation, schedules: [], orders };
  const message = `no ${kindNames(ref)} named ${ref.name} runs in the simulated period; a Job needs spec.managedBy: minutehand.dev/job and the setting managedJobs: manage`;
  throw new MinutehandError('NotFound', message, diagnostics);
}

/** Simulates one tick per minute, in memory. */
export async function simulateStore(call: Call<SimulateOptions>): Promise<SimulateResult> {
  const { ports, options } = call;
  const { object, outcome = 'succeeded', tickOffsetSeconds = 0 } = options;
  const drivers = ports.drivers.filter(({ play }) => play !== undefined);
  const order = object === undefined ? undefined : parseOrderRef({ ...ports, drivers }, object);
  const ref = object === undefined || order !== undefined ? undefined : parseScheduleRef(ports, object);
  const durations = durationsOf(ports, options);
  return withEvaluation({ ...call, scope: 'forecast', focus: ref?.name }, async (evaluation) => {
    const changeSet = findSchedules(evaluation, ref);
    const { diagnostics } = changeSet;
    const schedules = changeSet.schedules.filter(({ key }) => !order || mayOwn(evaluation, key, order));
    const wanted = new Set(schedules.map(({ key }) => keyId(key)));
    const all = await runTicks(evaluation, wanted, durations, options);
    const named = ref === undefined ? all : onlyOrdersOf(all, wanted);
    const simulation = order === undefined ? named : onlyOrder(all, order, diagnostics);
    const remarksOf = remarksFrom(evaluation);
    return {
      status: resultStatusOfReads(evaluation),
      diagnostics: [...diagnostics, ...droppedRunWarnings(simulation.schedules)],
      simulation,
      remarksOf,
      document: () => toSimulationDocument(simulation, { tickOffsetSeconds, outcome, remarksOf }),
    };
  });
}
