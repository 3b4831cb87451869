/** The backups and restore tests of all namespaces share one queue, so a decision for one namespace needs the others' too. */

import { isTooLarge, SMALL } from '#app/session/load/list.ts';
import { namespaceOf } from '#app/session/load/select.ts';
import type { Session } from '#app/session/load/session.ts';
import { ACTIVE_LABEL } from '#backups/api/annotations.ts';
import { BACKUP, BACKUP_JOB } from '#backups/api/resources.ts';
import { isInQueue } from '#backups/restore-test/in-queue.ts';
import { filterListing, type Listing, objectsIfRead } from '#core/model/observed.ts';
import { compareSources } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { completedFilter } from '#core/read-plan/completed-orders.ts';
import type { ListOptions, Store } from '#store/port.ts';

/** Ticks label the active Backups only if there are too many to list. */
async function listQueue({ store, drivers }: Session, type: ResourceType): Promise<Listing> {
  const reduce: ListOptions['reduce'] = (page) => page.filter(isInQueue);
  const list = (narrowing: ListOptions): Promise<Listing> =>
    store.list(type, { isClusterWide: true, optional: true, records: 'status', reduce, ...narrowing });
  const without = completedFilter(type, { kinds: [], drivers });
  if (without) return list({ without });
  const all = await list(SMALL);
  if (!isTooLarge(all)) return all;
  const active = await list({ anyOf: { label: ACTIVE_LABEL, values: ['true'] } });
  return active.state === 'read' ? { ...active, isNearLimit: true } : active;
}

/** With a namespace and a limit on running backups, adds the queue's other members to the lists of BackupJobs and Backups. */
export function withQueueElsewhere<S extends Session>(session: S): S {
  const { store, ref, options, settings, drivers } = session;
  const namespace = namespaceOf(options);
  const hasQueue =
    settings.maxRunningBackups !== undefined && drivers.some(({ orders }) => orders.includes(BACKUP));
  if (ref.kind !== 'cluster' || namespace === undefined || !hasQueue) return session;
  const isElsewhere = (one: KubeObject): boolean => one.metadata.namespace !== namespace && isInQueue(one);
  const list: Store['list'] = async (type, narrowing) => {
    const own = await store.list(type, narrowing);
    if (own.state !== 'read' || narrowing?.namespaces || ![BACKUP_JOB, BACKUP].includes(type)) return own;
    const queue = await listQueue(session, type);
    // A queue that cannot be counted must not look empty.
    if (queue.state === 'unreadable') return queue;
    const others = objectsIfRead(filterListing(queue, isElsewhere));
    // The ticks of the other namespaces then find this one's restore tests only by their label.
    const needsLabels = queue.state === 'read' && queue.isNearLimit;
    return {
      ...own,
      ...(needsLabels && { isNearLimit: true }),
      objects: [...own.objects, ...others].sort(compareSources),
    };
  };
  return { ...session, store: { ...store, list } };
}
