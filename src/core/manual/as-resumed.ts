import { suspensionOf } from '#core/kind/handover.ts';
import type { ScheduleKind } from '#core/kind/kind.ts';
import { filterListing, listingOf, typeId } from '#core/model/observed.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject, SourcedObject } from '#core/object/object.ts';
import { withSpecField } from '#core/object/spec-field.ts';
import { type ReconcileInput, type Reconciliation, reconcile } from '#core/reconcile/reconcile.ts';

function resumed(object: KubeObject, suspension: ScheduleKind['suspension']): KubeObject {
  if (suspension.field === undefined) {
    const annotations = { ...object.metadata.annotations, [suspension.annotation]: 'false' };
    return { ...object, metadata: { ...object.metadata, annotations } };
  }
  const changed = withSpecField(object, suspension.field, false);
  return changed.state === 'set' ? changed.object : object;
}

/** Decides one schedule as if it were not suspended. */
export function decideAsResumed(
  input: Omit<ReconcileInput, 'kinds' | 'drivers' | 'isSelected' | 'isPartial' | 'indexes'>,
  kind: ScheduleKind,
  source: SourcedObject,
): Reconciliation {
  const { object } = source;
  const objects = [{ ...source, object: resumed(object, suspensionOf(kind, object)) }];
  const id = keyId(keyOf(object));
  const only = filterListing(listingOf(input.observed, kind.resource), (one) => keyId(keyOf(one)) === id);
  const observed = new Map(input.observed);
  if (only.state === 'read') observed.set(typeId(kind.resource), { ...only, objects });
  return reconcile({ ...input, observed, kinds: [kind], isPartial: true });
}
