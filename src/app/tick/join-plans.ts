/** Joins several decisions of ticks into one. */

import type { ApplyReport } from '#core/change/applied.ts';
import { type ChangeSet, countChanges } from '#core/change/change-set.ts';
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

/** Joins two decisions for display: those of two installations, or a tick's and its follow-up.
 * An object that both cover keeps the first decision. */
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

/** Concatenates `field` of the entries for the same object. The first entry keeps its verdict. */
function joined<Field extends string, T extends Readonly<Record<Field, readonly unknown[]>>>(
  first: readonly T[],
  second: readonly T[],
  field: Field,
  keyOf: (entry: T) => ObjectKey,
): readonly T[] {
  if (second.length === 0) return first;
  const byKey = new Map(first.map((entry) => [keyId(keyOf(entry)), entry]));
  for (const entry of second) {
    const id = keyId(keyOf(entry));
    const earlier = byKey.get(id);
    byKey.set(id, earlier ? { ...earlier, [field]: [...earlier[field], ...entry[field]] } : entry);
  }
  return [...byKey.values()].sort((a, b) => compareKeys(keyOf(a), keyOf(b)));
}

export function joinChangeSets(first: ChangeSet, second: ChangeSet): ChangeSet {
  const changed = second.schedules.filter(({ changes }) => changes.length > 0);
  const schedules = joined(first.schedules, changed, 'changes', ({ key }) => key);
  const retention = joined(first.retention, second.retention, 'changes', ({ key }) => key);
  const works = joined(first.works, second.works, 'changes', ({ key }) => key);
  const counts = countChanges(schedules, retention, works, first.counts.works?.failedEarlier);
  const diagnostics = joinDiagnostics(first.diagnostics, second.diagnostics);
  return { ...first, schedules, retention, works, counts, diagnostics };
}

export function joinReports(first: ApplyReport, second: ApplyReport): ApplyReport {
  return {
    schedules: joined(first.schedules, second.schedules, 'applied', ({ schedule }) => schedule.key),
    retention: joined(first.retention, second.retention, 'applied', ({ owner }) => owner.key),
    works: joined(first.works, second.works, 'applied', ({ work }) => work.key),
    diagnostics: joinDiagnostics(first.diagnostics, second.diagnostics),
    partial: first.partial || second.partial,
  };
}
