/** The one answer to "can the next run start?". An input that cannot be seen is never a problem. */

import type { Entry } from '#core/decide/settle.ts';
import { isUncertain } from '#core/kind/backup-rules.ts';
import type { Driver, Live, OrderInput } from '#core/kind/driver.ts';
import type { Finding, ScheduleKind } from '#core/kind/kind.ts';
import { writerOf } from '#core/kind/writer.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { Json, KubeObject, ObjectKey } from '#core/object/object.ts';
import { textAt, valueAt } from '#core/object/value-at.ts';
import type { RunPlan } from '#core/run/plan.ts';
import {
  isCertainProblem,
  type Rehearsal,
  type StartProblem,
  startProblemText,
} from '#core/run/start-problem.ts';
import { type Lookup, unmetNeeds } from './needs.ts';
import { podNeeds } from './pod-needs.ts';
import { bindingNeeds, exclusionOf, outageOf, type Scheduler, schedulerFor } from './scheduler.ts';

export interface NextRunInput extends OrderInput {
  /** Includes those that are turned off. */
  readonly drivers: readonly Driver[];
  readonly scheduler: Scheduler;
  /** Whether an object that was not found is known not to exist. Manifests may leave it out. */
  readonly isAbsent: (key: ObjectKey) => boolean;
  /** Looks up the objects that runs need. Without it, they are not checked. */
  readonly findNeeded?: Lookup | undefined;
  /** Checks a pod against the rules of its namespace. */
  readonly admit?: (pod: Json, namespace: string, live: Live) => readonly StartProblem[];
  /** Returns an earlier rehearsal of the schedule if it still holds, or else a new one. */
  readonly reuse?: (schedule: KubeObject, rehearse: () => Rehearsal | undefined) => Rehearsal | undefined;
}

export interface NextRun {
  /** The first run that the schedule would create, and then the Job that a driver would create for it. */
  readonly objects: readonly KubeObject[];
  readonly problems: readonly StartProblem[];
}

/** By the `keyId` of the schedule.  */
export type StartProblems = ReadonlyMap<string, readonly StartProblem[]>;

export type OpenSchedule = Pick<Entry, 'kind' | 'schedule'>;

export function rehearsingDriver({ run }: ScheduleKind, drivers: readonly Driver[]): Driver | undefined {
  return drivers.find(({ orders, rehearse }) => rehearse && orders.includes(run));
}

/** Whether Minutehand creates the schedule's runs, or may execute them. */
export function mayRun(
  { kind, schedule }: OpenSchedule,
  { drivers, settings }: Pick<NextRunInput, 'drivers' | 'settings'>,
): boolean {
  return !!rehearsingDriver(kind, drivers) || writerOf(kind, schedule.object, settings).state === 'ours';
}

/** Kueue runs such a Job in another cluster, which has the objects that it names. */
const REMOTE_MANAGER = 'kueue.x-k8s.io/multikueue';

/** The spec of the pod, if the object is a Job that runs here. */
function podOf({ spec }: KubeObject): Json | [] {
  if (textAt(spec, 'managedBy') === REMOTE_MANAGER) return [];
  return valueAt(spec, ['template', 'spec']) ?? [];
}

/** Explains a schedule that has no target. The targets are other objects, so it counts as one that is missing. */
function withoutTargets(
  { schedule }: OpenSchedule,
  { runs, blocked, omitted }: RunPlan,
): readonly StartProblem[] {
  if (runs.length > 0) return [];
  const [absent] = schedule.absent();
  const [reason] = absent ? blocked : omitted;
  const missing = { ...keyOf(schedule.object), name: '' };
  if (reason === undefined) return [];
  if (absent) return [{ effect: 'fails', what: reason.what, fix: absent.fix, missing }];
  return [{ effect: 'doubt', isLikely: true, what: reason.what, missing }];
}

/** Plans the next run of a schedule with the code of its kind and its driver. */
export function nextRun(open: OpenSchedule, input: NextRunInput): NextRun {
  const { kind, schedule } = open;
  const { object } = schedule;
  const { findNeeded, admit, isAbsent } = input;
  const { namespace = '' } = object.metadata;
  const scheduler = schedulerFor(input.scheduler, object);
  const plan = schedule.manualRuns(input.now);
  const candidate = rehearsingDriver(kind, input.drivers);
  const run = candidate || findNeeded ? plan.runs[0]?.build() : undefined;
  const rehearse = (): Rehearsal | undefined => run && candidate?.rehearse?.(run, input);
  const {
    job,
    problems = [],
    doubts,
    needs = [],
    podFix,
    assignedBy,
  } = (input.reuse ? input.reuse(object, rehearse) : rehearse()) ?? {};
  const scheduled = { kind, object, driver: assignedBy && candidate };
  const isOurs = assignedBy !== undefined || writerOf(kind, object, input.settings).state === 'ours';
  const objects = [run, job].filter((one) => one !== undefined);
  const pods = objects.flatMap(podOf);
  const rejections = pods.flatMap((pod) => admit?.(pod, namespace, input.live) ?? []);
  const needed = [
    ...needs,
    ...(schedule.needs ?? []),
    ...pods.flatMap(podNeeds),
    ...(mayRun(open, input) ? bindingNeeds(scheduled, scheduler) : []),
  ];
  const all = [
    ...(isOurs ? [exclusionOf(scheduled, scheduler), outageOf(scheduled, scheduler, assignedBy)] : []),
    ...withoutTargets(open, plan),
    ...problems,
    ...(doubts?.() ?? []),
    ...rejections.map((one) => ({ ...one, fix: podFix ?? one.fix })),
    ...(findNeeded ? unmetNeeds(needed, namespace, findNeeded) : []),
  ];
  const isKnown = ({ missing, what, fix = '' }: StartProblem): boolean =>
    // A variable in a manifest is substituted before the object reaches a cluster.
    (!missing || isAbsent(missing)) && (!!object.metadata.managedFields || !isUncertain(what + fix));
  return { objects, problems: all.filter((one) => one !== undefined).filter(isKnown) };
}

/** Why a schedule certainly makes no backup. */
export function startObstacle(problems: StartProblems | undefined, schedule: ObjectKey): string | undefined {
  const certain = problems?.get(keyId(schedule))?.filter((one) => isCertainProblem(one) && !one.isPartial);
  return startProblemText(certain ?? []) || undefined;
}

/** The references of a schedule that seem to be mistakes in the manifests. */
export function suspectedObstacle(
  problems: StartProblems | undefined,
  schedule: ObjectKey,
): string | undefined {
  const suspected = problems?.get(keyId(schedule))?.filter(({ isSuspect }) => isSuspect);
  return startProblemText(suspected ?? []) || undefined;
}

export function startFinding(problem: StartProblem): Finding {
  const { effect, what, fix, code, severity, path = ['metadata', 'name'] } = problem;
  const isDoubt = effect === 'doubt';
  return {
    code: code ?? (isDoubt ? 'ReferentUnusable' : 'CannotStart'),
    severity: severity ?? (isDoubt || effect === 'stopped' ? 'warning' : 'error'),
    path,
    what,
    ...(!isDoubt && { why: 'its next run cannot start' }),
    ...(fix && { fix }),
  };
}
