import { posix } from 'node:path';
import type { JsonObject } from '#core/object/object.ts';
import { objectAt, scalarTextAt } from '#core/object/value-at.ts';
import {
  applyKustomizationEdits,
  findKustomizationFile,
  readKustomizationFile,
} from '#review/repository/builders/kustomization-file.ts';
import { kustomize } from '#review/repository/builders/kustomize.ts';
import { buildFailed } from '#review/repository/errors.ts';
import { omit } from '#review/repository/fields/copies.ts';
import { parseAs } from '#review/repository/fields/declare.ts';
import { type Checkout, joinPaths } from '#review/repository/files/checkout.ts';
import { dropExternalFilePaths } from '#review/repository/sources/git-source.ts';
import type {
  FindRendered,
  RenderedObject,
  RenderOutput,
  RenderPlan,
  Scope,
} from '#review/repository/walk/rendered-object.ts';
import { Kustomization } from './objects.ts';
import {
  countMissing,
  keysOf,
  remoteClusterName,
  sourcePath,
  variablesFromConfigMapOrSecret,
  withDefaultNamespace,
} from './sources.ts';
import type { Variable, VariableLookup } from './substitute.ts';

function scan(directory: string, checkout: Checkout): readonly string[] {
  return checkout.children(directory).flatMap((path) => {
    if (!checkout.isDirectory(path)) return /\.ya?ml$/.test(path) ? [path] : [];
    return findKustomizationFile(path, checkout) === undefined ? scan(path, checkout) : [path];
  });
}

/** Builds a directory as kustomize-controller does, generating a kustomization if there is none. */
export function buildDirectory(
  directory: string,
  scope: Scope,
  edits: JsonObject = {},
): Promise<RenderOutput> {
  const { checkout } = scope;
  if (!checkout.isDirectory(directory)) throw buildFailed(`${directory} is not a directory`);
  scope.deployed.add(directory);
  if (findKustomizationFile(directory, checkout) !== undefined)
    return kustomize(
      directory,
      applyKustomizationEdits(readKustomizationFile(directory, scope), edits),
      scope,
    );
  const resources = scan(directory, checkout).map((path) => `./${posix.relative(directory, path)}`);
  return kustomize(directory, applyKustomizationEdits({ resources }, edits), scope);
}

/**
 * The variables that name a claim and have a default, as in `${VOLSYNC_CLAIM:-${APP}}`. A Secret with unknown keys is
 * assumed not to set them. Otherwise, a claim that adopts such a name would count as deleted.
 */
function optionalClaimNames({ documents }: RenderOutput): readonly string[] {
  return documents
    .filter(({ kind }) => kind === 'PersistentVolumeClaim')
    .flatMap(({ text }) => /^ {2}name: .*?\$\{(\w+)(?::-|:?=)/m.exec(text)?.[1] ?? []);
}

function variablesOf(
  { postBuild }: Kustomization,
  object: RenderedObject,
  find: FindRendered,
  inputs: Set<string>,
  claimNames: readonly string[],
): VariableLookup | undefined {
  const inline = postBuild.substitute;
  const sources = postBuild.substituteFrom.map((one) =>
    variablesFromConfigMapOrSecret(withDefaultNamespace(one, object), find, inputs),
  );
  if (sources.length + Object.keys(inline).length === 0 && postBuild.substituteStrategy !== 'Always')
    return undefined;
  const names = postBuild.substituteFrom.flatMap(
    (one) => keysOf(withDefaultNamespace(one, object), find) ?? [],
  );
  const invalid = [...names, ...Object.keys(inline)].find((name) => !/^[A-Za-z_]\w*$/.test(name));
  if (invalid !== undefined)
    throw buildFailed(
      `Flux rejects the variable name ${invalid}; use only letters, digits and _, and no digit first`,
    );
  sources.push((name) => (Object.hasOwn(inline, name) ? { value: scalarTextAt(inline, name) } : {}));
  return (name) => {
    let result: Variable = {};
    for (const source of sources) {
      const found = source(name);
      if (found.mayBeUnset && claimNames.includes(name)) continue;
      result =
        found.value === undefined ? { ...result, ...found } : { value: found.value.replaceAll('\n', '') };
    }
    return result;
  };
}

async function render(spec: Kustomization, object: RenderedObject, home: Scope): Promise<RenderOutput> {
  home.content['spec'] = omit(
    objectAt(object.value, 'spec'),
    'interval',
    'retryInterval',
    'timeout',
    'wait',
    'dependsOn',
    'healthChecks',
  );
  const [directory, scope] = await sourcePath(spec.sourceRef, spec.path, object, home);
  const { targetNamespace: namespace, namePrefix, nameSuffix, patches, images } = spec;
  const components = spec.components.filter(
    (path) => !spec.ignoreMissingComponents || scope.checkout.has(joinPaths(directory, path)),
  );
  scope.deployed.add(directory);
  const edits = { namespace, namePrefix, nameSuffix, patches, images, components };
  const output = dropExternalFilePaths(
    scope,
    await buildDirectory(directory, { ...scope, lacksHelm: true, hasOnlyGit: true }, edits),
  );
  const own = scope.findIn(output);
  const find: FindRendered = (...reference) => [...scope.find(...reference), ...own(...reference)];
  return {
    ...output,
    variables: variablesOf(spec, object, find, home.inputs, optionalClaimNames(output)),
    metadata: spec.commonMetadata,
    cluster: remoteClusterName(spec),
  };
}

export function planKustomizationRender(object: RenderedObject): RenderPlan {
  const spec = parseAs(Kustomization, object.value['spec'], 'spec');
  return {
    missing: (find) => countMissing([spec.sourceRef, ...spec.postBuild.substituteFrom], object, find),
    renders: [(scope) => render(spec, object, scope)],
  };
}
