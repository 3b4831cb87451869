import { maskSecrets, newMask } from '#core/mask/mask.ts';
import type { Json } from '#core/object/object.ts';

/** An object's declared content on both sides, with its secrets masked. Reports show the lines that differ. */
export interface ManifestEdit {
  /** Undefined for a new object. */
  readonly before: Json | undefined;
  readonly after: Json;
}

/** Both sides share a mask, so that an unchanged secret gives equal lines. */
export function manifestEdit(before: Json | undefined, after: Json): ManifestEdit {
  const mask = newMask();
  return {
    before: before === undefined ? undefined : maskSecrets(before, mask),
    after: maskSecrets(after, mask),
  };
}
