import { jobPhase } from '#api/job-phase.ts';
import { JOB } from '#api/resources.ts';
import type { Session } from '#app/load/session.ts';
import { backupNameOf, isOpenOrder } from '#backups/open-restores.ts';
import { planNameOf } from '#backups/plan-backups.ts';
import { BACKUP, BACKUP_JOB, PLAN, RESTORE_JOB } from '#backups/resources.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { Store } from '#store/port.ts';
import type { ObjectRef } from './object-ref.ts';

/** The names of runs and Jobs keep at least this much of their owner's name. */
const KEPT_PREFIX = 25;

/** On a cluster, limits a session to one backup object's namespace, and drops the history of other Plans as it is read. */
export async function narrowSessionToBackupObject(
  session: Session,
  { types, name }: ObjectRef,
): Promise<Session> {
  const {
    store,
    selection: { namespaces },
  } = session;
  if (session.ref.kind !== 'cluster' || types.some(({ group }) => group !== PLAN.group)) return session;
  const bounds = namespaces && { namespaces };
  const drivers = session.drivers.filter(({ orders }) => orders.includes(BACKUP));
  const restores = drivers.length > 0 ? await store.list(RESTORE_JOB, bounds) : undefined;
  const restored = new Set(
    restores?.state === 'read' ? restores.objects.map(({ object }) => backupNameOf(object)) : [],
  );
  const isPlan = types.includes(PLAN);
  const isRelated = (object: KubeObject): boolean => {
    const own = object.metadata.name;
    if (object.kind === JOB.kind)
      return jobPhase(object) !== 'succeeded' || own.startsWith(`${name}-`.slice(0, KEPT_PREFIX));
    if (own === name || (planNameOf(object) ?? name) === name) return true;
    return object.kind === BACKUP.kind ? !isPlan || restored.has(own) : isOpenOrder(object);
  };
  const list: Store['list'] = (type, narrowing) =>
    store.list(type, {
      ...bounds,
      ...narrowing,
      ...([JOB, BACKUP, BACKUP_JOB].includes(type) && {
        records: 'status',
        reduce: (page) => page.filter(isRelated),
      }),
    });
  return {
    ...session,
    drivers,
    kinds: session.kinds.filter(({ resource }) => resource === PLAN),
    store: { ...store, list },
  };
}
