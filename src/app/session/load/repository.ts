/** Loads a repository as the input of a command. */

import type { TickSettings } from '#app/session/config/settings.ts';
import type { CommonOptions } from '#app/session/options.ts';
import type { Ports } from '#app/session/ports.ts';
import { diagnosticError, invalidOptions, MinutehandError } from '#app/session/result.ts';
import { knownTypes, scheduleKinds } from '#core/kind/types-of.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import {
  isRepositoryError,
  leavesOf,
  toUnresolved,
  type Unresolved,
  type UnresolvedInput,
} from '#core/model/unresolved.ts';
import { sameValue } from '#core/object/canonical.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { keyId, keyOf, keyText } from '#core/object/key.ts';
import type { SourcedObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { looksLikeCron } from '#core/text/cron-pattern.ts';
import { plural } from '#core/text/plural.ts';
import { shortTargetName } from '#core/text/target-name.ts';
import { whyIgnored } from '#review/merge/controllers.ts';
import type { Repository } from '#review/repository/repository.ts';
import type { Target, TargetObject } from '#review/repository/targets/targets.ts';
import { rejectDuplicates } from '#source/objects/duplicates.ts';
import { readObject } from '#source/objects/read-object.ts';
import { CONFIG_MAP, mountedConfigMaps } from './installation.ts';
import type { RenderedSource, RepositorySource } from './manifest-source.ts';

type Settings = Pick<TickSettings, 'kinds' | 'drivers'> &
  Partial<Pick<TickSettings, 'config' | 'forecastKinds'>> & {
    /** More kinds whose objects the targets keep. */
    readonly collect?: readonly string[] | undefined;
  };
type Options = Pick<CommonOptions, 'exclude' | 'verbose' | 'namespace'>;

/** How many unresolved entries with a cron expression are listed without `verbose`. */
const MAX_LISTED = 5;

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
function selectTargets(repositories: readonly Repository[], wanted: string): readonly Repository[] {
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

/** Replaces the schedules that Flux or Argo CD is told never to apply with a note. */
function withoutIgnored(target: Target): Target {
  const notes = target.objects.flatMap(({ rendered, isSchedule }) => {
    const why = isSchedule && whyIgnored(rendered);
    return why
      ? { object: rendered.key, place: target.locate(rendered, []), what: `${why}, so it is not deployed` }
      : [];
  });
  if (notes.length === 0) return target;
  const ids = new Set(notes.map(({ object }) => keyId(object)));
  const skipped = notes.map(({ place, what }) =>
    omitUndefined({ code: 'FileSkipped', severity: 'note', what, place }),
  );
  return {
    ...target,
    objects: target.objects.filter(({ rendered }) => !ids.has(keyId(rendered.key))),
    collected: () => target.collected().filter(({ key }) => !ids.has(keyId(key))),
    diagnostics: [...target.diagnostics, ...skipped],
  };
}

/** Renders the head, and the base if there is one, with the head's settings. */
export async function renderRepositories(
  ports: Ports,
  head: RepositorySource,
  { config, collect, ...enabled }: Settings,
  { exclude }: Options,
  base?: RepositorySource,
): Promise<readonly Repository[]> {
  const { readRepositories } = await import('#review/repository/repository.ts');
  const { entries = [], charts, urls = [], revisions = [], ...versions } = config?.repository ?? {};
  const renderers = [head.renderer ?? []].flat();
  const progress = ports.renderProgress?.();
  const result = await readRepositories(base === undefined ? [head] : [base, head], {
    cwd: ports.cwd,
    types: knownTypes(enabled),
    scheduleTypes: scheduleKinds(enabled).map(({ resource }) => resource),
    ...(head.entries?.length ? { entries: head.entries } : { entries, charts }),
    urls,
    revisions,
    ...versions,
    exclude,
    collect,
    checkouts: head.checkouts,
    renderers: renderers.length > 0 ? renderers : undefined,
    fetch: head.fetch,
    cacheDir: head.cacheDir ?? ports.cacheDir,
    isStopped: ports.isStopped,
    onProgress: progress?.update,
  }).finally(progress?.clear);
  if (ports.isStopped()) throw new MinutehandError('Stopped');
  if ('fault' in result) throw diagnosticError('InvalidInput', [{ ...result.fault, severity: 'error' }]);
  // In a diff, the merge rules report an ignored object.
  const deployed =
    base === undefined ? result.map((one) => ({ ...one, targets: one.targets.map(withoutIgnored) })) : result;
  return head.target === undefined ? deployed : selectTargets(deployed, head.target);
}

function toDiagnostic({ reason, file, line, object, message }: Unresolved): Diagnostic {
  const what = object === undefined ? message : `${keyText(object)}: ${message}`;
  const place = { file, line, column: 1 };
  return reason === 'build-failed'
    ? { code: 'BuildFailed', severity: 'error', place, what }
    : { code: 'Unresolved', severity: isRepositoryError({ reason }) ? 'warning' : 'note', place, what };
}

export function buildErrors(unresolved: readonly Unresolved[]): readonly Diagnostic[] {
  return unresolved.filter(isRepositoryError).map(toDiagnostic);
}

/** Removes duplicates, which arise when several overlays share a base. */
export function distinctDiagnostics(diagnostics: readonly Diagnostic[]): Diagnostic[] {
  return distinctBy(diagnostics, (one) => JSON.stringify([one.code, one.place, one.object?.name, one.what]));
}

function unresolvedNotes(
  unresolved: readonly UnresolvedInput[],
  { verbose }: Options,
): readonly Diagnostic[] {
  const open = unresolved.filter((one) => !isRepositoryError(one));
  if (verbose || open.length === 0) return open.map(toDiagnostic);
  const likely = open.filter(
    ({ reason, needsRenderer, content }) =>
      reason === 'unknown-variable' ||
      needsRenderer ||
      leavesOf(content).some(({ value }) => looksLikeCron(value)),
  );
  const counts = [...Map.groupBy(open, ({ reason }) => reason)].map(
    ([reason, { length }]) => `${length} ${reason}`,
  );
  const what = `${plural(open.length, 'input')} may hold schedules and could not be evaluated (${counts.join(', ')}); --verbose lists all`;
  return [
    ...distinctDiagnostics(likely.map(toDiagnostic)).slice(0, MAX_LISTED),
    { code: 'Unresolved', severity: 'note', what },
  ];
}

/** A target keeps ConfigMaps unparsed. A finding in one that a chart renders points to the release, which has the values. */
function tickConfigMaps({ objects, manifests, locate }: Target): readonly SourcedObject[] {
  return [...new Set(objects.flatMap(({ object }) => mountedConfigMaps(object)))].flatMap((id) => {
    const found = manifests.find(
      ({ key }) => key.kind === CONFIG_MAP.kind && `${key.namespace}/${key.name}` === id,
    );
    if (found === undefined) return [];
    const reading = readObject(found.value);
    const isTemplate = found.document.text.includes('# Source: ');
    const place = locate((isTemplate && found.parent) || found, []);
    return 'object' in reading ? { object: reading.object, ...(place && { placeOf: () => place }) } : [];
  });
}

export function toSource(target: Target, more: readonly Diagnostic[], complete: boolean): RenderedSource {
  const { name, objects, diagnostics } = target;
  const unique = rejectDuplicates([...objects, ...tickConfigMaps(target)]);
  const malformed = diagnostics.flatMap(({ object }) =>
    object === undefined ? [] : { key: object, hasNamespace: true },
  );
  const manifests = {
    objects: unique.objects,
    diagnostics: [...diagnostics, ...unique.diagnostics, ...more],
    unusable: [...unique.unusable, ...malformed],
    complete,
    absent: [],
    target,
  };
  return { kind: 'rendered', name, manifests };
}

export interface LoadedRepository {
  /** Never empty. */
  readonly targets: readonly Target[];
  readonly unresolved: readonly Unresolved[];
  /** Describes the unresolved and skipped parts. */
  readonly diagnostics: readonly Diagnostic[];
  readonly exports: Repository['exports'];
}

export async function loadRepository(
  ports: Ports,
  source: RepositorySource,
  settings: Settings,
  options: Options,
): Promise<LoadedRepository> {
  const [repository] = await renderRepositories(ports, source, settings, options);
  const { targets = [], unreached = [], isOpenEnded = false, exports = [] } = repository ?? {};
  const { open = [], skipped = [] } = Object.groupBy(unreached, ({ isUnlisted }) =>
    isOpenEnded && !isUnlisted ? 'open' : 'skipped',
  );
  const unresolved = [
    ...targets.flatMap(({ name, unresolved }) => unresolved.map((one) => ({ ...one, target: name }))),
    ...open,
  ];
  const filled = targets.filter(
    ({ objects, diagnostics, collected }) => objects.length + diagnostics.length + collected().length > 0,
  );
  return {
    targets: filled.length === 0 ? [EMPTY_TARGET] : filled,
    exports,
    unresolved: unresolved.map(toUnresolved),
    diagnostics: distinctDiagnostics([
      ...buildErrors(unresolved),
      ...unresolvedNotes(unresolved, options),
      ...skipped.map((one): Diagnostic => ({ ...toDiagnostic(one), code: 'FileSkipped' })),
    ]),
  };
}

/** The targets with an object of this name, or with any schedule. Falls back to the first target. */
export function targetsWith(
  targets: readonly Target[],
  name: string | undefined,
  { namespace }: Options,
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

/** @param focus the name of the object that the command is about */
export async function loadOneTarget(
  ports: Ports,
  source: RepositorySource,
  settings: Settings,
  options: Options,
  focus: string | undefined,
): Promise<RenderedSource> {
  const { targets, unresolved, diagnostics } = await loadRepository(ports, source, settings, options);
  const target = mergeTargets(targetsWith(targets, focus, options));
  return toSource(target, diagnostics, unresolved.length + target.unresolved.length === 0);
}
