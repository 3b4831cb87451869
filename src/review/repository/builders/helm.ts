import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import type { Json } from '#core/object/object.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { fieldAt, itemsAt, objectAt, scalarTextAt } from '#core/object/value-at.ts';
import { decodeText } from '#core/text/decode-text.ts';
import { ARGOCD_APPS_CHART, declaredApplications } from '#review/repository/argo-cd/apps-chart.ts';
import { buildFailed, catchUnresolvable, Unresolvable } from '#review/repository/errors.ts';
import { deepMerge, pick } from '#review/repository/fields/copies.ts';
import { type Checkout, joinPaths } from '#review/repository/files/checkout.ts';
import { definedTemplates } from '#review/repository/files/text-search.ts';
import { fetchChartArchive, HELM, type RemoteChart } from '#review/repository/sources/remote.ts';
import {
  documentTexts,
  parseMap,
  parseValue,
  type RenderGap,
  type RenderResult,
  splitObjects,
} from '#review/repository/walk/documents.ts';
import { digest, type FileContents, MAX_DEPTH, type Workspace } from '#review/repository/workspace.ts';
import { parseIfYaml } from '#source/comparable.ts';
import { readableByHelm } from '#source/helm-values.ts';
import { apiVersionsOf } from './api-versions.ts';
import { lacksObjectFields, withMissingTemplates } from './missing-templates.ts';
import { canCheckValues } from './own-chart-files.ts';

const MAX_CHART_FILES = 20_000;

export interface Release {
  /** A directory of the repository, or a remote chart. */
  readonly chart: string | RemoteChart;
  readonly name: string;
  readonly namespace: string;
  /** Values as YAML texts. Later ones take precedence. */
  readonly values: readonly string[];
  /** `values` take the place of a local chart's values.yaml. */
  readonly withoutDefaults?: boolean;
  /** The named templates of unavailable dependencies get stand-ins. */
  readonly mayLackTemplates?: boolean;
  /** The path of the one template to render, so that the others cannot fail for lack of values. */
  readonly only?: string | undefined;
  /** Flags such as `--set=a=b`. */
  readonly flags?: readonly string[];
}

export interface Reader {
  /** Flux runs kustomize without Helm. */
  readonly lacksHelm?: boolean | undefined;
  /** Flux and Argo CD build from a clone. A pipeline can first write files that Git ignores. */
  readonly hasOnlyGit?: boolean | undefined;
  readonly checkout: Checkout;
  /** The user's own repository. Set only if `checkout` is a different one that it refers to. */
  readonly home?: Checkout | undefined;
  readonly workspace: Workspace;
  /** Collects the files that were read. */
  readonly inputs: Set<string>;
}

interface ChartCopy {
  readonly files: Map<string, string | Uint8Array>;
  readonly gaps: RenderGap[];
}

export function readInputFile(directory: string, reference: string, { checkout, inputs }: Reader): string {
  const file = checkout.resolve(directory, reference);
  inputs.add(file);
  return decodeText(checkout.bytes(file));
}

/** Matches files such as `values-production.yaml`, which Helm reads only if a release names them. */
export function isValuesVariant(pathInChart: string): boolean {
  return /^(?:values[-./][^/]+|[^/]+[-.]values)\.ya?ml$/.test(pathInChart);
}

function copyFiles(path: string, to: string, copy: ChartCopy, reader: Reader): void {
  const { checkout, inputs } = reader;
  const real = checkout.resolve('.', path);
  if (to.split('/').length > MAX_DEPTH || copy.files.size > MAX_CHART_FILES)
    throw buildFailed(
      `the chart at ${path} is nested more than ${MAX_DEPTH} levels deep or has more than ${MAX_CHART_FILES} files`,
    );
  for (const child of checkout.children(real))
    copyFiles(child, joinPaths(to, posix.basename(child)), copy, reader);
  if (checkout.isDirectory(real)) return;
  copy.files.set(to, checkout.bytes(real));
  if (!isValuesVariant(to) && !isValuesVariant(posix.basename(real))) inputs.add(real);
}

/** Copies a chart with its dependencies, as `helm dependency build` would place them. Unavailable ones become gaps. */
async function copyChart(directory: string, to: string, copy: ChartCopy, reader: Reader): Promise<void> {
  const { checkout, workspace } = reader;
  copyFiles(directory, to, copy, reader);
  const manifest = checkout.has(joinPaths(directory, 'requirements.yaml'))
    ? 'requirements.yaml'
    : 'Chart.yaml';
  const file = joinPaths(directory, manifest);
  const chart = parseMap(readInputFile('.', file, reader), file, workspace);
  const locked = itemsAt(
    parseMap(checkout.text(file.replace(/yaml$/, 'lock')), file, workspace),
    'dependencies',
  );
  const vendored = checkout
    .children(joinPaths(directory, 'charts'))
    .map((path) => posix.basename(path).replace(/-v?\d+\.\d.*/, ''));
  const provide = async (dependency: Json): Promise<undefined> => {
    const [name, repository] = [scalarTextAt(dependency, 'name'), scalarTextAt(dependency, 'repository')];
    if (repository === '' || vendored.includes(name)) return;
    const version = scalarTextAt(
      locked.find((one) => scalarTextAt(one, 'name') === name) ?? dependency,
      'version',
    );
    const target = joinPaths(to, `charts/${digest(name, version)}`);
    if (repository.startsWith('file://'))
      await copyChart(checkout.resolve(directory, repository.slice(7)), target, copy, reader);
    else
      copy.files.set(
        `${target}.tgz`,
        readFileSync(await fetchChartArchive({ repository, name, version }, workspace)),
      );
  };
  const dependencies: Json[] = [];
  for (const dependency of itemsAt(chart, 'dependencies')) {
    const error = await catchUnresolvable<Unresolvable | undefined>(
      () => provide(dependency),
      (caught) => caught,
    );
    if (error?.reason === 'build-failed') throw error;
    const id = scalarTextAt(dependency, 'alias') || scalarTextAt(dependency, 'name');
    if (error)
      copy.gaps.push({
        id,
        file,
        reason: error.reason,
        message: error.message,
        chart: error.chart,
        content: { dependency },
      });
    else dependencies.push(dependency);
  }
  if (copy.gaps.length > 0)
    copy.files.set(joinPaths(to, manifest), JSON.stringify({ ...chart, dependencies }));
}

/** Keeps the files that define named templates too, and those that the template includes for a checksum. */
function keepOneTemplate(template: string, { files }: ChartCopy): void {
  const textOf = (file: string): string => decodeText(Buffer.from(files.get(file) ?? ''));
  const others = [...files.keys()].filter(
    (file) =>
      file.startsWith('templates/') && file !== template && definedTemplates(textOf(file)).length === 0,
  );
  const kept = [...files.keys()].filter((file) => file.startsWith('templates/') && !others.includes(file));
  const text = kept.map(textOf).join('\n');
  for (const file of others) if (!text.includes(posix.basename(file))) files.delete(file);
}

/** Runs `helm template` on a chart archive or on the given files. It contacts no cluster and loads no plugin. */
export function helmTemplate(
  chart: string | FileContents,
  release: Omit<Release, 'chart'>,
  workspace: Workspace,
): Promise<string> {
  const { name, namespace, values, flags = [] } = release;
  const apis = new Set(
    workspace.types.flatMap((type) => [apiVersionOf(type), `${apiVersionOf(type)}/${type.kind}`]),
  );
  const args = (): readonly string[] => [
    'template',
    `--namespace=${namespace || 'default'}`,
    `--api-versions=${[...apis].join(',')}`,
    '--skip-tests',
    // A schema can refer to URLs and to files outside the chart.
    ...(canCheckValues(chart, [...values, ...flags]) ? [] : ['--skip-schema-validation']),
    ...values.map(
      (text) =>
        `--values=${join(workspace.write(digest(text), new Map([['values.yaml', readableByHelm(text)]])), 'values.yaml')}`,
    ),
    ...flags,
    '--',
    name,
    typeof chart === 'string' ? chart : workspace.write(chartId(chart, workspace), chart),
  ];
  const nothing = join(workspace.directory, 'none');
  return workspace.run(HELM, args, { env: { HELM_PLUGINS: nothing, KUBECONFIG: nothing } });
}

/** The flags for the `apiVersions` and `kubeVersion` of an Argo CD source or a kustomize chart. */
export function capabilityFlags(options: {
  apiVersions: readonly string[];
  kubeVersion: string;
}): readonly string[] {
  return [
    ...options.apiVersions.map((one) => `--api-versions=${one}`),
    ...(options.kubeVersion === '' ? [] : [`--kube-version=${options.kubeVersion}`]),
  ];
}

function chartId(chart: string | FileContents, workspace: Workspace): string {
  return typeof chart === 'string'
    ? workspace.once(`archive ${chart}`, () => digest(readFileSync(chart)))
    : digest(...[...chart].flat());
}

/** Adds the values that each missing dependency would get. */
function withValues(
  gaps: readonly RenderGap[],
  release: Release,
  { checkout }: Reader,
): readonly RenderGap[] {
  return gaps.map((gap) => {
    const defaults = checkout.text(joinPaths(posix.dirname(gap.file), 'values.yaml'));
    const all = [defaults, ...release.values]
      .map((text) => objectAt(parseIfYaml(text)))
      .reduce(deepMerge, {});
    const conditions = scalarTextAt(gap.content, 'dependency', 'condition').split(/[.,]/);
    const isDirect = posix.dirname(gap.file) === release.chart;
    const values = isDirect ? pick(all, gap.id, 'global', 'tags', ...conditions) : all;
    return {
      ...gap,
      content: {
        ...gap.content,
        values,
        release: [release.name, release.namespace, ...(release.flags ?? [])],
      },
    };
  });
}

/** @param select reduces the output; its result is shared between equal releases */
async function render<T>(
  release: Release,
  reader: Reader,
  use: string,
  select: (stream: string) => T,
): Promise<readonly [T, readonly RenderGap[]]> {
  const { chart } = release;
  const { workspace } = reader;
  const copy: ChartCopy = { files: new Map(), gaps: [] };
  if (typeof chart === 'string') await copyChart(chart, '.', copy, reader);
  if (typeof chart === 'string' && release.only) keepOneTemplate(posix.relative(chart, release.only), copy);
  if (release.withoutDefaults) copy.files.delete('values.yaml');
  const files =
    release.mayLackTemplates && copy.gaps.length > 0
      ? withMissingTemplates(copy.files, release.name)
      : copy.files;
  const source = typeof chart === 'string' ? files : await fetchChartArchive(chart, workspace);
  const cluster = {
    apiVersions: [...apiVersionsOf(reader.home ?? reader.checkout), ...(workspace.apiVersions ?? [])],
    kubeVersion: workspace.kubeVersion ?? '',
  };
  const flagged = { ...release, flags: [...capabilityFlags(cluster), ...(release.flags ?? [])] };
  const key = `helm ${use} ${digest(chartId(source, workspace), JSON.stringify(flagged))}`;
  const output = await catchUnresolvable(
    () =>
      workspace.cachedRun(HELM, key, async () => {
        const stream = await helmTemplate(source, flagged, workspace);
        if (files !== copy.files && lacksObjectFields(stream))
          throw buildFailed('an object of the chart is incomplete');
        return select(stream);
      }),
    (error) => {
      const [gap] = copy.gaps;
      throw gap === undefined
        ? error
        : new Unresolvable(gap.reason, `${gap.message}; without it, ${error.message}`, gap.chart);
    },
  );
  return [output, withValues(copy.gaps, release, reader)];
}

/** The complete output, for kustomize to work on. */
export function renderChartText(
  release: Release,
  reader: Reader,
): Promise<readonly [string, readonly RenderGap[]]> {
  return render(release, reader, 'text', (stream) => stream);
}

/** `GROUP/KIND` of each CRD that the release installs, from its templates and its `crds` directories. */
export async function renderDefinedKinds(release: Release, reader: Reader): Promise<readonly string[]> {
  const withCrds = { ...release, flags: [...(release.flags ?? []), '--include-crds'] };
  const [kinds] = await render(withCrds, reader, 'defined kinds', (stream) =>
    documentTexts(stream)
      .filter((text) => /^kind: ["']?CustomResourceDefinition\b/m.test(text))
      .map((text) => objectAt(parseValue(text, 'a CRD of the chart'), 'spec'))
      .map((spec) => `${scalarTextAt(spec, 'group')}/${scalarTextAt(spec, 'names', 'kind')}`),
  );
  return kinds;
}

export async function renderChart(release: Release, reader: Reader): Promise<RenderResult> {
  const { chart } = release;
  const [documents, gaps] = await render(release, reader, 'documents', (stream) =>
    splitObjects(stream, (text) => {
      const [, path = '', part] = /^# Source: [^/]+\/((?:charts\/([^/]+))?.*)$/m.exec(text) ?? [];
      const file = typeof chart === 'string' && path !== '' ? joinPaths(chart, path) : '';
      return { file: reader.checkout.has(file) ? file : undefined, part };
    }),
  );
  const declared = gaps
    .filter(({ content }) => scalarTextAt(content, 'dependency', 'name') === ARGOCD_APPS_CHART)
    .filter(
      ({ content }) =>
        fieldAt(content, 'values', ...scalarTextAt(content, 'dependency', 'condition').split('.')) !== false,
    )
    .flatMap(({ content, id, file }) => declaredApplications(fieldAt(content, 'values', id), file));
  return { documents: [...documents, ...declared], gaps };
}
