import { changeOwner } from '#core/change/change-set.ts';
import { decidedEntries } from '#core/forecast/entries.ts';
import type { ForecastEntry } from '#core/forecast/forecast-entry.ts';
import { compareKeys, keyId, keyOf } from '#core/object/key.ts';
import { diagnosticOf, type Reconciliation } from './reconcile.ts';

/** Adds forecast-only schedules to a decision, for display. They have a verdict and never a change. */
export function withForecastEntries(
  decided: Reconciliation,
  evaluated: readonly ForecastEntry[],
): Reconciliation {
  if (evaluated.length === 0) return decided;
  const byOwner = new Map(
    decidedEntries(decided).flatMap((entry) =>
      (entry.schedule.object.metadata.ownerReferences ?? []).map(({ uid }) => [uid, entry] as const),
    ),
  );
  const replaced = new Set(evaluated.flatMap(({ schedule }) => schedule.replaces ?? []).map(keyId));
  const entries = new Map(decided.entries);
  const rows = new Map(decided.changeSet.schedules.map((row) => [keyId(row.key), row]));
  const diagnostics = [...decided.changeSet.diagnostics];
  for (const entry of evaluated) {
    const { kind, source, findings } = entry;
    const owner = changeOwner(kind.resource, source.object);
    const id = keyId(owner.key);
    const verdict = replaced.has(id) ? undefined : entry.verdict;
    const delegate = byOwner.get(owner.uid);
    entries.set(id, { ...entry, verdict, delegate });
    if (verdict === undefined) continue;
    if (delegate !== undefined) rows.delete(keyId(keyOf(delegate.schedule.object)));
    rows.set(id, { ...owner, verdict, changes: [] });
    diagnostics.push(...findings.map((finding) => diagnosticOf(source, finding)));
  }
  const schedules = [...rows.values()].sort((a, b) => compareKeys(a.key, b.key));
  return { ...decided, entries, changeSet: { ...decided.changeSet, schedules, diagnostics } };
}
