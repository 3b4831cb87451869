/** The use case of `get handovers`. */

import { hasGaps, objectsIn } from '#app/session/load/list.ts';
import { hasFilters, isSelected } from '#app/session/load/select.ts';
import { type Call, withSession } from '#app/session/load/session.ts';
import { MinutehandError, notice, type UseCaseResult } from '#app/session/result.ts';
import { toObjectDocument } from '#core/change/change-document.ts';
import type { ObjectDocument } from '#core/change/schema-parts.ts';
import { type Handover, handoverOf } from '#core/kind/handover.ts';
import type { ScheduleKind } from '#core/kind/kind.ts';
import { isError } from '#core/model/diagnostic.ts';
import { compareKeys } from '#core/object/key.ts';

export interface HandoversDocument {
  readonly formatVersion: 1;
  readonly handovers: readonly (ObjectDocument & Pick<Handover, 'paused' | 'handBack'>)[];
}

export interface HandoversResult extends UseCaseResult<HandoversDocument> {
  readonly handovers: readonly Handover[];
}

/** Lists the schedules that only Minutehand starts, and that would stay suspended without it. */
export async function listHandovers(call: Call): Promise<HandoversResult> {
  return withSession<HandoversResult>(call, async ({ store, input, kinds, selection }) => {
    const read = async (kind: ScheduleKind) => {
      const listing = await store.list(kind.resource, { records: 'none', optional: true });
      if (listing.state === 'unreadable')
        throw new MinutehandError(
          'Unavailable',
          `${kind.resource.plural} could not be read: ${listing.reason}`,
        );
      const selected = objectsIn(listing).filter((object) => isSelected(object, selection));
      return { listing, found: selected.flatMap((object) => handoverOf(kind, object) ?? []) };
    };
    const lists = await Promise.all(kinds.filter(({ rules }) => rules.handover).map(read));
    const isPartial = lists.some(({ listing }) => hasGaps(listing));
    const handovers = lists.flatMap(({ found }) => found).sort((a, b) => compareKeys(a.key, b.key));
    const diagnostics = [...input.diagnostics, ...store.diagnostics()];
    return {
      status: isPartial || input.failedReads || diagnostics.some(isError) ? 'partial' : 'complete',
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
  });
}
