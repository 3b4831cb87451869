import { compareSources } from '#core/object/key.ts';
import type { SourcedObject } from '#core/object/object.ts';
import { type Listing, type ListingScope, NOT_IN_THIS_TICK } from './observed.ts';

type Read = Extract<Listing, { readonly state: 'read' }>;
type Names = ReadonlySet<string>;

export function setDifference(names: Names, others: Names): Names {
  return new Set([...names].filter((one) => !others.has(one)));
}

/** Merges the incomplete namespaces. The later list wins for those that it read. */
function gapsOf(before: Read, later: Read, read: Names): Pick<Read, 'incomplete'> {
  const kept = [...(before.incomplete ?? [])].filter(([namespace]) => !read.has(namespace));
  const incomplete = new Map([...kept, ...(later.incomplete ?? [])]);
  return incomplete.size === 0 ? {} : { incomplete };
}

function scopeOf(before: Read, later: Read, asked: Names, read: Names): ListingScope {
  const { namespaces = [], deferred, without } = before.scope ?? {};
  return {
    reason: later.scope?.reason ?? NOT_IN_THIS_TICK,
    namespaces: new Set([...namespaces, ...read]),
    ...(deferred === undefined ? {} : { deferred: setDifference(deferred, asked) }),
    ...(without === undefined ? {} : { without }),
  };
}

/** Merges two listings of a type. The later one replaces the namespaces that it read in full. */
export function mergedListing(before: Read, later: Read, asked: Names): Read {
  const read = later.scope?.namespaces ?? asked;
  const isElsewhere = ({ object: { metadata } }: SourcedObject): boolean =>
    !read.has(metadata.namespace ?? '');
  const kept = before.objects.filter(isElsewhere);
  const unreadable = [
    ...(before.unreadable ?? []).filter(({ source }) => isElsewhere(source)),
    ...(later.unreadable ?? []),
  ];
  return {
    state: 'read',
    objects: kept.length === 0 ? later.objects : [...kept, ...later.objects].sort(compareSources),
    ...gapsOf(before, later, read),
    ...(unreadable.length === 0 ? {} : { unreadable }),
    scope: scopeOf(before, later, asked, read),
  };
}
