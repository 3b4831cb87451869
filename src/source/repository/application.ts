import { posix } from 'node:path';
import picomatch from 'picomatch';
import { leavesOf } from '#core/model/unresolved.ts';
import type { Json, JsonObject } from '#core/object/object.ts';
import { ancestors, filesBelow, joinPaths } from './checkout.ts';
import type { Delivered, Follower, Output, Scope } from './delivery.ts';
import { fingerprints, type Gap, parseMap, type Rendering, wantedDocuments } from './documents.ts';
import { Unresolvable } from './errors.ts';
import { at, listAt, mapAt, merged, pick, textAt, textsAt } from './fields.ts';
import { capabilityFlags, type Release, readInputFile, renderChart } from './helm.ts';
import { requireThisRepository } from './identity.ts';
import { edited, kustomizationIn, readKustomizationFile } from './kustomization-file.ts';
import { kustomize } from './kustomize.ts';
import { isRemote, normalizeUrl } from './remote.ts';

function sourcesOf({ value }: Delivered): readonly JsonObject[] {
  const sources = listAt(value, 'spec', 'sources').map((one) => mapAt(one));
  return sources.length > 0
    ? sources
    : [mapAt(at(value, 'spec', 'source') ?? at(value, 'spec', 'sourceHydrator', 'drySource'))];
}

function requireLocal(source: Json | undefined, { identity }: Scope): void {
  requireThisRepository(textAt(source, 'repoURL'), textAt(source, 'targetRevision'), identity);
}

/** Argo CD's `include`, `exclude` and Git file patterns let `*` match slashes. */
export function greedyGlob(pattern: string): (path: string) => boolean {
  return pattern === '' ? () => false : picomatch(pattern, { bash: true, dot: true });
}

/** In `include` and `exclude`, `**` is no more than `*`, braces may hold one choice, and `./` matches nothing. */
function directoryGlob(pattern: string): (path: string) => boolean {
  const plain = pattern.replace(/\*+/g, '*').replace(/\{([^,{}]*)\}/g, '$1');
  return greedyGlob(plain.startsWith('./') ? '' : plain);
}

function valuesPath(file: string, chart: Release['chart'], application: Delivered, scope: Scope): string {
  const [, ref, rest = ''] = /^\$([\w-]+)\/(.*)$/.exec(file) ?? [];
  if (ref !== undefined) {
    // The source may be this repository under a URL that is not recognized, so a change of the file must show.
    if (scope.checkout.has(joinPaths('.', rest))) scope.inputs.add(joinPaths('.', rest));
    requireLocal(
      sourcesOf(application).find((one) => one['ref'] === ref),
      scope,
    );
    return joinPaths('.', rest);
  }
  if (typeof chart !== 'string' || isRemote(file))
    throw new Unresolvable('unknown-values', `the values file ${file} is not in the repository`);
  return joinPaths(file.startsWith('/') ? '.' : chart, file);
}

function renderHelm(
  chart: Release['chart'],
  source: JsonObject,
  application: Delivered,
  scope: Scope,
): Promise<Rendering> {
  const helm = mapAt(source, 'helm');
  const { checkout } = scope;
  const namespace = textAt(application.value, 'spec', 'destination', 'namespace');
  const environment: JsonObject = {
    APP_NAME: application.key.name,
    APP_NAMESPACE: namespace,
    APP_SOURCE_PATH: textAt(source, 'path'),
  };
  const expand = (text: string): string =>
    text.replace(
      /\$\{?ARGOCD_(\w+)\}?/g,
      (_, name: string) => textAt(environment, name) || 'unknown-variable-build-environment',
    );
  const pathOf = (file: string): string => valuesPath(expand(file), chart, application, scope);
  const files = textsAt(helm, 'valueFiles')
    .filter((file) => typeof chart === 'string' || file !== 'values.yaml')
    .map(pathOf)
    .flatMap((path) => (path.includes('*') ? matchingFiles(path, checkout.files) : [path]))
    .filter((path) => helm['ignoreMissingValueFiles'] !== true || checkout.has(path));
  const inline =
    at(helm, 'valuesObject') === undefined ? textAt(helm, 'values') : JSON.stringify(helm['valuesObject']);
  const parameters = listAt(helm, 'parameters').map((one) => {
    const value = expand(textAt(one, 'value'));
    const escaped = /^\{.*\}$/.test(value) ? value : value.replace(/(?<!\\),/g, '\\,');
    return `--set${at(one, 'forceString') === true ? '-string' : ''}=${textAt(one, 'name')}=${escaped}`;
  });
  const fileParameters = listAt(helm, 'fileParameters').map(
    (one) => `--set-literal=${textAt(one, 'name')}=${readInputFile('.', pathOf(textAt(one, 'path')), scope)}`,
  );
  const release = {
    chart,
    name: textAt(helm, 'releaseName') || application.key.name,
    namespace: textAt(helm, 'namespace') || namespace,
    values: [...files.map((file) => readInputFile('.', file, scope)), inline],
    flags: [...parameters, ...fileParameters, ...capabilityFlags(helm)],
  };
  return renderChart(release, scope);
}

function matchingFiles(pattern: string, files: readonly string[]): readonly string[] {
  const matches = picomatch(pattern);
  return files.filter((file) => matches(file));
}

function imageOverride(text: string): JsonObject {
  const [, old, newName = '', newTag = '', digest = ''] =
    /^(?:([^=]+)=)?(.+?)(?::([^:/@]+))?(?:@(.+))?$/.exec(text) ?? [];
  return pick({ name: old ?? newName, newName, newTag, digest }, 'name', 'newName', 'newTag', 'digest');
}

function renderKustomize(directory: string, options: JsonObject, scope: Scope): Promise<Rendering> {
  const edits = {
    ...pick(options, 'namespace', 'namePrefix', 'nameSuffix', 'patches', 'commonLabels', 'commonAnnotations'),
    images: textsAt(options, 'images').map(imageOverride),
    components: textsAt(options, 'components').filter(
      (path) => options['ignoreMissingComponents'] !== true || scope.checkout.has(joinPaths(directory, path)),
    ),
  };
  return kustomize(directory, edited(readKustomizationFile(directory, scope), edits), scope);
}

export function readPlainFiles(files: readonly string[], scope: Scope): Rendering {
  const documents = files.flatMap((file) => {
    const text = readInputFile('.', file, scope).replace(/^\uFEFF/, '');
    return text.includes('+argocd:skip-file-rendering')
      ? []
      : wantedDocuments(text, scope.workspace, () => ({ file }));
  });
  return { documents, gaps: [] };
}

function renderDirectory(directory: string, options: JsonObject, scope: Scope): Rendering {
  const { checkout, workspace } = scope;
  const [isIncluded, isExcluded] = [
    directoryGlob(textAt(options, 'include') || '*'),
    directoryGlob(textAt(options, 'exclude')),
  ];
  const all = options['recurse'] === true ? filesBelow(checkout, directory) : checkout.children(directory);
  const files = all.filter((file) => {
    const path = posix.relative(directory, file);
    return !checkout.isDirectory(file) && isIncluded(path) && !isExcluded(path);
  });
  const gaps = files
    .filter((file) => file.endsWith('.jsonnet'))
    .map(
      (file): Gap => ({
        id: file,
        file,
        reason: 'not-rendered',
        message: 'Jsonnet is only evaluated by a --renderer',
        content: {
          options,
          ...fingerprints(
            [file, ...checkout.files.filter((one) => one.endsWith('.libsonnet'))],
            checkout,
            workspace,
          ),
        },
      }),
    );
  return {
    ...readPlainFiles(
      files.filter((file) => /\.(?:ya?ml|json)$/.test(file)),
      scope,
    ),
    gaps,
  };
}

function renderPath(given: JsonObject, application: Delivered, scope: Scope): Rendering | Promise<Rendering> {
  const { checkout, workspace } = scope;
  requireLocal(given, scope);
  const path = joinPaths('.', textAt(given, 'path'));
  // Argo CD leaves such an application as it is. Repositories keep them for retired environments.
  if (!checkout.has(path) && !path.startsWith('..') && !ancestors(path).some(checkout.isLink))
    throw new Unresolvable('missing-path', `${path} does not exist`);
  const directory = checkout.resolve('.', path);
  scope.deployed.add(directory);
  const source = ['.argocd-source.yaml', `.argocd-source-${application.key.name}.yaml`]
    .map((name) => joinPaths(directory, name))
    .filter(checkout.has)
    .map((file) => parseMap(readInputFile('.', file, scope), file, workspace))
    .reduce(merged, given);
  if (at(source, 'plugin') !== undefined)
    throw new Unresolvable('plugin', 'config management plugins are not run');
  // Argo CD drops options that are all empty. Without options, a kustomization wins over a chart.
  const tool =
    ['helm', 'kustomize', 'directory'].find((name) =>
      leavesOf(mapAt(source, name)).some(({ value }) => value),
    ) ??
    (kustomizationIn(directory, checkout)
      ? 'kustomize'
      : checkout.has(joinPaths(directory, 'Chart.yaml')) && 'helm');
  if (tool === 'helm') return renderHelm(directory, source, application, scope);
  if (tool === 'kustomize') return renderKustomize(directory, mapAt(source, 'kustomize'), scope);
  return renderDirectory(directory, mapAt(source, 'directory'), scope);
}

async function render(source: JsonObject, application: Delivered, scope: Scope): Promise<Output> {
  const destination = mapAt(application.value, 'spec', 'destination');
  scope.content['spec'] = { source, destination };
  // An OCI source names its chart at the end of the URL.
  const [, url = textAt(source, 'repoURL'), name = textAt(source, 'chart')] =
    (!source['chart'] && /^(oci:\/\/.+)\/([^/]+)$/.exec(textAt(source, 'repoURL'))) || [];
  const chart = {
    repository: url.includes('://') ? url : `oci://${url}`,
    name,
    version: textAt(source, 'targetRevision'),
  };
  const rendering = await (name === ''
    ? renderPath(source, application, scope)
    : renderHelm(chart, source, application, scope));
  const cluster = textAt(destination, 'name') || normalizeUrl(textAt(destination, 'server'));
  return {
    ...rendering,
    namespace: textAt(destination, 'namespace'),
    cluster: /^(?:in-cluster$|kubernetes\.default\b)/.test(cluster) ? '' : cluster,
  };
}

export const application: Follower = {
  renders: (object) =>
    sourcesOf(object)
      .filter((source) => source['ref'] === undefined || source['path'] || source['chart'])
      .map((source) => (scope) => render(source, object, scope)),
};
