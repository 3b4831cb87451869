/** Finds the Backups of other namespaces whose files `delete` would remove. */

import { LOOKUPS_AT_ONCE, objectsIn } from '#app/session/load/list.ts';
import type { Session } from '#app/session/load/session.ts';
import { MinutehandError } from '#app/session/result.ts';
import { BACKUP } from '#backups/api/resources.ts';
import { type RestorePoint, restorePointOf } from '#backups/restore/restore-point.ts';
import type { KubeObject } from '#core/object/object.ts';
import { mapLimited } from '#store/map-concurrently.ts';
import type { ListOptions } from '#store/port.ts';
import { filesOf } from './delete-rules.ts';

interface BackupsElsewhere {
  readonly backups: readonly RestorePoint[];
  /** False if the user may not read all namespaces. */
  readonly isClusterWide: boolean;
}

/** Lists the Backups of other namespaces that have the files of `going`, which are all in one namespace. */
export async function findSharers(
  { store }: Session,
  going: readonly RestorePoint[],
  narrowing: ListOptions = {},
): Promise<BackupsElsewhere> {
  const files = new Set(going.map(filesOf));
  const sharesFiles = (object: KubeObject): boolean =>
    object.metadata.namespace !== going[0]?.key.namespace && files.has(filesOf(restorePointOf(object)));
  const reduce: ListOptions['reduce'] = (page) => page.filter(sharesFiles);
  const listing = await store.list(BACKUP, { ...narrowing, isClusterWide: true, records: 'none', reduce });
  if (listing.state === 'unreadable')
    throw new MinutehandError('Unavailable', `${BACKUP.plural} could not be read: ${listing.reason}`);
  const isClusterWide = listing.state === 'read' && listing.scope === undefined;
  return { backups: reduce(objectsIn(listing)).map(restorePointOf), isClusterWide };
}

/** Looks up only the names that an import gives a copy: that of the Backup, or that of its file. */
export async function findImportedCopies(
  session: Session,
  going: readonly RestorePoint[],
): Promise<BackupsElsewhere> {
  const wanted = going.flatMap((backup) => {
    const { key, uri = '' } = backup;
    const [uid = ''] = /^\.[0-9a-f]{8}(?=\.)/.exec(uri.split(`/${key.name}`).at(-1) ?? '') ?? [];
    return [...new Set([key.name, key.name + uid])].map((name) => ({ backup, name }));
  });
  const found = await mapLimited(wanted, LOOKUPS_AT_ONCE, ({ backup, name }) =>
    findSharers(session, [backup], { name }),
  );
  return {
    backups: found.flatMap(({ backups }) => backups),
    isClusterWide: found.every(({ isClusterWide }) => isClusterWide),
  };
}
