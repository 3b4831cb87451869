import { posix } from 'node:path';
import picomatch from 'picomatch';
import { leavesOf, PLACEHOLDER_PREFIX } from '#core/model/unresolved.ts';
import type { JsonObject } from '#core/object/object.ts';
import { objectAt, scalarTextAt } from '#core/object/value-at.ts';
import {
  capabilityFlags,
  type Release,
  readInputFile,
  renderChart,
} from '#review/repository/builders/helm.ts';
import {
  applyKustomizationEdits,
  findKustomizationFile,
  readKustomizationFile,
} from '#review/repository/builders/kustomization-file.ts';
import { kustomize } from '#review/repository/builders/kustomize.ts';
import { withOwnChart } from '#review/repository/builders/own-chart.ts';
import { renderWithoutSecrets } from '#review/repository/builders/secret-values.ts';
import { Unresolvable } from '#review/repository/errors.ts';
import { deepMerge, pick } from '#review/repository/fields/copies.ts';
import { parseAs } from '#review/repository/fields/declare.ts';
import { ancestors, filesBelow, joinPaths } from '#review/repository/files/checkout.ts';
import { dropExternalFilePaths, gitSource } from '#review/repository/sources/git-source.ts';
import { isRemote } from '#review/repository/sources/remote.ts';
import {
  findSyntaxError,
  fingerprints,
  parseMap,
  type RenderGap,
  type RenderResult,
  splitObjects,
} from '#review/repository/walk/documents.ts';
import type {
  RenderedObject,
  RenderOutput,
  RenderPlan,
  Scope,
  SecretInput,
} from '#review/repository/walk/rendered-object.ts';
import { destinationName } from './destination.ts';
import { isHelmSecret, readHelmSecret, SECRET_PLACEHOLDER } from './helm-secrets.ts';
import { Application, ApplicationSource } from './objects.ts';

const SKIP_FILE = '+argocd:skip-file-rendering';

interface App extends Pick<Application, 'destination'> {
  readonly name: string;
  readonly sources: readonly ApplicationSource[];
  /** The scope of this repository. */
  readonly home: Scope;
}

/** Argo CD's `include`, `exclude` and Git file patterns let `*` match slashes. */
export function argoGlobMatcher(pattern: string): (path: string) => boolean {
  return pattern === '' ? () => false : picomatch(pattern, { bash: true, dot: true });
}

/** Matches Argo CD's `include` and `exclude`: `**` equals `*`, `{a}` equals `a`, and a leading `./` never matches. */
function directoryGlob(pattern: string): (path: string) => boolean {
  const plain = pattern.replace(/\*+/g, '*').replace(/\{([^,{}]*)\}/g, '$1');
  return argoGlobMatcher(plain.startsWith('./') ? '' : plain);
}

/** Reads the files that match an entry of `valueFiles` or `fileParameters`. */
async function readValues(
  file: string,
  chart: Release['chart'],
  isOptional: boolean,
  { sources, home }: App,
  chartScope: Scope,
): Promise<readonly string[]> {
  const [, ref, rest = ''] = /^\$([\w-]+)\/(.*)$/.exec(file) ?? [];
  let [path, scope] = [joinPaths('.', rest), chartScope];
  if (ref !== undefined) {
    const source = sources.find((one) => one.ref === ref);
    if (source === undefined) throw new Unresolvable('other-repository', `no source has the ref ${ref}`);
    home.content[ref] = { repoURL: source.repoURL, targetRevision: source.targetRevision };
    scope = await gitSource(source.repoURL, source.targetRevision, home).catch((error: unknown) => {
      // The source may be this repository under an unrecognized URL, so track the local file in case it changes.
      if (home.checkout.has(path)) home.inputs.add(path);
      throw error;
    });
  } else if (typeof chart !== 'string' || isRemote(file))
    throw new Unresolvable('unknown-values', `the values file ${file} is not in the repository`);
  else path = joinPaths(file.startsWith('/') ? '.' : chart, file);
  return (path.includes('*') ? matchingFiles(path, scope.checkout.files) : [path])
    .filter((one) => !isOptional || scope.checkout.has(one))
    .map((one) => readInputFile('.', one, scope));
}

async function renderHelm(
  chart: Release['chart'],
  { helm, path }: ApplicationSource,
  app: App,
  scope: Scope,
): Promise<RenderOutput> {
  const { namespace } = app.destination;
  const environment: JsonObject = { APP_NAME: app.name, APP_NAMESPACE: namespace, APP_SOURCE_PATH: path };
  const expand = (text: string): string =>
    text.replace(
      /\$\{?ARGOCD_(\w+)\}?/g,
      (_, name: string) => scalarTextAt(environment, name) || `${PLACEHOLDER_PREFIX}build-environment`,
    );
  const values: string[] = [];
  const secrets: SecretInput[] = [];
  const valueFiles = helm.valueFiles.filter((one) => typeof chart === 'string' || one !== 'values.yaml');
  for (const file of valueFiles.map(expand)) {
    if (isHelmSecret(file)) {
      const secret = readHelmSecret(file, chart, scope);
      secrets.push(secret);
      values.push(secret.values);
    } else values.push(...(await readValues(file, chart, helm.ignoreMissingValueFiles === true, app, scope)));
  }
  values.push(helm.valuesObject === undefined ? helm.values : JSON.stringify(helm.valuesObject));
  const flags = helm.parameters.map(({ name, value: given, forceString }) => {
    const value = expand(given);
    const escaped = /^\{.*\}$/.test(value) ? value : value.replace(/(?<!\\),/g, '\\,');
    return `--set${forceString ? '-string' : ''}=${name}=${escaped}`;
  });
  for (const parameter of helm.fileParameters) {
    const file = expand(parameter.path);
    const isSecret = isHelmSecret(file);
    if (isSecret) secrets.push(readHelmSecret(file, chart, scope));
    const value = isSecret ? SECRET_PLACEHOLDER : await readValues(file, chart, false, app, scope);
    flags.push(`--set-literal=${parameter.name}=${value}`);
  }
  const release = {
    chart,
    name: helm.releaseName || app.name,
    namespace: helm.namespace || namespace,
    values,
    flags: [...flags, ...capabilityFlags(helm), ...(helm.skipCrds ? [] : ['--include-crds'])],
  };
  return renderWithoutSecrets(secrets, scope, () => renderChart(release, scope));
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

function renderKustomize(directory: string, source: ApplicationSource, scope: Scope): Promise<RenderResult> {
  const { images, components, ignoreMissingComponents, ...others } = source.kustomize;
  const edits = {
    ...others,
    images: images.map(imageOverride),
    components: components.filter(
      (path) => !ignoreMissingComponents || scope.checkout.has(joinPaths(directory, path)),
    ),
  };
  const kustomization = applyKustomizationEdits(readKustomizationFile(directory, scope), edits);
  return kustomize(directory, kustomization, { ...scope, hasOnlyGit: true });
}

export function readPlainFiles(files: readonly string[], scope: Scope): RenderResult {
  const documents = files.flatMap((file) => {
    const text = readInputFile('.', file, scope);
    return text.includes(SKIP_FILE) ? [] : splitObjects(text, () => ({ file }));
  });
  return { documents, gaps: [] };
}

function renderDirectory(directory: string, source: JsonObject, scope: Scope): RenderResult {
  const { checkout, workspace } = scope;
  const { include, exclude, recurse } = parseAs(ApplicationSource, source).directory;
  const [isIncluded, isExcluded] = [directoryGlob(include || '*'), directoryGlob(exclude)];
  const all = recurse ? filesBelow(checkout, directory) : checkout.children(directory);
  const files = all.filter((file) => {
    const path = posix.relative(directory, file);
    return !checkout.isDirectory(file) && isIncluded(path) && !isExcluded(path);
  });
  const gaps = files
    .filter((file) => file.endsWith('.jsonnet'))
    .map(
      (file): RenderGap => ({
        id: file,
        file,
        reason: 'not-rendered',
        message: 'Jsonnet is only evaluated by a --renderer',
        content: {
          options: objectAt(source, 'directory'),
          ...fingerprints(
            [file, ...checkout.files.filter((one) => one.endsWith('.libsonnet'))],
            checkout,
            workspace,
          ),
        },
      }),
    );
  // A diff compares these files as part of the gap, so they are not listed again as unreached.
  for (const file of gaps.flatMap(({ content }) => Object.keys(content)).filter(checkout.has))
    scope.inputs.add(file);
  const manifests = files.filter((file) => /\.(?:ya?ml|json)$/.test(file));
  // Argo CD ignores a malformed file only if it does not look like a manifest.
  const malformed = manifests
    .filter((file) =>
      ['apiVersion:', 'kind:', 'metadata:'].every((word) => checkout.text(file).includes(word)),
    )
    .filter((file) => !checkout.text(file).includes(SKIP_FILE))
    .flatMap((file) => findSyntaxError(file, checkout, workspace) ?? []);
  for (const { file } of malformed) scope.inputs.add(file);
  const readable = manifests.filter((file) => !malformed.some((gap) => gap.file === file));
  return { ...readPlainFiles(readable, scope), gaps: [...gaps, ...malformed] };
}

function renderPath(given: JsonObject, app: App, scope: Scope): RenderOutput | Promise<RenderOutput> {
  const { checkout, workspace } = scope;
  const path = joinPaths('.', parseAs(ApplicationSource, given).path);
  // A missing path is not a build error: Argo CD leaves the application unchanged, and retired environments often have
  // one.
  if (!checkout.has(path) && !path.startsWith('..') && !ancestors(path).some(checkout.isLink))
    throw new Unresolvable('missing-path', `${path} does not exist`);
  const directory = checkout.resolve('.', path);
  scope.deployed.add(directory);
  const overridden = ['.argocd-source.yaml', `.argocd-source-${app.name}.yaml`]
    .map((name) => joinPaths(directory, name))
    .filter(checkout.has)
    .map((file) => parseMap(readInputFile('.', file, scope), file, workspace))
    .reduce(deepMerge, given);
  const source = parseAs(ApplicationSource, overridden, 'source');
  if (source.plugin !== undefined) throw new Unresolvable('plugin', 'config management plugins are not run');
  // Argo CD drops options that are all empty. Without options, a kustomization wins over a chart.
  const tool =
    ['helm', 'kustomize', 'directory'].find((name) =>
      leavesOf(objectAt(overridden, name)).some(({ value }) => value),
    ) ??
    (findKustomizationFile(directory, checkout)
      ? 'kustomize'
      : checkout.has(joinPaths(directory, 'Chart.yaml')) && 'helm');
  if (tool === 'helm') return renderHelm(directory, source, app, scope);
  if (tool === 'kustomize') return renderKustomize(directory, source, scope);
  return renderDirectory(directory, overridden, scope);
}

async function render(
  given: JsonObject,
  source: ApplicationSource,
  app: App,
  copy?: Scope,
): Promise<RenderOutput> {
  const { destination, home } = app;
  home.content['spec'] = { source: given, destination: pick(destination, 'name', 'server', 'namespace') };
  // An OCI source names its chart at the end of the URL.
  const [, url = source.repoURL, name = source.chart] =
    (source.chart === '' && /^(oci:\/\/.+)\/([^/]+)$/.exec(source.repoURL)) || [];
  const chart = {
    repository: url.includes('://') ? url : `oci://${url}`,
    name,
    version: source.targetRevision,
  };
  const scope = copy ?? (name === '' ? await gitSource(url, source.targetRevision, home) : home);
  const rendering = await (name === '' && !copy
    ? renderPath(given, app, scope)
    : renderHelm(copy ? '.' : chart, source, app, scope));
  return {
    ...dropExternalFilePaths(scope, rendering),
    namespace: destination.namespace,
    cluster: destinationName(destination, home),
  };
}

export function planApplicationRender({ key: { name }, value }: RenderedObject): RenderPlan {
  const { destination, ...spec } = parseAs(Application, value['spec'], 'spec');
  const all = (spec.sources.length > 0 ? spec.sources : [spec.source ?? spec.sourceHydrator.drySource]).map(
    (given) => ({ given, source: parseAs(ApplicationSource, given, 'source') }),
  );
  const sources = all.map(({ source }) => source);
  return {
    renders: all
      .filter(({ source }) => source.ref === '' || source.path || source.chart)
      .map(
        ({ given, source }) =>
          (home) =>
            withOwnChart(home, (copy) => render(given, source, { name, destination, sources, home }, copy)),
      ),
  };
}
