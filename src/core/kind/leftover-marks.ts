import { type AnnotateChange, preconditionOf } from '#core/model/change.ts';
import { keyOf } from '#core/object/key.ts';
import { isFinished, type Run } from '#core/run/phase.ts';
import type { ScheduleKind } from './kind.ts';

/** Removes the replacement marker from runs that finished before they could be deleted. */
export function removeLeftoverMarkers(kind: ScheduleKind, runs: readonly Run[]): readonly AnnotateChange[] {
  const marks = kind.rules.deleteMarks.Replaced;
  if (marks === undefined) return [];
  const names = Object.keys(marks);
  return runs.flatMap((run): AnnotateChange[] => {
    const { annotations = {} } = run.object.metadata;
    const left = names.filter(
      (name) => Object.hasOwn(annotations, name) && annotations[name] === marks[name],
    );
    if (left.length === 0 || !isFinished(run) || run.terminating) return [];
    return [
      {
        verb: 'annotate',
        type: kind.run,
        key: keyOf(run.object),
        reason: 'LeftoverMark',
        precondition: preconditionOf(run.object),
        annotations: Object.fromEntries(left.map((name) => [name, null])),
      },
    ];
  });
}
