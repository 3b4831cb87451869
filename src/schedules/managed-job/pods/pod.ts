import { isObject } from '#core/object/canonical.ts';
import { conditionOf } from '#core/object/condition.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { itemsAt, textMember } from '#core/object/value-at.ts';
import { type Instant, instant, later, parseInstant } from '#core/time/instant.ts';
import {
  COMPLETION_INDEX_KEY,
  INDEX_FAILURES_ANNOTATION,
  INDEX_IGNORED_FAILURES_ANNOTATION,
  LARGEST_INT32,
  TRACKING_FINALIZER,
} from '#schedules/managed-job/resources.ts';

export interface Pod {
  readonly object: KubeObject;
  readonly name: string;
  readonly uid: string;
  readonly phase: string;
  readonly deleting: boolean;
  /** The pod has the tracking finalizer, so it is not counted yet. */
  readonly tracked: boolean;
  /** Undefined if the annotation is missing or invalid. */
  readonly index: number | undefined;
  readonly ready: boolean;
}

const INTEGER = /^[+-]?\d+$/;

function annotationNumber({ metadata }: KubeObject, key: string): number | undefined {
  const text = metadata.annotations?.[key] ?? '';
  const value = Number(text);
  return INTEGER.test(text) && value >= 0 && value <= LARGEST_INT32 ? value : undefined;
}

export function readPod(object: KubeObject): Pod {
  const { metadata, status } = object;
  return {
    object,
    name: metadata.name,
    uid: metadata.uid ?? metadata.name,
    phase: textMember(status, 'phase') ?? '',
    deleting: metadata.deletionTimestamp !== undefined,
    tracked: metadata.finalizers?.includes(TRACKING_FINALIZER) ?? false,
    index: annotationNumber(object, COMPLETION_INDEX_KEY),
    ready: conditionOf(status, 'Ready')?.status === 'True',
  };
}

export function isPodFinished({ phase }: Pod): boolean {
  return phase === 'Succeeded' || phase === 'Failed';
}

/** Earlier failures of the pod's index, excluding ignored ones. */
export function indexFailures({ object }: Pod): number {
  return annotationNumber(object, INDEX_FAILURES_ANNOTATION) ?? 0;
}

export function ignoredIndexFailures({ object }: Pod): number {
  return annotationNumber(object, INDEX_IGNORED_FAILURES_ANNOTATION) ?? 0;
}

/** Counts the earlier failures of the pod's index, including ignored ones, which count for the backoff. */
export function allIndexFailures(pod: Pod): number {
  return indexFailures(pod) + ignoredIndexFailures(pod);
}

/** Rounds up to a whole second, so that a delay never ends early. */
export function ceilingInstant(text: string | undefined): Instant | undefined {
  const at = text === undefined ? undefined : parseInstant(text);
  if (at === undefined || text === undefined) return undefined;
  return /\.\d*[1-9]/.test(text) ? instant(at + 1) : at;
}

export function statusList({ object }: Pod, key: string): readonly JsonObject[] {
  return itemsAt(object.status, key).filter(isObject);
}

/** How the container ended; undefined while it has not. */
export function terminatedState(status: JsonObject): JsonObject | undefined {
  const terminated = isObject(status.state) ? status.state.terminated : undefined;
  return isObject(terminated) ? terminated : undefined;
}

export function isAssigned({ object }: Pod): boolean {
  return Boolean(textMember(object.spec, 'nodeName'));
}

/** Sidecars are init containers that keep running, and they terminate last. */
export function sidecarStatuses(pod: Pod): readonly JsonObject[] {
  const sidecars = itemsAt(pod.object.spec, 'initContainers').filter(
    (one) => textMember(one, 'restartPolicy') === 'Always',
  );
  if (sidecars.length === 0) return [];
  const names = new Set(sidecars.map((container) => textMember(container, 'name')));
  return statusList(pod, 'initContainerStatuses').filter(({ name }) => names.has(`${name}`));
}

/** Undefined unless every container has a time at which it ended. */
function containersFinished(pod: Pod): Instant | undefined {
  let latest: Instant | undefined;
  for (const status of [...statusList(pod, 'containerStatuses'), ...sidecarStatuses(pod)]) {
    const finished = ceilingInstant(textMember(terminatedState(status), 'finishedAt'));
    if (finished === undefined) return undefined;
    latest = later(finished, latest);
  }
  return latest;
}

function becameUnready({ object }: Pod): Instant | undefined {
  const ready = conditionOf(object.status, 'Ready');
  return ready?.status === 'False' ? ceilingInstant(textMember(ready, 'lastTransitionTime')) : undefined;
}

function wasDeleted({ object: { metadata } }: Pod): Instant | undefined {
  const end = ceilingInstant(metadata.deletionTimestamp);
  const grace = (metadata as { readonly deletionGracePeriodSeconds?: unknown }).deletionGracePeriodSeconds;
  if (end === undefined) return undefined;
  return instant(end - (typeof grace === 'number' ? grace : 0));
}

export function creationTime({ object }: Pod): Instant | undefined {
  return ceilingInstant(object.metadata.creationTimestamp);
}

/** Returns the pod's finish time from the most reliable source available. */
export function finishTime(pod: Pod): Instant {
  return containersFinished(pod) ?? becameUnready(pod) ?? wasDeleted(pod) ?? creationTime(pod) ?? instant(0);
}

export function restartCount(
  statuses: readonly JsonObject[],
  combine: (a: number, b: number) => number,
): number {
  return statuses
    .map(({ restartCount: count }) => (typeof count === 'number' ? count : 0))
    .reduce((a, b) => combine(a, b), 0);
}
