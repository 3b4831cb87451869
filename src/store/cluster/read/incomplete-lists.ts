import type { Diagnostic } from '#core/model/diagnostic.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { UNREADABLE_LIST_REASON } from '#core/reconcile/unread-lists.ts';
import { roleForList } from '#store/cluster/permissions.ts';
import { roleBindingAdvice, summarizeListDenial } from './list-errors.ts';

type Gaps = ReadonlyMap<string, string>;

/** A type, and why it could not be read in some namespaces. */
export type IncompleteList = readonly [ResourceType, Gaps];

/** Updates a type's unreadable namespaces after another list. */
export function updateUnreadableNamespaces(
  before: Gaps | undefined,
  found: Gaps | undefined,
  asked: readonly string[] | undefined,
): Gaps {
  const left = asked === undefined ? [] : [...(before ?? [])].filter(([one]) => !asked.includes(one));
  return new Map([...left, ...(found ?? [])]);
}

interface Gap {
  readonly namespace: string;
  readonly plural: string;
  readonly reason: string;
  /** The role to bind, if RBAC denied the list. */
  readonly role: string | undefined;
}

function gapsOf([type, incomplete]: IncompleteList): readonly Gap[] {
  return [...incomplete].map(([namespace, message]) => {
    const reason = summarizeListDenial(message, 'there');
    return {
      namespace,
      plural: type.plural,
      reason,
      role: reason === message ? undefined : roleForList(type),
    };
  });
}

function pluralsOf(gaps: readonly Gap[]): string {
  return [...new Set(gaps.map(({ plural }) => plural))].sort().join(', ');
}

function diagnosticOf(gaps: readonly Gap[]): Diagnostic {
  const [first] = gaps;
  const namespaces = [...new Set(gaps.map(({ namespace }) => namespace))].sort();
  const where = namespaces.length === 1 ? 'namespace' : 'the namespaces';
  return {
    code: 'ListUnreadable',
    severity: 'error',
    what: `${pluralsOf(gaps)} of ${where} ${namespaces.join(', ')} could not be read: ${first?.reason}`,
    why: UNREADABLE_LIST_REASON,
    ...(first?.role ? { fix: roleBindingAdvice(first.role, namespaces) } : {}),
  };
}

/** Reports unreadable namespaces once per reason, across all types. */
export function incompleteListErrors(lists: readonly IncompleteList[]): readonly Diagnostic[] {
  const gaps = lists.flatMap(gapsOf);
  const places = Map.groupBy(gaps, ({ namespace, reason, role }) => `${namespace}\n${reason}\n${role}`);
  const groups = Map.groupBy(places.values(), (place) => `${pluralsOf(place)}\n${place[0]?.reason}`);
  return [...groups.values()].map((group) => diagnosticOf(group.flat()));
}
