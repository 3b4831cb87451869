import type { OpenedStore } from '#app/ports.ts';
import { MinutehandError } from '#app/result.ts';
import { backupNameOf, isHeldRepeat, isOpenOrder } from '#backups/open-restores.ts';
import { type Application, applicationOf, looseReference, referenceText } from '#backups/reference.ts';
import { BACKUP, BACKUP_JOB, RESTORE_JOB } from '#backups/resources.ts';
import { targetOf } from '#backups/restore-job.ts';
import { type RestorePoint, restorePointOf } from '#backups/restore-point.ts';
import { isObject, sameValue } from '#core/object/canonical.ts';
import { compareText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { isOfType, type ResourceType } from '#core/object/resource.ts';
import { listed } from '#core/text/plural.ts';
import type { ListOptions } from '#store/port.ts';

function sourceOf(restore: KubeObject, points: readonly RestorePoint[]): RestorePoint | undefined {
  const name = backupNameOf(restore);
  return points.find(({ key }) => key.name === name && key.namespace === (restore.metadata.namespace ?? ''));
}

/** The application that a RestoreJob overwrites: its target, or else its Backup's application. */
export function restoreTargetOf(
  object: KubeObject,
  points: readonly RestorePoint[],
): Application | undefined {
  const spec = isObject(object.spec) ? object.spec : {};
  const target = spec.targetApplicationRef ?? undefined;
  const point = sourceOf(object, points);
  if (target === undefined && point === undefined) return undefined;
  const { group: apiGroup, kind, name } = point?.application ?? { group: '', kind: '', name: '' };
  return targetOf({ apiGroup, kind, name }, target === undefined ? undefined : looseReference(target));
}

function backupTargetOf({ spec }: KubeObject): Application {
  return applicationOf(looseReference(isObject(spec) ? spec.applicationRef : undefined));
}

/** Describes what one type of order does to an application. */
interface Operation {
  readonly type: ResourceType;
  /** Undefined if the application is unknown. */
  readonly worksOn: (object: KubeObject, points: readonly RestorePoint[]) => Application | undefined;
  readonly does: readonly [string, string];
}

const SUCCEEDED = { path: ['status', 'phase'], value: 'Succeeded' } as const;

const RESTORES: Operation = {
  type: RESTORE_JOB,
  worksOn: restoreTargetOf,
  does: ['restores into', 'restore into'],
};
const BACKUPS: Operation = { type: BACKUP_JOB, worksOn: backupTargetOf, does: ['backs up', 'back up'] };

/**
 * Concurrent restores corrupt an application, and a backup taken during a restore is inconsistent.
 */
const CONFLICTS: readonly { readonly of: Operation; readonly rivals: readonly Operation[] }[] = [
  { of: RESTORES, rivals: [RESTORES, BACKUPS] },
  { of: BACKUPS, rivals: [RESTORES] },
];

interface Unfinished {
  readonly work: Operation;
  readonly objects: readonly KubeObject[];
}

/** A conflicting order, or an unreadable list that may contain one. */
type Obstacle =
  | ({ readonly state: 'unfinished' } & Unfinished)
  | { readonly state: 'unreadable'; readonly what: string };

/** Lists a type. An unreadable list is added to `obstacles`. */
async function objectsOf(
  store: OpenedStore,
  type: ResourceType,
  obstacles: Obstacle[],
  narrowing: ListOptions,
): Promise<readonly KubeObject[]> {
  const listing = await store.list(type, narrowing);
  if (listing.state === 'unreadable')
    obstacles.push({ state: 'unreadable', what: `${type.plural} could not be read: ${listing.reason}` });
  return listing.state === 'read' ? listing.objects.map(({ object }) => object) : [];
}

/**
 * Throws if an unfinished order conflicts with `wanted`, or if that cannot be determined.
 * @param known the Backup of `wanted`, if it is a restore
 */
export async function assertNoConflictingOrder(
  store: OpenedStore,
  wanted: KubeObject,
  known: readonly RestorePoint[] = [],
): Promise<void> {
  const found = CONFLICTS.find(({ of: { type } }) => isOfType(wanted, type));
  if (found === undefined) return;
  const obstacles: Obstacle[] = [];
  const namespaces = [wanted.metadata.namespace ?? ''];
  const candidates: Unfinished[] = [];
  for (const work of found.rivals) {
    const all = await objectsOf(store, work.type, obstacles, {
      namespaces,
      without: SUCCEEDED,
      reduce: (page) => page.filter(isOpenOrder),
    });
    const objects = all.filter(
      (object) => object.metadata.namespace === wanted.metadata.namespace && isOpenOrder(object),
    );
    if (objects.length > 0) candidates.push({ work, objects });
  }
  const used = new Set(candidates.flatMap(({ objects }) => objects.map(backupNameOf)).filter(Boolean));
  const reduce: ListOptions['reduce'] = (page) => page.filter(({ metadata }) => used.has(metadata.name));
  const backups = used.size === 0 ? [] : await objectsOf(store, BACKUP, obstacles, { namespaces, reduce });
  const points = [...known, ...backups.map(restorePointOf)];
  const application = found.of.worksOn(wanted, points);
  if (application === undefined) return;
  for (const { work, objects } of candidates) {
    const rivals = objects
      .filter(
        (object) =>
          sameValue(work.worksOn(object, points), application) &&
          !isHeldRepeat(object, sourceOf(object, points)?.object),
      )
      .sort((a, b) => compareText(a.metadata.name, b.metadata.name));
    if (rivals.length > 0) obstacles.push({ state: 'unfinished', work, objects: rivals });
  }
  if (obstacles.length > 0)
    throw new MinutehandError('Blocked', conflictMessage(obstacles, wanted, application));
}

function obstacleText(obstacle: Obstacle, application: Application): string {
  if (obstacle.state === 'unreadable') return obstacle.what;
  const { work, objects } = obstacle;
  const names = listed(objects.map(({ kind, metadata }) => `${kind} ${metadata.name}`));
  const [verb, is] = objects.length === 1 ? [work.does[0], 'is'] : [work.does[1], 'are'];
  return `${names} ${verb} ${referenceText(application)} and ${is} not finished`;
}

/** If the conflicting order has the same name, overriding the check also requires a new name. */
function conflictMessage(
  obstacles: readonly Obstacle[],
  wanted: KubeObject,
  application: Application,
): string {
  const reasons = obstacles.map((one) => obstacleText(one, application));
  const unfinished = obstacles.flatMap((one) => (one.state === 'unfinished' ? one.objects : []));
  const wait =
    unfinished.length === 0 ? '' : `wait for ${unfinished.length === 1 ? 'it' : 'them'} to finish, or `;
  const hasSameName = unfinished.some(
    ({ kind, metadata }) => kind === wanted.kind && metadata.name === wanted.metadata.name,
  );
  const anyway = hasSameName ? '`despiteRunning` and another `name`' : '`despiteRunning`';
  return `${reasons.join('; ')}; ${wait}use ${anyway}`;
}
