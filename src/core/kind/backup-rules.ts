import type { Referents } from '#core/model/referents.ts';
import { type JsonLeaf, UNCERTAIN_TEXT } from '#core/model/unresolved.ts';
import { distinctBy } from '#core/object/distinct.ts';
import type { FieldPath, Json, KubeObject, ObjectKey } from '#core/object/object.ts';
import { CLAIM, type ResourceType, STATEFUL_SET } from '#core/object/resource.ts';
import type { GfsRule } from '#core/run/gfs.ts';
import type { Instant } from '#core/time/instant.ts';

/** An operator's resource that keeps its data in claims. */
export interface DatabaseKind {
  readonly resource: ResourceType;
  /** Returns the first claim that the operator creates for the database. */
  readonly firstClaim: (database: KubeObject) => KubeObject;
  readonly owns: (database: ObjectKey, claim: KubeObject) => boolean;
}

/** A chart that was not rendered. */
export interface Chart {
  /** The display name. */
  readonly name: string;
  /** The namespace of its objects that do not set one. */
  readonly destination: string | undefined;
  /** The names of its release and chart. */
  readonly programs: readonly string[];
  readonly leaves: readonly JsonLeaf[];
  /** Some of its values are not in `leaves`, so an unset value may not have its default. */
  readonly hasHiddenValues: boolean;
}

/** A claim among the volumes of a pod or a pod template. */
export interface Mount {
  readonly pod: KubeObject;
  readonly volume: string;
  /** Undefined if no container mounts the volume. */
  readonly path: string | undefined;
  /** Empty if the whole volume is mounted. */
  readonly subPath: string;
  readonly isReadOnly: boolean;
  /** `job` is the template of a Job or CronJob, and `scaledDown` that of a workload without replicas. */
  readonly state: 'running' | 'notRunning' | 'job' | 'scaledDown';
}

/** The objects of one cluster, as input for `BackupRules`. */
export interface Inventory {
  /** The objects come from a cluster, so they have a status and none is hidden in a chart. */
  readonly isLive: boolean;
  /** Claims, StatefulSets and the databases of all backup kinds. */
  readonly dataTypes: readonly ResourceType[];
  /** Includes the claims that StatefulSets, databases and unrendered charts will create. */
  readonly referents: Referents;
  /** The objects that were read, in one namespace or in all. */
  readonly list: (type: ResourceType, namespace?: string) => readonly KubeObject[];
  readonly find: (type: ResourceType, namespace: string, name: string) => KubeObject | undefined;
  /** The objects that can satisfy a reference. Undefined if the kind was not read from the cluster. */
  readonly declared: (type: Pick<ResourceType, 'group' | 'kind'>) => readonly KubeObject[] | undefined;
  /** The running pods, or the pod templates of manifests. */
  readonly pods: readonly KubeObject[];
  readonly charts: readonly Chart[];
  /** The running pods with this image name, and the charts with this name. */
  readonly program: (name: string) => readonly (KubeObject | Chart)[];
  readonly mountsOf: (claim: KubeObject) => readonly Mount[];
  /** Whether a pod that is not in the input may mount the claim. */
  readonly hasHiddenPod: (claim: KubeObject) => boolean;
}

export interface BackupCaveat {
  /** Why the schedule does not back up the source. */
  readonly obstacle?: string | undefined;
  /** Why it is uncertain whether the schedule backs up the source. */
  readonly doubt?: string | undefined;
  /** Nothing in the input configures the backup; only something outside it could. Other doubts leave it probable. */
  readonly isUnlikely?: boolean | undefined;
}

export const REFERENCE_ROLES = [
  'source',
  'policy',
  'repository',
  'location',
  'secret',
  'storageClass',
  'snapshotClass',
  'endpoint',
  'operator',
  'agent',
] as const;

/** A problem that an object's status reports. */
export interface Outage {
  /** A predicate, such as `is unavailable`. */
  readonly problem: string;
  /** Untrusted text. */
  readonly message: string;
  readonly since: Instant | undefined;
}

/** Something that a backup schedule needs, directly or through other objects. The caveat is set if it is unusable. */
export interface BackupReference extends BackupCaveat {
  readonly role: (typeof REFERENCE_ROLES)[number];
  /** Identifies the target across schedules, and on both sides of a diff. */
  readonly id: string;
  /** Names the target in a message, such as `its Secret restic`. */
  readonly what: string;
  /** Undefined for a program, or for a setting that has no object. */
  readonly key?: ObjectKey | undefined;
  /** `unknown` means that the name has a variable, or that the kind was not read. */
  readonly state: 'found' | 'absent' | 'unknown';
  /** The schedule, and then the objects that lead to the target. The last one has the reference at `path`. */
  readonly via: readonly ObjectKey[];
  readonly path: FieldPath;
  /**
   * When an absent target counts as a mistake: always, if the manifests suggest that it belongs in them, or only if a
   * change removes it.
   */
  readonly absence: 'always' | 'evidence' | 'removal';
  /** Set if the target's status says that it is unavailable. */
  readonly outage?: Outage | undefined;
  /** The declared objects of the target's kind. */
  readonly others: readonly ObjectKey[];
}

/** An object that a schedule is meant to back up. */
export interface BackupSource extends BackupCaveat {
  readonly key: ObjectKey;
  /** The schedule names the object, so it is an error if the object does not exist. */
  readonly isNamed?: boolean;
  /** The claim templates of a StatefulSet that the backup leaves out. */
  readonly exceptVolumes?: readonly string[];
  /** Set if the operator records successes for each source. Null if this one has none. */
  readonly lastSuccess?: Instant | null | undefined;
  /** The last success that included the source. Null if none did, and undefined if no record says. */
  readonly includedAt?: Instant | null | undefined;
  /** Selects the references that the backup of this source needs. Default: all. */
  readonly needs?: (reference: BackupReference) => boolean;
}

/** The objects that health reads besides the runs. */
export interface StorageRules {
  /** The types that lead to the storage, or that report its state. */
  readonly types: readonly ResourceType[];
  /** If set, references are resolved only if this holds for an object of those types. That saves time. */
  readonly isSuspect?: (object: KubeObject) => boolean;
  /** The objects that the schedule owns and that a run waits for. */
  readonly staging?: {
    readonly type: ResourceType;
    readonly errorOf: (object: KubeObject) => string | undefined;
  };
}

/** What one successful run saved. */
export interface BackupRecord {
  readonly at: Instant;
  readonly includes: (data: KubeObject) => boolean;
}

/** The objects on a cluster that record which claims or databases were saved. */
export interface RecordRules {
  readonly type: ResourceType;
  /** Returns undefined if an object in the schedule's namespace is not one of its successes. */
  readonly read: (record: KubeObject, schedule: KubeObject, inventory: Inventory) => BackupRecord | undefined;
}

/** A backup is kept if any limit keeps it. */
export interface KeepRule extends GfsRule {
  /** Keeps every backup up to this age. */
  readonly keepSeconds?: number;
}

/** The configured settings of each kind, by its id. */
export type KindDefaults = Readonly<Record<string, Readonly<Record<string, string>>>>;

export const KEEP_ALL: KeepRule = { keepSeconds: Number.POSITIVE_INFINITY };

/** The capability of a kind whose schedules back up data. Its functions must tolerate an invalid schedule. */
export interface BackupRules {
  /** The further types that are read, also from a cluster. */
  readonly types: readonly ResourceType[];
  readonly storage?: StorageRules | undefined;
  readonly records?: RecordRules | undefined;
  /** The top-level fields of the spec that name the source. */
  readonly sourceFields: readonly string[];
  /** The kinds that references name. `KIND/TEXT` limits a common kind to the objects that contain the text. */
  readonly referencedKinds: readonly string[];
  readonly database?: DatabaseKind | undefined;
  /** A schedule can select data in other namespaces. */
  readonly isClusterWide?: boolean | undefined;
  /** The name of the operator's chart and image. */
  readonly operator?: string | undefined;
  /** The name of the trigger that makes backups. Default: all triggers. */
  readonly trigger?: string | undefined;
  /** The kinds in the operator's group that own its cache and temporary claims. `suffix` limits the claims by name. */
  readonly scratchOwners?: readonly { readonly kind: string; readonly suffix?: string }[] | undefined;
  /** Types that show further sources. Unlike `types`, an unreadable list of these makes no backup uncertain. */
  readonly optionalTypes?: readonly ResourceType[];
  /** Reads the retention rule in a schedule or an object that it references. Undefined if it has no valid one. */
  readonly keeps?: ((object: KubeObject, defaults: KindDefaults) => KeepRule | undefined) | undefined;
  readonly references: (schedule: KubeObject, inventory: Inventory) => readonly BackupReference[];
  readonly sources: (
    schedule: KubeObject,
    inventory: Inventory,
    references: readonly BackupReference[],
  ) => readonly BackupSource[];
}

type WithBackups = readonly { readonly backups?: BackupRules | undefined }[];

export function databaseKindsOf(kinds: WithBackups): readonly DatabaseKind[] {
  const all = kinds.flatMap(({ backups }) => backups?.database ?? []);
  return distinctBy(all, (one) => `${one.resource.group}/${one.resource.kind}`);
}

/** The types that hold data. */
export function dataTypesOf(kinds: WithBackups): readonly ResourceType[] {
  return [CLAIM, STATEFUL_SET, ...databaseKindsOf(kinds).map(({ resource }) => resource)];
}

export function isChart(provider: KubeObject | Chart): provider is Chart {
  return !('apiVersion' in provider);
}

/** Whether the value contains a variable that was not substituted, or encrypted text. */
export function isUncertain(value: Json | undefined): boolean {
  return UNCERTAIN_TEXT.test(typeof value === 'string' ? value : JSON.stringify(value ?? null));
}

/** Whether a name with unresolved variables could equal `name`. Only the text before the first variable is compared. */
export function mayEqual(pattern: string, name: string): boolean {
  const end = pattern.search(UNCERTAIN_TEXT);
  return end < 0 ? pattern === name : name.startsWith(pattern.slice(0, end));
}

/** Describes a missing object: an obstacle in a cluster, but only a doubt in manifests, which may be incomplete. */
export function missingObjectCaveat(what: string, { isLive }: Pick<Inventory, 'isLive'>): BackupCaveat {
  return isLive ? { obstacle: `${what} does not exist` } : { doubt: `${what} is not in the manifests` };
}
