/** A chart with the values files of one environment is an entry point, like an overlay. */

import { posix } from 'node:path';
import { scalarTextAt } from '#core/object/value-at.ts';
import { readInputFile, renderChart } from '#review/repository/builders/helm.ts';
import {
  type EntryPoint,
  isFailed,
  type RenderedEntryPoint,
} from '#review/repository/discovery/entry-point.ts';
import { RepositoryError, Unresolvable } from '#review/repository/errors.ts';
import { joinPaths } from '#review/repository/files/checkout.ts';
import type { RenderedDocument, RenderResult } from '#review/repository/walk/documents.ts';
import type { RenderStep, Scope } from '#review/repository/walk/rendered-object.ts';
import type { WalkContext } from '#review/repository/walk/walk.ts';
import { parseIfYaml } from '#source/comparable.ts';
import type { ChartRelease } from './chart-release.ts';
import { pipelineValues } from './pipeline-values.ts';
import { chartsIn, environmentsOf, ignoredByHelm } from './values-files.ts';

const PRODUCTION = /(?<![a-z]|pre.|non.)(?:prod(?:uction)?|prd|live)(?![a-z])/;
const SHORT_RELEASE_NAME = 'app';

/** Whether the release name is repeated in the name of a CronJob, or makes it too long. */
function isMisnamed({ kind, text }: RenderedDocument, release: string): boolean {
  const [, name = ''] = (kind === 'CronJob' && /^metadata:.*?^ +name: *["']?([\w.-]+)/ms.exec(text)) || [];
  return name.includes(`${release}-${release}`) || (name.includes(release) && name.length > 52);
}

/** @param only the one template to render */
export function chartEntry(release: ChartRelease, context: WalkContext, only?: string): EntryPoint {
  const { releaseName, namespace = '', set = [] } = release;
  const flags = set.map((value) => `--set=${value}`);
  const [chart = '.', ...files] = [release.path, ...(release.values ?? [])].map((one) => joinPaths('.', one));
  const manifest = joinPaths(chart, 'Chart.yaml');
  const renderAs = async (name: string, scope: Scope): Promise<RenderResult> => {
    const texts = files.map((file) => readInputFile('.', file, scope));
    const values = [...texts, JSON.stringify(pipelineValues(chart, files, scope))];
    return renderChart({ chart, name, namespace, values, flags, mayLackTemplates: true, only }, scope);
  };
  const guessName = async (scope: Scope): Promise<string> => {
    const stated = scalarTextAt(parseIfYaml(scope.checkout.text(manifest)), 'name');
    const name = /^[a-z\d-]+$/.test(stated) ? stated : SHORT_RELEASE_NAME;
    // The final rendering reports a failure.
    const { documents } = await renderAs(name, scope).catch(() => ({ documents: [] }));
    return documents.some((one) => isMisnamed(one, name)) ? SHORT_RELEASE_NAME : name;
  };
  const render: RenderStep = async (scope) => {
    try {
      // The base of a diff decides the name for both sides.
      const name =
        releaseName ??
        (await scope.workspace.once(`release ${chart} ${files} ${set} ${only}`, () => guessName(scope)));
      return { ...(await renderAs(name, scope)), namespace };
    } finally {
      for (const file of ignoredByHelm(chart, context)) if (!files.includes(file)) scope.inputs.delete(file);
    }
  };
  return { name: files.at(-1) ?? chart, chart, file: files.at(-1) ?? manifest, render };
}

/** A chart that stands for a whole cluster. Its release is named after its directory, if Helm allows that. */
export function clusterChartEntry(path: string, values: readonly string[], context: WalkContext): EntryPoint {
  const releaseName = path === '.' ? 'release-name' : /^[a-z\d][a-z\d.-]*$/.exec(posix.basename(path))?.[0];
  return { ...chartEntry({ path, values, releaseName }, context), isCluster: true };
}

/** A repository that is only read for its overlays or manifests must not need Helm. */
function withOptionalHelm(render: RenderStep): RenderStep {
  return (scope) =>
    render(scope).catch((error: unknown) => {
      if (!(error instanceof RepositoryError)) throw error;
      throw new Unresolvable('not-rendered', [error.fault.what, error.fault.fix].join('; '));
    });
}

export function guessedEntry(release: ChartRelease, context: WalkContext, only?: string): EntryPoint {
  const entry = chartEntry(release, context, only);
  return { ...entry, render: withOptionalHelm(entry.render), mayLackValues: true, isGuess: true };
}

/** The defaults of the charts of which no environment renders, so that edits of their templates are still evaluated. */
export function fallbackCharts(
  roots: readonly RenderedEntryPoint[],
  context: WalkContext,
): readonly EntryPoint[] {
  return (
    [...Map.groupBy(roots, ({ chart = '.' }) => chart)]
      .filter(([path, own]) => !own.some(({ name }) => name === path))
      // The base of a diff decides for both sides.
      .filter(([path, own]) => context.workspace.once(`fallback ${path}`, () => own.every(isFailed)))
      .map(([path]) => ({ ...guessedEntry({ path }, context), isFallback: true }))
  );
}

/** The charts that a pipeline may install. The defaults are an environment too, unless production has a file. */
export function discoverCharts(context: WalkContext): readonly EntryPoint[] {
  return chartsIn(context.checkout)
    .filter((path) => !context.isExcluded(joinPaths(path, 'Chart.yaml')))
    .flatMap((path) => {
      const environments = environmentsOf(path, context);
      const hasProduction = context.workspace.sides
        .flatMap((checkout) => environmentsOf(path, { ...context, checkout }).flat())
        .some((file) => PRODUCTION.test(posix.relative(path, file)));
      return [...(hasProduction ? [] : [[]]), ...environments].map((values) =>
        guessedEntry({ path, values }, context),
      );
    });
}
