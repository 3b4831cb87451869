import type { Manifest, PackagedChart } from '#core/model/manifest.ts';
import { keyId } from '#core/object/key.ts';
import type { Json, JsonObject } from '#core/object/object.ts';
import type { Reader } from '#review/repository/builders/helm.ts';
import type { VariableLookup } from '#review/repository/flux/substitute.ts';
import type { Identity } from '#review/repository/sources/identity.ts';
import type { RenderedDocument, RenderGap } from './documents.ts';

/** A source of Helm values that is encrypted, or is not in the repository. */
export interface SecretInput {
  /** Names the source. It contains no value. */
  readonly description: string;
  /** Changes with the reference, and with any content that the repository has. */
  readonly digest: string;
}

/** Rendered documents, with the changes that Flux or Argo CD makes before applying them. */
export interface RenderOutput {
  readonly documents: readonly RenderedDocument[];
  readonly gaps: readonly (Omit<RenderGap, 'file'> & { readonly file?: string })[];
  /** Fills in a missing namespace. */
  readonly namespace?: string;
  /** Set if the objects go to another cluster than their parent. */
  readonly cluster?: string;
  readonly variables?: VariableLookup | undefined;
  /** Labels and annotations to add. */
  readonly metadata?: JsonObject;
  /** The name of a HelmRelease's chart, if the chart is in a Git repository. */
  readonly chart?: string | undefined;
  readonly packaged?: PackagedChart | undefined;
  readonly definedKinds?: readonly string[] | undefined;
  /** The secret values that a chart was rendered without. */
  readonly omitted?: SecretInput;
}

/** An object as Flux or Argo CD would apply it to a cluster. Unknown values are replaced with placeholders. */
export interface RenderedObject extends Manifest {
  readonly document: RenderedDocument;
  readonly output: RenderOutput;
  /** The Flux or Argo CD object that deploys this object. */
  readonly parent: RenderedObject | undefined;
  /** The files that its rendering read. */
  readonly inputs: ReadonlySet<string>;
}

export function idOf(object: RenderedObject | undefined): string {
  return object === undefined ? 'root' : keyId(object.key);
}

/** The IDs of the object, of its source file and of all Flux or Argo CD objects that deploy it, innermost first. */
export function ownerChainIds(object: RenderedObject | undefined): readonly string[] {
  if (object === undefined) return [idOf(object)];
  const { parent, document } = object;
  return [idOf(object), `${idOf(parent)} ${document.part ?? document.file}`, ...ownerChainIds(parent)];
}

/** Finds the objects of a kind that were rendered so far. Without a name, it returns all in the namespace. */
export type FindRendered = (kind: string, namespace: string, name?: string) => readonly RenderedObject[];

export interface Scope extends Reader {
  readonly identity: Identity;
  readonly find: FindRendered;
  /** Makes the ConfigMaps and Secrets of a build visible to its own substitution. */
  readonly findIn: (output: RenderOutput) => FindRendered;
  /** Collects the deployed directories. Their files never become entry points, even if the build omits them. */
  readonly deployed: Set<string>;
  /** Collects the URLs of other Git repositories. One of them may be this repository under another name. */
  readonly otherRepositories: Set<string>;
  /** Collects the inputs other than files, such as Helm values. A diff compares them if the rendering fails. */
  readonly content: Record<string, Json>;
  /** Whether the release may be rendered without these values. */
  readonly mayOmit?: (secrets: SecretInput) => boolean;
}

export type RenderStep = (scope: Scope) => Promise<RenderOutput>;

/** The render steps of one Flux or Argo CD object. */
export interface RenderPlan {
  /** Counts the referenced objects that have not been rendered yet. */
  readonly missing?: (find: FindRendered) => number;
  /** One function per source, so that an unavailable source does not hide the others. */
  readonly renders: readonly RenderStep[];
}

/** Reads one kind of Flux or Argo CD object. It throws if the object is malformed. */
export type RenderPlanner = (object: RenderedObject) => RenderPlan;
