/**
 * Makes a new backup claim writable for a pod without an `fsGroup`. Such a pod also mounts an application's claim, whose
 * files an `fsGroup` would change. So before its first backup, a pod with an `fsGroup` mounts only the backup claim, and
 * the backup then joins that group. Its upload leaves a directory that later backups can write without the group.
 */

import { JOB_REJECTED, JOB_STARTING } from '#backups/api/ready-reasons.ts';
import type { Application } from '#backups/api/reference.ts';
import { jobLabels, renderJobSpec } from '#backups/driver/job/job.ts';
import { withSettings } from '#backups/driver/job/pod-settings.ts';
import { artifactContext } from '#backups/driver/templates/context.ts';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import { createdAt } from '#core/decide/stuck-run.ts';
import type { OrderFact, OrderInput, OrderPlan } from '#core/kind/driver.ts';
import { orderCreate } from '#core/kind/order-parts.ts';
import { OWNER_UID_ANNOTATION } from '#core/object/annotations.ts';
import type { Json, JsonObject, KubeObject } from '#core/object/object.ts';
import { isControlledBy } from '#core/object/owner.ts';
import { asObject, itemsAt, memberAt, valueAt } from '#core/object/value-at.ts';
import { HOUR } from '#core/time/units.ts';
import { jobPhase } from '#kubernetes/api/job-phase.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { createFailure, createRejection, orderPlan } from './order-plan.ts';
import { orderWithStatus, startedAt, statusOf, statusSteps } from './status.ts';
import type { Start } from './target-reads.ts';

/** If the pod cannot start, the backup's own pod reports the cause. */
const LIMITS = { activeDeadlineSeconds: 300, backoffLimit: 0, ttlSecondsAfterFinished: HOUR };

interface BackupStart extends Start {
  readonly application: Application;
  readonly facts: readonly OrderFact[];
}

interface FirstBackup {
  /** The backup's Job. */
  readonly job: KubeObject;
  /** All of the namespace, if they were read. */
  readonly claims: readonly KubeObject[] | undefined;
  /** The newest Backup of the Plan. */
  readonly previous: KubeObject | undefined;
}

const securityOf = (jobSpec: Json | undefined): Json | undefined =>
  valueAt(jobSpec, ['template', 'spec', 'securityContext']);

function isFirstOnClaim(name: string | undefined, { claims, previous }: FirstBackup): boolean {
  const claim = claims?.find(({ metadata }) => metadata.name === name);
  const since = claim && createdAt(claim);
  if (since === undefined) return false;
  const { uri = '', takenAt = 0 } = previous ? restorePointOf(previous) : {};
  return !uri.startsWith(`pvc://${name}/`) || takenAt < since;
}

/** A storage check of no artifacts, which mounts the claim and changes nothing. */
function preparingSpec(start: BackupStart, { render }: OrderInput): JsonObject | undefined {
  const { order, application, strategy, parameters } = start;
  if (strategy.checkTemplate === undefined || render === undefined) return undefined;
  const source = { name: order.name, namespace: order.namespace, application };
  const context = { ...artifactContext('check', source, parameters), Check: { Artifacts: '', Writer: '' } };
  const spec = renderJobSpec(
    { strategy, parameters, render: render(context) },
    'checkTemplate',
    jobLabels('check'),
  );
  return spec.ok ? { ...asObject(spec.value), ...LIMITS } : undefined;
}

function planPreparing(start: BackupStart, job: KubeObject, exists: boolean): OrderPlan {
  const { order, facts, parameters } = start;
  const { name } = job.metadata;
  const message = `Job ${name} makes the claim ${parameters['claim']} writable`;
  const since = startedAt(order) ?? order.now;
  const condition = { status: 'False', reason: JOB_STARTING, message } as const;
  const status = statusOf(order, { phase: 'Running', startedAt: since, condition });
  const started = orderWithStatus(order, status);
  const rejection = (cause: string) => ({
    reason: JOB_REJECTED,
    message: `creating Job ${name} failed: ${cause}`,
  });
  const create = {
    verb: 'create',
    change: orderCreate(JOB, job, 'WorkStarted'),
    isWanted: (existing: KubeObject) => isControlledBy(existing, order.uid),
    refused: (cause: string, kind: 'forbidden' | 'invalid') =>
      createRejection(started, rejection(cause), kind, since),
    unconfirmed: (cause: string) => createFailure(started, rejection(cause)),
    taken: () => undefined,
  } as const;
  const isRetry = startedAt(order) !== undefined && !exists;
  const steps = [...(isRetry ? [] : statusSteps(order, status)), ...(exists ? [] : [create])];
  return orderPlan(order, exists ? 'waiting' : 'started', {
    reason: JOB_STARTING,
    detail: message,
    facts,
    steps,
  });
}

/** Returns the backup's Job once it can write to the claim, and until then the plan that prepares the claim. */
export function afterPreparation(
  start: BackupStart,
  backup: FirstBackup,
  input: OrderInput,
): { readonly job: KubeObject } | { readonly plan: OrderPlan } {
  const { order, parameters, restore } = start;
  const { job } = backup;
  const hasGroup = memberAt(securityOf(job.spec), 'fsGroup') !== undefined;
  if (restore || hasGroup || !isFirstOnClaim(parameters['claim'], backup)) return { job };
  const spec = preparingSpec(start, input);
  const group = memberAt(securityOf(spec), 'fsGroup');
  if (spec === undefined || group === undefined) return { job };

  const name = `${order.name}-volume`;
  const found = input.referents.find(JOB, order.namespace, name);
  const isOpen = found.state === 'found' && !['succeeded', 'failed'].includes(jobPhase(found.object));
  if (found.state === 'missing' || (isOpen && isControlledBy(found.object, order.uid))) {
    const annotations = { [OWNER_UID_ANNOTATION]: order.uid ?? '' };
    const metadata = { ...job.metadata, name, labels: jobLabels('check'), annotations };
    return { plan: planPreparing(start, { ...job, metadata, spec }, isOpen) };
  }
  const supplementalGroups = [...itemsAt(securityOf(job.spec), 'supplementalGroups'), group];
  const pod = { securityContext: { supplementalGroups } };
  const template = withSettings(memberAt(job.spec, 'template') ?? {}, {}, { pod });
  return { job: { ...job, spec: { ...asObject(job.spec), template } } };
}
