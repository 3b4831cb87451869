/** Compares two Backups. An emptied database still backs up successfully, so only a comparison shows the loss. */

import { CONTENTS_ANNOTATION } from '#backups/api/annotations.ts';
import type { ReadyBackup } from '#backups/api/plan-backups.ts';
import { engineIn } from '#backups/database/engine.ts';
import { isExcludedDatabase } from './excluded-databases.ts';
import { hasCollapsed, hasRecovered, isUnderATenth } from './sizes.ts';

/** The changes that the user has declared as intended. */
export interface Acceptance {
  /** A loss after a Backup up to this time is intended. */
  readonly acceptedUntil: number;
  readonly excludeDatabases: string | undefined;
}

/** Something that an earlier Backup has, and a later one lacks. */
export interface Shortfall {
  readonly kind: 'size' | 'database';
  readonly database?: string;
  /** False for a mere halving, which caches and queues go through in ordinary use. */
  readonly isSevere: boolean;
  readonly isRegainedBy: (later: ReadyBackup) => boolean;
}

export interface Comparison {
  readonly appliesTo: (backup: ReadyBackup) => boolean;
  readonly compare: (earlier: ReadyBackup, later: ReadyBackup, accepted: Acceptance) => readonly Shortfall[];
}

/**
 * Redis lists only the databases that have keys, so an empty queue would look lost. The notes of 0.3.0 do not say
 * where a name ends.
 */
function listsAllDatabases({ contents, object, strategy }: ReadyBackup): boolean {
  if (contents?.databases === undefined || contents.truncated?.includes('databases')) return false;
  return (
    object.metadata.annotations?.[CONTENTS_ANNOTATION] !== undefined && engineIn(strategy.name) !== 'redis'
  );
}

function hasDatabase({ contents }: ReadyBackup, name: string): boolean {
  return contents?.databases?.includes(name) === true;
}

function goneDatabases(earlier: ReadyBackup, later: ReadyBackup): readonly string[] {
  return (earlier.contents?.databases ?? []).filter((name) => !hasDatabase(later, name));
}

function isExcluded(name: string, { contents }: ReadyBackup, { excludeDatabases }: Acceptance): boolean {
  return contents?.excluded?.includes(`database ${name}`) || isExcludedDatabase(name, excludeDatabases);
}

/** Smaller artifacts are not compared by size, because they consist mostly of headers. */
const MIN_COMPARED_BYTES = 1024;

export const BY_SIZE: Comparison = {
  appliesTo: ({ sizeBytes }) => sizeBytes !== undefined,
  compare: (earlier, later, accepted) => {
    if (earlier.takenAt <= accepted.acceptedUntil) return [];
    if ((earlier.sizeBytes ?? 0) < MIN_COMPARED_BYTES || !hasCollapsed(later, earlier)) return [];
    const isSevere = isUnderATenth(later, earlier);
    // No record has the size of one database. An exclusion explains a halving, but must not hide an emptied server.
    const isExplained = goneDatabases(earlier, later).some((name) => isExcluded(name, later, accepted));
    if (isExplained && !isSevere) return [];
    return [{ kind: 'size', isSevere, isRegainedBy: (one) => hasRecovered(one, earlier, later) }];
  },
};

const BY_DATABASES: Comparison = {
  appliesTo: listsAllDatabases,
  compare: (earlier, later, accepted) => {
    if (earlier.takenAt <= accepted.acceptedUntil) return [];
    const lost = goneDatabases(earlier, later).filter((name) => !isExcluded(name, later, accepted));
    return lost.map((database) => ({
      kind: 'database',
      database,
      isSevere: true,
      isRegainedBy: (one) => hasDatabase(one, database) || isExcluded(database, one, accepted),
    }));
  },
};

export const COMPARISONS: readonly Comparison[] = [BY_SIZE, BY_DATABASES];
