import type { ObjectKey } from '#core/object/object.ts';
import { grouped, listed } from '#core/text/plural.ts';
import { codeSpan } from '#render/markdown/code.ts';
import { escapeMarkdown } from '#render/markdown/escape-markdown.ts';
import type { Diff, GuardName, ReferentDiff, ScheduleDiff } from '#review/diff/diff.ts';
import { type EffectLine, effectLines, referentEffectLines } from './effect-lines.ts';

export type ObjectDiff = ScheduleDiff | ReferentDiff;

export interface RankedChange {
  readonly one: ObjectDiff;
  readonly lines: readonly EffectLine[];
  /** Lower ranks are more dangerous. */
  readonly rank: number;
}

export interface ChangeGroup<T> {
  /** The description that all members share. */
  readonly shared: T;
  readonly first: RankedChange;
  readonly members: readonly ObjectDiff[];
}

/** Irreversible effects come first, then unexpected ones, then the rest. */
const DANGERS: readonly GuardName[] = [
  'cancels',
  'invalid',
  'likely-mistake',
  'fires-now',
  'extra-run',
  'run-gap',
  'never-fires',
  'stops',
  'prunes',
];
const MAX_NAMES = 3;
const MAX_CLUSTERS = 5;

export function isScheduleDiff(one: ObjectDiff): one is ScheduleDiff {
  return 'merge' in one;
}

export function changeWord(one: ObjectDiff): string {
  return isScheduleDiff(one) && one.renamedFrom ? 'renamed' : one.change;
}

export function linesOf(one: ObjectDiff): readonly EffectLine[] {
  return isScheduleDiff(one) ? effectLines(one) : referentEffectLines(one);
}

function rankOf(one: ObjectDiff, lines: readonly EffectLine[]): number {
  const guards = new Set(lines.map(({ guard }) => guard));
  const danger = DANGERS.findIndex((name) => guards.has(name));
  if (danger >= 0) return danger;
  if (!isScheduleDiff(one)) return DANGERS.length + 2;
  const { added, removed, moved } = one.firings;
  return DANGERS.length + (added.length + removed.length + moved.length > 0 ? 0 : 1);
}

/** Lists all changed objects, most dangerous first. */
export function rankedChanges({ schedules, referents }: Diff): readonly RankedChange[] {
  return [...schedules, ...referents]
    .map((one) => {
      const lines = linesOf(one);
      return { one, lines, rank: rankOf(one, lines) };
    })
    .sort((a, b) => a.rank - b.rank);
}

/** Groups objects of one kind that have the same description. Among equal ranks, larger groups come first. */
export function groupChanges<T>(
  changes: readonly RankedChange[],
  describe: (change: RankedChange) => T,
): readonly ChangeGroup<T>[] {
  const groups = new Map<string, ChangeGroup<T> & { readonly members: ObjectDiff[] }>();
  for (const change of changes) {
    const { key } = change.one;
    const shared = describe(change);
    const id = JSON.stringify([key.group, key.kind, change.one.change, shared]);
    const group = groups.get(id) ?? { shared, first: change, members: [] };
    group.members.push(change.one);
    groups.set(id, group);
  }
  return [...groups.values()].sort(
    (a, b) => a.first.rank - b.first.rank || b.members.length - a.members.length,
  );
}

export function objectNameCodeSpan({ namespace, name }: ObjectKey): string {
  return codeSpan(namespace === '' ? name : `${namespace}/${name}`);
}

/** Names a group, such as "CronJob `a` in `prod` and `test`". Objects in the same clusters are listed together. */
export function groupName({ first, members }: ChangeGroup<unknown>): string {
  const byName = Map.groupBy(members, ({ key }) => objectNameCodeSpan(key));
  const byClusters = Map.groupBy(byName, ([, copies]) =>
    listed(
      copies.flatMap(({ target }) => (target === undefined ? [] : codeSpan(target))),
      MAX_CLUSTERS,
    ),
  );
  const parts = [...byClusters].map(([clusters, named]) => {
    const names = listed(
      named.map(([name]) => name),
      MAX_NAMES,
    );
    return clusters === '' ? names : `${names} in ${clusters}`;
  });
  const rest = parts.length > MAX_CLUSTERS ? ['and more in other clusters'] : [];
  const count = byName.size === 1 ? '' : `${grouped(byName.size)} × `;
  return `${count}${escapeMarkdown(first.one.key.kind)} ${[...parts.slice(0, MAX_CLUSTERS), ...rest].join('; ')}`;
}
