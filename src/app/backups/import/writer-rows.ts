/** Summarizes which clusters have written the Backups that `import` has found. */

import { compareRestorePoints } from '#backups/restore/restore-point.ts';
import { clashingBackups, concurrentWriters, NO_WRITER } from '#backups/storage/writers.ts';
import { formatOrNull } from '#core/time/instant.ts';
import type { Directory } from './directory.ts';
import type { WriterRow } from './import-document.ts';

export function writerRows({ artifacts, writer: own }: Directory): readonly WriterRow[] {
  const points = artifacts.flatMap(({ point }) => point ?? []).sort(compareRestorePoints);
  const clashing = clashingBackups(points).map(({ writer = NO_WRITER }) => writer);
  const concurrent = new Set([...concurrentWriters(points), ...clashing]);
  const groups = Map.groupBy(points, ({ application, writer }) => `${application.name} ${writer}`);
  return [...groups.keys()].sort().flatMap((id) => {
    const backups = groups.get(id) ?? [];
    return backups
      .slice(0, 1)
      .map(({ key, application, writer = NO_WRITER, writerName, takenAt, sizeBytes }) => ({
        namespace: key.namespace,
        application: application.name,
        writer,
        name: writerName ?? null,
        isThisCluster: writer === own,
        isConcurrent: concurrent.has(writer),
        count: backups.length,
        firstTakenAt: formatOrNull(backups.at(-1)?.takenAt),
        lastTakenAt: formatOrNull(takenAt),
        lastSizeBytes: sizeBytes ?? null,
      }));
  });
}
