import type { Driver } from '#core/kind/driver.ts';
import type { ScheduleKind } from '#core/kind/kind.ts';
import { typesOf, uniqueTypes } from '#core/kind/types-of.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { type ListError, listingOf, type Observed, objectsOf, typeId } from '#core/model/observed.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { configKeyOf } from '#core/text/config-key.ts';

/** The `why` of every diagnostic about an unreadable list. */
export const UNREADABLE_LIST_REASON = 'objects that depend on an incomplete list are skipped';

/** Lists that failed for the same reason. */
interface Group {
  readonly fault: ListError;
  readonly types: readonly ResourceType[];
}

function groupsOf(observed: Observed, types: readonly ResourceType[]): readonly Group[] {
  const groups = new Map<string, Group>();
  for (const type of types) {
    const listing = listingOf(observed, type);
    if (listing.state !== 'unreadable') continue;
    const { reason, fault = { reason } } = listing;
    const id = [fault.reason, fault.server, fault.fix].join('\n');
    groups.set(id, { fault, types: [...(groups.get(id)?.types ?? []), type] });
  }
  return [...groups.values()];
}

type Feature = ReturnType<typeof featuresOf>[number];

/** The kinds and drivers that the configuration can disable. `plural` names what is then no longer read. */
function featuresOf(kinds: readonly ScheduleKind[], drivers: readonly Driver[]) {
  return [
    ...kinds.map((kind) => ({ id: kind.id, plural: `${kind.resource.kind}s`, types: typesOf([kind]) })),
    ...drivers.map((driver) => ({
      id: driver.id,
      plural: driver.orders.map(({ kind }) => `${kind}s`).join(', '),
      types: typesOf([], [driver]),
    })),
  ];
}

/** Suggests disabling the kinds that lack permissions, unless that would disable all kinds. */
function without(parts: readonly Feature[], types: readonly ResourceType[]): string {
  const unread = new Set(types.map(typeId));
  const needing = parts.filter((part) => part.types.some((type) => unread.has(typeId(type))));
  if (needing.length === 0 || needing.length === parts.length) return '';
  const settings = needing.map(({ id }) => `\`${configKeyOf(id)}: off\``).join(' and ');
  const unwanted = needing.map(({ plural }) => plural).join(' and ');
  return `; if you do not use ${unwanted}, set ${settings} in the configuration`;
}

function unreadable(what: string, fix: string | undefined): Diagnostic {
  return omitUndefined({ code: 'ListUnreadable', severity: 'error', what, why: UNREADABLE_LIST_REASON, fix });
}

function diagnosticOf({ fault, types }: Group, parts: readonly Feature[]): Diagnostic {
  const plurals = types.map(({ plural }) => plural).sort();
  const fix = fault.fix === undefined ? undefined : fault.fix + (fault.denied ? without(parts, types) : '');
  return unreadable(`${plurals.join(', ')} could not be read: ${fault.reason}`, fix);
}

/** Reports a missing run CRD if the schedule CRD is installed. Operators always install both. */
function unservedRuns(observed: Observed, kinds: readonly ScheduleKind[]): readonly Diagnostic[] {
  return kinds.flatMap(({ resource, run }) => {
    if (objectsOf(observed, resource).length === 0 || observed.get(typeId(run))?.state !== 'absent')
      return [];
    const what = `${run.plural} are not served, but the cluster has ${resource.plural}`;
    return unreadable(what, `install the CRD ${run.plural}.${run.group}`);
  });
}

/** Reports each read failure once, with all the lists that it affects. */
export function unreadLists(
  observed: Observed,
  kinds: readonly ScheduleKind[],
  drivers: readonly Driver[] = [],
): readonly Diagnostic[] {
  const parts = featuresOf(kinds, drivers);
  // Unreferenced types were not requested.
  const types = uniqueTypes(typesOf(kinds, drivers)).filter((type) => observed.has(typeId(type)));
  const groups = groupsOf(observed, types);
  const [first] = groups;
  if (first?.fault.server !== undefined && first.types.length === types.length) {
    const { server, fix } = first.fault;
    return [omitUndefined({ code: 'ListUnreadable', severity: 'error', what: server, fix })];
  }
  return [...groups.map((group) => diagnosticOf(group, parts)), ...unservedRuns(observed, kinds)];
}
