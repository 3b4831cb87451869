import { posix } from 'node:path';
import ignore from 'ignore';
import type { JsonObject } from '#core/object/object.ts';
import { ancestors, type Checkout, joinPaths } from './checkout.ts';
import type { Delivered, Find, Follower, Output, Scope } from './delivery.ts';
import { buildFailed, Unresolvable } from './errors.ts';
import { at, listAt, mapAt, omit, pick, textAt, textsAt } from './fields.ts';
import { countMissing, dataOf, referenceOf, remoteCluster, sourcePath } from './flux-sources.ts';
import { edited, kustomizationIn, readKustomizationFile } from './kustomization-file.ts';
import { kustomize } from './kustomize.ts';
import type { Variable, Variables } from './substitute.ts';

/** The YAML files that source-controller leaves out by default. */
const DEFAULT_IGNORE = [
  '.github/',
  '.circleci/',
  '.travis.yml',
  '.gitlab-ci.yml',
  'appveyor.yml',
  '.drone.yml',
  'cloudbuild.yaml',
  'codeship-services.yml',
  'codeship-steps.yml',
  '.goreleaser.yml',
  '.sops.yaml',
  '.flux.yaml',
].join('\n');

/** Rules of deeper `.sourceignore` files win, and the source's `spec.ignore` wins over all. */
function isIgnored(path: string, sourceRules: string, { checkout, workspace }: Scope): boolean {
  const files = ancestors(path).filter((one) => checkout.has(joinPaths(one, '.sourceignore')));
  const layers = [
    ['.', sourceRules],
    ...files.map((one) => [one, checkout.text(joinPaths(one, '.sourceignore'))]),
    ['.', DEFAULT_IGNORE],
  ];
  for (const [directory = '.', rules = ''] of layers) {
    const matcher = workspace.once(`ignore ${rules}`, () =>
      ignore({ ignorecase: false, allowRelativePaths: true }).add(rules),
    );
    // Unlike Git, Flux can include a path again whose parent directory is excluded.
    const relative = posix.relative(directory, path);
    const included = rules
      .split('\n')
      .filter((rule) => rule.startsWith('!'))
      .map((rule) => rule.slice(1));
    const { ignored, unignored, rule } = matcher.test(relative);
    if (ignored && /^\/?\*+$/.test(rule?.pattern ?? '')) return !ignore().add(included).ignores(relative);
    if (ignored || unignored) return ignored;
  }
  return false;
}

function scan(directory: string, checkout: Checkout): readonly string[] {
  return checkout.children(directory).flatMap((path) => {
    if (!checkout.isDirectory(path)) return /\.ya?ml$/.test(path) ? [path] : [];
    return kustomizationIn(path, checkout) === undefined ? scan(path, checkout) : [path];
  });
}

/** Builds a directory as kustomize-controller does, generating a kustomization if there is none. */
export function buildDirectory(
  directory: string,
  scope: Scope,
  edits: JsonObject = {},
  ignoreRules = '',
): Promise<Output> {
  const { checkout } = scope;
  if (!checkout.isDirectory(directory)) throw buildFailed(`${directory} is not a directory`);
  scope.deployed.add(directory);
  if (kustomizationIn(directory, checkout) !== undefined)
    return kustomize(directory, edited(readKustomizationFile(directory, scope), edits), scope);
  const resources = scan(directory, checkout)
    .filter((path) => !isIgnored(kustomizationIn(path, checkout) ?? path, ignoreRules, scope))
    .map((path) => `./${posix.relative(directory, path)}`);
  return kustomize(directory, edited({ resources }, edits), scope);
}

function variablesOf(object: Delivered, find: Find, inputs: Set<string>): Variables | undefined {
  const postBuild = mapAt(object.value, 'spec', 'postBuild');
  const inline = mapAt(postBuild, 'substitute');
  const sources = listAt(postBuild, 'substituteFrom').map((one) =>
    dataOf(referenceOf(one, object), find, inputs),
  );
  if (sources.length + Object.keys(inline).length === 0 && postBuild['substituteStrategy'] !== 'Always')
    return undefined;
  sources.push((name) => (Object.hasOwn(inline, name) ? { value: textAt(inline, name) } : {}));
  return (name) => {
    let result: Variable = {};
    for (const source of sources) {
      const found = source(name);
      result =
        found.value === undefined ? { ...result, ...found } : { value: found.value.replaceAll('\n', '') };
    }
    return result;
  };
}

async function render(object: Delivered, scope: Scope): Promise<Output> {
  const spec = mapAt(object.value, 'spec');
  const edits = pick(
    { ...spec, namespace: textAt(spec, 'targetNamespace') },
    'namespace',
    'namePrefix',
    'nameSuffix',
    'patches',
    'images',
  );
  scope.content['spec'] = omit(
    spec,
    'interval',
    'retryInterval',
    'timeout',
    'wait',
    'dependsOn',
    'healthChecks',
  );
  const directory = sourcePath(spec['sourceRef'], textAt(spec, 'path'), object, scope);
  const components = textsAt(spec, 'components').filter(
    (path) => spec['ignoreMissingComponents'] !== true || scope.checkout.has(joinPaths(directory, path)),
  );
  const [source] = scope.find(...referenceOf(spec['sourceRef'], object));
  scope.deployed.add(directory);
  const ignoreRules = textAt(source?.value, 'spec', 'ignore');
  const file = kustomizationIn(directory, scope.checkout);
  if (
    file !== undefined &&
    textAt(spec, 'sourceRef', 'kind') === 'GitRepository' &&
    isIgnored(file, ignoreRules, scope)
  )
    throw buildFailed(`${file} is left out of the source by .sourceignore or spec.ignore`);
  const output = await buildDirectory(directory, scope, { ...edits, components }, ignoreRules);
  const own = scope.findIn(output);
  const find: Find = (...reference) => [...scope.find(...reference), ...own(...reference)];
  return {
    ...output,
    variables: variablesOf(object, find, scope.inputs),
    metadata: mapAt(spec, 'commonMetadata'),
    cluster: remoteCluster(spec),
  };
}

export const fluxKustomization: Follower = {
  missing: (object, find) =>
    countMissing(
      [at(object.value, 'spec', 'sourceRef'), ...listAt(object.value, 'spec', 'postBuild', 'substituteFrom')],
      object,
      find,
    ),
  renders: (object) => [(scope) => render(object, scope)],
};

/** Content that is stored under its file's path lets a diff point at the edited line. */
function providerLabel({ document: { file }, key }: Delivered, content: JsonObject): string {
  return file === undefined || file in content ? key.name : file;
}

export const resourceSet: Follower = {
  // Providers can be selected by label, so all other objects go first.
  missing: () => Number.MAX_SAFE_INTEGER,
  renders: ({ key, value }) => [
    ({ content, find }) => {
      content['spec'] = pick(
        mapAt(value, 'spec'),
        'inputs',
        'inputsFrom',
        'inputStrategy',
        'resources',
        'resourcesTemplate',
        'steps',
      );
      for (const from of listAt(value, 'spec', 'inputsFrom'))
        for (const provider of find(
          'ResourceSetInputProvider',
          key.namespace,
          textAt(from, 'name') || undefined,
        ))
          content[providerLabel(provider, content)] = pick(provider.value, 'spec');
      throw new Unresolvable('resource-set', 'ResourceSets are only expanded by a --renderer such as flate');
    },
  ],
};
