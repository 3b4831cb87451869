/** Keeps the cost of judging one absent reference from growing with the number of backups. */

import type { BackupReference } from '#core/kind/backup-rules.ts';
import type { ObjectKey } from '#core/object/object.ts';
import type { Peers } from '#review/references/absence.ts';
import { indexNames, type NameIndex } from '#review/references/name-index.ts';

/** The declared objects of one kind. */
export interface DeclaredKeys {
  readonly all: readonly ObjectKey[];
  readonly names: NameIndex;
  /** In the order of their declaration, which decides between equally similar names. */
  readonly named: (names: readonly string[]) => readonly ObjectKey[];
}

export function indexKeys(keys: readonly ObjectKey[]): DeclaredKeys {
  const all = keys.filter(({ name }) => name !== '');
  const byName = Map.groupBy(all.entries(), ([, key]) => key.name);
  const named: DeclaredKeys['named'] = (names) => {
    const entries = [...new Set(names)].flatMap((name) => byName.get(name) ?? []);
    return entries.sort(([one], [other]) => one - other).map(([, key]) => key);
  };
  return { all, names: indexNames(byName.keys()), named };
}

type TargetIds = Readonly<Record<'all' | 'found' | 'absent', ReadonlySet<string>>>;

function targetIds(references: readonly BackupReference[]): TargetIds {
  const idsOf = (some: readonly BackupReference[] = []): ReadonlySet<string> =>
    new Set(some.map(({ id }) => id));
  const { found, absent } = Object.groupBy(references, ({ state }) => state);
  return { all: idsOf(references), found: idsOf(found), absent: idsOf(absent) };
}

function operatorOf({ via }: BackupReference): string | undefined {
  return via[0]?.group;
}

export type PeerCounter = (reference: BackupReference) => Omit<Peers, 'isShared'>;

/** Counts the targets other than a reference's own. Those of the same operator are the best guide to what belongs in Git. */
export function peerCounter(peers: readonly BackupReference[]): PeerCounter {
  const ofAll = targetIds(peers);
  const byOperator = new Map<string | undefined, TargetIds>();
  return (reference) => {
    const operator = operatorOf(reference);
    const ofOperator = byOperator.getOrInsertComputed(operator, () =>
      targetIds(peers.filter((one) => operatorOf(one) === operator)),
    );
    const countOthers = (ids: ReadonlySet<string>): number => ids.size - Number(ids.has(reference.id));
    const { found, absent } = countOthers(ofOperator.all) > 0 ? ofOperator : ofAll;
    return { declared: countOthers(found), undeclared: countOthers(absent) };
  };
}
