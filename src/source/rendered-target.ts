import type { Manifest } from '#core/model/manifest.ts';
import type { UnresolvedInput, UnusedDeclaration } from '#core/model/unresolved.ts';
import type { FieldPath, JsonObject, ObjectKey, Place } from '#core/object/object.ts';

/**
 * The parts of a repository's `Target` that the check of references reads. The library's types include this one, and
 * those of `Target` would need Node's.
 */
export interface RenderedTarget {
  readonly manifests: readonly Manifest[];
  readonly collected: () => readonly CollectedObject[];
  readonly unresolved: readonly UnresolvedInput[];
  readonly isGuess?: boolean;
  /** `user` must be one of `manifests`. */
  findUnused?(user: Manifest, key: ObjectKey): UnusedDeclaration | undefined;
}

/** An object of one of the kinds in `collect`. Uncertain values contain `unknown-variable-`. */
export interface CollectedObject {
  readonly key: ObjectKey;
  readonly value: JsonObject;
  readonly placeOf: (path: FieldPath) => Place;
}
