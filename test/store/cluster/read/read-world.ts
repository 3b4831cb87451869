import { typeId } from '#core/model/observed.ts';
import { keyText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { KINDS } from '#kinds.ts';
import { withOwners } from '#test/store/cluster/fault-matrix/with-owners.ts';
import { CRASH_WORLD } from '#test/system/properties/support/crash-worlds.ts';
import { CRASH_WORLDS as SNAPSHOT_WORLDS } from '#test/system/properties/support/snapshot/crash-worlds.ts';
import type { Tick } from '#test/system/properties/support/tick.ts';

/** Schedules of every kind, each with many pending writes. Both fixtures use the same clock. */
export const READ_TEST_OBJECTS: readonly KubeObject[] = [
  ...CRASH_WORLD,
  ...SNAPSHOT_WORLDS['a fan-out that replaces runs with Jobs, and prunes by history and retention'],
].map(withOwners);

/** The changes of each schedule, keyed by `Kind namespace/name`, with one line per change. */
export type ChangesBySchedule = ReadonlyMap<string, readonly string[]>;

export function changesBySchedule({ report }: Tick): ChangesBySchedule {
  return new Map(
    [
      ...report.schedules.map(({ schedule: { key }, applied }) => [key, applied] as const),
      ...report.retention.map(({ owner: { key }, applied }) => [key, applied] as const),
    ].map(([key, applied]) => [
      keyText(key),
      // On a busy machine a write may succeed only on its retry.
      applied.map(
        ({ change, state }) =>
          `${change.verb} ${keyText(change.key)} ${state === 'unnecessary' ? 'done' : state}`,
      ),
    ]),
  );
}

/** Only the creates and deletes. */
function runsIn(lines: readonly string[] = []): readonly string[] {
  return lines.filter((line) => /^(create|delete) /.test(line));
}

type Dependence = 'none' | 'referent' | 'essential';

/** How much a schedule of this kind depends on a list of this type. */
function dependence(scheduleKind: string, type: ResourceType): Dependence {
  const kind = KINDS.find(({ resource }) => resource.kind === scheduleKind);
  // A retention policy is not a schedule kind: it acts on the runs of schedules.
  if (kind === undefined) return 'referent';
  const id = typeId(type);
  if ([kind.resource, kind.run].some((one) => typeId(one) === id)) return 'essential';
  const others = [...kind.referents, ...(kind.workload === undefined ? [] : [kind.workload])];
  return others.some(({ resource }) => typeId(resource) === id) ? 'referent' : 'none';
}

function misdeedsOf(
  name: string,
  type: ResourceType,
  should: readonly string[],
  did: readonly string[],
): readonly string[] {
  switch (dependence(name.split(' ')[0] ?? '', type)) {
    case 'none':
      return should.join() === did.join() ? [] : [`${name} did ${did.join(', ')}, not ${should.join(', ')}`];
    case 'referent':
      return runsIn(did)
        .filter((line) => !should.includes(line))
        .map((line) => `${name}: ${line}`);
    case 'essential':
      return runsIn(did).map((line) => `${name}: ${line}`);
  }
}

/** The changes that a tick wrongly made or omitted while it could not read a list. */
export function wrongChanges(
  type: ResourceType,
  wanted: ChangesBySchedule,
  found: ChangesBySchedule,
): readonly string[] {
  const names = new Set([...wanted.keys(), ...found.keys()]);
  return [...names].flatMap((name) => misdeedsOf(name, type, wanted.get(name) ?? [], found.get(name) ?? []));
}
