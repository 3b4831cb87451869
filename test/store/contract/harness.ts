import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { Store } from '#store/port.ts';

/**
 * An object that exists before a test. `managers` maps each field manager to the status fields that it owns.
 */
export interface Seed {
  readonly object: KubeObject;
  readonly managers?: Readonly<Record<string, readonly string[]>>;
}

export interface StoreFixture {
  /** An open, prepared store. */
  readonly store: Store;
  /** Closes the store and opens a new, prepared one on the same objects. */
  readonly nextTick: () => Promise<Store>;
  /** Changes the object as another client would, keeping its UID. */
  readonly touch: (type: ResourceType, key: ObjectKey) => Promise<void>;
  /** Recreates the object with the same name and a new UID, as another client would. */
  readonly replace: (type: ResourceType, key: ObjectKey) => Promise<void>;
  readonly end: () => Promise<void>;
}

export interface Harness {
  /** An empty namespace that only this suite uses. */
  readonly namespace: string;
  /** Whether the store can distinguish an unserved kind from a missing object. */
  readonly knowsKinds: boolean;
  readonly world: (seeds: readonly Seed[]) => Promise<StoreFixture>;
  /** Retries a check for as long as the store may take to collect garbage. */
  readonly eventually: (check: () => Promise<void>) => Promise<void>;
}
