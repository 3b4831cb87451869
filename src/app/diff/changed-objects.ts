import type { ComparedSide } from '#analysis/diff/lookup.ts';
import { isSelected } from '#app/load/select.ts';
import { sameValue } from '#core/object/canonical.ts';
import type { Json, SourcedObject } from '#core/object/object.ts';
import { isOfType } from '#core/object/resource.ts';
import { idOf } from './live-state.ts';
import type { DiffRequest } from './request.ts';

/** An added or changed object, with its previous version. */
export interface ChangedObject {
  readonly source: SourcedObject;
  readonly old: SourcedObject | undefined;
}

function isSame({ object: a }: SourcedObject, { object: b }: SourcedObject): boolean {
  const { status: _status, metadata: metaA, ...restA } = a;
  const { status: _other, metadata: metaB, ...restB } = b;
  const declared = ({ labels, annotations, ownerReferences, finalizers }: typeof metaA): Json =>
    ({
      labels: labels ?? {},
      annotations: annotations ?? {},
      ownerReferences: ownerReferences ?? [],
      finalizers: finalizers ?? [],
    }) as unknown as Json;
  return sameValue(restA, restB) && sameValue(declared(metaA), declared(metaB));
}

/** The label selector applies to orders only. Namespaces apply to all namespaced objects. */
function isInScope({ object }: SourcedObject, { selection, ports }: DiffRequest): boolean {
  const { namespace } = object.metadata;
  const isOrder = ports.drivers.flatMap(({ orders }) => orders).some((type) => isOfType(object, type));
  const { namespaces, selector } = selection;
  return isSelected(object, {
    namespaces: namespace === undefined ? undefined : namespaces,
    selector: isOrder ? selector : undefined,
  });
}

/** The selected objects that the head adds or changes. */
export function addedOrChangedObjects(
  base: Pick<ComparedSide, 'sources'>,
  head: Pick<ComparedSide, 'sources'>,
  request: DiffRequest,
): readonly ChangedObject[] {
  const before = new Map(base.sources.map((source) => [idOf(source), source]));
  return head.sources.flatMap((source) => {
    const old = before.get(idOf(source));
    const isLeft = (old !== undefined && isSame(source, old)) || !isInScope(source, request);
    return isLeft ? [] : [{ source, old }];
  });
}
