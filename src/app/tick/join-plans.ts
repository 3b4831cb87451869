import { countChanges } from '#core/change/change-set.ts';
import { compareDiagnostics, type Diagnostic } from '#core/model/diagnostic.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { compareKeys, keyId } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import type { Reconciliation } from '#core/reconcile/reconcile.ts';

function joinByKey<T extends { readonly key: ObjectKey }>(
  first: readonly T[],
  second: readonly T[],
): readonly T[] {
  const all = distinctBy([...first, ...second], ({ key }) => keyId(key));
  return all.toSorted((a, b) => compareKeys(a.key, b.key));
}

export function joinDiagnostics(
  first: readonly Diagnostic[],
  second: readonly Diagnostic[],
): readonly Diagnostic[] {
  const idOf = ({ object, what }: Diagnostic): string => `${object && keyId(object)} ${what}`;
  const known = new Set(first.map(idOf));
  return [...first, ...second.filter((one) => !known.has(idOf(one)))];
}

/** Joins the decisions of two installations for display. An object that both cover keeps the first decision. */
export function joinPlans(first: Reconciliation, second: Reconciliation): Reconciliation {
  const [a, b] = [first.changeSet, second.changeSet];
  const schedules = joinByKey(a.schedules, b.schedules);
  const retention = joinByKey(a.retention, b.retention);
  const works = joinByKey(a.works, b.works);
  const failedEarlier = (a.counts.works?.failedEarlier ?? 0) + (b.counts.works?.failedEarlier ?? 0);
  const counts = countChanges(schedules, retention, works, failedEarlier);
  const diagnostics = joinDiagnostics(a.diagnostics, b.diagnostics).toSorted(compareDiagnostics);
  return {
    ...first,
    changeSet: { ...a, schedules, retention, works, counts, diagnostics },
    entries: new Map([...second.entries, ...first.entries]),
    works: new Map([...second.works, ...first.works]),
  };
}
