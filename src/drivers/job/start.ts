import { JOB } from '#api/resources.ts';
import {
  annotatedParameters,
  annotatedProblem,
  effectiveParameters,
  overrideProblem,
} from '#backups/parameters.ts';
import { backupsIn, planNameOf, readyBackups } from '#backups/plan-backups.ts';
import { referenceText } from '#backups/reference.ts';
import { BACKUP, PLAN } from '#backups/resources.ts';
import { CLAIM } from '#core/kind/backup-rules.ts';
import type {
  DriverInput,
  LabelledReference,
  LiveReference,
  OrderInput,
  OrderPlan,
  OrderStep,
} from '#core/kind/driver.ts';
import type { Referents } from '#core/model/referents.ts';
import { sameValue } from '#core/object/canonical.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { isControlledBy } from '#core/object/owner.ts';
import { stateOfBackup, takenFinding, takenMessage } from './backup.ts';
import { templateContext } from './context.ts';
import { buildJob } from './job.ts';
import { isTerminating, type JobState } from './job-state.ts';
import type { Order } from './order.ts';
import type { OrderEvaluation, ResolvedOrder, StartableOrder } from './order-evaluation.ts';
import {
  createRejection,
  eventOf,
  failedRejection,
  orderPlan,
  planFailure,
  planUnreadable,
  planWaiting,
} from './order-plan.ts';
import { parameterSources } from './parameter-sources.ts';
import { cozystackNotes } from './recovery/cozystack.ts';
import { JOB_BACKUP_STRATEGY, JOB_DRIVER_GROUP, PINNED_STRATEGY_ANNOTATION } from './resources.ts';
import {
  createdMessage,
  JOB_CREATED,
  JOB_REJECTED,
  orderWithStatus,
  readyReason,
  startedAt,
  statusOf,
  statusSteps,
} from './status.ts';
import { readStrategy } from './strategy.ts';

function conflictMessage({ jobName }: Order): string {
  return `NameConflict: Job ${jobName} already exists and has a different owner`;
}

function nameConflict({ order, facts }: ResolvedOrder): OrderPlan {
  return planFailure(order, conflictMessage(order), {
    facts,
    findings: [
      {
        code: 'NameTaken',
        severity: 'error',
        path: ['metadata', 'name'],
        what: `Job ${order.jobName} exists, and ${order.kindInfo.type.kind} ${order.name} does not control it`,
        why: 'Minutehand does not adopt existing Jobs',
        fix: `delete the Job and recreate the ${order.kindInfo.type.kind}, or use a different name`,
      },
    ],
  });
}

/** Fails an order whose Job has a corrupt pinned-strategy annotation. */
function garbledJob({ order, facts }: ResolvedOrder): OrderPlan {
  const what = `the annotation ${PINNED_STRATEGY_ANNOTATION} of Job ${order.jobName} cannot be read`;
  return planFailure(order, `${what}, so its strategy is unknown`, { facts });
}

function unknownKind({ order, strategyRef, facts }: ResolvedOrder): OrderPlan {
  const { kind, name } = strategyRef;
  const supported = JOB_BACKUP_STRATEGY.kind;
  const message = `strategy ${kind} ${name} of ${JOB_DRIVER_GROUP} is not supported; supported kinds: ${supported}`;
  return planFailure(order, message, { facts });
}

/** Checks for an older Backup with this name before the Job starts, because the pod would overwrite its data. */
function backupInTheWay(start: ResolvedOrder, { referents }: DriverInput): OrderPlan | undefined {
  const { order, facts } = start;
  if (order.kindInfo.mode === 'restore') return undefined;
  const found = referents.find(BACKUP, order.namespace, order.name);
  if (found.state === 'unreadable') return planUnreadable(order, `backups: ${found.reason}`, facts);
  switch (stateOfBackup(found.state === 'found' ? found.object : undefined, order)) {
    case 'taken':
      return planFailure(order, takenMessage(order), {
        facts,
        findings: [takenFinding(order)],
      });
    case 'leaving': {
      const message = `waiting for the existing Backup ${order.name} to be deleted`;
      return planWaiting(order, { reason: 'NameConflict', message, facts });
    }
    case 'missing':
    case 'withoutStatus':
    case 'whole':
      return undefined;
  }
}

/** Checks the preconditions that need no live reads. */
export function evaluateStart(start: ResolvedOrder, job: JobState, input: DriverInput): OrderEvaluation {
  const { order, strategyRef, facts } = start;
  if (strategyRef.kind !== JOB_BACKUP_STRATEGY.kind) return { at: 'rest', work: unknownKind(start) };
  switch (job.state) {
    case 'unreadable':
      return { at: 'rest', work: planUnreadable(order, `jobs: ${job.reason}`, facts) };
    case 'taken':
      return { at: 'rest', work: nameConflict(start) };
    case 'own':
      return { at: 'rest', work: garbledJob(start) };
    case 'leaving': {
      const message = `waiting for Job ${order.jobName}, which has a different owner, to be deleted`;
      return { at: 'rest', work: planWaiting(order, { reason: 'NameConflict', message, facts }) };
    }
    case 'missing':
      break;
  }
  const inTheWay = backupInTheWay(start, input);
  if (inTheWay !== undefined) return { at: 'rest', work: inTheWay };
  const { referents } = input;
  const strategy = readStrategy(referents.find(JOB_BACKUP_STRATEGY, '', strategyRef.name), strategyRef.name);
  switch (strategy.state) {
    case 'unreadable':
      return { at: 'rest', work: planUnreadable(order, `jobbackupstrategies: ${strategy.reason}`, facts) };
    case 'notReady': {
      const { message } = strategy;
      return { at: 'rest', work: planWaiting(order, { reason: 'StrategyNotReady', message, facts }) };
    }
    case 'found':
      return withParameters({ ...start, strategy: strategy.spec }, strategy.object, input);
  }
}

/** Adds the parameters that a BackupJob or its Plan sets to those of the BackupClass. */
function withPlanParameters(
  start: StartableOrder,
  strategy: KubeObject,
  { referents }: DriverInput,
): OrderEvaluation {
  const { order, facts } = start;
  const name = planNameOf(order.object);
  const plan = name === undefined ? undefined : referents.find(PLAN, order.namespace, name);
  if (plan?.state === 'unreadable' && start.strategy.planParameters?.length)
    return { at: 'rest', work: planUnreadable(order, `plans: ${plan.reason}`, facts) };
  const own = {
    ...annotatedParameters(plan?.state === 'found' ? plan.object : undefined),
    ...annotatedParameters(order.object),
  };
  const problem = annotatedProblem(own, strategy);
  if (problem !== undefined) return { at: 'rest', work: planFailure(order, problem, { facts }) };
  return { at: 'start', start: { ...start, parameters: { ...start.parameters, ...own } } };
}

/** Completes a restore's recorded parameters from the BackupClass, and applies its overrides. */
function withParameters(start: StartableOrder, strategy: KubeObject, input: DriverInput): OrderEvaluation {
  const { order, restore, facts } = start;
  if (restore === undefined) return withPlanParameters(start, strategy, input);
  const sources = parameterSources(restore.backup, strategy, input.referents);
  if (typeof sources === 'string') return { at: 'rest', work: planUnreadable(order, sources, facts) };
  const problem = overrideProblem(sources, restore.overrides);
  if (problem !== undefined) return { at: 'rest', work: planFailure(order, problem, { facts }) };
  const isOtherTarget = !sameValue(start.application, start.backup?.application);
  const parameters = effectiveParameters(sources, restore.overrides, isOtherTarget);
  return { at: 'start', start: { ...start, parameters } };
}

/** The newest Backup of a BackupJob's Plan, if this tick has read the Backups. */
function previousBackup({ object, namespace, now }: Order, referents: Referents): KubeObject | undefined {
  const name = planNameOf(object);
  const backups = name === undefined ? undefined : backupsIn(referents, namespace)?.byPlan.get(name);
  return readyBackups(backups ?? [], referents, now)[0]?.object;
}

export function applicationReference({ order, application }: ResolvedOrder): LiveReference {
  const { apiGroup: group, kind, name } = application;
  return { group, kind, namespace: order.namespace, name };
}

/** Requests the claims for a restore that uses the capacity. It starts even if they cannot be read. */
export function claimReads({ order, restore, strategy }: StartableOrder): readonly LabelledReference[] {
  return restore && JSON.stringify(strategy).includes('Target.CapacityBytes')
    ? [{ type: CLAIM, namespace: order.namespace, labels: {} }]
    : [];
}

/** Sets the phase to Running, creates the Job, then records that the Job exists. */
function startSteps(order: Order, job: KubeObject): readonly OrderStep[] {
  const { jobName } = order;
  const at = startedAt(order) ?? order.now;
  const starting = statusOf(order, {
    phase: 'Running',
    startedAt: at,
    condition: { status: 'False', reason: 'JobStarting', message: `Job ${jobName} is being created` },
  });
  // A retry leaves the reason for the rejection visible.
  const isRetry = readyReason(order) === JOB_REJECTED && startedAt(order) !== undefined;
  const started = isRetry ? order : orderWithStatus(order, starting);
  const created = statusOf(started, {
    phase: 'Running',
    condition: { status: 'False', reason: JOB_CREATED, message: createdMessage(order) },
  });
  return [
    ...(isRetry ? [] : statusSteps(order, starting)),
    {
      verb: 'create',
      change: { verb: 'create', type: JOB, key: keyOf(job), reason: 'WorkStarted', object: job },
      isWanted: (existing) => isControlledBy(existing, order.uid) && !isTerminating(existing),
      refused: (cause, kind) =>
        createRejection(
          started,
          { reason: JOB_REJECTED, message: `creating Job ${jobName} was rejected: ${cause}` },
          kind,
          at,
        ),
      taken: (existing) =>
        isTerminating(existing) ? undefined : failedRejection(started, conflictMessage(order)),
    },
    ...statusSteps(started, created),
  ];
}

function isManualBackup({ kindInfo, object }: Order): boolean {
  return kindInfo.mode === 'backup' && (object.metadata.ownerReferences ?? []).length === 0;
}

export function planStart(start: StartableOrder, { live, render, referents }: OrderInput): OrderPlan {
  const { order, application, facts, strategyRef, strategy, parameters, backup } = start;
  const found = live.object(applicationReference(start));
  switch (found.state) {
    case 'failed':
      return planUnreadable(order, `${referenceText(application)}: ${found.reason}`, facts);
    case 'missing':
    case 'unserved': {
      const why = found.state === 'missing' ? 'does not exist' : 'has a kind that the cluster does not serve';
      const message = `${referenceText(application)} ${why}`;
      return planWaiting(order, { reason: 'ApplicationNotReady', message, facts });
    }
    case 'found':
      break;
  }
  if (render === undefined) return planUnreadable(order, 'the template engine is not loaded', facts);
  const overrides = start.restore?.overrides;
  const previous = previousBackup(order, referents);
  const claims = claimReads(start).map(live.labelled);
  const context = templateContext(order, {
    strategyName: strategyRef.name,
    claims: claims.flatMap((one) => (one.state === 'read' ? one.objects : [])),
    application: found.object,
    parameters,
    overrides,
    backup,
    previous,
  });
  const built = buildJob({ order, strategyRef, strategy, parameters, render: render(context) });
  if (!built.ok)
    return planFailure(order, `JobBackupStrategy ${strategyRef.name}: ${built.problem}`, { facts });
  const reason = order.kindInfo.started;
  return orderPlan(order, 'started', {
    reason,
    detail: createdMessage(order),
    facts: [...facts, { label: 'job', text: `${order.jobName}, to be created` }],
    // A Plan would repeat the note for every slot.
    findings: isManualBackup(order) ? cozystackNotes(referents, ['spec', 'backupClassName']) : [],
    steps: startSteps(order, built.job),
    events: [eventOf(order, 'Normal', reason, createdMessage(order))],
  });
}
