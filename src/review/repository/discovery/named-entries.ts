/** The entry points that the user names, with `--entry` or in the configuration. */
import { posix } from 'node:path';
import { isKustomizationFile } from '#review/repository/builders/kustomization-file.ts';
import { chartEntry, clusterChartEntry } from '#review/repository/charts/chart-entries.ts';
import type { ChartRelease } from '#review/repository/charts/chart-release.ts';
import { chartFinder, chartsIn, environmentsOf } from '#review/repository/charts/values-files.ts';
import { RepositoryError } from '#review/repository/errors.ts';
import { type Checkout, chartOf, isWithin, joinPaths } from '#review/repository/files/checkout.ts';
import { mentionsFluxKustomization } from '#review/repository/files/text-search.ts';
import { artifactView } from '#review/repository/flux/artifact.ts';
import { buildDirectory } from '#review/repository/flux/kustomization.ts';
import { fingerprints } from '#review/repository/walk/documents.ts';
import type { RenderStep } from '#review/repository/walk/rendered-object.ts';
import type { WalkContext } from '#review/repository/walk/walk.ts';
import type { EntryPoint, RenderedEntryPoint } from './entry-point.ts';
import { filesEntry, manifestFiles } from './entry-points.ts';
import { clusterEntry } from './flux-clusters.ts';

/** Outside Flux's source, a directory is built with its links, and without the hidden files of other tools. */
function directoryEntry(directory: string, context: WalkContext): EntryPoint {
  const { checkout } = context;
  const entry = clusterEntry({ directory, root: '.' }, checkout);
  const usesFlux = manifestFiles(context).some((file) => mentionsFluxKustomization(checkout.text(file)));
  if (usesFlux && artifactView(checkout).has(directory)) return entry;
  const children = (path: string): readonly string[] =>
    checkout.children(path).filter((one) => !/(?:^|\/)\.(?!helmignore$)[^/]*$/.test(one));
  return {
    ...entry,
    render: (scope) => buildDirectory(directory, { ...scope, checkout: { ...checkout, children } }),
  };
}

/** A chart that is named without a values file is rendered with its defaults, so its environments are unresolved. */
function defaultsEntry(chart: string, context: WalkContext): EntryPoint {
  const entry = clusterChartEntry(chart, [], context);
  const gaps = [...new Set(environmentsOf(chart, context).flat())].map((file) => ({
    id: file,
    file,
    reason: 'not-rendered' as const,
    message: `${chart} is rendered without this values file; pass it with --entry`,
    content: fingerprints([file], context.checkout, context.workspace),
  }));
  const render: RenderStep = async (scope) => {
    const output = await entry.render(scope);
    return { ...output, gaps: [...output.gaps, ...gaps] };
  };
  return { ...entry, render };
}

/** Returns the entry point for a values file. It belongs to a chart that is named too, or else to any that fits. */
function valuesEntry(file: string, named: readonly string[], context: WalkContext): EntryPoint | undefined {
  const { checkout, workspace } = context;
  const around = chartOf(file, checkout);
  const chart =
    around !== undefined && file === joinPaths(around, 'values.yaml')
      ? around
      : workspace.sides
          .flatMap((side) => [chartFinder(named, side, 0)(file), chartFinder(chartsIn(side), side)(file)])
          .find((one) => one !== undefined && checkout.has(one));
  if (chart === undefined) return undefined;
  const values = environmentsOf(chart, context).find((files) => files.at(-1) === file) ?? [file];
  return { ...clusterChartEntry(chart, values, context), isGuess: true };
}

/** One side of a diff may lack some of the paths. */
export function namedEntries(given: readonly string[], context: WalkContext): readonly EntryPoint[] {
  const { checkout } = context;
  const paths = given
    .map((path) => joinPaths('.', path.replace(/(?<=^|\/)Chart\.yaml$/, '')))
    .filter(checkout.has);
  const charts = paths.filter((path) => checkout.has(joinPaths(path, 'Chart.yaml')));
  const entries = paths
    .filter((path) => !charts.includes(path))
    .map((path) => {
      if (checkout.isDirectory(path)) return directoryEntry(path, context);
      if (isKustomizationFile(path)) return directoryEntry(posix.dirname(path), context);
      return valuesEntry(path, charts, context) ?? filesEntry(path, [path], path);
    });
  const defaults = charts.flatMap((chart) => {
    const files = entries.filter((entry) => entry.chart === chart).map(({ file }) => file);
    if (files.length === 0) return defaultsEntry(chart, context);
    // For a values file outside the chart, the directory only says which chart is meant.
    return files.every((file) => isWithin(chart, file)) ? clusterChartEntry(chart, [], context) : [];
  });
  return [...defaults, ...entries];
}

/** Releases that would have the same target name also get their namespace and release name. */
export function configuredCharts(
  releases: readonly ChartRelease[],
  context: WalkContext,
): readonly EntryPoint[] {
  const entries = releases.map((release) => ({ release, entry: chartEntry(release, context) }));
  return entries.flatMap(({ release, entry }) => {
    const { path, values = [], namespace, releaseName } = release;
    const { checkout } = context;
    if (!checkout.has(joinPaths(path, 'Chart.yaml')) || !checkout.has(entry.file)) return [];
    const present = values.filter((file) => checkout.has(joinPaths('.', file)));
    const isUnique = entries.every((other) => other.entry === entry || other.entry.name !== entry.name);
    const name = isUnique ? entry.name : posix.join(namespace ?? '', releaseName ?? path, entry.name);
    return { ...chartEntry({ ...release, values: present }, context), name };
  });
}

export function assertEntryPointsExist(
  entries: readonly string[],
  charts: readonly ChartRelease[],
  checkouts: readonly Checkout[],
): void {
  const paths = [
    ...entries,
    ...charts.flatMap(({ path, values = [] }) => [joinPaths(path, 'Chart.yaml'), ...values]),
  ];
  const missing = paths.find((path) => !checkouts.some(({ has }) => has(joinPaths('.', path))));
  if (missing !== undefined)
    throw new RepositoryError({
      code: 'FileUnreadable',
      what: `the entry point ${missing} does not exist`,
      fix: 'give a path that starts at the root of the repository',
    });
}

/** Rejects an entry that yields nothing on any side, because a change to it would look like no change. */
export function assertEntryPointsHaveEffect(roots: readonly RenderedEntryPoint[]): void {
  const hasEffect = ({ chart, manifests, unresolvedRenders }: RenderedEntryPoint): boolean =>
    chart !== undefined || manifests.length + unresolvedRenders.length > 0;
  const idle = roots.find(({ name }) => !roots.some((root) => root.name === name && hasEffect(root)));
  if (idle !== undefined)
    throw new RepositoryError({
      code: 'BuildFailed',
      what: `the entry point ${idle.name} has no effect: it has no Kubernetes object, and no chart was found that reads its keys`,
      fix: 'remove it, list it with its chart in the repository.charts setting, or pass --renderer if another tool reads it',
    });
}
