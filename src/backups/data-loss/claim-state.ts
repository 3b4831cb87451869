/**
 * What a Backup of the class `files` says about its claim. Files come and go, so two Backups that are a month apart can
 * look like a loss. Each Backup therefore stores its predecessor's state among its floors, and keeps it when retention
 * has deleted that Backup.
 */

import * as z from 'zod/mini';
import type { ReadyBackup } from '#backups/api/plan-backups.ts';
import type { PastRestore } from '#backups/restore/past-restores.ts';
import type { RestorePoint } from '#backups/restore/restore-point.ts';
import { FilesRecord } from '#backups/storage/contents.ts';
import { parseJson } from '#core/object/parse-json.ts';
import { storedFloorTexts } from './floors.ts';
import { parseTally, type Tally } from './tallies.ts';

const ClaimState = z.extend(FilesRecord, {
  takenAt: z.number(),
  bytes: z.number(),
  identity: z.optional(z.string()),
  /** The text of the tally of all SQLite databases. */
  tally: z.optional(z.string()),
  /** A restore has put this state on the claim, which may have another volume by now. */
  wasRestored: z.optional(z.boolean()),
});
export type ClaimState = z.infer<typeof ClaimState>;

const PREFIX = 'claim ';

export function areOfFiles(...backups: readonly RestorePoint[]): boolean {
  return backups.every(({ contents }) => contents?.files !== undefined);
}

export function claimStateOf({ contents, takenAt }: RestorePoint): ClaimState {
  const { files, liveBytes = 0, identity, tallies } = { ...contents };
  return {
    count: 0,
    sqlite: 0,
    ...files,
    takenAt: Number(takenAt),
    bytes: liveBytes,
    identity,
    tally: tallies?.[0],
  };
}

export function rowsIn({ tally = '' }: ClaimState): Tally {
  return parseTally(tally)?.[1] ?? [];
}

const parsed = new WeakMap<RestorePoint, ClaimState | undefined>();

/** Undefined for the first Backup of a Plan, and for those of 0.12.0. */
export function stateBefore(backup: RestorePoint): ClaimState | undefined {
  return parsed.getOrInsertComputed(backup, () => {
    const text = storedFloorTexts(backup).find((one) => one.startsWith(PREFIX));
    return ClaimState.safeParse(text && parseJson(text.slice(PREFIX.length))).data;
  });
}

/**
 * The text that the next Backup stores. After a restore, the restored Backup is its predecessor.
 * @param restores the successful ones, newest first
 * @param backups those that may have been restored
 */
export function claimStateAfter(
  previous: ReadyBackup,
  [restore]: readonly PastRestore[],
  backups: readonly ReadyBackup[],
): readonly string[] {
  const isSince = restore !== undefined && restore.startedAt > previous.takenAt;
  const restored = isSince ? backups.find(({ key }) => key.name === restore.backup) : undefined;
  const source = restored ?? previous;
  if (!areOfFiles(source)) return [];
  return [PREFIX + JSON.stringify({ ...claimStateOf(source), ...(restored && { wasRestored: true }) })];
}
