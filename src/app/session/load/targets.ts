/** Selects among the clusters and overlays of a repository, and joins them for a command that looks at one cluster. */

import type { CommonOptions } from '#app/session/options.ts';
import { invalidOptions } from '#app/session/result.ts';
import { sameValue } from '#core/object/canonical.ts';
import { keyId, keyOf, keyText } from '#core/object/key.ts';
import { shortTargetName } from '#core/text/target-name.ts';
import type { Repository } from '#review/repository/repository.ts';
import type { Target, TargetObject } from '#review/repository/targets/targets.ts';
import { toDiagnostic } from './repository-diagnostics.ts';

export const EMPTY_TARGET: Target = {
  name: '.',
  aliases: [],
  objects: [],
  collected: () => [],
  manifests: [],
  locate: () => undefined,
  unresolved: [],
  diagnostics: [],
};

/**
 * A target is selected by its own name or that of an entry point: by the full name, else by whole words, else by
 * the short name.
 */
export function selectTargets(repositories: readonly Repository[], wanted: string): readonly Repository[] {
  const all = repositories.flatMap(({ targets }) => targets);
  const names = [...new Set(all.map(({ name }) => name))];
  const words = (name: string): string => `/${name}/`.replace(/[/@._-]+/g, '/');
  const matching = (test: (name: string) => boolean): readonly string[] =>
    all.filter(({ name, aliases }) => [name, ...aliases].some(test)).map(({ name }) => name);
  const selected =
    [
      matching((name) => name === wanted),
      matching((name) => words(name).includes(words(wanted))),
      matching((name) => shortTargetName(name) === wanted),
    ].find(({ length }) => length > 0) ?? [];
  const problem = `\`target\` ${wanted} matches none of the clusters and overlays:`;
  if (selected.length === 0) throw invalidOptions(problem, names);
  return repositories.map((one) => ({
    ...one,
    targets: one.targets.filter(({ name }) => selected.includes(name)),
  }));
}

/** The targets with an object of this name, or with any schedule. Falls back to the first target. */
export function targetsWith(
  targets: readonly Target[],
  name: string | undefined,
  { namespace }: Pick<CommonOptions, 'namespace'>,
): readonly Target[] {
  const matches = ({ object: { metadata }, isSchedule }: TargetObject): boolean =>
    (name === undefined ? isSchedule : metadata.name === name) &&
    [undefined, metadata.namespace].includes(namespace);
  const found = targets.filter(({ objects, diagnostics }) => objects.some(matches) || diagnostics.length > 0);
  return found.length > 0 ? found : targets.slice(0, 1);
}

/** Turns a discovered chart into an unresolved input, because it is not known which of its environments is meant. */
function asUnresolved({ name, objects, unresolved }: Target): Target {
  const message = `${name} is one of several environments; select it with --target`;
  const { file = name, line = 1 } = objects[0]?.placeOf?.([]) ?? {};
  const content = Object.fromEntries(objects.map(({ rendered }) => [keyText(rendered.key), rendered.value]));
  const input = { id: name, lineage: [name], reason: 'not-rendered', message, file, line, content } as const;
  return { ...EMPTY_TARGET, name, unresolved: [...unresolved, input], diagnostics: [toDiagnostic(input)] };
}

/** Joins targets for a command that looks at one cluster. Throws if they cannot be the same cluster. */
export function mergeTargets(targets: readonly Target[]): Target {
  if (targets.length < 2) return targets[0] ?? EMPTY_TARGET;
  const all = targets.flatMap(({ objects }) => objects);
  const copies = [...Map.groupBy(all, ({ object }) => keyId(keyOf(object))).values()];
  const collide = copies.some(([first, ...others]) =>
    others.some((one) => one.isSchedule || !sameValue(one.object.spec, first?.object.spec)),
  );
  // A chart that no one named must not keep a command from working on the other manifests.
  const { charts, others } = Object.groupBy(targets, ({ isGuess }) => (isGuess ? 'charts' : 'others'));
  if (collide && charts && others?.some(({ objects }) => objects.some(({ isSchedule }) => isSchedule)))
    return mergeTargets([...others, ...charts.map(asUnresolved)]);
  if (collide)
    throw invalidOptions(
      'several clusters or overlays define the same object; select one with `target`:',
      targets.map(({ name }) => name),
    );
  return {
    name: '.',
    aliases: [],
    objects: copies.flatMap((same) => same.slice(0, 1)),
    collected: () => targets.flatMap(({ collected }) => collected()),
    unevaluated: targets.flatMap(({ unevaluated = [] }) => unevaluated),
    manifests: targets.flatMap(({ manifests }) => manifests),
    locate: (object, path) =>
      targets.find(({ manifests }) => manifests.includes(object))?.locate(object, path),
    unresolved: targets.flatMap(({ unresolved }) => unresolved),
    partlyRendered: targets.flatMap(({ partlyRendered = [] }) => partlyRendered),
    diagnostics: targets.flatMap(({ diagnostics }) => diagnostics),
  };
}
