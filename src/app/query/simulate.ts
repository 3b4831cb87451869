import { droppedRunWarnings } from '#analysis/simulation/dropped-runs.ts';
import type { Durations } from '#analysis/simulation/duration.ts';
import type { PartRule } from '#analysis/simulation/orders/pod-results.ts';
import { type ScheduleSimulation, type Simulation, simulateStepwise } from '#analysis/simulation/simulate.ts';
import { type SimulationRemarks, toSimulationDocument } from '#analysis/simulation/simulation-document.ts';
import type { StoreRef } from '#app/load/session.ts';
import type { CommonOptions, Optional } from '#app/options.ts';
import type { Ports, Registry } from '#app/ports.ts';
import { invalidOptions, MinutehandError, type UseCaseResult } from '#app/result.ts';
import { type Evaluation, resultStatusOfReads, withEvaluation } from '#app/tick/evaluate.ts';
import type { ChangeSet } from '#core/change/change-set.ts';
import { asDecidedEntry } from '#core/forecast/entries.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { keyId } from '#core/object/key.ts';
import { instant } from '#core/time/instant.ts';
import { findSchedules } from './find-schedule.ts';
import {
  ambiguousName,
  kindNames,
  matchesRef,
  type ObjectRef,
  parseOrderRef,
  parseScheduleKind,
  parseScheduleRef,
} from './object-ref.ts';
import { indexCountsByJobName, ordersToSimulate, unmatchedPodRuleMessage } from './simulated-orders.ts';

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

/** Always simulates every schedule, because schedules can block each other. */
async function runTicks(
  evaluation: Evaluation,
  durations: Durations,
  options: SimulateOptions,
): Promise<Simulation> {
  const { windowSeconds = 30 * 86_400, outcome = 'succeeded', tickOffsetSeconds = 0, pods = [] } = options;
  const { tick, now, kinds, settings } = evaluation;
  const played = ordersToSimulate(evaluation, { rules: pods, outcome, seconds: durations.assumedSeconds });
  const problem =
    pods.length === 0 ? undefined : unmatchedPodRuleMessage(pods, indexCountsByJobName(evaluation, played));
  if (problem !== undefined) throw invalidOptions(problem);
  const steps = simulateStepwise({
    observed: tick.observed,
    kinds,
    settings,
    from: now,
    until: instant(now + windowSeconds),
    tickOffsetSeconds,
    durations,
    end: outcome,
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

function onlySchedules(simulation: Simulation, { schedules }: ChangeSet, isNamed: boolean): Simulation {
  const ids = new Set(schedules.map(({ key }) => keyId(key)));
  return {
    ...simulation,
    schedules: simulation.schedules.filter(({ key }) => ids.has(keyId(key))),
    orders: simulation.orders.filter(
      ({ schedule }) => !isNamed || (schedule !== undefined && ids.has(keyId(schedule))),
    ),
  };
}

/** An order that is recreated under the same name counts as the same order. */
function onlyOrder(simulation: Simulation, ref: ObjectRef, diagnostics: readonly Diagnostic[]): Simulation {
  const orders = simulation.orders.filter(({ key }) => matchesRef(key, ref));
  const distinct = [...new Map(orders.map((order) => [keyId(order.key), order])).values()];
  if (distinct.length > 1) throw ambiguousName(distinct, 'objects');
  if (distinct.length === 1) return { ...simulation, schedules: [], orders };
  const message = `no ${kindNames(ref)} named ${ref.name} runs in the simulated period; a Job needs spec.managedBy: minutehand.dev/job and the setting managedJobs: manage`;
  throw new MinutehandError('NotFound', message, diagnostics);
}

/** Simulates one tick per minute, in memory. */
export async function simulateStore(
  ports: Ports,
  store: StoreRef,
  options: SimulateOptions,
): Promise<SimulateResult> {
  const { object, outcome = 'succeeded', tickOffsetSeconds = 0 } = options;
  const drivers = ports.drivers.filter(({ play }) => play !== undefined);
  const order = object === undefined ? undefined : parseOrderRef({ ...ports, drivers }, object);
  const ref = object === undefined || order !== undefined ? undefined : parseScheduleRef(ports, object);
  const durations = durationsOf(ports, options);
  return withEvaluation(
    { ports, ref: store, options, scope: 'forecast', focus: ref?.name },
    async (evaluation) => {
      const changeSet = findSchedules(evaluation, ref);
      const { diagnostics } = changeSet;
      const all = await runTicks(evaluation, durations, options);
      const simulation =
        order === undefined
          ? onlySchedules(all, changeSet, ref !== undefined)
          : onlyOrder(all, order, diagnostics);
      const remarksOf = remarksFrom(evaluation);
      return {
        status: resultStatusOfReads(evaluation),
        diagnostics: [...diagnostics, ...droppedRunWarnings(simulation.schedules)],
        simulation,
        remarksOf,
        document: () => toSimulationDocument(simulation, { tickOffsetSeconds, outcome, remarksOf }),
      };
    },
  );
}
