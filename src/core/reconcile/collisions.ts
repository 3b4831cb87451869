import type { Entry } from '#core/decide/settle.ts';
import type { Decision, Firing } from '#core/kind/kind.ts';
import type { CreateChange } from '#core/model/change.ts';
import { compareKeys, keyId, keyOf } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { isFire, keeping } from './budget.ts';

/** If two schedules plan the same run name, the first by namespace and name gets it and the other has a conflict. */
export function withoutCollisions(entries: readonly Entry[]): readonly Entry[] {
  return withoutSecondDeletes(withoutSecondCreates(entries));
}

/** Deduplicates deletes. Copies of an exported schedule share a uid and so claim the same runs. */
function withoutSecondDeletes(entries: readonly Entry[]): readonly Entry[] {
  const seen = new Set<string>();
  let doubles = false;
  const isFirst = ({ key }: { readonly key: ObjectKey }): boolean => {
    const id = keyId(key);
    const first = !seen.has(id);
    seen.add(id);
    doubles ||= !first;
    return first;
  };
  const trimmed = entries.map((entry): Entry => {
    const { decision, removals, cleanups } = entry;
    const victims = decision.state === 'fire' ? decision.victims : [];
    if (victims.length + removals.length + cleanups.length === 0) return entry;
    return {
      ...keeping(entry, isFirst),
      decision: decision.state === 'fire' ? { ...decision, victims: victims.filter(isFirst) } : decision,
      cleanups: cleanups.filter(isFirst),
    };
  });
  return doubles ? trimmed : entries;
}

function withoutSecondCreates(entries: readonly Entry[]): readonly Entry[] {
  const firing = entries
    .filter(isFire)
    .sort((a, b) => compareKeys(keyOf(a.schedule.object), keyOf(b.schedule.object)));
  const taken = new Set<string>();
  const losers = new Map<Entry, Entry>();
  for (const entry of firing) {
    const { decision } = entry;
    const lost = decision.creates.filter(({ key }) => taken.has(keyId(key)));
    if (lost.length > 0) losers.set(entry, { ...entry, decision: withoutCreates(decision, lost) });
    for (const { key } of decision.creates) taken.add(keyId(key));
  }
  return losers.size === 0 ? entries : entries.map((entry) => losers.get(entry) ?? entry);
}

function withoutCreates(decision: Firing, lost: readonly CreateChange[]): Decision {
  const creates = decision.creates.filter((create) => !lost.includes(create));
  const unmet = lost.map(({ target, key }) => ({ state: 'taken', target, name: key.name }) as const);
  const { timing, owed, plan } = decision;
  if (creates.length === 0 && unmet[0]) return { state: 'taken', timing, owed, plan, name: unmet[0].name };
  return { ...decision, creates, unmet: [...decision.unmet, ...unmet] };
}
