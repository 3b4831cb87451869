/** The result of `import backups`, as the JSON output has it. */

import type { RestorePoint } from '#backups/restore/restore-point.ts';
import { isRecovered } from '#backups/storage/origin.ts';
import { formatOrNull } from '#core/time/instant.ts';
import type { StoredBackup } from './stored-backups.ts';

/** The results that need no attention. */
export const IN_ORDER = ['imported', 'owned', 'moved', 'exists', 'in-progress'] as const;

export interface ImportRow {
  readonly state:
    | (typeof IN_ORDER)[number]
    | Exclude<StoredBackup['state'], 'complete'>
    | 'refused'
    | 'failed';
  readonly namespace: string;
  readonly uri: string;
  readonly name?: string;
  readonly application?: RestorePoint['application'];
  /** The Backup's Plan, if that exists. */
  readonly plan?: string;
  readonly writer?: string;
  readonly takenAt?: string | null;
  readonly sizeBytes?: number | null;
  /** This cluster does not own the artifact. */
  readonly imported?: boolean;
  /** It is from a cluster or namespace that this one replaces. */
  readonly recovered?: true;
  readonly message?: string;
}

/** The Backups that one cluster has stored of one application. */
export interface WriterRow {
  readonly namespace: string;
  readonly application: string;
  /** `none` for records that name no writer. */
  readonly writer: string;
  readonly name: string | null;
  readonly isThisCluster: boolean;
  /** Another writer has used the directory at the same time. */
  readonly isConcurrent: boolean;
  readonly count: number;
  readonly firstTakenAt: string | null;
  readonly lastTakenAt: string | null;
  readonly lastSizeBytes: number | null;
}

export interface ExpiringRow {
  readonly namespace: string;
  readonly name: string;
  readonly plan: string;
  readonly takenAt: string | null;
  readonly sizeBytes: number | null;
}

export interface ImportDocument {
  readonly formatVersion: 1;
  readonly dryRun: boolean;
  /** False if the storage of a Plan could not be read. */
  readonly complete: boolean;
  readonly artifacts: readonly ImportRow[];
  /** All writers in the storage, also those that were not selected. */
  readonly writers: readonly WriterRow[];
  /** The Backups that retention deletes after `own` or a move. Null if that was not evaluated. */
  readonly expiring: readonly ExpiringRow[] | null;
}

/** @param plans the names of the namespace's Plans */
export function describeBackup(point: RestorePoint, plans: ReadonlySet<string>): Partial<ImportRow> {
  const { key, application, plan, writer, takenAt, sizeBytes, imported } = point;
  return {
    name: key.name,
    application,
    ...(plan !== undefined && plans.has(plan) && { plan }),
    ...(writer !== undefined && { writer }),
    takenAt: formatOrNull(takenAt),
    sizeBytes: sizeBytes ?? null,
    imported,
    ...(isRecovered(point) && { recovered: true }),
  };
}
