/** The stage of a tick's read that lists the forecast-only kinds. */

import { listTypes, type Reader } from '#app/session/load/list.ts';
import type { ForecastKind } from '#core/kind/forecast-kind.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { listingOf, type Observed, typeId } from '#core/model/observed.ts';
/** Lists the forecast-only kinds that `observed` does not have yet. */
export function observeForecastKinds(
  reader: Reader,
  kinds: readonly ForecastKind[],
  observed: Observed,
): Promise<Observed> {
  const types = kinds.map(({ resource }) => resource).filter((type) => !observed.has(typeId(type)));
  return listTypes(reader, types, () => ({ records: 'edits', optional: true }));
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
