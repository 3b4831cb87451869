/** Finds out for `diff` whether a change hands a schedule over to Minutehand, or back to its usual controller. */

import { asDecidedEntry } from '#core/forecast/entries.ts';
import { handoverOf, isHandedOver } from '#core/kind/handover.ts';
import type { HandoverChange } from '#review/diff/diff.ts';
import type { Lookup } from './lookup.ts';

interface Sides {
  /** The base and the head. By ID, `sources` has their manifests, and `sides` their evaluated schedules. */
  readonly before: Lookup;
  readonly after: Lookup;
  /** No installation of Minutehand was found in the repository. */
  readonly lacksInstallation: boolean;
}

/** Returns undefined unless the change hands a schedule over or back, or adds one that is handed over. */
export function handoverChange(
  id: string,
  { before, after, lacksInstallation }: Sides,
): HandoverChange | undefined {
  const old = before.sources.get(id)?.object;
  const fresh = after.sources.get(id)?.object;
  // The evaluated schedule is needed only for its kind, so either side will do.
  const entry = asDecidedEntry(after.sides.get(id)?.entry ?? before.sides.get(id)?.entry);
  if (fresh === undefined || entry === undefined) return undefined;
  const { kind } = entry;
  const wasHandedOver = old !== undefined && isHandedOver(kind, old);
  if (wasHandedOver) {
    // Unlike `isHandedOver`, `handoverOf` accepts a mistyped scheduler name. The schedule then stays suspended, so its
    // usual controller does not get it back.
    const isHandedBack = handoverOf(kind, fresh) === undefined;
    return isHandedBack ? { direction: 'back' } : undefined;
  }
  if (!isHandedOver(kind, fresh)) return undefined;
  return { direction: 'over', ...(lacksInstallation && { lacksInstallation }) };
}
