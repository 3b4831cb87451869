/** The one answer to "can the next run start?". An input that cannot be seen is never a problem. */

import type { Entry } from '#core/decide/settle.ts';
import { isUncertain } from '#core/kind/backup-rules.ts';
import type { Driver, Live, OrderInput } from '#core/kind/driver.ts';
import type { Finding, ScheduleKind } from '#core/kind/kind.ts';
import { writerOf } from '#core/kind/writer.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import { itemsAt, textAt, valueAt } from '#core/object/value-at.ts';
import type { RunPlan } from '#core/run/plan.ts';
import { isCertainProblem, type Need, type StartProblem, startProblemText } from '#core/run/start-problem.ts';
import { bindingNeeds, exclusionOf, outageOf, type Scheduler, schedulerFor } from './scheduler.ts';

export interface NextRunInput extends OrderInput {
  /** Includes those that are turned off. */
  readonly drivers: readonly Driver[];
  readonly scheduler: Scheduler;
  /** Whether an object that was not found is known not to exist. Manifests may leave it out. */
  readonly isAbsent: (key: ObjectKey) => boolean;
  /** Looks up the objects that runs need. Without it, they are not checked. */
  readonly findNeeded?: Live['object'] | undefined;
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

/** Where a volume, a variable or an `envFrom` item names an object: its kind, the path, and the field with the name. */
const REFERENCES = [
  ['Secret', ['secret'], 'secretName'],
  ['Secret', ['secretRef'], 'name'],
  ['Secret', ['valueFrom', 'secretKeyRef'], 'name'],
  ['ConfigMap', ['configMap'], 'name'],
  ['ConfigMap', ['configMapRef'], 'name'],
  ['ConfigMap', ['valueFrom', 'configMapKeyRef'], 'name'],
  ['PersistentVolumeClaim', ['persistentVolumeClaim'], 'claimName'],
] as const;

/** The objects without which a Job's pod does not start. */
function podNeeds({ spec = {} }: KubeObject): readonly Need[] {
  const pod = valueAt(spec, ['template', 'spec']);
  const containers = [...itemsAt(pod, 'initContainers'), ...itemsAt(pod, 'containers')];
  const items = [
    ...itemsAt(pod, 'volumes'),
    ...containers.flatMap((one) => [...itemsAt(one, 'envFrom'), ...itemsAt(one, 'env')]),
  ];
  const fix = 'the pod cannot start without it';
  const needs = items.flatMap((item) =>
    REFERENCES.flatMap(([kind, path, field]) => {
      const name = textAt(item, ...path, field);
      return name && !valueAt(item, [...path, 'optional']) ? { kind, names: [name], fix } : [];
    }),
  );
  const classes = items.flatMap(
    (one) => textAt(one, 'ephemeral', 'volumeClaimTemplate', 'spec', 'storageClassName') || [],
  );
  const account = textAt(pod, 'serviceAccountName') || 'default';
  const priority = textAt(pod, 'priorityClassName');
  return [
    ...needs,
    ...classes.map((name) => ({ group: 'storage.k8s.io', kind: 'StorageClass', names: [name], fix })),
    ...(account === 'default' ? [] : [{ kind: 'ServiceAccount', names: [account], fix }]),
    ...(priority ? [{ group: 'scheduling.k8s.io', kind: 'PriorityClass', names: [priority], fix }] : []),
  ];
}

function unmetNeeds(
  needs: readonly Need[],
  namespace: string,
  find: Live['object'],
): readonly StartProblem[] {
  const distinct = new Map(needs.map((one) => [`${one.kind} ${one.names}`, one]));
  return [...distinct.values()].flatMap(({ group = '', kind, names, effect = 'fails', fix }) => {
    const keys = names.map((name) => ({ group, kind, namespace, name }));
    if (!keys.map((key) => find({ ...key, isMetadataOnly: true })).every(({ state }) => state === 'missing'))
      return [];
    return { effect, what: `there is no ${kind} ${names.join(' or ')}`, fix, missing: keys[0] };
  });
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
  return reason ? [{ effect: absent ? 'fails' : 'doubt', what: reason.what, fix: absent?.fix, missing }] : [];
}

/** Plans the next run of a schedule for which `mayRun` holds, with the code of its kind and its driver. */
export function nextRun(open: OpenSchedule, input: NextRunInput): NextRun {
  const { kind, schedule } = open;
  const { object } = schedule;
  const { findNeeded, isAbsent } = input;
  const scheduler = schedulerFor(input.scheduler, object);
  const plan = schedule.manualRuns(input.now);
  const candidate = rehearsingDriver(kind, input.drivers);
  const run = candidate || findNeeded ? plan.runs[0]?.build() : undefined;
  const { job, problems = [], needs = [], assignedBy } = (run && candidate?.rehearse?.(run, input)) ?? {};
  const scheduled = { kind, object, driver: assignedBy && candidate };
  const isOurs = assignedBy !== undefined || writerOf(kind, object, input.settings).state === 'ours';
  const objects = [run, job].filter((one) => one !== undefined);
  const needed = [
    ...needs,
    ...(schedule.needs ?? []),
    ...objects.flatMap(podNeeds),
    ...bindingNeeds(scheduled, scheduler),
  ];
  const all = [
    ...(isOurs ? [exclusionOf(scheduled, scheduler), outageOf(scheduled, scheduler, assignedBy)] : []),
    ...withoutTargets(open, plan),
    ...problems,
    ...(findNeeded ? unmetNeeds(needed, object.metadata.namespace ?? '', findNeeded) : []),
  ];
  const isKnown = ({ missing, what, fix = '' }: StartProblem): boolean =>
    // A variable in a manifest is substituted before the object reaches a cluster.
    (!missing || isAbsent(missing)) && (!!object.metadata.managedFields || !isUncertain(what + fix));
  return { objects, problems: all.filter((one) => one !== undefined).filter(isKnown) };
}

/** Why a schedule certainly makes no backup. */
export function startObstacle(problems: StartProblems | undefined, schedule: ObjectKey): string | undefined {
  return startProblemText(problems?.get(keyId(schedule))?.filter(isCertainProblem) ?? []) || undefined;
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
