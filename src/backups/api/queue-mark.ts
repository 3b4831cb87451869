/** What ticks store on a BackupJob or Backup about its turn under `budgets.maxRunningBackups`. */

import * as z from 'zod/mini';
import { StoredTime, verificationOf } from '#backups/restore-test/verification.ts';
import { conditionOf } from '#core/object/condition.ts';
import type { KubeObject } from '#core/object/object.ts';
import { parseJson } from '#core/object/parse-json.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import { textMember } from '#core/object/value-at.ts';
import type { QueueWait } from '#core/run/queue-wait.ts';
import { type Instant, later } from '#core/time/instant.ts';
import { VERIFY_QUEUE_ANNOTATION } from './annotations.ts';
import { hasUnconfirmedCreate, isQueueReason, QUEUE_BLOCKED, readyReasonOf } from './ready-reasons.ts';

export const LIMIT_SETTING = 'budgets.maxRunningBackups';

/** The times at which ticks tried to create a Job. */
export interface Attempts {
  readonly first: Instant;
  readonly last: Instant;
}

/** A run first waits, and then has attempts. */
export interface QueueMark {
  readonly wait?: QueueWait | undefined;
  readonly attempts?: Attempts | undefined;
}

/** The mark is the Ready condition, because admission policies deny a driver further annotations on a BackupJob. */
export function backupJobMark(backupJob: KubeObject): QueueMark {
  const ready = conditionOf(backupJob.status, 'Ready');
  const reason = readyReasonOf(backupJob);
  if (!isQueueReason(reason) && !hasUnconfirmedCreate(backupJob)) return {};
  const seenAt = timeOf(readTime(ready, 'lastTransitionTime'));
  if (isQueueReason(reason)) {
    const message = textMember(ready, 'message') ?? '';
    return { wait: seenAt && { message, isBlocked: reason === QUEUE_BLOCKED, seenAt } };
  }
  const first = timeOf(readTime(backupJob.status, 'startedAt'));
  return { attempts: first && { first, last: later(first, seenAt) } };
}

const StoredTestMark = z.object({
  requestedAt: StoredTime,
  wait: z.optional(z.object({ message: z.string(), isBlocked: z.boolean(), seenAt: StoredTime })),
  attempts: z.optional(z.object({ first: StoredTime, last: StoredTime })),
});
export type StoredTestMark = z.input<typeof StoredTestMark>;

/** The mark of a Backup's unfinished restore test. */
export function restoreTestMark(backup: KubeObject): QueueMark {
  const text = backup.metadata.annotations?.[VERIFY_QUEUE_ANNOTATION];
  if (text === undefined) return {};
  const stored = StoredTestMark.safeParse(parseJson(text)).data;
  return stored !== undefined && stored.requestedAt === verificationOf(backup).verifyingSince ? stored : {};
}
