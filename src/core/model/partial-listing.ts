import { compareSources } from '#core/object/key.ts';
import type { KubeObject, SourcedObject } from '#core/object/object.ts';
import { omitUndefined, unlessEmpty } from '#core/object/omit-undefined.ts';
import type { ResourceType } from '#core/object/resource.ts';
import {
  type Listing,
  listingOf,
  NOT_IN_THIS_TICK,
  type Observed,
  type ReadListing,
  typeId,
} from './observed.ts';

interface Named {
  readonly namespace?: string;
  readonly name: string;
}

export function nameId({ namespace = '', name }: Named): string {
  return `${namespace}/${name}`;
}

/** The result of reading part of a type that is too large to list. */
interface PartialRead {
  readonly objects?: readonly SourcedObject[];
  /** Namespaces whose earlier objects are discarded. */
  readonly replaces?: ReadonlySet<string>;
  /** The names that were looked up, whether or not they exist. */
  readonly names?: readonly Named[];
  /** The schedules for which enough runs have now been read. */
  readonly schedules?: readonly KubeObject[];
  readonly incomplete?: ReadonlyMap<string, string>;
}

/** Merges looked-up objects into the listing of a type that is too large to list. No namespace becomes complete. */
export function withPartialRead(observed: Observed, type: ResourceType, part: PartialRead): Observed {
  const before = listingOf(observed, type);
  if (before.state !== 'read' || before.scope === undefined) return observed;
  const { objects = [], names = [], schedules = [], replaces } = part;
  const { scope } = before;
  const kept = before.objects.filter(({ object }) => !replaces?.has(object.metadata.namespace ?? ''));
  const incomplete = new Map([...(before.incomplete ?? []), ...(part.incomplete ?? [])]);
  const listing: Listing = {
    ...before,
    objects: objects.length === 0 ? kept : [...kept, ...objects].sort(compareSources),
    ...(incomplete.size > 0 && { incomplete }),
    scope: {
      ...scope,
      names: new Set([...(scope.names ?? []), ...names.map(nameId)]),
      schedules: new Set([...(scope.schedules ?? []), ...schedules.map(({ metadata }) => nameId(metadata))]),
    },
  };
  return new Map([...observed, [typeId(type), listing]]);
}

/** Whether the type was too large to list, so that objects must be looked up by name. */
export function isPartialListing(listing: Listing): boolean {
  return listing.state === 'read' && listing.scope?.names !== undefined;
}

/** Whether a partial listing has the runs that this schedule needs. */
export function coversSchedule(listing: Listing, schedule: Named): boolean {
  return listing.state === 'read' && listing.scope?.schedules?.has(nameId(schedule)) === true;
}

type Names = ReadonlySet<string>;

export function setDifference(names: Names, others: Names): Names {
  return new Set([...names].filter((one) => !others.has(one)));
}

/** Merges two listings of a type. The later one replaces the namespaces that it read in full. */
export function mergedListing(before: ReadListing, later: ReadListing, asked: Names): ReadListing {
  const read = later.scope?.namespaces ?? asked;
  const isElsewhere = ({ object }: SourcedObject): boolean => !read.has(object.metadata.namespace ?? '');
  const kept = before.objects.filter(isElsewhere);
  const gaps = [...(before.incomplete ?? [])].filter(([namespace]) => !read.has(namespace));
  const incomplete = new Map([...gaps, ...(later.incomplete ?? [])]);
  const damaged = (before.unreadable ?? []).filter(({ source }) => isElsewhere(source));
  const { namespaces = [], deferred, without } = before.scope ?? {};
  return omitUndefined({
    state: 'read',
    objects: kept.length === 0 ? later.objects : [...kept, ...later.objects].sort(compareSources),
    incomplete: incomplete.size === 0 ? undefined : incomplete,
    unreadable: unlessEmpty([...damaged, ...(later.unreadable ?? [])]),
    scope: omitUndefined({
      reason: later.scope?.reason ?? NOT_IN_THIS_TICK,
      namespaces: new Set([...namespaces, ...read]),
      deferred: deferred && setDifference(deferred, asked),
      without,
    }),
  });
}
