/** Keeps a manual run or restore from overlapping with other work on its application. */

import { objectsIn } from '#app/session/load/list.ts';
import type { OpenedStore } from '#app/session/ports.ts';
import { MinutehandError } from '#app/session/result.ts';
import { isQueueReason, readyReasonOf } from '#backups/api/ready-reasons.ts';
import { type Application, applicationOf, looseReference, referenceText } from '#backups/api/reference.ts';
import { BACKUP, BACKUP_JOB, RESTORE_JOB } from '#backups/api/resources.ts';
import { targetOf } from '#backups/api/restore-job.ts';
import { backupNameOf, isHeldRepeat, isOpenOrder } from '#backups/restore/open-restores.ts';
import { type RestorePoint, restorePointOf } from '#backups/restore/restore-point.ts';
import { isObject, sameValue } from '#core/object/canonical.ts';
import { compareText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { isOfType, type ResourceType } from '#core/object/resource.ts';
import { memberAt } from '#core/object/value-at.ts';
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
  const target = memberAt(object.spec, 'targetApplicationRef') ?? undefined;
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

/** Concurrent restores corrupt an application, and a backup taken during a restore is inconsistent. */
const CONFLICTS: readonly { readonly of: Operation; readonly conflictsWith: readonly Operation[] }[] = [
  { of: RESTORES, conflictsWith: [RESTORES, BACKUPS] },
  { of: BACKUPS, conflictsWith: [RESTORES] },
];

interface Unfinished {
  readonly work: Operation;
  readonly objects: readonly KubeObject[];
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
  const namespaces = [wanted.metadata.namespace ?? ''];
  const unreadable: string[] = [];
  const list = async (type: ResourceType, narrowing: ListOptions): Promise<readonly KubeObject[]> => {
    const listing = await store.list(type, { namespaces, ...narrowing });
    if (listing.state === 'unreadable')
      unreadable.push(`${type.plural} could not be read: ${listing.reason}`);
    return objectsIn(listing);
  };
  const candidates: Unfinished[] = [];
  for (const work of found.conflictsWith) {
    const all = await list(work.type, { without: SUCCEEDED, reduce: (page) => page.filter(isOpenOrder) });
    const objects = all.filter(
      (one) => one.metadata.namespace === wanted.metadata.namespace && isOpenOrder(one),
    );
    candidates.push({ work, objects });
  }
  const used = new Set(candidates.flatMap(({ objects }) => objects.map(backupNameOf)).filter(Boolean));
  const reduce: ListOptions['reduce'] = (page) => page.filter(({ metadata }) => used.has(metadata.name));
  const backups = used.size === 0 ? [] : await list(BACKUP, { reduce });
  const points = [...known, ...backups.map(restorePointOf)];
  const application = found.of.worksOn(wanted, points);
  if (application === undefined) return;
  const conflicts = candidates.flatMap(({ work, objects }) => {
    const conflicting = objects
      .filter((one) => sameValue(work.worksOn(one, points), application))
      .filter((one) => !isHeldRepeat(one, sourceOf(one, points)?.object))
      // The driver holds a queued BackupJob until the restore has finished.
      .filter((one) => !isQueueReason(readyReasonOf(one)))
      .sort((a, b) => compareText(a.metadata.name, b.metadata.name));
    return conflicting.length > 0 ? { work, objects: conflicting } : [];
  });
  const reasons = [...unreadable, ...conflicts.map((one) => conflictText(one, application))];
  if (reasons.length > 0)
    throw new MinutehandError('Blocked', [...reasons, adviceFor(wanted, conflicts)].join('; '));
}

function conflictText({ work, objects }: Unfinished, application: Application): string {
  const names = listed(objects.map(({ kind, metadata }) => `${kind} ${metadata.name}`));
  const [verb, is] = objects.length === 1 ? [work.does[0], 'is'] : [work.does[1], 'are'];
  return `${names} ${verb} ${referenceText(application)} and ${is} not finished`;
}

/** If the conflicting order has the same name, overriding the check also requires a new name. */
function adviceFor(wanted: KubeObject, conflicts: readonly Unfinished[]): string {
  const unfinished = conflicts.flatMap(({ objects }) => objects);
  const wait =
    unfinished.length === 0 ? '' : `wait for ${unfinished.length === 1 ? 'it' : 'them'} to finish, or `;
  const hasSameName = unfinished.some(
    ({ kind, metadata }) => kind === wanted.kind && metadata.name === wanted.metadata.name,
  );
  return `${wait}use ${hasSameName ? '`despiteRunning` and another `name`' : '`despiteRunning`'}`;
}
