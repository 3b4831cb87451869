/** Locates a key in a file that was loaded, for a diagnostic. */

import type { FieldPath, Place } from '#core/object/object.ts';

/** A key that no manifest contains. */
const NOWHERE = '\0';

/** The position of a field's key. `placeOf` returns it when asked for a nonexistent child. */
export function positionOfKey(placeOf: (path: FieldPath) => Place, path: FieldPath): Place {
  return placeOf([...path, NOWHERE]);
}
