import { LOOKUP_KINDS } from './documents.ts';
import type { FindRendered, RenderedObject } from './rendered-object.ts';

/** The rendered objects that Flux and Argo CD objects refer to. */
export interface ReferentIndex {
  /** Ignores the objects of other kinds. */
  readonly add: (objects: readonly RenderedObject[]) => void;
  /** Searches all namespaces. */
  readonly named: (cluster: string, kind: string, name: string) => readonly RenderedObject[];
  readonly finder: (cluster: string) => FindRendered;
}

const ANY_NAME = '*';

export function indexReferents(initial: readonly RenderedObject[]): ReferentIndex {
  const index = new Map<string, RenderedObject[]>();
  const named: ReferentIndex['named'] = (cluster, kind, name) =>
    index.get(`${cluster} ${kind} ${name}`) ?? [];

  function add(objects: readonly RenderedObject[]): void {
    for (const object of objects) {
      const { kind, name } = object.key;
      if (!LOOKUP_KINDS.includes(kind) && kind !== 'HelmChart') continue;
      for (const key of [ANY_NAME, name])
        index.getOrInsertComputed(`${object.cluster} ${kind} ${key}`, () => []).push(object);
    }
  }

  function finder(cluster: string): FindRendered {
    return (kind, namespace, name = ANY_NAME) =>
      named(cluster, kind, name).filter(({ key }) => key.namespace === namespace);
  }

  add(initial);
  return { add, named, finder };
}
