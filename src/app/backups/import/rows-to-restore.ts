/** Chooses the imported Backups whose restore `import` suggests. */

import { sameValue } from '#core/object/canonical.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { compareText } from '#core/object/key.ts';
import type { ImportRow } from './import-document.ts';

/**
 * Returns one row for each application: its newest Backup that has a Plan, or else its newest.
 * @param rows of one namespace
 */
export function rowsToRestore(rows: readonly ImportRow[]): readonly ImportRow[] {
  const oldestFirst = rows.toSorted((a, b) => compareText(a.takenAt ?? '', b.takenAt ?? ''));
  const planned = oldestFirst.filter(({ plan }) => plan);
  // The last row of each application wins.
  return distinctBy([...oldestFirst, ...planned], ({ application }) => JSON.stringify(application));
}

/** The newest Backup of the same application that is more than twice as large as this one. */
export function muchLargerRow(row: ImportRow, rows: readonly ImportRow[]): ImportRow | undefined {
  const { sizeBytes, application } = row;
  if (typeof sizeBytes !== 'number') return undefined;
  return rows
    .filter((one) => sameValue(one.application, application) && (one.sizeBytes ?? 0) > 2 * sizeBytes)
    .sort((a, b) => compareText(a.takenAt ?? '', b.takenAt ?? ''))
    .at(-1);
}
