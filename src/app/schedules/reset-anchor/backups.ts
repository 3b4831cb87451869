/** Corrects a Plan's Backups. No write here touches their stored data. */

import type { Session } from '#app/session/load/session.ts';
import { ARTIFACT_ANNOTATION } from '#backups/api/annotations.ts';
import { BACKUP } from '#backups/api/resources.ts';
import type { BackupCorrection } from '#backups/retention/future-backups.ts';
import { preconditionOf } from '#core/model/change.ts';
import { OWNER_UID_ANNOTATION } from '#core/object/annotations.ts';
import { sameValue } from '#core/object/canonical.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { asObject } from '#core/object/value-at.ts';
import { formatInstant } from '#core/time/instant.ts';
import type { WriteResult } from '#store/port.ts';
import type { Repair, RepairWrite } from './repair.ts';

function isSameBackup(a: KubeObject, b: KubeObject): boolean {
  const identity = [OWNER_UID_ANNOTATION, ARTIFACT_ANNOTATION];
  return identity.every((name) => a.metadata.annotations?.[name] === b.metadata.annotations?.[name]);
}

/** Accepts the copy that an interrupted command has left. */
async function copyBackup(
  { store, options }: Session,
  backup: KubeObject,
  { name, takenAt }: NonNullable<BackupCorrection['replacement']>,
): Promise<WriteResult> {
  const { namespace, labels, annotations } = backup.metadata;
  const spec = { ...asObject(backup.spec), takenAt: formatInstant(takenAt) };
  const copy = { ...backup, spec, metadata: omitUndefined({ name, namespace, labels, annotations }) };
  const created = await store.create(BACKUP, copy);
  if (options.dryRun) return created;
  const read = await store.get(BACKUP, keyOf(copy));
  if (read.state === 'failed') return { ok: false, failure: { kind: 'transient', message: read.message } };
  if (read.state === 'missing' || !isSameBackup(read.object, backup)) return created;
  if (sameValue(read.object.status, backup.status)) return { ok: true, object: read.object };
  return store.applyStatus(BACKUP, keyOf(copy), preconditionOf(read.object), asObject(backup.status));
}

export function backupRepairs(
  session: Session,
  { backup, annotations, replacement }: BackupCorrection,
): readonly Repair[] {
  const { store } = session;
  const subject = `Backup ${backup.metadata.name}`;
  const repairs: Repair[] = [];
  const add = (text: string, ...writes: RepairWrite[]): void => {
    repairs.push({ text, type: BACKUP, object: backup, writes });
  };
  if (annotations.length > 0) {
    const removed = Object.fromEntries(annotations.map((one) => [one, null]));
    add(`remove the future test or check from ${subject}`, (key, version) =>
      store.annotate(BACKUP, key, version, removed),
    );
  }
  if (replacement !== undefined)
    add(
      `rename ${subject} to ${replacement.name}, taken at ${formatInstant(replacement.takenAt)}`,
      (_key, _version, fresh) => copyBackup(session, fresh, replacement),
      (key, version) => store.delete(BACKUP, key, version),
    );
  return repairs;
}

/** Another driver's Backup can belong to its BackupJob, and the garbage collector would delete it with that run. */
export function detachRepairs(
  { store }: Session,
  backups: readonly KubeObject[],
  runs: readonly KubeObject[],
): readonly Repair[] {
  const uids = new Set(runs.map(({ metadata }) => metadata.uid));
  const write: RepairWrite = async (key, { uid }, fresh) => {
    const others = fresh.metadata.ownerReferences?.filter((owner) => !uids.has(owner.uid)) ?? [];
    const patch = { metadata: { ownerReferences: others.map((owner) => ({ ...owner })) } };
    const message = 'remove its owner reference';
    return (
      store.mergePatch?.(BACKUP, key, uid, patch) ?? { ok: false, failure: { kind: 'invalid', message } }
    );
  };
  const owned = backups.filter(({ metadata }) => metadata.ownerReferences?.some(({ uid }) => uids.has(uid)));
  return owned.map((object) => ({
    text: `detach Backup ${object.metadata.name} from its BackupJob`,
    type: BACKUP,
    object,
    writes: [write],
  }));
}
