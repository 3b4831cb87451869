import type { Referents } from '#core/model/referents.ts';
import { UNCERTAIN_TEXT } from '#core/model/unresolved.ts';
import { textMember } from '#core/object/canonical.ts';
import { keyOf, keyText } from '#core/object/key.ts';
import type { Json, KubeObject, ObjectKey } from '#core/object/object.ts';
import { type ResourceType, resourceType } from '#core/object/resource.ts';
import { memberAt } from '#core/object/value-at.ts';
import type { Instant } from '#core/time/instant.ts';

export const CLAIM = resourceType('', 'v1', 'PersistentVolumeClaim', 'persistentvolumeclaims');
export const STATEFUL_SET = resourceType('apps', 'v1', 'StatefulSet', 'statefulsets');
export const DATABASE = resourceType('postgresql.cnpg.io', 'v1', 'Cluster', 'clusters');
/** The types that hold data. */
export const DATA_TYPES: readonly ResourceType[] = [CLAIM, STATEFUL_SET, DATABASE];

/** The objects of one cluster, as input for `BackupRules.sources`. */
export interface Inventory {
  /** The objects come from a cluster, so they have a status and none is hidden in a chart. */
  readonly isLive: boolean;
  /** Includes the claims that StatefulSets, databases and unrendered charts will create. */
  readonly referents: Referents;
  /** The objects that were read, in one namespace or in all. */
  readonly list: (type: ResourceType, namespace?: string) => readonly KubeObject[];
  readonly find: (type: ResourceType, namespace: string, name: string) => KubeObject | undefined;
  /** The running pods, or the pod templates of manifests. */
  readonly pods: readonly KubeObject[];
  readonly mountsOf: (claim: KubeObject) => readonly { readonly pod: KubeObject; readonly volume: string }[];
}

export interface BackupCaveat {
  /** Why the schedule does not back up the source. */
  readonly obstacle?: string | undefined;
  /** Why it is uncertain whether the schedule backs up the source. */
  readonly doubt?: string | undefined;
}

/** An object that a schedule is meant to back up. */
export interface BackupSource extends BackupCaveat {
  readonly key: ObjectKey;
  /** The schedule names the object, so it is an error if the object does not exist. */
  readonly isNamed?: boolean;
  /** Set if the operator records successes for each source. Null if this one has none. */
  readonly lastSuccess?: Instant | null | undefined;
}

/** Something that a backup schedule depends on: an object, or the values of an unrendered chart. */
export interface BackupDependency {
  /** The display name. */
  readonly name: string;
  readonly namespace: string | undefined;
  readonly content: Json;
}

/** Lookups in one set of manifests. */
export interface ManifestLookup {
  readonly ofKind: (kind: string) => readonly KubeObject[];
  /** The Secrets of this name in all namespaces, and the objects that generate one. */
  readonly secrets: (name: string) => readonly KubeObject[];
  /** The running workloads and the charts with this image or chart name. */
  readonly program: (name: string) => readonly BackupDependency[];
  /** The unrendered charts whose values set a key with such a path. */
  readonly withValue: (path: RegExp) => readonly BackupDependency[];
}

/**
 * A schedule's dependencies, by role. A change breaks the schedule if it empties a role, or removes a Secret that a
 * dependency names. A role without `what` is optional.
 */
export type Requirements = Readonly<
  Record<string, { readonly what?: string; readonly parts: readonly BackupDependency[] }>
>;

export interface BackupNeeds {
  /** The further kinds that `of` reads. `KIND/TEXT` limits a common kind to the objects that contain the text. */
  readonly kinds: readonly string[];
  readonly of: (schedule: KubeObject, declared: ManifestLookup) => Requirements;
}

/** The capability of a kind whose schedules back up data. */
export interface BackupRules {
  /** The further types that `sources` reads. */
  readonly types: readonly ResourceType[];
  /** A schedule can select data in other namespaces. */
  readonly isClusterWide?: boolean;
  /** The name of the operator's chart and image. */
  readonly operator?: string;
  readonly needs?: BackupNeeds;
  /** The name of the trigger that makes backups. Default: all triggers. */
  readonly trigger?: string;
  /** Returns the objects that the schedule backs up. It must tolerate an invalid schedule. */
  readonly sources: (schedule: KubeObject, inventory: Inventory) => readonly BackupSource[];
}

export const SECRET_KINDS = ['Secret', 'ExternalSecret', 'SealedSecret'];

export function secretNameOf({ metadata, spec }: KubeObject): string {
  return textMember(memberAt(spec, 'target'), 'name') ?? metadata.name;
}

export function toDependency(object: KubeObject, content: Json = object.spec ?? null): BackupDependency {
  return { name: keyText(keyOf(object)), namespace: object.metadata.namespace, content };
}

export function keyIn({ group, kind }: ResourceType, namespace: string | undefined, name: string): ObjectKey {
  return { group, kind, namespace: namespace ?? '', name };
}

/** Whether the value contains a variable that was not substituted, or encrypted text. */
export function isUncertain(value: Json | undefined): boolean {
  return UNCERTAIN_TEXT.test(JSON.stringify(value ?? null));
}

/** Describes a missing object: an obstacle in a cluster, but only a doubt in manifests, which may be incomplete. */
export function missingObjectCaveat(what: string, { isLive }: Pick<Inventory, 'isLive'>): BackupCaveat {
  return isLive ? { obstacle: `${what} does not exist` } : { doubt: `${what} is not in the manifests` };
}
