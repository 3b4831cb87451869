/** Judges backup schedules by the objects that they need besides their runs. */

import {
  type Diagnosis,
  isUnhealthyReason,
  type ScheduleHealth,
  STATE_BY_REASON,
  withProblem,
} from '#analysis/health/health.ts';
import { labelled } from '#core/change/mask.ts';
import { excerpt } from '#core/decide/pod-cause.ts';
import type { AnyEntry } from '#core/forecast/entries.ts';
import type { BackupReference, Inventory, StorageRules } from '#core/kind/backup-rules.ts';
import { type Observed, objectsOf, typeId } from '#core/model/observed.ts';
import { isControlledBy } from '#core/object/owner.ts';
import type { Instant } from '#core/time/instant.ts';
import { CRON_JOB } from './annotations.ts';
import { inventoryOf, WORKLOAD_TYPES } from './inventory.ts';
import { whyUnread } from './links.ts';

export interface StorageContext {
  readonly observed: Observed;
  readonly now: Instant;
  /** The objects come from files, so an absent one may exist. */
  readonly isExcerpt: boolean;
}

/** Operators retry, so an outage with a time gets this long to pass. */
const TRANSIENT_SECONDS = 300;
const STORAGE_ROLES: readonly BackupReference['role'][] = ['location', 'repository'];
const WAITING_REASONS: readonly Diagnosis['reason'][] = ['RunNotReady', 'PodCannotStart', 'RunTooLong'];

/** Whether the schedule's active run may be waiting for a staging object. */
export function mayAwaitStaging({ reason, logs }: Diagnosis): boolean {
  return WAITING_REASONS.includes(reason) && logs === undefined;
}

function stagingProblem({ kind, schedule }: AnyEntry, { list }: Inventory): Diagnosis | undefined {
  const { staging } = kind.backups?.storage ?? {};
  const { namespace = '', uid } = schedule.object.metadata;
  const failed =
    staging && list(staging.type, namespace).find((one) => isControlledBy(one, uid) && staging.errorOf(one));
  if (!failed) return undefined;
  const cause = labelled(`${failed.kind} ${failed.metadata.name}`, excerpt(staging.errorOf(failed) ?? ''));
  return { reason: 'PodCannotStart', message: `its ${failed.kind} has failed`, cause };
}

function isMissing(
  { state, key }: BackupReference,
  { types }: StorageRules,
  { observed, isExcerpt }: StorageContext,
): boolean {
  if (state !== 'absent' || key === undefined || isExcerpt) return false;
  const type = types.find((one) => typeId(one) === typeId(key));
  return !!type && observed.get(typeId(type))?.state === 'read' && !whyUnread(observed, type, key.namespace);
}

function referenceProblem(
  reference: BackupReference,
  storage: StorageRules,
  context: StorageContext,
): Diagnosis | [] {
  const { what, role, key, outage, obstacle } = reference;
  if (outage !== undefined) {
    const { problem, since, message } = outage;
    const reason = context.now - (since ?? 0) > TRANSIENT_SECONDS ? 'StorageCheckFailed' : 'BackupWarning';
    return { reason, message: `${what} ${problem}`, since, cause: excerpt(message) };
  }
  if (!STORAGE_ROLES.includes(role) || key === undefined) return [];
  const message = isMissing(reference, storage, context) ? `${what} does not exist` : obstacle;
  return message === undefined ? [] : { reason: 'StorageCheckFailed', message };
}

function merge(row: ScheduleHealth, problem: Diagnosis | undefined): ScheduleHealth {
  if (problem === undefined) return row;
  const merged = withProblem(row, problem);
  const causes = [merged.cause, isUnhealthyReason(problem) && problem.cause];
  const cause = [...new Set(causes.filter(Boolean))].join('; ') || undefined;
  return { ...row, ...merged, cause, state: STATE_BY_REASON[merged.reason] };
}

/** Returns a function that adds the problems of a schedule's storage and staging objects to its health. */
export function storageJudge(
  context: StorageContext,
): (row: ScheduleHealth, entry: AnyEntry) => ScheduleHealth {
  // An inventory indexes the pod templates of all workloads, which storage does not depend on.
  const observed = new Map(context.observed);
  for (const type of [CRON_JOB, ...WORKLOAD_TYPES]) observed.delete(typeId(type));
  // Resolve references as in manifests, so that a list that is limited to some namespaces still provides its objects.
  const inventory = inventoryOf({
    observed,
    data: [],
    isLive: false,
    dataTypes: [],
    charts: [],
    dependencies: [],
  });
  const suspects = new Map<StorageRules, boolean>();
  const hasSuspect = (storage: StorageRules): boolean => {
    const { types, isSuspect } = storage;
    const found =
      suspects.get(storage) ??
      types.some((type) => !isSuspect || objectsOf(observed, type).some(({ object }) => isSuspect(object)));
    suspects.set(storage, found);
    return found;
  };
  return (row, entry) => {
    const { backups } = entry.kind;
    const storage = backups?.storage;
    if (!backups || !storage) return row;
    const references = hasSuspect(storage) ? backups.references(entry.schedule.object, inventory) : [];
    const problems = references.flatMap((one) => referenceProblem(one, storage, context));
    const staged = merge(row, mayAwaitStaging(row) ? stagingProblem(entry, inventory) : undefined);
    return merge(staged, problems.find(isUnhealthyReason) ?? problems[0]);
  };
}
