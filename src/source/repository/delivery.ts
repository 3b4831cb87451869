import { keyId } from '#core/object/key.ts';
import type { Json, JsonObject, ObjectKey } from '#core/object/object.ts';
import type { Reader } from './builders/helm.ts';
import type { Document, Gap } from './documents.ts';
import type { Variables } from './flux/substitute.ts';
import type { Identity } from './identity.ts';

/** Rendered documents, with the changes that Flux or Argo CD makes before applying them. */
export interface Output {
  readonly documents: readonly Document[];
  readonly gaps: readonly (Omit<Gap, 'file'> & { readonly file?: string })[];
  /** Fills in a missing namespace. */
  readonly namespace?: string;
  /** Set if the objects go to another cluster than their parent. */
  readonly cluster?: string;
  readonly variables?: Variables | undefined;
  /** Labels and annotations to add. */
  readonly metadata?: JsonObject;
  readonly packaged?: PackagedChart | undefined;
}

/** A chart in this repository that Flux packages again only when its version changes. */
export interface PackagedChart {
  /** Its Chart.yaml. */
  readonly file: string;
  readonly version: string;
  /** Digests of the chart's files and of the release's values. */
  readonly files: string;
  readonly values: string;
}

/** An object as Flux or Argo CD would apply it to a cluster. */
export interface Delivered {
  readonly key: ObjectKey;
  /** The object's content. Values that are unknown offline are replaced with placeholders. */
  readonly value: JsonObject;
  readonly document: Document;
  /** Neither the manifest nor its owner sets a namespace, so `key` has a default one. */
  readonly lacksNamespace: boolean;
  readonly cluster: string;
  /** The Flux or Argo CD object that deploys this object. */
  readonly parent: Delivered | undefined;
  /** The files that its rendering read. */
  readonly inputs: ReadonlySet<string>;
}

export function idOf(object: Delivered | undefined): string {
  return object === undefined ? 'root' : keyId(object.key);
}

/** The IDs of the object, of its source file and of all Flux or Argo CD objects that deploy it, innermost first. */
export function lineage(object: Delivered | undefined): readonly string[] {
  if (object === undefined) return [idOf(object)];
  const { parent, document } = object;
  return [idOf(object), `${idOf(parent)} ${document.part ?? document.file}`, ...lineage(parent)];
}

/** Finds the objects of a kind that were rendered so far. Without a name, it returns all in the namespace. */
export type Find = (kind: string, namespace: string, name?: string) => readonly Delivered[];

export interface Scope extends Reader {
  readonly identity: Identity;
  readonly find: Find;
  /** Makes the ConfigMaps and Secrets of a build visible to its own substitution. */
  readonly findIn: (output: Output) => Find;
  /** Collects the deployed directories. Their files never become entry points, even if the build omits them. */
  readonly deployed: Set<string>;
  /** Collects the URLs of other Git repositories. One of them may be this repository under another name. */
  readonly otherRepositories: Set<string>;
  /** Collects the inputs other than files, such as Helm values. A diff compares them if the rendering fails. */
  readonly content: Record<string, Json>;
}

export type Render = (scope: Scope) => Promise<Output>;

/** The render steps of one Flux or Argo CD object. */
export interface Followed {
  /** Counts the referenced objects that have not been rendered yet. */
  readonly missing?: (find: Find) => number;
  /** One function per source, so that an unavailable source does not hide the others. */
  readonly renders: readonly Render[];
}

/** Reads one kind of Flux or Argo CD object. It throws if the object is malformed. */
export type Follower = (object: Delivered) => Followed;
