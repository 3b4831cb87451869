/** Compares the `minutehand.dev/after` of a schedule before and after a change, for the details of a diff. */

import { predecessorNamedBy } from '#core/object/after.ts';
import { sameValue } from '#core/object/canonical.ts';
import type { SourcedObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import type { PredecessorChange } from '#review/diff/diff.ts';

/** Returns undefined unless the schedule gains, loses or changes its predecessor. A removed schedule has no such change. */
export function predecessorChange(
  old: SourcedObject | undefined,
  fresh: SourcedObject | undefined,
): PredecessorChange | undefined {
  if (fresh === undefined) return undefined;
  const before = old && predecessorNamedBy(old.object);
  const after = predecessorNamedBy(fresh.object);
  return sameValue(before, after) ? undefined : omitUndefined({ before, after });
}
