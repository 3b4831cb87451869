/*
 * Until the status records a slot, only its run proves that it started. Next to a native controller, a run is
 * therefore created without the fields that would let that controller delete it, and gets them after the status
 * write. Unlike a finalizer, this blocks no deletion if no tick ever runs again.
 */

import { type AnnotateChange, preconditionOf } from '#core/model/change.ts';
import { UNRECORDED_ANNOTATION } from '#core/object/annotations.ts';
import { isObject } from '#core/object/canonical.ts';
import { keyOf } from '#core/object/key.ts';
import { labelValue } from '#core/object/label-value.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { isFinished, type Run } from '#core/run/phase.ts';
import { HOUR } from '#core/time/units.ts';
import type { Decision, Schedule, ScheduleKind } from './kind.ts';

interface Subject {
  readonly kind: ScheduleKind;
  readonly schedule: Schedule;
  readonly decision: Decision;
}

export function isUnrecorded({ metadata }: KubeObject): boolean {
  return metadata.annotations?.[UNRECORDED_ANNOTATION] !== undefined;
}

/** Whether a history limit is too low to keep all runs of one slot. */
function exceedsHistory({ schedule, decision }: Subject): boolean {
  const count = 'plan' in decision ? decision.plan.runs.length : 1;
  return schedule.history.some(({ limit }) => limit < count);
}

/** Whether the native controller can delete a run of the latest slot. */
export function nativeControllerMayPrune(subject: Subject): boolean {
  return subject.schedule.ttlSeconds !== undefined || exceedsHistory(subject);
}

/** Removes the label or controller flag by which the native history limit finds a run. */
function hideFromHistory(run: KubeObject, { kind }: Subject): KubeObject {
  const { metadata } = run;
  const label = kind.rules.handover?.historyLabel;
  if (label === undefined) {
    const owners = metadata.ownerReferences ?? [];
    const ownerReferences = owners.map((owner) => ({ ...owner, controller: false }));
    return { ...run, metadata: { ...metadata, ownerReferences } };
  }
  const { [label]: _hidden, ...labels } = metadata.labels ?? {};
  return { ...run, metadata: { ...metadata, labels } };
}

/** Moves the time to live into the annotation that marks the run. */
function markUnrecorded(run: KubeObject): KubeObject {
  const { ttlSecondsAfterFinished: ttl, ...spec } = isObject(run.spec) ? run.spec : {};
  const value = typeof ttl === 'number' ? `ttl=${ttl}` : 'true';
  const annotations = { ...run.metadata.annotations, [UNRECORDED_ANNOTATION]: value };
  return { ...run, metadata: { ...run.metadata, annotations }, spec };
}

/** Returns a tick's run in a form that no controller deletes. */
export function asUnrecorded(run: KubeObject, subject: Subject): KubeObject {
  return markUnrecorded(exceedsHistory(subject) ? hideFromHistory(run, subject) : run);
}

/**
 * Does the same for a backfill. No history limit is safe for such a run, because any number of other backfilled runs can
 * follow it before a tick sees it.
 */
export function asUnrecordedBackfill(run: KubeObject, subject: Subject): KubeObject {
  return markUnrecorded(hideFromHistory(run, subject));
}

/** Long enough for a later tick to record the slot, if this one is killed. */
const PROVISIONAL_TTL_SECONDS = HOUR;

/**
 * Gives an unrecorded run a time to live, for a policy that requires one. `markRecordedPatch` restores the template's.
 * @returns undefined if the template has none
 */
export function withProvisionalTtl(unrecorded: KubeObject, { schedule }: Subject): KubeObject | undefined {
  if (schedule.ttlSeconds === undefined) return undefined;
  const ttlSecondsAfterFinished = Math.max(schedule.ttlSeconds, PROVISIONAL_TTL_SECONDS);
  const spec = isObject(unrecorded.spec) ? unrecorded.spec : {};
  return { ...unrecorded, spec: { ...spec, ttlSecondsAfterFinished } };
}

/** The merge patch that undoes `asUnrecorded` and `asUnrecordedBackfill`. */
export function markRecordedPatch({ metadata }: KubeObject, { kind, schedule }: Subject): JsonObject {
  const { historyLabel: label, historyLabelValue = labelValue } = kind.rules.handover ?? {};
  const { name, uid } = schedule.object.metadata;
  const ttl = /^ttl=(\d+)$/.exec(metadata.annotations?.[UNRECORDED_ANNOTATION] ?? '')?.[1];
  const owners = (metadata.ownerReferences ?? []).map((owner) => ({
    ...owner,
    ...(owner.uid === uid && { controller: true }),
  }));
  return {
    metadata: {
      annotations: { [UNRECORDED_ANNOTATION]: null },
      ...(label === undefined
        ? { ownerReferences: owners }
        : { labels: { [label]: historyLabelValue(name) } }),
    },
    ...(ttl !== undefined && { spec: { ttlSecondsAfterFinished: Number(ttl) } }),
  };
}

function removeAnnotations(
  kind: ScheduleKind,
  run: KubeObject,
  reason: AnnotateChange['reason'],
  names: readonly string[],
): AnnotateChange {
  const annotations = Object.fromEntries(names.map((name) => [name, null]));
  return {
    verb: 'annotate',
    type: kind.run,
    key: keyOf(run),
    reason,
    precondition: preconditionOf(run),
    annotations,
  };
}

/** The entry for `markRecordedPatch` in a change set. */
export function markRecordedChange(kind: ScheduleKind, run: KubeObject): AnnotateChange {
  return removeAnnotations(kind, run, 'Recorded', [UNRECORDED_ANNOTATION]);
}

/** The unrecorded runs that an earlier tick left, except those of a slot that is still due. */
export function leftoverUnrecordedRuns(runs: readonly Run[], due: Run['slot']): readonly KubeObject[] {
  return runs
    .filter(({ object, slot, terminating }) => isUnrecorded(object) && !terminating && slot !== due)
    .map(({ object }) => object);
}

/** Removes the replacement marker from runs that finished before they could be deleted. */
export function removeLeftoverMarkers(kind: ScheduleKind, runs: readonly Run[]): readonly AnnotateChange[] {
  const marks = kind.rules.deleteMarks.Replaced;
  if (marks === undefined) return [];
  return runs.flatMap((run) => {
    const left = Object.keys(marks).filter((name) => run.object.metadata.annotations?.[name] === marks[name]);
    if (left.length === 0 || !isFinished(run) || run.terminating) return [];
    return removeAnnotations(kind, run.object, 'LeftoverMark', left);
  });
}
