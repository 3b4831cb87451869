import { nameId } from '#core/model/partial-listing.ts';
import type { KubeObject, SourcedObject } from '#core/object/object.ts';

/** The runs of one kind, indexed by run key and by name. */
export interface RunIndex {
  readonly underKey: (key: string) => readonly KubeObject[];
  readonly named: (namespace: string, name: string) => KubeObject | undefined;
}

const NONE: readonly KubeObject[] = [];

/**
 * Takes linear time in the number of runs.
 * @param keysOf see `ScheduleKind.runKeys`
 */
export function indexRuns(
  sources: readonly SourcedObject[],
  keysOf: (run: KubeObject) => readonly string[],
): RunIndex {
  const byKey = new Map<string, KubeObject[]>();
  const byName = new Map<string, KubeObject>();
  for (const { object } of sources) {
    byName.set(nameId(object.metadata), object);
    for (const key of keysOf(object)) {
      const siblings = byKey.get(key);
      if (siblings === undefined) byKey.set(key, [object]);
      else siblings.push(object);
    }
  }
  return {
    underKey: (key) => byKey.get(key) ?? NONE,
    named: (namespace, name) => byName.get(`${namespace}/${name}`),
  };
}
