import { posix } from 'node:path';
import { leavesOf, PLACEHOLDER_PREFIX } from '#core/model/unresolved.ts';
import { distinctBy } from '#core/object/distinct.ts';
import type { Json } from '#core/object/object.ts';
import { groupOf } from '#core/object/resource.ts';
import { fieldAt, scalarTextAt, scalarTextsAt } from '#core/object/value-at.ts';
import { readPlainFiles } from '#review/repository/argo-cd/application.ts';
import { ARGOCD_APPS_CHART, declaredApplications } from '#review/repository/argo-cd/apps-chart.ts';
import {
  findKustomizationFile,
  isKustomizationFile,
  readKustomizationFile,
} from '#review/repository/builders/kustomization-file.ts';
import { kustomize } from '#review/repository/builders/kustomize.ts';
import {
  clusterChartEntry,
  discoverCharts,
  fallbackCharts,
} from '#review/repository/charts/chart-entries.ts';
import { chartsIn, environmentsOf } from '#review/repository/charts/values-files.ts';
import { catchUnresolvable } from '#review/repository/errors.ts';
import {
  ancestors,
  type Checkout,
  chartOf,
  isTestData,
  joinPaths,
} from '#review/repository/files/checkout.ts';
import {
  FLUX_GROUP,
  mentionsApplication,
  mentionsFluxKustomization,
  withoutComments,
} from '#review/repository/files/text-search.ts';
import { artifactView, inArtifact } from '#review/repository/flux/artifact.ts';
import { GITOPS_KINDS, mentionsCron, type RenderedDocument } from '#review/repository/walk/documents.ts';
import type { RenderStep } from '#review/repository/walk/rendered-object.ts';
import type { UnresolvedRender } from '#review/repository/walk/unresolved-render.ts';
import { renderRecursively, type WalkContext, type WalkResult } from '#review/repository/walk/walk.ts';
import { parseIfYaml } from '#source/comparable.ts';
import { kindsMentionedIn } from '#source/objects/unrelated.ts';
import { parseDocuments } from '#source/parse-data.ts';
import { type EntryPoint, isFailed, type RenderedEntryPoint } from './entry-point.ts';
import { clusterEntry, syncPaths } from './flux-clusters.ts';

export function manifestFiles({
  checkout,
  isExcluded,
}: Pick<WalkContext, 'checkout' | 'isExcluded'>): readonly string[] {
  return checkout.files.filter(
    (file) =>
      /\.(?:ya?ml|json)$|\bKustomization$/.test(file) &&
      !/(?:^|\/)\./.test(file) &&
      !isTestData(file) &&
      !isExcluded(file),
  );
}

export function filesEntry(name: string, files: readonly string[], group: string): EntryPoint {
  return { name, file: files[0] ?? name, group, render: async (scope) => readPlainFiles(files, scope) };
}

export function overlayEntry(file: string, { workspace }: WalkContext): EntryPoint {
  const name = posix.dirname(file);
  const groups = workspace.scheduleTypes.map(({ group }) => group).filter((group) => group.includes('.'));
  const kinds = [
    ...GITOPS_KINDS,
    ...workspace.scheduleTypes.map(({ kind }) => kind),
    'PersistentVolumeClaim',
  ];
  const onlyIf = (text: string): boolean =>
    !text.includes('"kustomize.config.k8s.io/') &&
    (kindsMentionedIn(text).some((kind) => kinds.includes(kind)) ||
      groups.some((group) => text.includes(`: ${group}/`)) ||
      mentionsCron(text));
  return {
    name,
    file,
    render: (scope) => kustomize(name, readKustomizationFile(name, scope), scope, { onlyIf }),
  };
}

/** An app-of-apps chart is rendered once per environment. */
function chartEntries(chart: string, context: WalkContext): readonly EntryPoint[] {
  const environments = environmentsOf(chart, context);
  return (environments.length > 0 ? environments : [[]]).map((values) => ({
    ...clusterChartEntry(chart, values, context),
    mayLackValues: true,
  }));
}

interface Overlays {
  /** The kustomization files that no other kustomization includes. */
  readonly topLevel: readonly string[];
  /** The top-level kustomizations that include a file; undefined if no kustomization mentions it. */
  readonly including: (file: string) => readonly string[] | undefined;
}

export async function findOverlays(files: readonly string[], context: WalkContext): Promise<Overlays> {
  const parents = new Map<string, string[]>();
  const overlays: string[] = [];
  for (const file of files.filter(isKustomizationFile)) {
    const directory = posix.dirname(file);
    const kustomization = await catchUnresolvable(
      () => readKustomizationFile(directory, context),
      () => ({}),
    );
    if (
      fieldAt(kustomization, 'kind') !== 'Component' &&
      groupOf(scalarTextAt(kustomization, 'apiVersion')) !== FLUX_GROUP
    )
      overlays.push(file);
    const patches = leavesOf(kustomization)
      .filter(({ label }) => /^patches.*\](?:\.path)?$/.test(label))
      .map(({ value }) => String(value));
    for (const reference of [
      ...['resources', 'components', 'transformers', 'generators'].flatMap((field) =>
        scalarTextsAt(kustomization, field),
      ),
      ...patches,
    ]) {
      const path = joinPaths(directory, reference);
      parents.getOrInsertComputed(findKustomizationFile(path, context.checkout) ?? path, () => []).push(file);
    }
  }
  const above = (file: string): readonly string[] => {
    const found = new Set(parents.get(file));
    for (const one of found) for (const parent of parents.get(one) ?? []) found.add(parent);
    return [...found];
  };
  // Kustomizations that only include each other count too, so that the cycle is reported.
  const topLevel = new Set(overlays.filter((file) => above(file).every((one) => above(one).includes(file))));
  return {
    topLevel: [...topLevel],
    including: (file) => (parents.has(file) ? above(file).filter((one) => topLevel.has(one)) : undefined),
  };
}

export function rendersOrDeploysFile({ used, deployed }: WalkResult, file: string): boolean {
  return used.has(file) || ancestors(file).some((directory) => directory !== '.' && deployed.has(directory));
}

function supersedes(root: RenderedEntryPoint, { file, chart }: EntryPoint): boolean {
  if (chart === undefined) return rendersOrDeploysFile(root, file);
  // A chart that deploys itself with one values file does not replace the entry points for its other values files.
  return root.used.has(file) || (root.chart !== chart && root.used.has(joinPaths(chart, 'Chart.yaml')));
}

/** The Argo CD objects in a values file for the argocd-apps chart, or for a chart that depends on it. */
function applicationsInValues(file: string, checkout: Checkout): readonly RenderedDocument[] {
  const text = checkout.text(file);
  if (!/^ *application(?:set)?s:/m.test(text)) return [];
  const values = parseIfYaml(text);
  return declaredApplications(
    chartOf(file, checkout) === undefined ? values : fieldAt(values, ARGOCD_APPS_CHART),
    file,
  );
}

/** The entry points that would deploy a file containing Flux Kustomizations or Argo CD Applications. */
function entriesFor(file: string, overlays: Overlays, context: WalkContext): readonly EntryPoint[] {
  const { checkout } = context;
  const [chart, directory] = [chartOf(file, checkout), posix.dirname(file)];
  if (chart !== undefined && file.includes('templates/')) return chartEntries(chart, context);
  const documents = applicationsInValues(file, checkout);
  if (documents.length > 0) {
    if (chart !== undefined)
      return [{ ...clusterChartEntry(chart, [file], context), isCluster: false, mayLackValues: true }];
    const render: RenderStep = async ({ inputs }) => {
      inputs.add(file);
      return { documents, gaps: [] };
    };
    return [{ name: file, file, group: directory, render }];
  }
  const including = overlays.including(file);
  const built = including?.map((one) => overlayEntry(one, context));
  if (!mentionsFluxKustomization(checkout.text(file))) return built ?? [filesEntry(file, [file], directory)];
  // Something other than Flux applies a directory that its source leaves out.
  const artifact = artifactView(checkout);
  if (built)
    return built.map((one) =>
      artifact.has(one.name) ? { ...one, render: (scope) => one.render(inArtifact(scope)) } : one,
    );
  if (findKustomizationFile(directory, checkout) !== undefined) return [];
  // Without a sync path, it is not known whether subdirectories are applied too.
  const siblings = (artifact.has(directory) ? artifact : checkout)
    .children(directory)
    .filter((one) => /\.ya?ml$/.test(one));
  return siblings.includes(file) ? [{ ...filesEntry(directory, siblings, directory), file }] : [];
}

export async function walkAll(
  entries: readonly EntryPoint[],
  context: WalkContext,
): Promise<RenderedEntryPoint[]> {
  return Promise.all(
    entries.map(async (entry) => ({ ...entry, ...(await renderRecursively(entry.render, context)) })),
  );
}

/** Adds entry points for the Flux and Argo CD objects that no known entry point deploys, shallowest path first. */
async function addUndeployed(
  known: readonly RenderedEntryPoint[],
  files: readonly string[],
  overlays: Overlays,
  context: WalkContext,
): Promise<RenderedEntryPoint[]> {
  const entries = new Map(
    files.flatMap((file) => entriesFor(file, overlays, context)).map((entry) => [entry.name, entry]),
  );
  const rank = ({ file }: EntryPoint): number =>
    file.split('/').length - (/cluster|bootstrap|root/.test(file) ? 100 : 0);
  let found: RenderedEntryPoint[] = [];
  for (const [, group] of [...Map.groupBy(entries.values(), rank)].sort(([a], [b]) => a - b)) {
    const isNew = (entry: EntryPoint): boolean =>
      ![...known, ...found].some((root) => supersedes(root, entry));
    for (const root of await walkAll(group.filter(isNew), context))
      if (isNew(root)) found = [...found.filter((entry) => !supersedes(root, entry)), root];
  }
  return [...known, ...found];
}

/** @param content the recorded inputs of a HelmRelease or an Application */
function isAppsChart(content: Json): boolean {
  const origins = [fieldAt(content, 'chart'), fieldAt(content, 'source'), fieldAt(content, 'spec', 'source')];
  return origins
    .flatMap((origin) => ['chart', 'url', 'repoURL'].map((field) => scalarTextAt(origin, field)))
    .some((name) => posix.basename(name) === ARGOCD_APPS_CHART);
}

function mayDeployFiles({ reason, file, content, hidesGitOpsObjects }: UnresolvedRender): boolean {
  if (hidesGitOpsObjects) return true;
  if (reason === 'remote-chart') return isAppsChart(content);
  return reason === 'generator' || (reason === 'plugin' && file === undefined);
}

/** Whether Flux or Argo CD may deploy files that were not rendered, for example through an unsupported generator. */
export function mayDeployUnrenderedFiles(roots: readonly RenderedEntryPoint[]): boolean {
  // A discovered chart with Applications may only install add-ons from elsewhere.
  const deploysNothing = ({ deployed, isCluster, mayLackValues }: RenderedEntryPoint): boolean =>
    deployed.size === 0 && (!isCluster || mayLackValues === true);
  return (
    roots.every(deploysNothing) ||
    roots.some(({ unresolvedRenders }) => unresolvedRenders.some(mayDeployFiles))
  );
}

/**
 * The destination namespaces of Argo CD objects that could not be followed, by the directories that they name. A
 * templated path counts up to its first parameter.
 */
function destinations(
  roots: readonly RenderedEntryPoint[],
  checkout: Checkout,
): ReadonlyMap<string, ReadonlySet<string>> {
  const found = new Map<string, Set<string>>();
  for (const { reason, owner } of roots.flatMap(({ unresolvedRenders }) => unresolvedRenders)) {
    if (owner?.key.group !== 'argoproj.io' || (reason !== 'generator' && reason !== 'plugin')) continue;
    const spec = fieldAt(owner.value, 'spec') ?? null;
    const namespace = scalarTextAt(fieldAt(spec, 'template', 'spec') ?? spec, 'destination', 'namespace');
    const paths = leavesOf(spec).map(({ value }) =>
      joinPaths('.', String(value).replace(/[^/]*(?:\{\{|\*).*/s, '')),
    );
    for (const path of paths.filter((one) => one !== '.' && checkout.isDirectory(one)))
      found.getOrInsertComputed(path, () => new Set()).add(namespace);
  }
  return found;
}

function withDestination(entry: EntryPoint, byDirectory: ReturnType<typeof destinations>): EntryPoint {
  const [first, ...others] =
    ancestors(entry.file)
      .map((one) => byDirectory.get(one))
      .find(Boolean) ?? [];
  if (first === undefined) return entry;
  const namespace = others.length > 0 || first.includes('{{') ? `${PLACEHOLDER_PREFIX}destination` : first;
  return { ...entry, render: async (scope) => ({ ...(await entry.render(scope)), namespace }) };
}

function looseEntries(
  files: readonly string[],
  overlays: Overlays,
  { checkout }: WalkContext,
): readonly EntryPoint[] {
  const loose = files.filter((file) => {
    const text = checkout.text(file);
    const isTemplate =
      text.includes('{{') && parseDocuments(file, text).some(({ value }) => value === undefined);
    const isBuilt =
      overlays.including(file) !== undefined ||
      chartOf(file, checkout) !== undefined ||
      ancestors(file).some((one) => findKustomizationFile(one, checkout));
    return !isBuilt && !isTemplate && withoutComments(text).includes('apiVersion');
  });
  return [...Map.groupBy(loose, (file) => posix.dirname(file))].map(([directory, group]) =>
    filesEntry(directory, group, '.'),
  );
}

/** Adds the charts that are not part of an overlay, of a HelmRelease or of another chart. */
async function addCharts(
  known: readonly RenderedEntryPoint[],
  context: WalkContext,
): Promise<RenderedEntryPoint[]> {
  const isIncluded = ({ chart = '.' }: EntryPoint, roots: readonly RenderedEntryPoint[]): boolean =>
    roots.some(
      ({ used, unresolvedRenders }) =>
        used.has(joinPaths(chart, 'Chart.yaml')) ||
        unresolvedRenders.some(({ content }) =>
          [chart, `./${chart}`].includes(scalarTextAt(content, 'chart', 'chart')),
        ),
    );
  const charts = await walkAll(
    discoverCharts(context).filter((entry) => !isIncluded(entry, known)),
    context,
  );
  const isDependency = (root: RenderedEntryPoint): boolean =>
    isIncluded(
      root,
      charts.filter(({ chart }) => chart !== root.chart && chart !== '.'),
    );
  const own = charts.filter((root) => !isDependency(root));
  const fallbacks = (await walkAll(fallbackCharts(own, context), context)).filter((root) =>
    context.workspace.once(`fallback renders ${root.name}`, () => !isFailed(root)),
  );
  return [...known, ...own, ...fallbacks];
}

/** Whether Flux and Argo CD deploy less than half of the charts and overlays, so that something else deploys too. */
function deploysMinority(
  roots: readonly RenderedEntryPoint[],
  overlays: Overlays,
  checkout: Checkout,
): boolean {
  const deployed = new Set(roots.flatMap((root) => [...root.deployed]));
  const charts = chartsIn(checkout).map((chart) => joinPaths(chart, 'Chart.yaml'));
  const all = [...charts, ...overlays.topLevel];
  const others = all.filter((file) => !roots.some((root) => rendersOrDeploysFile(root, file)));
  return deployed.size > 0 && others.length > Math.max(deployed.size, all.length - others.length);
}

/**
 * Finds the entry points of a repository and walks them.
 * @param configured the charts of the configuration, which are part of the result
 */
export async function discoverEntryPoints(
  configured: readonly RenderedEntryPoint[],
  context: WalkContext,
): Promise<readonly RenderedEntryPoint[]> {
  const { checkout } = context;
  const files = manifestFiles(context);
  const clusters = distinctBy(
    files.flatMap((file) => syncPaths(file, checkout)),
    ({ directory }) => directory,
  );
  let roots = [
    ...configured,
    ...(await walkAll(
      clusters.map((path) => clusterEntry(path, checkout)),
      context,
    )),
  ];
  const isUnreached = (file: string): boolean => !roots.some((root) => rendersOrDeploysFile(root, file));
  const candidates = files.filter(isUnreached).filter((file) => {
    const text = checkout.text(file);
    if (mentionsApplication(text)) return true;
    if (applicationsInValues(file, checkout).length > 0) return true;
    const mayBeCluster =
      clusters.length === 0 || clusters.some((one) => posix.dirname(one.directory) === ancestors(file)[1]);
    return mayBeCluster && mentionsFluxKustomization(text) && !isKustomizationFile(file);
  });
  if (candidates.length === 0 && !mayDeployUnrenderedFiles(roots)) return roots;
  const overlays = await findOverlays(files, context);
  roots = await addUndeployed(roots, candidates, overlays, context);
  // The base of a diff decides for both sides.
  const isMixed =
    clusters.length === 0 &&
    context.workspace.once('mixed', () => deploysMinority(roots, overlays, checkout));
  if (!isMixed && !mayDeployUnrenderedFiles(roots)) return roots;
  // A build that lacks only the output of a kustomize plugin needs no second copy.
  const plugins = roots.flatMap(({ unresolvedRenders }) =>
    unresolvedRenders.filter(({ reason, file }) => reason === 'plugin' && file === undefined),
  );
  const isPluginInput = (file: string): boolean =>
    plugins.some(({ content }) => fieldAt(content, file) !== undefined);
  const isGitOps = !isMixed && roots.some(({ deployed }) => deployed.size > 0);
  const rest = [
    ...overlays.topLevel
      .filter((file) => isUnreached(file) || isPluginInput(file))
      .map((file) => overlayEntry(file, context)),
    ...(isGitOps ? [] : looseEntries(files.filter(isUnreached), overlays, context)),
  ];
  const mayLackValues = roots.length > configured.length;
  const byDirectory = destinations(roots, checkout);
  const entries = rest.map((entry) => ({ ...withDestination(entry, byDirectory), mayLackValues }));
  roots = [...roots, ...(await walkAll(entries, context))];
  return isGitOps ? roots : addCharts(roots, context);
}

/** Drops the entry points that exist only because the change removes the owner that deployed their files. */
export function withoutOrphans(
  head: readonly RenderedEntryPoint[],
  base: readonly RenderedEntryPoint[],
): readonly RenderedEntryPoint[] {
  const [before, after] = [base, head].map((roots) => new Set(roots.map(({ file }) => file)));
  const staying = base.filter(({ file }) => after?.has(file));
  return head.filter(
    ({ file }) =>
      before?.has(file) || !staying.some(({ used, deployed }) => deployed.size > 0 && used.has(file)),
  );
}
