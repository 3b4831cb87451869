import { readyMessageOf } from '#backups/api/order-message.ts';
import { orderPhase } from '#backups/api/order-phase.ts';
import { backupJobMark } from '#backups/api/queue-mark.ts';
import { BACKUP_REJECTED, JOB_REJECTED, readyReasonOf, SUPERSEDED } from '#backups/api/ready-reasons.ts';
import { applicationOf } from '#backups/api/reference.ts';
import { BACKUP_JOB } from '#backups/api/resources.ts';
import { phaseText, slotFromMinuteName, slotMark } from '#core/kind/run-fields.ts';
import { conditionOf } from '#core/object/condition.ts';
import type { KubeObject } from '#core/object/object.ts';
import { controllerReference, isControlledBy } from '#core/object/owner.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import { textMember } from '#core/object/value-at.ts';
import { type NamedRun, runAnnotations } from '#core/run/marks.ts';
import type { Run, RunPhase } from '#core/run/phase.ts';
import { parseInstant } from '#core/time/instant.ts';
import type { PlanSpec } from './schema.ts';

export function buildRun(plan: KubeObject, spec: PlanSpec, run: NamedRun): KubeObject {
  const { name, namespace } = plan.metadata;
  return {
    apiVersion: apiVersionOf(BACKUP_JOB),
    kind: BACKUP_JOB.kind,
    metadata: {
      name: run.name,
      ...(namespace === undefined ? {} : { namespace }),
      annotations: runAnnotations(plan, run.slot),
      ownerReferences: [controllerReference(plan)],
    },
    spec: {
      planRef: { name },
      // Fills in the default apiGroup if it is missing or empty.
      applicationRef: { ...applicationOf(spec.applicationRef) },
      backupClassName: spec.backupClassName,
    },
  };
}

/** A new BackupJob has no phase. */
export function phaseOf(run: KubeObject): RunPhase {
  const phase = orderPhase(run);
  return phase === 'new' ? 'pending' : phase;
}

/**
 * Whether the Ready condition reports a problem. The Job driver appends a Job's problem to the `JobCreated`
 * message.
 */
function isObstructed(run: KubeObject): boolean {
  const { reason } = conditionOf(run.status, 'Ready') ?? {};
  if (reason === 'JobCreated') return readyMessageOf(run).cause !== undefined;
  return /(NotReady|NotFound|Invalid|Rejected|Conflict|Suspended)$/.test(String(reason));
}

/** Reads what the status says about the run's start. */
function startFacts(run: KubeObject): Partial<Run> {
  const { status } = run;
  const reason = readyReasonOf(run);
  if (reason === SUPERSEDED && phaseOf(run) === 'failed')
    return { phase: 'inert', phaseText: SUPERSEDED, superseded: textMember(status, 'message') ?? SUPERSEDED };
  const queued = backupJobMark(run).wait;
  if (queued !== undefined) return { queued };
  const admittedAt = timeOf(readTime(status, 'startedAt'));
  if (reason === JOB_REJECTED) return { admittedAt, rejectedSince: admittedAt };
  if (reason !== BACKUP_REJECTED) return { admittedAt };
  return { admittedAt, rejectedSince: timeOf(readTime(conditionOf(status, 'Ready'), 'lastTransitionTime')) };
}

/** A BackupJob belongs to the Plan whose uid is its controller. A BackupJob without a slot is a manual run. */
export function readRun(run: KubeObject, plan: KubeObject): Run | undefined {
  if (!isControlledBy(run, plan.metadata.uid)) return undefined;
  // The name gives the slot only to the minute.
  const slot =
    parseInstant(slotMark(run, plan) ?? '') ?? slotFromMinuteName(run.metadata.name, plan.metadata.name);
  const finishedAt = timeOf(readTime(run.status, 'completedAt'));
  return {
    object: run,
    phase: phaseOf(run),
    phaseText: phaseText(run),
    terminating: run.metadata.deletionTimestamp !== undefined,
    manual: slot === undefined,
    ...(phaseOf(run) === 'running' && isObstructed(run) && { obstructed: true }),
    ...(slot === undefined ? {} : { slot }),
    ...(finishedAt === undefined ? {} : { finishedAt, historyTime: finishedAt }),
    ...startFacts(run),
  };
}
