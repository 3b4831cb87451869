import { createHash } from 'node:crypto';
import type { Json, JsonObject } from '#core/object/object.ts';
import { comparableText } from '#source/comparable.ts';
import type { Delivered, Follower, Output, Scope } from './delivery.ts';
import type { Rendering } from './documents.ts';
import { Unresolvable } from './errors.ts';
import { at, listAt, mapAt, pick, textAt, textsAt } from './fields.ts';
import {
  countMissing,
  dataOf,
  referenceOf,
  referenceText,
  remoteCluster,
  sourcePath,
} from './flux-sources.ts';
import { type Release, readInputFile, renderChart, renderChartText } from './helm.ts';
import { edited } from './kustomization-file.ts';
import { kustomize } from './kustomize.ts';
import { digest } from './workspace.ts';

const MAX_RELEASE_NAME = 53;

function releaseName(spec: JsonObject, name: string): string {
  const full =
    textAt(spec, 'releaseName') || [textAt(spec, 'targetNamespace'), name].filter(Boolean).join('-');
  if (full.length <= MAX_RELEASE_NAME) return full;
  return `${full.slice(0, 40)}-${createHash('sha256').update(full).digest('hex').slice(0, 12)}`;
}

function requireSource(sourceRef: Json | undefined, object: Delivered, scope: Scope): Delivered {
  const reference = referenceOf(sourceRef, object);
  const [source] = scope.find(...reference);
  if (source === undefined)
    throw new Unresolvable(
      'remote-chart',
      `the chart's ${referenceText(reference)} is not in the repository`,
    );
  scope.content['source'] = pick(mapAt(source.value, 'spec'), 'url', 'ref');
  return source;
}

function chartOfTemplate(
  template: JsonObject,
  object: Delivered,
  scope: Scope,
): Pick<Release, 'chart' | 'values' | 'withoutDefaults'> {
  const { sourceRef } = template;
  const [name, files] = [textAt(template, 'chart'), textsAt(template, 'valuesFiles')];
  scope.content['chart'] = pick(template, 'chart', 'version', 'valuesFiles');
  if (textAt(sourceRef, 'kind') !== 'HelmRepository') {
    const chart = sourcePath(sourceRef, name, object, scope);
    const present = files.filter(
      (file) =>
        template['ignoreMissingValuesFiles'] !== true || scope.checkout.has(file.replace(/^\.\//, '')),
    );
    return {
      chart,
      values: present.map((file) => readInputFile('.', file, scope)),
      withoutDefaults: files.length > 0,
    };
  }
  const repository = textAt(requireSource(sourceRef, object, scope).value, 'spec', 'url');
  if (files.some((file) => file !== 'values.yaml'))
    throw new Unresolvable('unknown-values', 'values files inside a remote chart are not read');
  return { chart: { repository, name, version: textAt(template, 'version') }, values: [] };
}

function chartOf(object: Delivered, scope: Scope): Pick<Release, 'chart' | 'values' | 'withoutDefaults'> {
  const chartRef = at(object.value, 'spec', 'chartRef');
  if (chartRef === undefined)
    return chartOfTemplate(mapAt(object.value, 'spec', 'chart', 'spec'), object, scope);
  if (textAt(chartRef, 'kind') === 'ExternalArtifact')
    return { chart: sourcePath(chartRef, '.', object, scope), values: [] };
  const source = requireSource(chartRef, object, scope);
  const spec = mapAt(source.value, 'spec');
  if (source.key.kind === 'HelmChart') return chartOfTemplate(spec, source, scope);
  const [, repository = '', name = ''] = /^(.*)\/([^/]+)\/?$/.exec(textAt(spec, 'url')) ?? [];
  const version = ['digest', 'semver', 'tag'].map((field) => textAt(spec, 'ref', field)).find(Boolean) ?? '';
  return { chart: { repository, name, version }, values: [] };
}

/** Flux parses the value as `--set` does, unless it is literal or quoted. */
function setFlag(path: string, value: string, isLiteral: boolean): string {
  if (isLiteral) return `--set-literal=${path}=${value}`;
  return /^(['"]).*\1$/s.test(value)
    ? `--set-string=${path}=${value.replace(/^['"]+|['"]+$/g, '')}`
    : `--set=${path}=${value}`;
}

function valuesFrom(
  object: Delivered,
  scope: Scope,
): { values: string[]; flags: string[]; doubts: string[] } {
  const result: ReturnType<typeof valuesFrom> = { values: [], flags: [], doubts: [] };
  scope.content['valuesFrom'] = listAt(object.value, 'spec', 'valuesFrom').map((entry): Json => {
    const reference = referenceOf(entry, object);
    const [key, targetPath] = [textAt(entry, 'valuesKey') || 'values.yaml', textAt(entry, 'targetPath')];
    const { value, doubt } = dataOf(reference, scope.find, new Set())(key);
    if (targetPath !== '' && (value ?? doubt) !== undefined)
      result.flags.push(
        setFlag(targetPath, value ?? 'unknown-variable-values-from', at(entry, 'literal') === true),
      );
    else if (doubt !== undefined) result.doubts.push(`${key} ${doubt}`);
    else result.values.push(value ?? '');
    const hidden = (): string => digest(...reference, scope.find(...reference)[0]?.document.text ?? '');
    return { targetPath, data: value === undefined ? hidden() : comparableText(value) };
  });
  return result;
}

async function postRender(release: Release, renderers: readonly Json[], scope: Scope): Promise<Rendering> {
  const [manifests, gaps] = await renderChartText(release, scope);
  const edits = renderers.map((one) => pick(mapAt(one, 'kustomize'), 'patches', 'images')).reduce(edited, {});
  return { ...(await kustomize('.', edits, scope, { manifests })), gaps };
}

async function render(object: Delivered, scope: Scope): Promise<Output> {
  const spec = mapAt(object.value, 'spec');
  scope.content['spec'] = pick(spec, 'values', 'postRenderers', 'releaseName', 'targetNamespace', 'chartRef');
  const { values, flags, doubts } = valuesFrom(object, scope);
  const source = chartOf(object, scope);
  if (doubts.length > 0) {
    if (typeof source.chart === 'string') scope.deployed.add(source.chart);
    throw new Unresolvable('unknown-values', doubts.join('; '));
  }
  const namespace = textAt(spec, 'targetNamespace') || object.key.namespace;
  const release = {
    ...source,
    name: releaseName(spec, object.key.name),
    namespace,
    values: [...source.values, ...values, JSON.stringify(mapAt(spec, 'values'))],
    flags,
  };
  const renderers = listAt(spec, 'postRenderers');
  const rendering =
    renderers.length === 0 ? await renderChart(release, scope) : await postRender(release, renderers, scope);
  return { ...rendering, namespace, metadata: mapAt(spec, 'commonMetadata'), cluster: remoteCluster(spec) };
}

export const helmRelease: Follower = {
  missing: (object, find) => {
    const spec = mapAt(object.value, 'spec');
    const count = countMissing(
      [spec['chartRef'] ?? at(spec, 'chart', 'spec', 'sourceRef'), ...listAt(spec, 'valuesFrom')],
      object,
      find,
    );
    // Waits for all Kustomizations, including those that miss something themselves.
    return count > 0 || textAt(spec, 'chartRef', 'kind') === 'HelmChart' ? Number.MAX_SAFE_INTEGER : 0;
  },
  renders: (object) => [(scope) => render(object, scope)],
};
