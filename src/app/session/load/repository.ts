/** Loads a repository as the input of a command. */

import type { TickSettings } from '#app/session/config/settings.ts';
import type { CommonOptions } from '#app/session/options.ts';
import type { Ports } from '#app/session/ports.ts';
import { diagnosticError, MinutehandError } from '#app/session/result.ts';
import { knownTypes, scheduleKinds } from '#core/kind/types-of.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { toUnresolved, type Unresolved } from '#core/model/unresolved.ts';
import { keyId } from '#core/object/key.ts';
import type { SourcedObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { whyIgnored } from '#review/merge/controllers.ts';
import type { Repository } from '#review/repository/repository.ts';
import type { Target } from '#review/repository/targets/targets.ts';
import { rejectDuplicates } from '#source/objects/duplicates.ts';
import { readObject } from '#source/objects/read-object.ts';
import { CONFIG_MAP, mountedConfigMaps } from './installation.ts';
import type { RenderedSource, RepositorySource } from './manifest-source.ts';
import { buildErrors, distinctDiagnostics, toDiagnostic, unresolvedNotes } from './repository-diagnostics.ts';
import { EMPTY_TARGET, mergeTargets, selectTargets, targetsWith } from './targets.ts';

type Settings = Pick<TickSettings, 'kinds' | 'drivers'> &
  Partial<Pick<TickSettings, 'config' | 'forecastKinds'>> & {
    /** More kinds whose objects the targets keep. */
    readonly collect?: readonly string[] | undefined;
  };
type Options = Pick<CommonOptions, 'exclude' | 'verbose' | 'namespace'>;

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
