/**
 * A Plan's first Backup records the artifacts that were already in the storage, and each later one repeats that.
 * A single Backup without the record, such as an imported one, shows that the cluster knows the Plan's past.
 */

import * as z from 'zod/mini';
import { DISMISS_EARLIER_ANNOTATION, EARLIER_BACKUPS_ANNOTATION } from '#backups/api/annotations.ts';
import { StoredTime } from '#backups/restore-test/verification.ts';
import type { KubeObject } from '#core/object/object.ts';
import { parseJson } from '#core/object/parse-json.ts';

/** The count is 0 if the pod's report was lost, so that the next upload must count. */
const EarlierBackups = z.object({ count: z.int(), foundAt: StoredTime });
export type EarlierBackups = z.infer<typeof EarlierBackups>;

export function earlierBackupsOn({ metadata }: KubeObject): EarlierBackups | undefined {
  const text = metadata.annotations?.[EARLIER_BACKUPS_ANNOTATION];
  return text === undefined ? undefined : EarlierBackups.safeParse(parseJson(text)).data;
}

/** Whether the storage may hold a past of this Plan that was neither imported nor dismissed. */
export function mayHaveUnknownPast({ metadata }: KubeObject, backups: readonly KubeObject[]): boolean {
  const dismissed = metadata.annotations?.[DISMISS_EARLIER_ANNOTATION];
  return (dismissed === undefined || dismissed !== metadata.uid) && backups.every(earlierBackupsOn);
}

/** @param backups all Backups of the Plan */
export function unknownEarlierBackups(
  plan: KubeObject,
  backups: readonly KubeObject[],
): EarlierBackups | undefined {
  if (!mayHaveUnknownPast(plan, backups)) return undefined;
  return backups.map(earlierBackupsOn).find((one) => one?.count);
}
