import { keyId } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';

/** Tracks the remaining create budget of each lane (a shared repository, cluster or BackupClass). */
export interface LaneBudget {
  /** Returns the first lane whose budget is exhausted. */
  readonly full: (lanes: readonly ObjectKey[]) => ObjectKey | undefined;
  readonly take: (lanes: readonly ObjectKey[]) => void;
  readonly release: (lanes: readonly ObjectKey[]) => void;
}

/** @param most the maximum number of creates per lane */
export function newLaneBudget(most: number): LaneBudget {
  const taken = new Map<string, number>();
  const used = (lane: ObjectKey): number => taken.get(keyId(lane)) ?? 0;
  return {
    full: (lanes) => lanes.find((lane) => used(lane) >= most),
    release: (lanes) => {
      for (const lane of lanes) taken.set(keyId(lane), used(lane) - 1);
    },
    take: (lanes) => {
      for (const lane of lanes) taken.set(keyId(lane), used(lane) + 1);
    },
  };
}
