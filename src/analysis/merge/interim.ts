import type { Manifest } from '#core/model/manifest.ts';
import { exceptionTo } from './controllers.ts';
import { type Inventory, indexManifests, perObject, type Sides } from './inventory.ts';

export interface InterimInput extends Sides {
  /** What each changed or removed owner of the base renders from the files of the head. */
  readonly interim: ReadonlyMap<Manifest, readonly Manifest[]>;
}

/** Returns what an owner of the base applies if it sees the new revision before its parent has updated it. */
export type InterimFinder = (owner: Manifest) => Inventory | undefined;

export function interimFinder(input: InterimInput, isRejected: (object: Manifest) => boolean): InterimFinder {
  return perObject<Inventory | undefined>(undefined, (owner) => {
    const objects = input.interim.get(owner);
    if (objects === undefined || exceptionTo('sync', owner, owner, input)) return undefined;
    const isNew = (one: Manifest): boolean => input.base.get(one)?.text !== one.text;
    // Argo CD does not sync an Application that would become empty.
    const isRefused =
      objects.length === 0 ? owner.key.kind === 'Application' : objects.filter(isNew).some(isRejected);
    return isRefused ? undefined : indexManifests(objects);
  });
}
