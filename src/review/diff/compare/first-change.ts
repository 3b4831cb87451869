import { firstNamedBy } from '#core/object/after.ts';
import { sameValue } from '#core/object/canonical.ts';
import type { SourcedObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import type { FirstChange } from '#review/diff/diff.ts';

/** Returns undefined unless the schedule starts or stops waiting for a first. */
export function firstChange(
  old: SourcedObject | undefined,
  fresh: SourcedObject | undefined,
): FirstChange | undefined {
  if (fresh === undefined) return undefined;
  const before = old && firstNamedBy(old.object);
  const after = firstNamedBy(fresh.object);
  return sameValue(before, after) ? undefined : omitUndefined({ before, after });
}
