import { hasFilters, isSelected } from '#app/load/select.ts';
import { type StoreRef, withSession } from '#app/load/session.ts';
import type { CommonOptions } from '#app/options.ts';
import type { Ports } from '#app/ports.ts';
import { MinutehandError, notice, type UseCaseResult } from '#app/result.ts';
import { toObjectDocument } from '#core/change/change-document.ts';
import type { ObjectDocument } from '#core/change/schema-parts.ts';
import { type Handover, handoverOf } from '#core/kind/handover.ts';
import type { ScheduleKind } from '#core/kind/kind.ts';
import { isError } from '#core/model/diagnostic.ts';
import { compareKeys } from '#core/object/key.ts';
import type { SourcedObject } from '#core/object/object.ts';
import type { Store } from '#store/port.ts';

export interface HandoversDocument {
  readonly formatVersion: 1;
  readonly handovers: readonly (ObjectDocument & Pick<Handover, 'paused' | 'handBack'>)[];
}

export interface HandoversResult extends UseCaseResult<HandoversDocument> {
  readonly handovers: readonly Handover[];
}

interface KindList {
  readonly kind: ScheduleKind;
  readonly objects: readonly SourcedObject[];
  readonly hasGaps: boolean;
}

async function readKind(store: Store, kind: ScheduleKind): Promise<KindList> {
  const listing = await store.list(kind.resource, { records: 'none', optional: true });
  if (listing.state === 'absent') return { kind, objects: [], hasGaps: false };
  if (listing.state === 'unreadable')
    throw new MinutehandError('Unavailable', `${kind.resource.plural} could not be read: ${listing.reason}`);
  return {
    kind,
    objects: listing.objects,
    hasGaps: Boolean(listing.incomplete?.size || listing.unreadable?.length),
  };
}

/** Lists the schedules that only Minutehand starts, and that would stay suspended without it. */
export async function listHandovers(
  ports: Ports,
  ref: StoreRef,
  options: CommonOptions,
): Promise<HandoversResult> {
  return withSession({ ports, ref, options }, async ({ store, input, kinds, selection }) => {
    const lists = await Promise.all(
      kinds.filter(({ rules }) => rules.handover).map((kind) => readKind(store, kind)),
    );
    const hasGaps = lists.some((one) => one.hasGaps);
    const handovers = lists
      .flatMap(({ kind, objects }) =>
        objects.flatMap(({ object }) => (isSelected(object, selection) && handoverOf(kind, object)) || []),
      )
      .sort((a, b) => compareKeys(a.key, b.key));
    const diagnostics = [...input.diagnostics, ...store.diagnostics()];
    const result: HandoversResult = {
      status: hasGaps || input.failedReads || diagnostics.some(isError) ? 'partial' : 'complete',
      diagnostics: diagnostics.filter(({ severity }) => severity !== 'note'),
      notices: hasFilters(selection) ? [notice('only the selected namespaces and labels were checked')] : [],
      handovers,
      document: () => ({
        formatVersion: 1,
        handovers: handovers.map(({ apiVersion, key, paused, handBack }) => ({
          ...toObjectDocument(apiVersion, key),
          paused,
          handBack,
        })),
      }),
    };
    return result;
  });
}
