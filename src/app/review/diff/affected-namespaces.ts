import { MAX_NAMESPACES } from '#app/session/load/list.ts';
import { localTypes } from '#app/session/load/select.ts';
import { knownTypes, scheduleKinds } from '#core/kind/types-of.ts';
import { typeId } from '#core/model/observed.ts';
import { keyOf } from '#core/object/key.ts';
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
