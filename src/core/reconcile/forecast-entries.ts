import type { Entry } from '#core/decide/settle.ts';
import { decidedEntries } from '#core/forecast/entries.ts';
import type { ForecastEntry } from '#core/forecast/forecast-entry.ts';
import { compareKeys, keyId, keyOf } from '#core/object/key.ts';
import { diagnosticOf, type Reconciliation } from './reconcile.ts';

/** Indexes the entries by the uids of their owners. */
function entriesByOwner(decided: Reconciliation): ReadonlyMap<string | undefined, Entry> {
  return new Map(
    decidedEntries(decided).flatMap((entry) =>
      (entry.schedule.object.metadata.ownerReferences ?? []).map(({ uid }) => [uid, entry] as const),
    ),
  );
}

/** Adds forecast-only schedules to a decision, for display. They have a verdict and never a change. */
export function withForecastEntries(
  decided: Reconciliation,
  evaluated: readonly ForecastEntry[],
): Reconciliation {
  if (evaluated.length === 0) return decided;
  const byOwner = entriesByOwner(decided);
  const replaced = new Set(evaluated.flatMap(({ schedule }) => schedule.replaces ?? []).map(keyId));
  const entries = new Map(decided.entries);
  const rows = new Map(decided.changeSet.schedules.map((row) => [keyId(row.key), row]));
  const diagnostics = [...decided.changeSet.diagnostics];
  for (const entry of evaluated) {
    const { kind, source, findings } = entry;
    const key = keyOf(source.object);
    const { uid = '', resourceVersion = '' } = source.object.metadata;
    const verdict = replaced.has(keyId(key)) ? undefined : entry.verdict;
    const delegate = byOwner.get(uid);
    entries.set(keyId(key), { ...entry, verdict, delegate });
    if (verdict === undefined) continue;
    if (delegate !== undefined) rows.delete(keyId(keyOf(delegate.schedule.object)));
    rows.set(keyId(key), { type: kind.resource, key, uid, resourceVersion, verdict, changes: [] });
    diagnostics.push(...findings.map((finding) => diagnosticOf(source, finding)));
  }
  const schedules = [...rows.values()].sort((a, b) => compareKeys(a.key, b.key));
  return { ...decided, entries, changeSet: { ...decided.changeSet, schedules, diagnostics } };
}
