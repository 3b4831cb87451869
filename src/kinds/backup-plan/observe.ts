import { orderPhase, orderPhaseText } from '#backups/order-phase.ts';
import { OWNER_UID_ANNOTATION, SLOT_ANNOTATION } from '#core/object/annotations.ts';
import { conditionOf } from '#core/object/condition.ts';
import type { KubeObject } from '#core/object/object.ts';
import { isControlledBy } from '#core/object/owner.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import type { Run, RunPhase } from '#core/run/phase.ts';
import { type Instant, instant, parseInstant } from '#core/time/instant.ts';

/** A new BackupJob has no phase. */
export function phaseOf(run: KubeObject): RunPhase {
  const phase = orderPhase(run);
  return phase === 'new' ? 'pending' : phase;
}

/** Reads the slot from the annotation, or from the name with minute precision. */
function slotOf({ metadata }: KubeObject, plan: KubeObject): Instant | undefined {
  const { annotations, name } = metadata;
  const isMarked = annotations?.[OWNER_UID_ANNOTATION] === plan.metadata.uid;
  const marked = isMarked ? annotations?.[SLOT_ANNOTATION] : undefined;
  const at = marked === undefined ? undefined : parseInstant(marked);
  if (at !== undefined) return at;
  const prefix = `${plan.metadata.name}-`;
  const suffix = name.startsWith(prefix) ? name.slice(prefix.length) : '';
  return /^\d{1,10}$/.test(suffix) ? instant(Number(suffix) * 60) : undefined;
}

/**
 * Whether the Ready condition reports a problem. The Job driver appends a Job's problem to the `JobCreated`
 * message.
 */
function isObstructed({ status }: KubeObject): boolean {
  const { reason, message } = conditionOf(status, 'Ready') ?? {};
  if (reason === 'JobCreated') return !String(message).endsWith(' was created');
  return /(NotReady|NotFound|Invalid|Rejected|Conflict|Suspended)$/.test(String(reason));
}

/** A BackupJob belongs to the Plan whose uid is its controller. A BackupJob without a slot is a manual run. */
export function readRun(run: KubeObject, plan: KubeObject): Run | undefined {
  if (!isControlledBy(run, plan.metadata.uid)) return undefined;
  const slot = slotOf(run, plan);
  const finishedAt = timeOf(readTime(run.status, 'completedAt'));
  return {
    object: run,
    phase: phaseOf(run),
    phaseText: orderPhaseText(run),
    terminating: run.metadata.deletionTimestamp !== undefined,
    manual: slot === undefined,
    ...(phaseOf(run) === 'running' && isObstructed(run) && { obstructed: true }),
    ...(slot === undefined ? {} : { slot }),
    ...(finishedAt === undefined ? {} : { finishedAt, historyTime: finishedAt }),
  };
}
