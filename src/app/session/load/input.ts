/** Loads the manifests that a call names. */

import { misspelledKindDiagnostic, obsoleteVersionDiagnostic } from '#app/session/config/unknown-kind.ts';
import type { Ports } from '#app/session/ports.ts';
import { type EnabledKinds, knownTypes, typesOf } from '#core/kind/types-of.ts';
import type { Diagnostic, DiagnosticCode } from '#core/model/diagnostic.ts';
import { builtInResource } from '#core/object/built-in-resources.ts';
import { guessIntendedType } from '#core/object/intended-type.ts';
import { keyOf } from '#core/object/key.ts';
import type { ObjectKey, SourcedObject, UnusableObject } from '#core/object/object.ts';
import { groupOf, isOfType, type ResourceType } from '#core/object/resource.ts';
import type { Manifests, ReadOptions, SourceText } from '#source/manifests.ts';
import { rejectDuplicates } from '#source/objects/duplicates.ts';
import { withProgramErrors } from './exported-program.ts';
import { type Candidate, candidatesAmong } from './installation.ts';
import { type ManifestSource, readSource } from './manifest-source.ts';
import { loadOneTarget } from './repository.ts';

/** The loaded manifests. */
export interface Input {
  /** The input files and directories, without standard input. */
  readonly paths: readonly string[];
  readonly objects: readonly SourcedObject[];
  readonly diagnostics: readonly Diagnostic[];
  /** Objects that are declared but malformed. They may exist. */
  readonly unusable: readonly UnusableObject[];
  /** Every manifest was read, so a missing object does not exist. */
  readonly complete: boolean;
  /** A file, document, schedule or run could not be read. An invalid spec does not count. */
  readonly failedReads: boolean;
  /** Input paths that do not exist and were allowed to be missing. */
  readonly absent: readonly string[];
  /** The installations of Minutehand that the manifests declare. */
  readonly installations: readonly Candidate[];
  readonly texts?: readonly SourceText[] | undefined;
  /** Set if the manifests were rendered from a repository. */
  readonly target?: Manifests['target'] | undefined;
  /** The exports among the files. Those of a repository belong to no target, and are not listed here. */
  readonly exports?: Manifests['exports'] | undefined;
  /** A kustomization or a chart is among the files, so an object may be only a part of the deployed one. */
  readonly mayHavePatches?: boolean | undefined;
}

export const NO_INPUT: Input = {
  paths: [],
  objects: [],
  diagnostics: [],
  unusable: [],
  complete: true,
  failedReads: false,
  installations: [],
  absent: [],
};

export interface InputOptions extends Pick<ReadOptions, 'exclude' | 'keepsTexts' | 'cache'> {
  /** The name of the object that the command is about. It selects among the targets of a repository. */
  readonly focus?: string | undefined;
  /** The namespace of the objects that have none. */
  readonly namespace?: string | undefined;
  /** A missing path is not an error. */
  readonly mayBeAbsent?: boolean;
  /** The state directory, which is skipped if it is inside a manifest directory. */
  readonly state?: string | undefined;
  /** Report malformed objects of unrelated kinds instead of skipping them. */
  readonly checksOtherKinds?: boolean;
  /** Report each skipped file instead of their number. */
  readonly verbose?: boolean | undefined;
}

function summarizeSkipped(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  const { size } = new Set(
    diagnostics.filter(({ code }) => code === 'FileSkipped').map(({ place }) => place?.file),
  );
  if (size === 0) return diagnostics;
  const what = `skipped unrelated or unrendered content in ${size === 1 ? '1 file' : `${size} files`}; --verbose lists it`;
  return [
    ...diagnostics.filter(({ code }) => code !== 'FileSkipped'),
    { code: 'FileSkipped', severity: 'note', what },
  ];
}

/** Errors that affect a single object, not its file. */
const OBJECT_ERRORS: ReadonlySet<DiagnosticCode> = new Set([
  'InvalidMetadata',
  'DuplicateObject',
  'ImpreciseNumber',
]);

function isKnown(types: readonly ResourceType[], group: string, kind: string): boolean {
  return types.some((type) => type.group === group && type.kind === kind);
}

/** A malformed schedule or run counts as a failed read. */
function isFailed({ diagnostics, unusable }: Manifests, types: readonly ResourceType[]): boolean {
  return (
    diagnostics.some(({ severity, code }) => severity === 'error' && !OBJECT_ERRORS.has(code)) ||
    unusable.some(({ key }) => isKnown(types, key.group, key.kind))
  );
}

/** Marks an object with a misspelled type as unusable. It may be a run, so it must not count as absent. */
function misnamedAsUnusable(source: SourcedObject, types: readonly ResourceType[]): UnusableObject[] {
  const { apiVersion, kind } = source.object;
  const type = guessIntendedType(kind, groupOf(apiVersion), types);
  if (type === undefined || isOfType(source.object, type)) return [];
  const place = source.placeOf?.(['apiVersion']);
  const key = { ...keyOf(source.object), group: type.group, kind: type.kind };
  return [{ key, hasNamespace: true, ...(place === undefined ? {} : { place }) }];
}

/** Object keys have no version, so a known kind in an unserved version must be filtered out. */
function isOtherVersion({ object }: SourcedObject, types: readonly ResourceType[]): boolean {
  const { apiVersion, kind } = object;
  return isKnown(types, groupOf(apiVersion), kind) && !types.some((type) => isOfType(object, type));
}

/** Loads manifests. Objects of kinds and drivers that are not in `enabled` count as unrelated. */
export async function readInput(
  ports: Ports,
  source: ManifestSource,
  enabled: EnabledKinds,
  options: InputOptions = {},
): Promise<Input> {
  const { state, exclude, keepsTexts, cache, mayBeAbsent = false, checksOtherKinds = false } = options;
  const kinds = [...new Set(typesOf(enabled.kinds, enabled.drivers).map(({ kind }) => kind))];
  const relevance = { kinds, checksOtherKinds };
  const common = {
    exclude,
    keepsTexts,
    cache,
    relevance,
    cwd: ports.cwd,
    mayBeAbsent,
    stdin: ports.readStdin,
  };
  const plain =
    source.kind === 'repository'
      ? await loadOneTarget(ports, source, enabled, options, options.focus)
      : source;
  const manifests = await readSource(plain, { ...common, ...(state === undefined ? {} : { state }) });
  const paths = source.kind === 'paths' ? source.paths.filter((path) => path !== '-') : [];
  const input = inputOf(
    plain.kind === 'rendered' ? manifests : inNamespace(manifests, options.namespace, enabled),
    enabled,
    options,
  );
  const declared = await candidatesAmong(ports, input.objects);
  const candidates = await Promise.all(declared.map((one) => withProgramErrors(one, input)));
  return {
    ...input,
    paths,
    installations: await Promise.all(candidates.map((one) => withTemplateErrors(ports, one))),
    diagnostics: [...input.diagnostics, ...(paths.length > 0 ? repositoryHint(manifests) : [])],
  };
}

/** A broken template of a notification fails `validate` and `diff`, but leaves the installation usable. */
async function withTemplateErrors(ports: Ports, candidate: Candidate): Promise<Candidate> {
  const { installation, configMap } = candidate;
  if (installation.state !== 'found') return candidate;
  const { templateErrors } = await import('#app/session/config/templated-body.ts');
  const place = configMap.placeOf?.(['data']);
  const errors = await templateErrors(ports, installation.config);
  const located = errors.map((error) => ({
    ...error,
    object: keyOf(configMap.object),
    ...(place && { place }),
  }));
  return { ...candidate, errors: [...candidate.errors, ...located] };
}

/** Fills in missing namespaces, as kubectl apply -n does. */
function inNamespace(manifests: Manifests, namespace: string | undefined, enabled: EnabledKinds): Manifests {
  if (namespace === undefined) return manifests;
  const types = knownTypes(enabled);
  const lacksNamespace = ({ group, kind, namespace: own }: ObjectKey): boolean =>
    !own &&
    (types.find((one) => one.group === group && one.kind === kind) ?? builtInResource(group, kind))
      ?.namespaced !== false;
  const { objects, diagnostics, unusable } = rejectDuplicates(
    manifests.objects.map((source) => {
      const { object } = source;
      return lacksNamespace(keyOf(object))
        ? { ...source, object: { ...object, metadata: { ...object.metadata, namespace } } }
        : source;
    }),
  );
  return {
    ...manifests,
    objects,
    diagnostics: [...manifests.diagnostics, ...diagnostics],
    unusable: [...manifests.unusable, ...unusable].map((one) =>
      lacksNamespace(one.key) ? { ...one, key: { ...one.key, namespace } } : one,
    ),
  };
}

function repositoryHint({ objects, hasRendererInputs }: Manifests): readonly Diagnostic[] {
  const isGitOpsObject = ({ object }: SourcedObject): boolean =>
    /fluxcd\.|^argoproj\.io\/\S+ Application/.test(`${object.apiVersion} ${object.kind}`);
  if (!hasRendererInputs && !objects.some(isGitOpsObject)) return [];
  const what = '-f does not render kustomizations, charts, or Flux and Argo CD objects; --repo DIR does';
  return [{ code: 'Unresolved', severity: 'note', what }];
}

/** Finds probable typos of the forecast-only kinds, which are read in any API version. */
function misspelledForecasts(
  objects: readonly SourcedObject[],
  enabled: EnabledKinds,
): Pick<Input, 'diagnostics' | 'unusable'> {
  const types = (enabled.forecastKinds ?? []).map(({ resource }) => resource);
  const own = typesOf(enabled.kinds, enabled.drivers);
  const others = objects.filter(
    ({ object: { apiVersion, kind } }) =>
      !isKnown(types, groupOf(apiVersion), kind) && !guessIntendedType(kind, groupOf(apiVersion), own),
  );
  // An object in the group of a forecast-only kind may also be meant as a built-in one.
  const all = [...types, ...own];
  return {
    diagnostics: others.flatMap((source) => misspelledKindDiagnostic(source, all) ?? []),
    unusable: others.flatMap((source) => misnamedAsUnusable(source, all)),
  };
}

function inputOf(
  read: Manifests,
  enabled: EnabledKinds,
  { verbose, checksOtherKinds }: InputOptions,
): Omit<Input, 'paths' | 'installations'> {
  const { kinds, drivers } = enabled;
  const types = typesOf(kinds, drivers);
  const misnamed = read.objects.flatMap(
    (source) => obsoleteVersionDiagnostic(source, types) ?? misspelledKindDiagnostic(source, types) ?? [],
  );
  const aside = read.objects.flatMap((source) => misnamedAsUnusable(source, types));
  // An unusable run can block its schedule indefinitely, so it must not be reported as success.
  const runs = [...kinds.map(({ run }) => run), ...drivers.flatMap(({ creates }) => creates)];
  const forecasts = misspelledForecasts(checksOtherKinds ? read.objects : [], enabled);
  return {
    objects: read.objects.filter((source) => !isOtherVersion(source, types)),
    unusable: [...read.unusable, ...aside, ...forecasts.unusable],
    diagnostics: [
      ...(verbose ? read.diagnostics : summarizeSkipped(read.diagnostics)),
      ...misnamed,
      ...forecasts.diagnostics,
    ],
    // A misspelled object must not be pruned as if its manifest had been deleted.
    complete: read.complete && misnamed.length === 0,
    failedReads: isFailed(read, types) || aside.some(({ key }) => isKnown(runs, key.group, key.kind)),
    absent: read.absent,
    texts: read.texts,
    target: read.target,
    exports: read.exports,
    mayHavePatches: read.hasRendererInputs,
  };
}
