import { MAX_NAMESPACES } from '#app/session/load/list.ts';
import { localTypes } from '#app/session/load/select.ts';
import type { Tick } from '#app/tick/tick.ts';
import type { AnyEntry } from '#core/forecast/entries.ts';
import { knownTypes, scheduleKinds } from '#core/kind/types-of.ts';
import { typeId } from '#core/model/observed.ts';
import { compareKeys, keyOf } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import type { Reconciliation } from '#core/reconcile/reconcile.ts';
import type { DiffRequest } from './request.ts';
import type { SideInput } from './side.ts';

/**
 * The few namespaces of a cluster in which the manifests can change a schedule. Undefined if they may reach further: through an
 * installation, an object that schedules refer to, such as a BackupClass, or by pruning.
 */
export function affectedNamespaces(
  sides: readonly SideInput[],
  { read, options, statuses }: DiffRequest,
): readonly string[] | undefined {
  if (statuses?.kind !== 'cluster' || options.prune) return undefined;
  if (sides.some(({ input }) => input.installations.length > 0)) return undefined;
  const known = new Set(knownTypes(read).map(typeId));
  const local = new Set(
    [...localTypes(read), ...scheduleKinds(read).map(({ resource }) => resource)].map(typeId),
  );
  const keys = sides.flatMap(({ input }) => input.objects.map(({ object }) => keyOf(object)));
  const own = keys.filter((key) => known.has(typeId(key)));
  if (own.some((key) => !local.has(typeId(key)) || key.namespace === '')) return undefined;
  const namespaces = [...new Set(keys.flatMap(({ namespace }) => namespace || []))].sort();
  return namespaces.length > 0 && namespaces.length <= MAX_NAMESPACES ? namespaces : undefined;
}

/** Gives the head, which was decided only in the affected namespaces, the base's decisions in the others. */
export function withUnaffected(head: Tick, base: Tick, affected: readonly string[]): Tick {
  const [own, shared] = [head.reconciliation, base.reconciliation];
  const join = <T>(
    of: (side: Reconciliation) => Iterable<T>,
    key: (item: T) => ObjectKey | undefined,
  ): T[] => {
    const isShared = (item: T): boolean => {
      const namespace = key(item)?.namespace;
      return namespace !== undefined && !affected.includes(namespace);
    };
    return [...[...of(own)].filter((one) => !isShared(one)), ...[...of(shared)].filter(isShared)];
  };
  const ofEntry = ([, { schedule }]: readonly [string, AnyEntry]): ObjectKey => keyOf(schedule.object);
  const schedules = join(
    ({ changeSet }) => changeSet.schedules,
    ({ key }) => key,
  );
  const diagnostics = join(
    ({ changeSet }) => changeSet.diagnostics,
    ({ object }) => object,
  );
  const reconciliation = {
    ...own,
    entries: new Map(join(({ entries }) => entries, ofEntry)),
    nativeEntries: new Map(join(({ nativeEntries = [] }) => nativeEntries, ofEntry)),
    changeSet: {
      ...own.changeSet,
      schedules: schedules.sort((a, b) => compareKeys(a.key, b.key)),
      diagnostics,
    },
  };
  return { ...head, reconciliation };
}
