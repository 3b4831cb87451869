import type { KubeObject } from '#core/object/object.ts';

export interface OrphanRemoval {
  /** Report without removing. */
  readonly isDry: boolean;
  /** Whether the object is an unfinished run. */
  readonly isUnfinished: (object: KubeObject) => boolean;
}
