import { createHash } from 'node:crypto';
import type { PackagedChart } from '#core/model/manifest.ts';
import { PLACEHOLDER_PREFIX } from '#core/model/unresolved.ts';
import type { Json } from '#core/object/object.ts';
import { objectAt, scalarTextAt } from '#core/object/value-at.ts';
import {
  type Release,
  readInputFile,
  renderChart,
  renderChartText,
  renderDefinedKinds,
} from '#review/repository/builders/helm.ts';
import { applyKustomizationEdits } from '#review/repository/builders/kustomization-file.ts';
import { kustomize } from '#review/repository/builders/kustomize.ts';
import { isOwnChart, withOwnChart } from '#review/repository/builders/own-chart.ts';
import { renderWithoutSecrets } from '#review/repository/builders/secret-values.ts';
import { Unresolvable } from '#review/repository/errors.ts';
import { pick } from '#review/repository/fields/copies.ts';
import { parseAs } from '#review/repository/fields/declare.ts';
import { joinPaths } from '#review/repository/files/checkout.ts';
import { dropExternalFilePaths } from '#review/repository/sources/git-source.ts';
import { parseMap, type RenderResult } from '#review/repository/walk/documents.ts';
import type {
  RenderedObject,
  RenderOutput,
  RenderPlan,
  Scope,
  SecretInput,
} from '#review/repository/walk/rendered-object.ts';
import { digest } from '#review/repository/workspace.ts';
import { parseIfYaml } from '#source/comparable.ts';
import { HelmChart, HelmRelease, type Reference, Source } from './objects.ts';
import {
  countMissing,
  lookUp,
  providersOf,
  referenceText,
  remoteClusterName,
  sourcePath,
  variablesFromConfigMapOrSecret,
  withDefaultNamespace,
} from './sources.ts';

const MAX_RELEASE_NAME = 53;

interface ChartSource extends Pick<Release, 'chart' | 'values' | 'withoutDefaults'> {
  /** The scope of the repository that holds the chart. */
  readonly scope: Scope;
  /** Flux ignores edits to the chart until its version changes. */
  readonly followsVersion?: boolean;
}

function releaseName(spec: HelmRelease, name: string): string {
  const full = spec.releaseName || [spec.targetNamespace, name].filter(Boolean).join('-');
  if (full.length <= MAX_RELEASE_NAME) return full;
  return `${full.slice(0, 40)}-${createHash('sha256').update(full).digest('hex').slice(0, 12)}`;
}

function requireSource(sourceRef: Reference, object: RenderedObject, scope: Scope): RenderedObject {
  const reference = withDefaultNamespace(sourceRef, object);
  const source = lookUp(reference, scope.find);
  if (source === undefined)
    throw new Unresolvable(
      'remote-chart',
      `the chart's ${referenceText(reference)} is not in the repository`,
    );
  scope.content['source'] = pick(objectAt(source.value, 'spec'), 'url', 'ref');
  return source;
}

async function chartOfTemplate(
  template: HelmChart,
  object: RenderedObject,
  home: Scope,
): Promise<ChartSource> {
  const { sourceRef, chart: name, version, valuesFiles } = template;
  home.content['chart'] = pick({ chart: name, version, valuesFiles }, 'chart', 'version', 'valuesFiles');
  if (sourceRef.kind !== 'HelmRepository') {
    const [chart, scope] = await sourcePath(sourceRef, name, object, home);
    const present = valuesFiles.filter(
      (file) => !template.ignoreMissingValuesFiles || scope.checkout.has(joinPaths('.', file)),
    );
    return {
      chart,
      scope,
      values: present.map((file) => readInputFile('.', file, scope)),
      withoutDefaults: valuesFiles.length > 0,
      followsVersion: template.reconcileStrategy !== 'Revision' && scope.home === undefined,
    };
  }
  const { url } = parseAs(
    Source,
    requireSource(sourceRef, object, home).value['spec'],
    'HelmRepository: spec',
  );
  if (valuesFiles.some((file) => file !== 'values.yaml'))
    throw new Unresolvable('unknown-values', 'values files inside a remote chart are not read');
  return { chart: { repository: url, name, version }, values: [], scope: home };
}

async function chartOf(
  { chartRef, chart }: HelmRelease,
  object: RenderedObject,
  home: Scope,
): Promise<ChartSource> {
  if (chartRef === undefined) return chartOfTemplate(chart.spec, object, home);
  if (chartRef.kind === 'ExternalArtifact') {
    const [path, scope] = await sourcePath(chartRef, '.', object, home);
    return { chart: path, values: [], scope };
  }
  const source = requireSource(chartRef, object, home);
  const [spec, label] = [source.value['spec'], `${chartRef.kind}: spec`];
  if (chartRef.kind === 'HelmChart') return chartOfTemplate(parseAs(HelmChart, spec, label), source, home);
  const { url, ref } = parseAs(Source, spec, label);
  const [, repository = '', name = ''] = /^(.*)\/([^/]+)\/?$/.exec(url) ?? [];
  return {
    chart: { repository, name, version: ref.digest || ref.semver || ref.tag },
    values: [],
    scope: home,
  };
}

/** Flux parses the value as `--set` does, unless it is literal or quoted. */
function setFlag(path: string, value: string, isLiteral: boolean): string {
  if (isLiteral) return `--set-literal=${path}=${value}`;
  return /^(['"]).*\1$/s.test(value)
    ? `--set-string=${path}=${value.replace(/^['"]+|['"]+$/g, '')}`
    : `--set=${path}=${value}`;
}

/** Labels and the recipients of SOPS do not count, because they change no value. */
function digestOfValues(reference: Reference, key: string, { find }: Scope): string {
  const contents = providersOf(reference, find).map(({ value }) => pick(value, 'data', 'stringData', 'spec'));
  return digest(referenceText(reference), key, JSON.stringify(contents));
}

function valuesFrom(
  spec: HelmRelease,
  object: RenderedObject,
  scope: Scope,
): { values: string[]; flags: string[]; secrets: SecretInput[] } {
  const result: ReturnType<typeof valuesFrom> = { values: [], flags: [], secrets: [] };
  scope.content['valuesFrom'] = spec.valuesFrom.map((entry): Json => {
    const reference = withDefaultNamespace(entry, object);
    const { targetPath, literal = false } = entry;
    const key = entry.valuesKey || 'values.yaml';
    const { value, doubt } = variablesFromConfigMapOrSecret(reference, scope.find, new Set())(key);
    const hidden = (): string => digestOfValues(reference, key, scope);
    if (targetPath !== '' && (value ?? doubt) !== undefined)
      result.flags.push(setFlag(targetPath, value ?? `${PLACEHOLDER_PREFIX}values-from`, literal));
    else if (doubt !== undefined) result.secrets.push({ description: `${key} ${doubt}`, digest: hidden() });
    else result.values.push(value ?? '');
    const required = reference.kind === 'Secret' && !entry.optional && { secret: reference.name };
    return { targetPath, ...required, data: value === undefined ? hidden() : parseIfYaml(value) };
  });
  return result;
}

async function postRender(release: Release, spec: HelmRelease, scope: Scope): Promise<RenderResult> {
  const [manifests, gaps] = await renderChartText(release, scope);
  const edits = spec.postRenderers.reduce((all, one) => applyKustomizationEdits(all, one.kustomize), {});
  return { ...(await kustomize('.', edits, scope, { manifests })), gaps };
}

function chartField(chart: string, field: string, { checkout, workspace }: Scope): string {
  const file = joinPaths(chart, 'Chart.yaml');
  return scalarTextAt(parseMap(checkout.text(file), file, workspace), field);
}

/** Call this after the rendering, when `inputs` holds the files of the chart. */
function packagedChart(chart: string, scope: Scope): PackagedChart {
  const { checkout, inputs, content } = scope;
  const file = joinPaths(chart, 'Chart.yaml');
  return {
    file,
    version: JSON.stringify([chartField(chart, 'version', scope), content['chart']]),
    files: digest(...[...inputs].flatMap((one) => [one, checkout.bytes(one)])),
    values: digest(JSON.stringify(content)),
  };
}

async function render(
  spec: HelmRelease,
  object: RenderedObject,
  home: Scope,
  copy?: Scope,
): Promise<RenderOutput> {
  home.content['spec'] = pick(
    objectAt(object.value, 'spec'),
    'values',
    'postRenderers',
    'releaseName',
    'targetNamespace',
    'chartRef',
  );
  const { values, flags, secrets } = valuesFrom(spec, object, home);
  const { scope, followsVersion, ...source }: ChartSource = copy
    ? { chart: '.', values: [], scope: copy }
    : await chartOf(spec, object, home);
  const local = typeof source.chart === 'string' ? source.chart : undefined;
  // If the release stays unresolved, a diff compares the files of its chart.
  if (secrets.length > 0 && local !== undefined) scope.deployed.add(local);
  const namespace = spec.targetNamespace || object.key.namespace;
  const release = {
    ...source,
    name: releaseName(spec, object.key.name),
    namespace,
    values: [...source.values, ...values, JSON.stringify(spec.values)],
    flags,
  };
  const rendering = await renderWithoutSecrets(secrets, scope, () =>
    spec.postRenderers.length === 0 ? renderChart(release, scope) : postRender(release, spec, scope),
  );
  // A second run of Helm is too slow for every chart.
  const installsOwnCrds =
    isOwnChart(home.content) && scalarTextAt(object.value, 'spec', 'install', 'crds') !== 'Skip';
  return {
    definedKinds: installsOwnCrds ? await renderDefinedKinds(release, scope) : undefined,
    ...dropExternalFilePaths(scope, rendering),
    namespace,
    metadata: spec.commonMetadata,
    cluster: remoteClusterName(spec),
    chart: local && chartField(local, 'name', scope),
    packaged: followsVersion && local !== undefined ? packagedChart(local, scope) : undefined,
  };
}

export function planHelmReleaseRender(object: RenderedObject): RenderPlan {
  const spec = parseAs(HelmRelease, object.value['spec'], 'spec');
  const references = [spec.chartRef ?? spec.chart.spec.sourceRef, ...spec.valuesFrom];
  return {
    // If a reference is missing, render this release after all Kustomizations, because any of them may provide it.
    missing: (find) =>
      countMissing(references, object, find) > 0 || spec.chartRef?.kind === 'HelmChart'
        ? Number.MAX_SAFE_INTEGER
        : 0,
    renders: [(scope) => withOwnChart(scope, (copy) => render(spec, object, scope, copy))],
  };
}
