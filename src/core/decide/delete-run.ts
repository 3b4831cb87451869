import type { ScheduleKind } from '#core/kind/kind.ts';
import { workloadName } from '#core/kind/workload.ts';
import { type DeleteChange, type DeleteReason, preconditionOf } from '#core/model/change.ts';
import type { Referents } from '#core/model/referents.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { isControlledBy } from '#core/object/owner.ts';
import type { Run } from '#core/run/phase.ts';
import type { Instant } from '#core/time/instant.ts';

export function deleteRun(
  kind: Pick<ScheduleKind, 'run' | 'rules'>,
  run: { readonly object: KubeObject; readonly slot?: Instant | undefined },
  reason: DeleteReason,
): DeleteChange {
  return omitUndefined({
    verb: 'delete',
    type: kind.run,
    key: keyOf(run.object),
    reason,
    precondition: preconditionOf(run.object),
    slot: run.slot,
    marks: kind.rules.deleteMarks[reason],
  });
}

/** Plans the deletes for Replace, each workload before its run. Returns a message if a workload is unreadable. */
export function planReplacementDeletes(
  { kind, referents }: { readonly kind: ScheduleKind; readonly referents: Referents },
  victims: readonly Run[],
): readonly DeleteChange[] | string {
  const changes: DeleteChange[] = [];
  for (const victim of victims) {
    const workload = workloadOf(kind, victim, referents);
    if (typeof workload === 'string') return workload;
    if (workload !== undefined) changes.push(workload);
    changes.push(deleteRun(kind, victim, 'Replaced'));
  }
  return changes;
}

function workloadOf(
  kind: ScheduleKind,
  victim: Run,
  referents: Referents,
): DeleteChange | string | undefined {
  const workload = kind.workload?.resource;
  if (workload === undefined) return undefined;
  const { namespace = '', uid } = victim.object.metadata;
  const listed = referents.inNamespace(workload, namespace);
  const name = workloadName(kind, victim.object, listed.state === 'read' ? listed.objects : []);
  const found = referents.find(workload, namespace, name);
  if (found.state === 'unreadable')
    return `cannot determine whether to stop ${workload.kind} ${name}: ${found.reason}`;
  if (found.state === 'missing' || !isControlledBy(found.object, uid)) return undefined;
  if (found.object.metadata.deletionTimestamp !== undefined) return undefined;
  return {
    verb: 'delete',
    type: workload,
    key: keyOf(found.object),
    reason: 'Replaced',
    precondition: preconditionOf(found.object),
  };
}
