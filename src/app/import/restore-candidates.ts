import { compareText } from '#core/object/key.ts';
import type { ImportRow } from './import-backups.ts';

export interface RestoreCandidates {
  readonly newest: ImportRow;
  /** The newest Backup of more than twice that size. A new cluster may have backed up its empty application. */
  readonly larger: ImportRow | undefined;
}

/** The imported Backups to offer for a restore, with one entry for each application. */
export function restoreCandidates(rows: readonly ImportRow[]): readonly RestoreCandidates[] {
  const newestFirst = rows
    .filter(({ state, imported }) => state === 'imported' || (state === 'exists' && imported))
    .sort((a, b) => compareText(b.takenAt ?? '', a.takenAt ?? ''));
  const applications = Map.groupBy(newestFirst, (row) => JSON.stringify([row.namespace, row.application]));
  return [...applications.values()].flatMap(([newest, ...older]) => {
    if (newest === undefined) return [];
    const larger = older.find(({ sizeBytes }) => (sizeBytes ?? 0) > 2 * (newest.sizeBytes ?? Infinity));
    return [{ newest, larger }];
  });
}
