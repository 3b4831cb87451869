import { posix } from 'node:path';
import { objectAt, scalarTextAt } from '#core/object/value-at.ts';
import { Unresolvable } from '#review/repository/errors.ts';
import { pick } from '#review/repository/fields/copies.ts';
import { parseAs } from '#review/repository/fields/declare.ts';
import { ancestors, type Checkout, isWithin, joinPaths } from '#review/repository/files/checkout.ts';
import { gitSource } from '#review/repository/sources/git-source.ts';
import type { FindRendered, RenderedObject, Scope } from '#review/repository/walk/rendered-object.ts';
import { SOPS_VALUE_PREFIX } from '#source/objects/encrypted.ts';
import { type ArtifactSource, inArtifact } from './artifact.ts';
import {
  type Artifact,
  ArtifactGenerator,
  ConfigMapOrSecret,
  ExternalSecret,
  type Kustomization,
  type Reference,
  Source,
  SourceFiles,
} from './objects.ts';
import type { Variable, VariableLookup } from './substitute.ts';

/** Fills in the namespace of the object that holds the reference. */
export function withDefaultNamespace(
  { kind, namespace, name }: Reference,
  { key }: RenderedObject,
): Reference {
  return { kind, namespace: namespace || key.namespace, name };
}

export function referenceText({ kind, namespace, name }: Reference): string {
  return `${kind} ${namespace}/${name}`;
}

export function lookUp({ kind, namespace, name }: Reference, find: FindRendered): RenderedObject | undefined {
  return find(kind, namespace, name)[0];
}

/** Whether this is the source that `flux bootstrap` creates. It is usually not in Git. */
function isBootstrapSource(reference: Reference, object: RenderedObject): boolean {
  if (object.parent !== undefined) return isBootstrapSource(reference, object.parent);
  const { kind, name } = reference;
  return (
    name === 'flux-system' ||
    (kind === 'GitRepository' && name === scalarTextAt(object.value, 'spec', 'sourceRef', 'name'))
  );
}

interface Generated {
  readonly generator: RenderedObject;
  readonly artifact: Artifact;
}

function artifactOf({ namespace, name }: Reference, find: FindRendered): Generated | undefined {
  for (const generator of find('ArtifactGenerator', namespace)) {
    const { data } = ArtifactGenerator.safeParse(generator.value['spec']);
    const artifact = data?.artifacts.find((one) => one.name === name);
    if (artifact !== undefined) return { generator, artifact };
  }
  return undefined;
}

export function countMissing(
  references: readonly Reference[],
  object: RenderedObject,
  find: FindRendered,
): number {
  return references
    .map((one) => withDefaultNamespace(one, object))
    .filter((one) =>
      one.kind === 'ExternalArtifact'
        ? !artifactOf(one, find)
        : one.name !== 'flux-system' && lookUp(one, find) === undefined,
    ).length;
}

/** A path, and the scope of the repository that holds it. */
export type ScopedPath = readonly [path: string, scope: Scope];

/** Follows an ArtifactGenerator if exactly one of its steps copies a whole directory to the path. */
function artifactPath(reference: Reference, path: string, scope: Scope): Promise<ScopedPath> {
  const { generator, artifact } = artifactOf(reference, scope.find) ?? {};
  scope.content['artifact'] = artifact ?? null;
  const [step, ...more] = (artifact?.copy ?? [])
    .map((one) => ({ ...one, to: joinPaths('.', one.to.replace('@artifact', '.')) }))
    .filter(({ to }) => isWithin(to, path) || isWithin(path, to));
  const [, alias, from] = /^@([^/]+)\/([^*]*?)(?:\*\*|\/)$/.exec(step?.from ?? '') ?? [];
  const source = parseAs(ArtifactGenerator, generator?.value['spec']).sources.find(
    (one) => one.alias === alias,
  );
  const isPlainCopy = step && more.length + step.exclude.length === 0 && isWithin(step.to, path);
  if (!generator || !source || from === undefined || !isPlainCopy || source.kind === 'ExternalArtifact')
    throw new Unresolvable(
      'generator',
      `${referenceText(reference)} is not a plain copy of a directory of this repository`,
    );
  return sourcePath(source, joinPaths(from, posix.relative(step.to, path)), generator, scope);
}

/** The root of an OCI or Bucket bootstrap source that has the path. It may be any ancestor of the referring file. */
export function bootstrapRoot(path: string, file: string | undefined, { has }: Checkout): string {
  return ancestors(file ?? '.').findLast((root) => has(joinPaths(root, path))) ?? '.';
}

function pathInArtifact(path: string, whole: Scope, source: ArtifactSource): ScopedPath {
  const scope = inArtifact(whole, source);
  // A directory that the archive lacks must not become an entry point.
  if (whole.checkout.has(path) && !scope.checkout.has(path)) whole.deployed.add(path);
  return [scope.checkout.resolve('.', path), scope];
}

/** Finds a path of a Flux source. Throws if the source is not available. */
export async function sourcePath(
  sourceRef: Reference,
  given: string,
  object: RenderedObject,
  scope: Scope,
): Promise<ScopedPath> {
  const reference = withDefaultNamespace(sourceRef, object);
  const { kind, name } = reference;
  if (kind === 'ExternalArtifact') return artifactPath(reference, joinPaths('.', given), scope);
  const source = lookUp(reference, scope.find);
  const isPackaged = kind !== 'GitRepository' && name === 'flux-system';
  const root = isPackaged ? bootstrapRoot(given, object.document.file, scope.checkout) : '.';
  const path = joinPaths(root, given);
  const files = parseAs(SourceFiles, source?.value['spec'], `${referenceText(reference)}: spec`);
  scope.content['source'] = pick(objectAt(source?.value, 'spec'), 'url', 'ref', 'bucketName', 'include');
  if (kind === 'GitRepository' && source !== undefined && name !== 'flux-system') {
    const { url, ref } = parseAs(Source, source.value['spec'], `${referenceText(reference)}: spec`);
    const other = await gitSource(url, ref.commit || ref.name || ref.semver || ref.tag || ref.branch, scope);
    return pathInArtifact(path, other, files);
  }
  const mustExist =
    kind === 'GitRepository' && name === 'flux-system' && (source !== undefined || !scope.identity.isTenant);
  if (!isBootstrapSource(reference, object) || !(mustExist || scope.checkout.has(path)))
    throw new Unresolvable(
      'other-repository',
      `${referenceText(reference)} is not known to be this repository`,
    );
  return pathInArtifact(path, scope, { root, ...files });
}

function externalSecretsFor({ namespace, name }: Reference, find: FindRendered): readonly RenderedObject[] {
  return find('ExternalSecret', namespace).filter(
    ({ key, value }) => (scalarTextAt(value, 'spec', 'target', 'name') || key.name) === name,
  );
}

/** The manifest of a ConfigMap or Secret, and the objects that generate it. */
export function providersOf(reference: Reference, find: FindRendered): readonly RenderedObject[] {
  const { kind, namespace, name } = reference;
  const declared = find(kind, namespace, name);
  if (kind !== 'Secret') return declared;
  return [...declared, ...find('SealedSecret', namespace, name), ...externalSecretsFor(reference, find)];
}

/** The keys of a ConfigMap or Secret, if its manifest or the object that generates it lists them all. */
export function keysOf(
  { kind, namespace, name }: Reference,
  find: FindRendered,
): readonly string[] | undefined {
  if (kind !== 'Secret') return Object.keys(objectAt(find(kind, namespace, name)[0]?.value, 'data'));
  const [manifest] = [...find('Secret', namespace, name), ...find('SealedSecret', namespace, name)];
  if (manifest !== undefined) {
    const { data: secret } = ConfigMapOrSecret.safeParse(manifest.value);
    return secret && Object.keys({ ...secret.data, ...secret.stringData, ...secret.spec.encryptedData });
  }
  const [generator] = externalSecretsFor({ kind, namespace, name }, find);
  const external = generator && ExternalSecret.safeParse(generator.value['spec']).data;
  if (external === undefined || external.target.template.templateFrom.length > 0) return undefined;
  const { data, mergePolicy } = external.target.template;
  const templated = Object.keys(data);
  if (templated.length > 0 && mergePolicy !== 'Merge') return templated;
  return external.dataFrom.length > 0
    ? undefined
    : [...templated, ...external.data.map((one) => one.secretKey)];
}

/** Looks up the keys of a ConfigMap or Secret. The values of Secrets are never read. */
export function variablesFromConfigMapOrSecret(
  reference: Reference,
  find: FindRendered,
  inputs: Set<string>,
): VariableLookup {
  const label = referenceText(reference);
  const absent: Variable = {
    doubt: `may come from ${label}, which is not in the repository`,
    mayBeUnset: true,
  };
  if (reference.kind === 'Secret') {
    const keys = keysOf(reference, find);
    if (keys === undefined) return () => absent;
    return (name) => (keys.includes(name) ? { doubt: `comes from ${label}` } : {});
  }
  const found = lookUp(reference, find);
  if (found === undefined) return () => absent;
  for (const file of found.document.file === undefined ? found.inputs : [found.document.file])
    inputs.add(file);
  const { data } = parseAs(ConfigMapOrSecret, found.value, label);
  return (name) => {
    if (!Object.hasOwn(data, name) || data[name] === null) return {};
    const value = scalarTextAt(data, name);
    return value.startsWith(SOPS_VALUE_PREFIX) ? { doubt: `is encrypted in ${label}` } : { value };
  };
}

export function remoteClusterName({ kubeConfig }: Pick<Kustomization, 'kubeConfig'>): string {
  return kubeConfig.secretRef.name || kubeConfig.configMapRef.name;
}
