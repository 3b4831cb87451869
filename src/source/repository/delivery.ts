import { keyId } from '#core/object/key.ts';
import type { Json, JsonObject, ObjectKey } from '#core/object/object.ts';
import type { Reader } from './builders/helm.ts';
import type { Document, Gap } from './documents.ts';
import type { Variables } from './flux/substitute.ts';
import type { Identity } from './identity.ts';

/** A rendering, and what Flux or Argo CD does to it before applying it. */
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

/** An object as it reaches a cluster. */
export interface Delivered {
  readonly key: ObjectKey;
  /** Uncertain values are markers. */
  readonly value: JsonObject;
  readonly document: Document;
  /** Its namespace is only assumed. */
  readonly lacksNamespace: boolean;
  readonly cluster: string;
  /** The Flux or Argo CD object that delivers it. */
  readonly parent: Delivered | undefined;
  /** The files that its rendering read. */
  readonly inputs: ReadonlySet<string>;
}

export function idOf(object: Delivered | undefined): string {
  return object === undefined ? 'root' : keyId(object.key);
}

/** The IDs of the object and of everything that delivers it. */
export function lineage(object: Delivered | undefined): readonly string[] {
  if (object === undefined) return [idOf(object)];
  const { parent, document } = object;
  return [idOf(object), `${idOf(parent)} ${document.part ?? document.file}`, ...lineage(parent)];
}

/** Finds the objects of a kind that were delivered so far. Without a name it finds all in the namespace. */
export type Find = (kind: string, namespace: string, name?: string) => readonly Delivered[];

export interface Scope extends Reader {
  readonly identity: Identity;
  readonly find: Find;
  /** Makes the ConfigMaps and Secrets of a build visible to its own substitution. */
  readonly findIn: (output: Output) => Find;
  /** Collects the directories that are deployed. A manifest in one that the build leaves out is no entry point. */
  readonly deployed: Set<string>;
  /** Collects the URLs of other Git repositories. One of them may be this repository under another name. */
  readonly otherRepositories: Set<string>;
  /** Collects what feeds the rendering in addition to files. A diff compares it if the rendering fails. */
  readonly content: Record<string, Json>;
}

export type Render = (scope: Scope) => Promise<Output>;

/** The work that a Flux or Argo CD object asks for. */
export interface Followed {
  /** How many objects it refers to that have not been delivered yet. */
  readonly missing?: (find: Find) => number;
  /** One function per source, so that an unavailable source does not hide the others. */
  readonly renders: readonly Render[];
}

/** Reads one kind of Flux or Argo CD object. It throws if the object is malformed. */
export type Follower = (object: Delivered) => Followed;
