import { type ForecastEntry, openForecastEntry } from '#core/forecast/forecast-entry.ts';
import type { ForecastKind } from '#core/kind/forecast-kind.ts';
import type { OpenContext } from '#core/kind/kind.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { listingOf, type Observed, objectsOf, typeId } from '#core/model/observed.ts';
import type { Store } from '#store/port.ts';
import { listTypes } from './staged-read.ts';
/** Lists the forecast-only kinds that `observed` does not have yet. */
export function observeForecastKinds(
  store: Store,
  kinds: readonly ForecastKind[],
  observed: Observed,
): Promise<Observed> {
  const types = kinds.map(({ resource }) => resource).filter((type) => !observed.has(typeId(type)));
  return listTypes(store, types, () => ({ records: 'edits', optional: true }));
}

/** An unreadable forecast-only kind is a warning, so it does not change the exit code. */
export function unreadForecastKinds(kinds: readonly ForecastKind[], lists: Observed): readonly Diagnostic[] {
  const unread = kinds.flatMap(({ id, resource }) => {
    const listing = listingOf(lists, resource);
    if (listing.state === 'unreadable')
      return [{ id, reason: listing.fault?.reason ?? listing.reason, denied: listing.fault?.denied }];
    const [gap] = listing.state === 'read' ? (listing.incomplete?.values() ?? []) : [];
    return gap === undefined ? [] : [{ id, reason: gap, denied: false }];
  });
  const fix = 'grant the list verb on them, or set enabled: false for them under forecastKinds';
  return [...Map.groupBy(unread, ({ reason }) => reason)].map(([reason, group]) => ({
    code: 'ForecastUnreadable',
    severity: 'warning',
    what: `${group.map(({ id }) => id).join(', ')} may be missing from this result: ${reason}`,
    ...(group[0]?.denied ? { fix } : {}),
  }));
}

/** Evaluates every object of the forecast-only kinds in `selected`. */
export function evaluateForecastSchedules(
  kinds: readonly ForecastKind[],
  selected: Observed,
  context: OpenContext,
): readonly ForecastEntry[] {
  return kinds.flatMap((kind) =>
    objectsOf(selected, kind.resource).map((source) => openForecastEntry(kind, source, context)),
  );
}
