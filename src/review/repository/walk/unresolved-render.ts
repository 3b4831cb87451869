import { PLACEHOLDER_PREFIX, type UnresolvedReason } from '#core/model/unresolved.ts';
import { isObject } from '#core/object/canonical.ts';
import type { Json, JsonObject } from '#core/object/object.ts';
import { objectAt } from '#core/object/value-at.ts';
import { isHelmFailure, type Unresolvable } from '#review/repository/errors.ts';
import { type Checkout, filesBelow } from '#review/repository/files/checkout.ts';
import {
  mentionsApplication,
  mentionsFluxKustomization,
  namesIn,
  withoutComments,
} from '#review/repository/files/text-search.ts';
import { parseEmbeddedYaml } from '#source/comparable.ts';
import { fingerprints } from './documents.ts';
import type { ObjectSource } from './read-rendered.ts';
import { idOf, type RenderedObject, type Scope, type SecretInput } from './rendered-object.ts';

/** A chart, build or object that could not be rendered or evaluated. */
export interface UnresolvedRender {
  /** The objects that it would have rendered have this ID in their `lineage`. */
  readonly id: string;
  readonly reason: UnresolvedReason;
  readonly message: string;
  /** The name of the remote chart that is not available. */
  readonly chart?: string | undefined;
  readonly content: Json;
  readonly owner: RenderedObject | undefined;
  readonly file?: string | undefined;
  readonly line?: number | undefined;
  /** The failed build lists Flux or Argo CD objects, which may deploy anything. */
  readonly hidesGitOpsObjects?: boolean;
  /** The other side renders it, so no missing value is the cause of its failure. */
  readonly hasAllValues?: boolean;
  /** The files that a failed build had read before it stopped. */
  readonly inputs?: readonly string[];
}

/** A release that was rendered without its secret values. */
export interface PartialRender extends UnresolvedRender {
  readonly omissionId: string;
  /** The cluster that gets its objects. */
  readonly cluster: string;
}

/** Identifies a release together with its secret inputs. */
export function omissionIdOf(owner: RenderedObject | undefined, secrets: SecretInput): string {
  return `${idOf(owner)} ${secrets.digest}`;
}

/** The scope has a digest of each secret file, so that the values of that file are not compared or shown. */
function recordedInputs(files: Iterable<string>, { content, checkout, workspace }: Scope): JsonObject {
  const plainFiles = [...files].filter((file) => !Object.hasOwn(content, file));
  return { ...objectAt(parseEmbeddedYaml(content)), ...fingerprints(plainFiles, checkout, workspace) };
}

/** An edit may have an effect only together with a secret value, so a diff lists it even if the output is the same. */
export function describePartialRender(
  { output: { omitted }, parent, cluster }: ObjectSource,
  scope: Scope,
): PartialRender | undefined {
  if (omitted === undefined) return undefined;
  return {
    id: idOf(parent),
    reason: 'unknown-values',
    message: `its secret values were left out of the comparison: ${omitted.description}`,
    content: recordedInputs(scope.inputs, scope),
    owner: parent,
    omissionId: omissionIdOf(parent, omitted),
    cluster,
  };
}

function mentionsGitOpsObject(text: string): boolean {
  return mentionsApplication(text) || mentionsFluxKustomization(text);
}

/** Describes a failed rendering together with all its inputs, so that a diff can detect changes to them. */
export function describeFailedRender(
  error: Unresolvable,
  owner: RenderedObject | undefined,
  scope: Scope,
): UnresolvedRender {
  const { reason, message, chart } = error;
  const { checkout, inputs, deployed } = scope;
  const files = new Set([
    ...inputs,
    ...[...deployed]
      .flatMap((directory) => filesBelow(checkout, directory))
      .filter((file) => !checkout.isLink(file)),
  ]);
  const content = recordedInputs(files, scope);
  // Helm may fail because a value is a placeholder for an unknown variable.
  const isUncertain = isHelmFailure(error) && JSON.stringify(scope.content).includes(PLACEHOLDER_PREFIX);
  const hidesGitOpsObjects =
    reason !== 'build-failed' && [...inputs].some((file) => mentionsGitOpsObject(checkout.text(file)));
  return {
    id: idOf(owner),
    reason: isUncertain ? 'unknown-variable' : reason,
    message,
    chart,
    content,
    owner,
    hidesGitOpsObjects,
    inputs: [...inputs],
  };
}

/** Adds the `substituteFrom` ConfigMaps to an unresolved Flux build, so that a diff detects their changes. */
export function withSubstitutionConfigMaps(
  item: UnresolvedRender,
  checkout: Checkout,
  configMaps: (name: string) => readonly RenderedObject[],
): UnresolvedRender {
  const { owner, content } = item;
  if (!isObject(content) || (owner !== undefined && !/^(?:Kustomization|ResourceSet)$/.test(owner.key.kind)))
    return item;
  const files = Object.keys(content).filter(checkout.has);
  const texts = [JSON.stringify(owner?.value ?? null), ...files.map(checkout.text).map(withoutComments)];
  const names = new Set(texts.filter((text) => text.includes('substituteFrom')).flatMap(namesIn));
  const variables = [...names]
    .flatMap(configMaps)
    .map(({ key, value }) => [`${key.namespace}/${key.name}`, objectAt(value, 'data')]);
  return { ...item, content: { ...content, ConfigMaps: Object.fromEntries(variables) } };
}
