import { conditionOf } from '#core/object/condition.ts';
import { compareText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { textMember } from '#core/object/value-at.ts';
import type { Instant } from '#core/time/instant.ts';
import { isIgnored } from '#schedules/managed-job/failure-policy.ts';
import { isCountablePod, isFailedPod, type JobPass } from '#schedules/managed-job/pass.ts';
import { MAX_PODS_PER_PASS } from '#schedules/managed-job/resources.ts';
import { remainingDelay, remainingIndexDelay } from './backoff.ts';
import { buildPod, freePodName, type PodBuildOptions } from './build-pod.ts';
import { intervalsOf, lowestMissingIndexes, NO_INDEXES, union } from './intervals.ts';
import {
  ceilingInstant,
  creationTime,
  ignoredIndexFailures,
  indexFailures,
  isAssigned,
  type Pod,
  restartCount,
  sidecarStatuses,
  statusList,
} from './pod.ts';
import type { Tally } from './tally.ts';

/** The removal rank of each pod phase, as in Kubernetes. An unrecognized phase ranks with Pending. */
const PHASES = new Map([
  ['Pending', 0],
  ['Unknown', 1],
  ['Running', 2],
]);

function readySince({ object, ready }: Pod): Instant | undefined {
  if (!ready) return undefined;
  return ceilingInstant(textMember(conditionOf(object.status, 'Ready'), 'lastTransitionTime'));
}

/** Sorts missing times first, then the latest. */
function latestFirst(a: Instant | undefined, b: Instant | undefined): number {
  return a === b ? 0 : a === undefined ? -1 : b === undefined ? 1 : b - a;
}

function mostRestarts(pod: Pod): number {
  return restartCount(statusList(pod, 'containerStatuses'), Math.max);
}

function mostSidecarRestarts(pod: Pod): number {
  return restartCount(sidecarStatuses(pod), Math.max);
}

/** Sorts the pod with the least progress first. */
function compareForRemoval(a: Pod, b: Pod): number {
  return (
    Number(isAssigned(a)) - Number(isAssigned(b)) ||
    (PHASES.get(a.phase) ?? 0) - (PHASES.get(b.phase) ?? 0) ||
    Number(a.ready) - Number(b.ready) ||
    latestFirst(readySince(a), readySince(b)) ||
    mostRestarts(b) - mostRestarts(a) ||
    mostSidecarRestarts(b) - mostSidecarRestarts(a) ||
    latestFirst(creationTime(a), creationTime(b)) ||
    compareText(a.name, b.name)
  );
}

/** All but the most advanced pod of each index. */
function duplicates(pods: readonly Pod[]): ReadonlySet<Pod> {
  const kept = new Map<number | undefined, Pod>();
  const removed = new Set<Pod>();
  for (const pod of pods.toSorted(compareForRemoval)) {
    const before = kept.get(pod.index);
    if (before !== undefined) removed.add(before);
    kept.set(pod.index, pod);
  }
  return removed;
}

/** Returns the active pods to delete, in order. */
function surplusPods(pass: JobPass, wanted: number): readonly Pod[] {
  const surplus = Math.max(0, pass.active.length - wanted);
  // A pod can never be counted if it has no valid index, or if an interrupted tick removed its finalizer.
  const { unusable = [], usable = [] } = Object.groupBy(pass.active, (pod) =>
    pod.tracked && isCountablePod(pass, pod) ? 'usable' : 'unusable',
  );
  const repeated = pass.spec.indexed ? duplicates(usable) : new Set<Pod>();
  const first = [...unusable, ...repeated];
  const missing = Math.max(0, surplus - first.length);
  if (missing === 0) return first.slice(0, MAX_PODS_PER_PASS);
  const rest = usable.filter((pod) => !repeated.has(pod)).sort(compareForRemoval);
  return [...first, ...rest.slice(0, missing)].slice(0, MAX_PODS_PER_PASS);
}

/** A pass either removes pods, creates pods or waits. */
export interface PodAdjustments {
  /** These pods lose their finalizer before deletion and are not counted. */
  readonly removals: readonly Pod[];
  readonly creates: readonly KubeObject[];
  /** The remaining backoff before the next pod. */
  readonly delaySeconds?: number;
}

const NOTHING: PodAdjustments = { removals: [], creates: [] };

/** The desired number of active pods. */
function wantedActive({ spec, active }: JobPass, { succeeded }: Tally): number {
  if (spec.suspended) return 0;
  if (spec.completions === undefined) return succeeded > 0 ? active.length : spec.parallelism;
  return Math.max(0, Math.min(spec.completions - succeeded, spec.parallelism));
}

function numbersOf(pods: readonly Pod[]): readonly number[] {
  return pods.flatMap(({ index }) => (index === undefined ? [] : [index]));
}

/** Returns the lowest indexes that are neither finished nor running, ignoring backoff. */
function pendingIndexes(pass: JobPass, tally: Tally, count: number): readonly number[] {
  const { spec, active, terminating } = pass;
  const busy = [...numbersOf(active), ...(spec.replacesFailedOnly ? numbersOf(terminating) : [])];
  const done = union(tally.completedIndexes, tally.failedIndexes ?? NO_INDEXES, intervalsOf(busy));
  return lowestMissingIndexes(done, count, spec.completions ?? 0);
}

/** The failure counts that a replacement pod inherits. */
function failuresFor({ spec }: JobPass, { kept }: Tally, index: number): PodBuildOptions['failures'] {
  if (spec.backoffLimitPerIndex === undefined) return undefined;
  const replaced = kept.get(index);
  if (replaced === undefined) return { counted: 0, ignored: 0 };
  const ignored = isIgnored(spec.failureRules, replaced);
  return {
    counted: indexFailures(replaced) + (ignored ? 0 : 1),
    ignored: ignoredIndexFailures(replaced) + (ignored ? 1 : 0),
  };
}

function identityOf(job: KubeObject): { readonly name: string; readonly uid: string } {
  return { name: job.metadata.name, uid: job.metadata.uid ?? '' };
}

function indexedPod(pass: JobPass, tally: Tally, index: number, taken: Set<string>): KubeObject {
  const failures = failuresFor(pass, tally, index);
  const attempt = (failures?.counted ?? 0) + (failures?.ignored ?? 0);
  const name = freePodName(identityOf(pass.job), { index, ordinal: index, attempt }, taken);
  return buildPod(pass.job, pass.spec, { name, index, failures });
}

/** Numbers pods by the total created so far, which does not change when a pod finishes. */
function plainPods(pass: JobPass, tally: Tally, count: number, taken: Set<string>): readonly KubeObject[] {
  const stopping = pass.terminating.filter((pod) => pod.tracked && !isFailedPod(pass, pod));
  const before = tally.succeeded + tally.failed + pass.active.length + stopping.length;
  return Array.from({ length: count }, (_, at) => {
    const identity = { index: undefined, ordinal: before + at, attempt: 0 };
    const name = freePodName(identityOf(pass.job), identity, taken);
    return buildPod(pass.job, pass.spec, { name, index: undefined });
  });
}

function createPods(pass: JobPass, tally: Tally, missing: number): PodAdjustments {
  const { spec, now } = pass;
  const perIndex = spec.backoffLimitPerIndex !== undefined;
  const delaySeconds = perIndex ? 0 : remainingDelay(tally.backoff, now);
  if (delaySeconds > 0) return { ...NOTHING, delaySeconds };
  const count = Math.min(missing, MAX_PODS_PER_PASS);
  const taken = new Set(pass.pods.map(({ name }) => name));
  if (!spec.indexed) return { ...NOTHING, creates: plainPods(pass, tally, count, taken) };
  const pending = pendingIndexes(pass, tally, count);
  const delayOf = (index: number): number => (perIndex ? remainingIndexDelay(tally.kept.get(index), now) : 0);
  const free = pending.filter((index) => delayOf(index) === 0);
  if (free.length === 0 && pending.length > 0)
    return { ...NOTHING, delaySeconds: Math.min(...pending.map(delayOf)) };
  return { ...NOTHING, creates: free.map((index) => indexedPod(pass, tally, index, taken)) };
}

/** Decides which pods to create or delete. */
export function managePods(pass: JobPass, tally: Tally): PodAdjustments {
  if (pass.deleting) return NOTHING;
  const wanted = wantedActive(pass, tally);
  const removals = surplusPods(pass, wanted);
  // Deletion and creation never happen in the same pass.
  if (removals.length > 0) return { ...NOTHING, removals };
  const stopping = pass.spec.replacesFailedOnly ? pass.terminating.length : 0;
  const missing = wanted - stopping - pass.active.length;
  return missing > 0 ? createPods(pass, tally, missing) : NOTHING;
}
