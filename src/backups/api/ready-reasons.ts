/** The reasons of a BackupJob's Ready condition that both the Job driver and its Plan interpret. */

import { conditionOf } from '#core/object/condition.ts';
import type { KubeObject } from '#core/object/object.ts';
import { textMember } from '#core/object/value-at.ts';

export const JOB_STARTING = 'JobStarting';
export const JOB_REJECTED = 'JobCreateRejected';
export const BACKUP_REJECTED = 'BackupCreateRejected';
export const SUPERSEDED = 'Superseded';
/** The target of a restore has nothing to back up first. */
export const NO_DATABASE = 'NoDatabase';
export const QUEUED = 'Queued';
export const QUEUE_BLOCKED = 'QueueBlocked';

export function isQueueReason(reason: string | undefined): boolean {
  return reason === QUEUED || reason === QUEUE_BLOCKED;
}

export function readyReasonOf({ status }: Pick<KubeObject, 'status'>): string | undefined {
  return textMember(conditionOf(status, 'Ready'), 'reason');
}

/** Whether a tick has sent a create for the BackupJob's Job, and has not seen that Job. It may still arrive. */
export function hasUnconfirmedCreate(backupJob: KubeObject): boolean {
  const reason = readyReasonOf(backupJob);
  return reason === JOB_STARTING || reason === JOB_REJECTED;
}

/** `NO_DATABASE_STATUS` in the shipped script shared/fail.sh. */
export const NO_DATABASE_STATUS = 66;
