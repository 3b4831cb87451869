import type { ComparedSide } from '#analysis/diff/lookup.ts';
import type { Selection } from '#app/load/select.ts';
import { isSelected } from '#app/load/select.ts';
import { type Tick, wholeChangeSet } from '#app/tick/tick.ts';
import { decidedEntries } from '#core/forecast/entries.ts';
import type { BaseKind } from '#core/kind/kind.ts';
import { scheduleKinds } from '#core/kind/types-of.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { listingOf } from '#core/model/observed.ts';
import { keyOf } from '#core/object/key.ts';
import type { ObjectKey, SourcedObject } from '#core/object/object.ts';
import { isOfType } from '#core/object/resource.ts';
import { unusableKeys } from './live-state.ts';
import type { DiffRequest } from './request.ts';
import type { SideInput } from './side.ts';
import { isComplete, nameOf, withoutRevision } from './side.ts';

/** A missing referent is only a warning, because it may be defined elsewhere. */
function absentReferents({ reconciliation }: Tick): readonly Diagnostic[] {
  return decidedEntries(reconciliation).flatMap(({ schedule }) =>
    schedule.absent().map((finding) => ({ ...finding, object: keyOf(schedule.object) })),
  );
}

export function comparedSide(
  { side, other }: { readonly side: SideInput; readonly other: SideInput },
  tick: Tick,
  sources: readonly SourcedObject[],
  { selection, read }: DiffRequest,
): ComparedSide {
  const { source, input } = side;

  return {
    name: nameOf(source),
    reconciliation: tick.reconciliation,
    sources,
    unusable: unusableKeys(input),
    unseen: unseenKeys(sources, scheduleKinds(read), tick, selection),
    complete: isComplete(side, other),
    diagnostics: withoutRevision(
      [...wholeChangeSet(tick, input).diagnostics, ...absentReferents(tick)],
      source,
    ),
  };
}

/** The declared schedules that were not evaluated because their list was unreadable. */
function unseenKeys(
  sources: readonly SourcedObject[],
  kinds: readonly BaseKind[],
  { observed }: Tick,
  selection: Selection,
): readonly ObjectKey[] {
  const unread = kinds
    .map(({ resource }) => resource)
    .filter((type) => listingOf(observed, type).state === 'unreadable');
  return sources
    .filter(({ object }) => unread.some((type) => isOfType(object, type)) && isSelected(object, selection))
    .map(({ object }) => keyOf(object));
}
