/**
 * A restore with `into` makes a copy of a database, and the manual's undo leaves one as `NAME_rejected`. Backups include
 * them, because a user may keep one for good. Dropping one in its first eight days is no loss. Each Backup stores the
 * young copies of its predecessor among its floors, as `copy TIME NAME`, so that the verdict outlasts the restore's record.
 */

import { COPIED_AT_ANNOTATION } from '#backups/api/annotations.ts';
import type { ReadyBackup } from '#backups/api/plan-backups.ts';
import { recordedRestores } from '#backups/restore/past-restores.ts';
import { lacksDatabase } from '#backups/storage/contents.ts';
import { formatInstant, type Instant, parseInstant } from '#core/time/instant.ts';
import { FLOOR_SECONDS, storedFloorTexts } from './floors.ts';

interface Copy {
  readonly name: string;
  readonly madeAt: Instant;
}

function storedCopies(backup: ReadyBackup): readonly Copy[] {
  return storedFloorTexts(backup).flatMap((text) => {
    const [, time = '', name = ''] = /^copy (\S+) (.+)$/s.exec(text) ?? [];
    const madeAt = parseInstant(time);
    return madeAt === undefined ? [] : { name, madeAt };
  });
}

/** A database that the restored Backup has itself is no copy, even if a restore has overwritten it. */
function copiesFrom({ object, contents }: ReadyBackup): readonly Copy[] {
  const renamed = recordedRestores(object, COPIED_AT_ANNOTATION).map(({ startedAt, database = '' }) => ({
    name: database,
    madeAt: startedAt,
  }));
  const rejected = recordedRestores(object).flatMap(({ startedAt }) =>
    (contents?.databases ?? []).map((name) => ({ name: `${name}_rejected`, madeAt: startedAt })),
  );
  return [...renamed, ...rejected].filter(({ name }) => lacksDatabase(name, contents));
}

/**
 * The texts that the next Backup stores.
 * @param backups those that may have been restored
 */
export function copiesAfter(previous: ReadyBackup, backups: readonly ReadyBackup[]): readonly string[] {
  const young = [...storedCopies(previous), ...backups.flatMap(copiesFrom)].filter(
    ({ name, madeAt }) =>
      previous.takenAt - madeAt <= FLOOR_SECONDS && previous.contents?.databases?.includes(name),
  );
  return [...new Set(young.map(({ name, madeAt }) => `copy ${formatInstant(madeAt)} ${name}`))];
}

/** Whether the Backup's predecessor had the database as a young copy. */
export function isRescueCopy(name: string, backup: ReadyBackup): boolean {
  return storedCopies(backup).some((one) => one.name === name);
}
