/**
 * A Backup's spec is immutable, so a new object replaces it. A temporary copy exists while the name is free, and the
 * next import continues from that copy. Deleting a Backup object never deletes its files.
 */

import * as z from 'zod/mini';
import { IMPORTED_ANNOTATION, MOVING_ANNOTATION } from '#backups/api/annotations.ts';
import { BACKUP_FINALIZERS, matchingFinalizers } from '#backups/api/finalizers.ts';
import { BACKUP } from '#backups/api/resources.ts';
import { preconditionOf } from '#core/model/change.ts';
import { canonicalJson } from '#core/object/canonical.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { parseJson } from '#core/object/parse-json.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import type { Store, WriteResult } from '#store/port.ts';
import { annotated, copyNamed } from './annotated.ts';

const Moving = z.object({ name: z.string(), imported: z.optional(z.string()) });

/** The copy counts as imported, so that retention ignores it. */
export function temporaryCopy(backup: KubeObject, now: Instant): KubeObject {
  const { name, annotations } = backup.metadata;
  return annotated(copyNamed(backup, `${name}.moving`), {
    [MOVING_ANNOTATION]: canonicalJson({ name, imported: annotations?.[IMPORTED_ANNOTATION] }),
    [IMPORTED_ANNOTATION]: formatInstant(now),
  });
}

/** The Backup that a temporary copy stands for. Undefined for any other Backup. */
function backupOfCopy(copy: KubeObject): KubeObject | undefined {
  const text = copy.metadata.annotations?.[MOVING_ANNOTATION];
  const moving = text === undefined ? undefined : Moving.safeParse(parseJson(text)).data;
  if (moving === undefined) return undefined;
  return annotated(copyNamed(copy, moving.name), {
    [MOVING_ANNOTATION]: undefined,
    [IMPORTED_ANNOTATION]: moving.imported,
  });
}

/** Fails if the Backup has changed since it was read, so that no new pin or restore is lost. */
export async function removeBackup(store: Store, backup: KubeObject): Promise<WriteResult> {
  const key = keyOf(backup);
  const finalizers = matchingFinalizers(backup, BACKUP_FINALIZERS);
  if (finalizers.length === 0) return store.delete(BACKUP, key, preconditionOf(backup));
  const released = await store.removeFinalizers(BACKUP, key, preconditionOf(backup), finalizers);
  return released.ok ? store.delete(BACKUP, key, preconditionOf(released.object)) : released;
}

/** Reads the copy again, because a tick may have written its status. */
async function removeCopy(store: Store, copy: KubeObject): Promise<WriteResult> {
  const read = await store.get(BACKUP, keyOf(copy));
  return removeBackup(store, read.state === 'found' ? read.object : copy);
}

async function createFromCopy(store: Store, backup: KubeObject, copy: KubeObject): Promise<WriteResult> {
  const created = await store.create(BACKUP, backup);
  return created.ok ? removeCopy(store, copy) : created;
}

export async function replaceBackup(
  store: Store,
  old: KubeObject,
  backup: KubeObject,
  now: Instant,
): Promise<WriteResult> {
  const copy = await store.create(BACKUP, temporaryCopy(backup, now));
  if (!copy.ok) return copy;
  const removed = await removeBackup(store, old);
  return removed.ok ? createFromCopy(store, backup, copy.object) : removed;
}

function hasNamesake(backup: KubeObject, all: readonly KubeObject[]): boolean {
  return all.some(({ metadata }) => metadata.name === backup.metadata.name && !metadata.deletionTimestamp);
}

/** The Backups of a namespace as they are after `finishReplacements`. */
export function withReplacementsFinished(all: readonly KubeObject[]): readonly KubeObject[] {
  return all.flatMap((one) => {
    const backup = backupOfCopy(one);
    return backup && hasNamesake(backup, all) ? [] : (backup ?? one);
  });
}

/** Ends the replacements that an earlier import has begun in a namespace. Returns a message for each failure. */
export async function finishReplacements(
  store: Store,
  all: readonly KubeObject[],
): Promise<readonly string[]> {
  const failures: string[] = [];
  for (const copy of all) {
    const backup = backupOfCopy(copy);
    if (backup === undefined) continue;
    const result = await (hasNamesake(backup, all)
      ? removeCopy(store, copy)
      : createFromCopy(store, backup, copy));
    if (!result.ok)
      failures.push(`cannot finish moving Backup ${backup.metadata.name}: ${result.failure.message}`);
  }
  return failures;
}
