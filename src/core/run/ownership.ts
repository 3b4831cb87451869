import { OWNER_UID_ANNOTATION, SLOT_ANNOTATION } from '#core/object/annotations.ts';
import type { KubeObject } from '#core/object/object.ts';
import { isControlledBy } from '#core/object/owner.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';

/** Ownership is always based on a uid, because names and labels are reused. */
export type OwnedBy = 'controller' | 'controllerOrMark';

export function belongsTo(run: KubeObject, uid: string | undefined, by: OwnedBy): boolean {
  if (isControlledBy(run, uid)) return true;
  return (
    by === 'controllerOrMark' &&
    uid !== undefined &&
    uid !== '' &&
    run.metadata.annotations?.[OWNER_UID_ANNOTATION] === uid
  );
}

export interface WantedRun {
  readonly uid: string | undefined;
  readonly slot: Instant;
  readonly ownedBy: OwnedBy;
}

/** Whether the run belongs to this schedule and slot. Without a slot annotation, only the owner is checked. */
export function isRunOfSlot(run: KubeObject, { uid, slot, ownedBy }: WantedRun): boolean {
  if (!belongsTo(run, uid, ownedBy)) return false;
  const { annotations } = run.metadata;
  const marked = annotations?.[SLOT_ANNOTATION];
  return (
    marked === undefined || (marked === formatInstant(slot) && annotations?.[OWNER_UID_ANNOTATION] === uid)
  );
}
