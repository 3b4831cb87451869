/**
 * Collapses a Plan's scheduled BackupJobs that could not start into one dump. That happens only once they can start:
 * until then each reports its obstacle, and a missing BackupClass may still assign them to another driver.
 */

import { orderPhase } from '#backups/api/order-phase.ts';
import {
  hasUnconfirmedCreate,
  isQueueReason,
  readyReasonOf,
  SUPERSEDED,
} from '#backups/api/ready-reasons.ts';
import { applicationIn } from '#backups/api/reference.ts';
import { BACKUP_JOB } from '#backups/api/resources.ts';
import { scheduledSlotOf } from '#backups/api/scheduled-slot.ts';
import { podsOfJob } from '#backups/driver/job/job-cause.ts';
import { findJob, isTerminating } from '#backups/driver/job/job-state.ts';
import { waitingSince } from '#backups/driver/job/pod-wait.ts';
import { earlierDecision } from '#backups/driver/order/earlier-decision.ts';
import { BACKUP_ORDER, orderOf } from '#backups/driver/order/order.ts';
import { eventOf, orderPlan } from '#backups/driver/order/order-plan.ts';
import { planStart, type StartableOrder } from '#backups/driver/order/start.ts';
import { startedAt, statusOf, statusSteps } from '#backups/driver/order/status.ts';
import { SPEC_HASH_ANNOTATION } from '#backups/driver/resources.ts';
import { createdAt } from '#core/decide/stuck-run.ts';
import type { DriverInput, LabelledReference, OrderInput, OrderPlan } from '#core/kind/driver.ts';
import { sameValue } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { controllerOf } from '#core/object/owner.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import { memberAt, textMember } from '#core/object/value-at.ts';
import type { Instant } from '#core/time/instant.ts';
import { jobPhase } from '#kubernetes/api/job-phase.ts';
import { isJobStalled } from '#kubernetes/api/job-trouble.ts';
import { evaluateBackupJob } from './backup-order.ts';

interface Scheduled {
  readonly object: KubeObject;
  readonly slot: Instant;
}

/** A Job with less time before its deadline is about to fail, and would take the newer slot with it. */
const MIN_SECONDS_LEFT = 300;

/** Keyed by one tick's list of a namespace's BackupJobs. */
const byPlan = new WeakMap<readonly KubeObject[], ReadonlyMap<string | undefined, readonly KubeObject[]>>();

function isSameBackup(a: KubeObject, b: KubeObject): boolean {
  const isSameClass = textMember(a.spec, 'backupClassName') === textMember(b.spec, 'backupClassName');
  return isSameClass && sameValue(applicationIn(a), applicationIn(b));
}

/** The scheduled BackupJobs of the same Plan, application and class, newest first. */
function seriesOf(backupJob: KubeObject, { referents }: DriverInput): readonly Scheduled[] {
  const known = referents.known(BACKUP_JOB, backupJob.metadata.namespace ?? '');
  const groups = byPlan.getOrInsertComputed(known, () => Map.groupBy(known, (one) => controllerOf(one)?.uid));
  const series: Scheduled[] = [];
  for (const object of groups.get(controllerOf(backupJob)?.uid) ?? []) {
    const slot = scheduledSlotOf(object);
    if (slot !== undefined && isSameBackup(object, backupJob)) series.push({ object, slot });
  }
  return series.sort((a, b) => b.slot - a.slot);
}

/** Whether the other BackupJob's dump began at or after this slot, and has not failed. */
function hasDumpSince(other: Scheduled, slot: Instant, input: DriverInput): boolean {
  const order = orderOf(BACKUP_ORDER, other, input);
  const isSince = (at: Instant | undefined): boolean => at !== undefined && at >= slot && at <= input.now;
  const phase = orderPhase(other.object);
  if (phase !== 'running' && phase !== 'succeeded') return false;
  const found = findJob(order, input);
  const job = found.state === 'own' ? found.job : undefined;
  // `startedAt` includes the wait for a strategy or an application.
  if (!isSince(startedAt(order)) && !isSince(job && createdAt(job))) return false;
  // Under Forbid, a slot gets its BackupJob only after the delayed one has finished.
  if (phase === 'succeeded') return other.slot < slot;
  return job !== undefined && jobPhase(job) !== 'failed';
}

/** Whether the tick's first decision, which the follow-up cannot take back, has chosen this BackupJob. */
function wasChosenEarlier({ object }: Scheduled, input: DriverInput): boolean {
  const earlier = earlierDecision(object, input);
  return earlier?.state === 'started' || isQueueReason(earlier?.reason);
}

/**
 * Returns the BackupJob that takes the backup of this one's slot. That is the newest one that can start, unless an
 * earlier one is already on its way.
 */
function chosenFor(
  backupJob: KubeObject,
  startable: ReadonlySet<KubeObject>,
  input: DriverInput,
): KubeObject {
  const slot = scheduledSlotOf(backupJob);
  if (slot === undefined) return backupJob;
  const series = seriesOf(backupJob, input);
  const begun = series.find((one) => wasChosenEarlier(one, input) || hasDumpSince(one, slot, input));
  if (begun !== undefined) return begun.object;
  const candidates = series.map(({ object }) => object).filter((one) => startable.has(one));
  // A newer BackupJob would join the end of the queue, so a frequent Plan would never get its turn.
  const queued = candidates.findLast((one) => isQueueReason(readyReasonOf(one)));
  return candidates.find(hasUnconfirmedCreate) ?? queued ?? candidates[0] ?? backupJob;
}

interface StalledBackup extends Scheduled {
  readonly job: KubeObject;
}

/** The earlier BackupJobs of the series whose Jobs have no ready pod. */
function stalledBefore(backupJob: KubeObject, input: DriverInput): readonly StalledBackup[] {
  const slot = scheduledSlotOf(backupJob);
  if (slot === undefined || hasUnconfirmedCreate(backupJob)) return [];
  return seriesOf(backupJob, input).flatMap((one) => {
    if (one.slot >= slot || orderPhase(one.object) !== 'running' || isTerminating(one.object)) return [];
    const found = findJob(orderOf(BACKUP_ORDER, one, input), input);
    return found.state === 'own' && isJobStalled(found.job, input.now) ? { ...one, job: found.job } : [];
  });
}

/** Requests the pods that show whether an earlier backup has started. */
export function backlogReads({ order }: StartableOrder, input: DriverInput): readonly LabelledReference[] {
  if (order.kindInfo !== BACKUP_ORDER) return [];
  return stalledBefore(order.object, input).map(({ job }) => podsOfJob(job));
}

function isNearDeadline({ spec, status }: KubeObject, now: Instant): boolean {
  const startTime = timeOf(readTime(status, 'startTime')) ?? now;
  const allowed = Number(memberAt(spec, 'activeDeadlineSeconds') ?? Infinity);
  return startTime + allowed - now < MIN_SECONDS_LEFT;
}

function specHashOf(job: KubeObject | undefined): string | undefined {
  return job?.metadata.annotations?.[SPEC_HASH_ANNOTATION];
}

/** Whether the earlier BackupJob would get the same Job today. If not, the change may be the fix. */
function isUpToDate(earlier: StalledBackup, { source }: OrderPlan, input: OrderInput): boolean {
  const start = evaluateBackupJob(source, input);
  if (start.state !== 'startable' || specHashOf(earlier.job) === undefined) return false;
  const { steps } = planStart({ ...start, order: orderOf(BACKUP_ORDER, earlier, input) }, input);
  const create = steps.find((step) => step.verb === 'create');
  return specHashOf(create?.change.object) === specHashOf(earlier.job);
}

/** Returns the earlier BackupJob that takes this backup as soon as its pod starts. */
function waitingAhead(plan: OrderPlan, input: OrderInput): KubeObject | undefined {
  return stalledBefore(plan.source.object, input)
    .filter(({ job }) => waitingSince(job, input) !== undefined && !isNearDeadline(job, input.now))
    .find((one) => isUpToDate(one, plan, input))?.object;
}

/** The API has no phase for a skipped run. Without `completedAt`, alerts and failure counts ignore the BackupJob. */
function planSuperseded({ source }: OrderPlan, chosen: KubeObject, input: DriverInput): OrderPlan {
  const order = orderOf(BACKUP_ORDER, source, input);
  const message = `superseded by BackupJob ${chosen.metadata.name}, which takes the same backup`;
  const condition = { status: 'False', reason: SUPERSEDED, message } as const;
  return orderPlan(order, 'finished', {
    reason: SUPERSEDED,
    detail: message,
    replacesStart: true,
    steps: statusSteps(order, statusOf(order, { phase: 'Failed', message, condition })),
    events: [eventOf(order, 'Normal', SUPERSEDED, message)],
  });
}

/** Replaces the starts that would repeat a dump. */
export function collapseBacklogs(plans: readonly OrderPlan[], input: OrderInput): readonly OrderPlan[] {
  const starts = plans.filter(({ type, state }) => type === BACKUP_JOB && state === 'started');
  const startable = new Set(starts.map(({ source }) => source.object));
  return plans.map((plan) => {
    const { object } = plan.source;
    if (!startable.has(object)) return plan;
    const chosen = waitingAhead(plan, input) ?? chosenFor(object, startable, input);
    return chosen === object ? plan : planSuperseded(plan, chosen, input);
  });
}
