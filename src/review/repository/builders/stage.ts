/**
 * kustomize never sees the repository. Each kustomization is staged: copied with the files that it names into a
 * directory named after its content, with every reference checked and rewritten. kustomize then runs with its own
 * load restrictions, has nothing remote to fetch, and equal inputs have equal names.
 */

import { posix } from 'node:path';
import { PLACEHOLDER_PREFIX } from '#core/model/unresolved.ts';
import { isObject } from '#core/object/canonical.ts';
import type { Json, JsonObject } from '#core/object/object.ts';
import { fieldAt, itemsAt, objectAt, scalarTextAt, scalarTextsAt } from '#core/object/value-at.ts';
import { Capabilities } from '#review/repository/argo-cd/objects.ts';
import { buildFailed, catchUnresolvable, Unresolvable } from '#review/repository/errors.ts';
import { omit, pick } from '#review/repository/fields/copies.ts';
import { parseAs } from '#review/repository/fields/declare.ts';
import { type Checkout, joinPaths } from '#review/repository/files/checkout.ts';
import { isIgnoredByGit } from '#review/repository/files/git-ignore.ts';
import { withoutCrdSchemas } from '#review/repository/files/text-search.ts';
import { fetchRemoteBase, isRemote, isRemoteFile, remoteFile } from '#review/repository/sources/remote.ts';
import {
  type DocumentOrigin,
  documentTexts,
  fingerprints,
  parseValue,
  type RenderGap,
} from '#review/repository/walk/documents.ts';
import { digest, MAX_DEPTH, type Workspace } from '#review/repository/workspace.ts';
import { parseEmbeddedYaml } from '#source/comparable.ts';
import { kindsMentionedIn } from '#source/objects/unrelated.ts';
import { capabilityFlags, type Reader, readInputFile, renderChartText } from './helm.ts';
import {
  findKustomizationFile,
  isKustomizationFile,
  readKustomizationFile,
  withCanonicalKeys,
} from './kustomization-file.ts';

const MAX_KUSTOMIZATIONS = 20_000;
const LARGE_FILE_BYTES = 1_000_000;

export interface Staged {
  readonly name: string;
  readonly files: ReadonlyMap<string, string | Uint8Array>;
  readonly children: readonly Staged[];
  readonly gaps: readonly RenderGap[];
}

export interface StageContext extends Reader {
  /** The chain of including kustomizations, for detecting cycles. */
  readonly trail: readonly (readonly [Checkout, string])[];
  readonly budget: { count: number };
  /** Collects the files that are listed as resources. */
  readonly resources: Set<string>;
  /** Collects the large files whose CRD schemas were left out. Without it, they are kept. */
  readonly slimmed?: Set<string> | undefined;
  /** Set for a component whose parent lacks some of its resources. */
  readonly isPartial?: boolean;
  /** The ID of the remote base that is being staged, if any. */
  readonly part?: string | undefined;
}

interface Draft extends StageContext {
  readonly directory: string;
  readonly file: string;
  readonly files: Map<string, string | Uint8Array>;
  readonly children: Staged[];
  readonly gaps: RenderGap[];
  /** Patches and other files that can change what a missing resource would contain. */
  readonly modifiers: Set<string>;
  /** Set while the fields of a Secret's generator are staged. */
  readonly isSecret?: boolean;
}

/** Maps staged file and directory names back to the repository. */
export function stagedOrigins(workspace: Workspace): Map<string, DocumentOrigin> {
  return workspace.once('origins', () => new Map());
}

function addFile(content: string | Uint8Array, origin: DocumentOrigin, draft: Draft): string {
  const name = digest(JSON.stringify(origin), content);
  stagedOrigins(draft.workspace).set(name, origin);
  draft.files.set(name, content);
  return name;
}

/** kustomize needs about 60 times the size of a CRD in memory. */
function withoutLargeSchemas(file: string, { checkout, slimmed }: Draft): string | Uint8Array {
  const bytes = checkout.bytes(file);
  if (slimmed === undefined || bytes.length < LARGE_FILE_BYTES) return bytes;
  slimmed.add(file);
  return documentTexts(checkout.text(file)).map(withoutCrdSchemas).join('');
}

async function stageFile(reference: string, draft: Draft, isModifier = true): Promise<string> {
  const { checkout, directory, part, workspace } = draft;
  if (isRemote(reference))
    return addFile(await remoteFile(reference, workspace), { part: part ?? partId(reference, draft) }, draft);
  const file = checkout.resolve(directory, reference);
  draft.inputs.add(file);
  (isModifier ? draft.modifiers : draft.resources).add(file);
  const content = isModifier ? checkout.bytes(file) : withoutLargeSchemas(file, draft);
  return addFile(content, part === undefined ? { file } : { part }, draft);
}

function partId(name: string, { file }: Draft): string {
  return `${file} ${name.replace(/\?.*|\/(?:v?\d+\.\d+[\w.-]*|[\da-f]{40})(?=\/)/g, '')}`;
}

async function stageResource(reference: string, draft: Draft, inputs = draft.inputs): Promise<string> {
  if (isRemoteFile(reference)) return stageFile(reference, draft);
  const remote = isRemote(reference) ? await fetchRemoteBase(reference, draft.workspace) : undefined;
  const context: StageContext = remote
    ? {
        ...draft,
        home: draft.home ?? draft.checkout,
        checkout: remote.checkout,
        inputs: new Set(),
        part: draft.part ?? partId(reference, draft),
      }
    : { ...draft, inputs };
  const path = remote
    ? remote.checkout.resolve('.', remote.path)
    : draft.checkout.resolve(draft.directory, reference);
  if (!remote && !draft.checkout.isDirectory(path)) return stageFile(reference, draft, false);
  context.inputs.add(findKustomizationFile(path, context.checkout) ?? path);
  const child = await stage(path, readKustomizationFile(path, context), context);
  draft.children.push(child);
  draft.gaps.push(...child.gaps.map((gap) => (remote ? { ...gap, file: draft.file, line: 1 } : gap)));
  return `../${child.name}`;
}

/** Runs `work`. If its chart, base or generator is unavailable, records a gap so that the rest can still be built. */
function optional(
  name: string,
  content: () => JsonObject,
  draft: Draft,
  work: () => Promise<string>,
): Promise<readonly string[]> {
  return catchUnresolvable(
    async () => [await work()],
    (error) => {
      if (error.reason === 'build-failed') throw error;
      const { file, checkout } = draft;
      const line =
        checkout
          .text(file)
          .split('\n')
          .findIndex((text) => text.includes(name) && !/^(?:namespace|\s*#)/.test(text)) + 1 || 1;
      draft.gaps.push({
        id: partId(name, draft),
        reason: error.reason,
        message: error.message,
        chart: error.chart,
        file,
        line,
        content: content(),
      });
      return [];
    },
  );
}

/** Inflates a chart with Helm directly, because `--enable-helm` would download it and write next to the sources. */
function stageChart(chart: JsonObject, kustomization: JsonObject, draft: Draft): Promise<readonly string[]> {
  const { checkout, directory, workspace } = draft;
  if (draft.lacksHelm)
    throw buildFailed(
      `${draft.file} has helmCharts, but Flux runs kustomize without Helm; use a HelmRelease`,
    );
  const [name, version, repository] = [
    scalarTextAt(chart, 'name'),
    scalarTextAt(chart, 'version'),
    scalarTextAt(chart, 'repo'),
  ];
  const [main, more] = [
    scalarTextsAt([scalarTextAt(chart, 'valuesFile')]),
    scalarTextsAt(chart, 'additionalValuesFiles'),
  ];
  const content = (): JsonObject => ({
    chart,
    ...fingerprints(
      [...main, ...more].map((file) => joinPaths(directory, file)),
      checkout,
      workspace,
    ),
  });
  return optional(name, content, draft, async () => {
    const readAll = (files: readonly string[]): Promise<string[]> =>
      inOrder(files, async (file) =>
        isRemote(file) ? String(await remoteFile(file, workspace)) : readInputFile(directory, file, draft),
      );
    const [file, inline] = [await readAll(main), JSON.stringify(objectAt(chart, 'valuesInline'))];
    const orders = new Map([
      ['merge', [inline, ...file]],
      ['replace', [inline]],
    ]);
    const home =
      scalarTextAt(chart, 'chartHome') || scalarTextAt(kustomization, 'helmGlobals', 'chartHome') || 'charts';
    const local = repository && version ? `${home}/${name}-${version}/${name}` : `${home}/${name}`;
    const isLocal = repository === '' || checkout.has(joinPaths(directory, local));
    const release = {
      chart: isLocal ? checkout.resolve(directory, local) : { repository, name, version },
      name: scalarTextAt(chart, 'releaseName') || 'release-name',
      namespace: scalarTextAt(chart, 'namespace') || scalarTextAt(kustomization, 'namespace'),
      values: [
        ...(orders.get(scalarTextAt(chart, 'valuesMerge')) ?? [...file, inline]),
        ...(await readAll(more)),
      ],
      flags: capabilityFlags(parseAs(Capabilities, chart, 'helmCharts')),
    };
    const [text, gaps] = await renderChartText(release, draft);
    draft.gaps.push(...gaps);
    return addFile(text, { part: partId(name, draft) }, draft);
  });
}

async function inOrder<T, R>(items: readonly T[], work: (item: T) => Promise<R>): Promise<R[]> {
  const results: R[] = [];
  for (const item of items) results.push(await work(item));
  return results;
}

const FILE_FIELDS = [
  'path',
  'paths',
  'env',
  'envs',
  'targetFilePath',
  'crds',
  'configurations',
  'patchesStrategicMerge',
];
const NESTED_FIELDS = [
  '',
  'patches',
  'patchesJson6902',
  'replacements',
  'configMapGenerator',
  'secretGenerator',
  'openapi',
];

function isInline(reference: string): boolean {
  return /\n|^\s*\{/.test(reference) && !isRemote(reference);
}

function isIgnoredFile(reference: string, { checkout, directory, home }: Draft): boolean {
  if (home !== undefined || isRemote(reference) || posix.isAbsolute(reference)) return false;
  const path = joinPaths(directory, reference);
  return !checkout.has(path) && isIgnoredByGit(path, checkout);
}

/** A pipeline supplies a Secret's ignored file, so it gets a placeholder. As a line of `envs`, that marks the keys as unknown. */
async function stageFieldFile(reference: string, draft: Draft): Promise<string> {
  if (!draft.isSecret || !isIgnoredFile(reference, draft)) return stageFile(reference, draft);
  if (draft.hasOnlyGit)
    throw buildFailed(
      `Git ignores ${joinPaths(draft.directory, reference)}, but Flux and Argo CD build only from Git; commit it encrypted, or create the Secret in another way`,
    );
  return addFile(`${PLACEHOLDER_PREFIX}${digest(draft.directory, reference)}=\n`, {}, draft);
}

async function stageFields(value: Json, draft: Draft, key = ''): Promise<Json> {
  if (Array.isArray(value)) return inOrder(value, (item) => stageFields(item, draft, key));
  if (isObject(value) && NESTED_FIELDS.includes(key)) {
    const fields = Object.entries(withCanonicalKeys(value));
    const own = { ...draft, isSecret: key === 'secretGenerator' || value['kind'] === 'SecretGenerator' };
    return Object.fromEntries(
      await inOrder(fields, async ([name, inner]) => [name, await stageFields(inner, own, name)]),
    );
  }
  if (typeof value !== 'string' || value === '') return value;
  if (key === 'files') {
    const [, name = posix.basename(value), path = value] = /^([^=]+)=(.*)$/s.exec(value) ?? [];
    return `${name}=${await stageFieldFile(path, draft)}`;
  }
  return FILE_FIELDS.includes(key) && !isInline(value) ? stageFieldFile(value, draft) : value;
}

/** The plugin configurations that an entry of `generators`, `transformers` or `validators` refers to. */
function pluginConfigs(reference: string, directory: string, draft: Draft): readonly JsonObject[] {
  const parse = (text: string): readonly JsonObject[] =>
    documentTexts(text)
      .map((one) => objectAt(parseValue(one, reference)))
      .filter((one) => 'kind' in one);
  if (isInline(reference)) return parse(reference);
  if (isRemote(reference)) throw new Unresolvable('plugin', 'remote plugin configurations are not loaded');
  const path = draft.checkout.resolve(directory, reference);
  const file = findKustomizationFile(path, draft.checkout) ?? path;
  const text = readInputFile('.', file, draft);
  draft.modifiers.add(file);
  if (file === path) return parse(text);
  const nested = readKustomizationFile(path, draft);
  if (
    directory !== draft.directory ||
    path === directory ||
    Object.keys(omit(nested, 'apiVersion', 'kind', 'resources')).length > 0
  )
    throw new Unresolvable('plugin', `${path} computes a plugin configuration, which is not supported`);
  return scalarTextsAt(nested, 'resources').flatMap((one) => pluginConfigs(one, path, draft));
}

async function stagePlugin(config: JsonObject, draft: Draft): Promise<string> {
  if (config['apiVersion'] !== 'builtin' || 'items' in config)
    throw new Unresolvable('plugin', `the kustomize plugin ${scalarTextAt(config, 'kind')} is not run`);
  return addFile(JSON.stringify(await stageFields(config, draft)), {}, draft);
}

/** Gives every patch a target. Without one, a patch for an object in an unavailable base would fail the build. */
function withTargets(staged: JsonObject, draft: Draft): JsonObject {
  const old = scalarTextsAt(staged, 'patchesStrategicMerge').map(
    (one): Json => (isInline(one) ? { patch: one } : { path: one }),
  );
  const patches = [...old, ...itemsAt(staged, 'patches')].flatMap((entry): readonly Json[] => {
    if (fieldAt(entry, 'target') !== undefined) return [entry];
    return documentTexts(
      String(draft.files.get(scalarTextAt(entry, 'path')) ?? scalarTextAt(entry, 'patch')),
    ).flatMap((patch) => {
      const value = parseValue(patch, `a patch of ${draft.file}`);
      const target = {
        kind: scalarTextAt(value, 'kind'),
        ...pick(objectAt(value, 'metadata'), 'name', 'namespace'),
      };
      return value === null ? [] : { ...pick(objectAt(entry), 'options'), patch, target };
    });
  });
  return { ...omit(staged, 'patchesStrategicMerge'), patches };
}

async function rewrite(kustomization: JsonObject, draft: Draft): Promise<JsonObject> {
  const configs = (field: string): readonly JsonObject[] =>
    scalarTextsAt(kustomization, field).flatMap((one) => pluginConfigs(one, draft.directory, draft));
  const { charts = [], others = [] } = Object.groupBy(configs('generators'), ({ kind }) =>
    kind === 'HelmChartInflationGenerator' ? 'charts' : 'others',
  );
  const resources = await inOrder(scalarTextsAt(kustomization, 'resources'), async (url) => {
    const outside = isRemote(url) ? { url } : draft.checkout.includeAt?.(joinPaths(draft.directory, url));
    const work = (): Promise<string> => stageResource(url, draft);
    return outside ? optional(url, () => outside, draft, work) : [await work()];
  });
  const inflated = await inOrder([...itemsAt(kustomization, 'helmCharts'), ...charts], (chart) =>
    stageChart(objectAt(chart), kustomization, draft),
  );
  const generators = await inOrder(others, (config) =>
    optional(
      scalarTextAt(config, 'kind'),
      () => ({}),
      draft,
      () => stagePlugin(config, draft),
    ),
  );
  return {
    ...objectAt(await stageFields(omit(kustomization, 'helmCharts', 'helmGlobals', 'validators'), draft)),
    resources: [...resources, ...inflated].flat(),
    components: await inOrder(scalarTextsAt(kustomization, 'components'), (one) =>
      stageResource(one, { ...draft, isPartial: draft.isPartial || draft.gaps.length > 0 }, draft.modifiers),
    ),
    generators: generators.flat(),
    transformers: await inOrder(configs('transformers'), (config) => stagePlugin(config, draft)),
  };
}

/** What can change the objects of a missing chart or base. The schedules that a component adds are rendered. */
function editsOf(
  kustomization: JsonObject,
  { file, modifiers, resources, checkout, workspace }: Draft,
): JsonObject {
  const isSchedule = (one: string): boolean =>
    resources.has(one) &&
    kindsMentionedIn(checkout.text(one)).some((kind) =>
      workspace.scheduleTypes.some((type) => type.kind === kind),
    );
  const files = fingerprints(
    [...modifiers].filter((one) => !isSchedule(one)),
    checkout,
    workspace,
  );
  const entries = Object.entries({
    [file]: parseEmbeddedYaml(omit(kustomization, 'resources', 'helmCharts')),
    ...files,
  });
  return Object.fromEntries(
    entries.map(([name, value]) => [
      name,
      isKustomizationFile(name) && isObject(value) ? omit(value, 'resources', 'components') : value,
    ]),
  );
}

/** @param manifests a YAML stream to add to the resources */
export async function stage(
  directory: string,
  kustomization: JsonObject,
  context: StageContext,
  manifests?: string,
): Promise<Staged> {
  const { checkout, workspace, trail, budget, inputs } = context;
  if (trail.some(([one, path]) => one === checkout && path === directory))
    throw buildFailed(`${directory} includes itself`);
  budget.count += 1;
  if (trail.length >= MAX_DEPTH || budget.count > MAX_KUSTOMIZATIONS)
    throw buildFailed(`the build has more than ${MAX_DEPTH} levels or ${MAX_KUSTOMIZATIONS} kustomizations`);
  const file = findKustomizationFile(directory, checkout) ?? directory;
  const draft: Draft = {
    ...context,
    trail: [...trail, [checkout, directory]],
    directory,
    file,
    files: new Map(),
    children: [],
    gaps: [],
    modifiers: new Set(),
  };
  const { files, children, gaps, modifiers } = draft;
  const rewritten = await rewrite(kustomization, draft).finally(() => {
    for (const one of modifiers) inputs.add(one);
  });
  const text = JSON.stringify({
    ...(gaps.length === 0 && !context.isPartial ? rewritten : withTargets(rewritten, draft)),
    ...(manifests === undefined ? {} : { resources: [addFile(manifests, {}, draft)] }),
    ...(trail.length === 0 ? { buildMetadata: ['originAnnotations'] } : {}),
  });
  files.set('kustomization.yaml', text);
  const name = digest(directory, text);
  stagedOrigins(workspace).set(name, { file: directory });
  const withEdits = (gap: RenderGap): RenderGap => ({
    ...gap,
    content: { ...gap.content, ...editsOf(kustomization, draft) },
  });
  return { name, files, children, gaps: gaps.map(withEdits) };
}
