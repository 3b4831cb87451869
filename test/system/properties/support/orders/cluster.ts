import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import {
  type Cluster as BaseCluster,
  controllerUid,
  isEnded,
  newCluster as newBaseCluster,
} from '#test/system/properties/support/cluster.ts';
import type { Timetable } from '#test/system/properties/support/timetable.ts';
import {
  applicationKey,
  applicationObject,
  type ClassDraft,
  classObject,
  GROUP,
  NAMESPACES,
  STRATEGIES,
  strategyObject,
} from './objects.ts';

/** The settings at one instant. The model reads these, never the objects built from them. */
export interface ClusterSettings {
  readonly classes: ReadonlyMap<string, ClassDraft>;
  readonly strategies: ReadonlySet<string>;
  /** The namespaces that have the application. */
  readonly applications: ReadonlySet<string>;
}

export interface Cluster extends BaseCluster, ClusterSettings {
  readonly classes: Map<string, ClassDraft>;
  readonly strategies: Set<string>;
  readonly applications: Set<string>;
}

/** The initial state of a history. */
export interface InitialState {
  readonly timetables: readonly Timetable[];
  readonly classes: Readonly<Record<string, ClassDraft>>;
}

export function newCluster({ timetables, classes }: InitialState, start: Instant): Cluster {
  const cluster: Cluster = {
    ...newBaseCluster(timetables, start),
    classes: new Map(),
    strategies: new Set(),
    applications: new Set(),
  };
  for (const [name, draft] of Object.entries(classes)) setClass(cluster, name, draft);
  for (const name of STRATEGIES) setStrategy(cluster, name);
  for (const namespace of NAMESPACES) setApplication(cluster, namespace);
  return cluster;
}

/** A copy that later actions do not change. */
export function settingsOf({ classes, strategies, applications }: Cluster): ClusterSettings {
  return {
    classes: new Map(classes),
    strategies: new Set(strategies),
    applications: new Set(applications),
  };
}

export function find({ store }: BaseCluster, wanted: KubeObject): KubeObject | undefined {
  return store.objects().find((one) => keyId(keyOf(one)) === keyId(keyOf(wanted)));
}

/** Replaces an object's spec, or creates the object. */
function apply(cluster: BaseCluster, object: KubeObject): void {
  if (find(cluster, object) === undefined) createObject(cluster, object);
  else cluster.store.edit(keyOf(object), (old) => ({ ...old, spec: object.spec ?? {} }));
}

/** Creates an object with a new uid. */
export function createObject(cluster: BaseCluster, object: KubeObject): void {
  cluster.born += 1;
  const { kind, metadata } = object;
  const uid = `uid-${kind}-${metadata.name}-${cluster.born}`;
  const creationTimestamp = formatInstant(cluster.now);
  cluster.store.put({ ...object, metadata: { ...metadata, uid, creationTimestamp } });
}

export function setClass(cluster: Cluster, name: string, draft: ClassDraft): void {
  cluster.classes.set(name, draft);
  apply(cluster, classObject(name, draft));
}

export function setStrategy(cluster: Cluster, name: string): void {
  cluster.strategies.add(name);
  apply(cluster, strategyObject(name));
}

export function setApplication(cluster: Cluster, namespace: string): void {
  cluster.applications.add(namespace);
  apply(cluster, applicationObject(namespace));
}

export function dropClass(cluster: Cluster, name: string): void {
  if (!cluster.classes.delete(name)) return;
  cluster.store.remove({ group: GROUP, kind: 'BackupClass', namespace: '', name });
}

export function dropStrategy(cluster: Cluster, name: string): void {
  if (!cluster.strategies.delete(name)) return;
  cluster.store.remove(keyOf(strategyObject(name)));
}

export function dropApplication(cluster: Cluster, namespace: string): void {
  if (cluster.applications.delete(namespace)) cluster.store.remove(applicationKey(namespace));
}

export function isOrder({ kind }: Pick<KubeObject, 'kind'>): boolean {
  return kind === 'BackupJob' || kind === 'RestoreJob';
}

export function isBackup({ kind }: KubeObject): boolean {
  return kind === 'Backup';
}

const HOUR = 3600;

/** Simulates the garbage collector and users: deletes objects whose controller is gone, and old Backups. */
export function collectGarbage({ store, now }: Cluster, dice: number): void {
  const objects = store.objects();
  const uids = new Set(objects.map(({ metadata }) => metadata.uid));
  let die = dice;
  for (const object of objects) {
    die = (Math.imul(die, 1_103_515_245) + 12_345) >>> 8;
    const isHeld = (object.metadata.finalizers ?? []).length > 0;
    const owner = controllerUid(object);
    const isOrphan = owner !== undefined && !uids.has(owner);
    const age = now - Date.parse(object.metadata.creationTimestamp ?? '') / 1000;
    const isOld = (isBackup(object) && age > HOUR) || (object.kind === 'RestoreJob' && isEnded(object));
    if (!isHeld && ((isOrphan && die % 2 === 0) || (isOld && die % 4 === 0))) store.remove(keyOf(object));
  }
}
