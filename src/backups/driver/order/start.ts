import { createdMessage } from '#backups/api/order-message.ts';
import {
  annotatedParameters,
  annotatedProblem,
  effectiveParameters,
  overrideProblem,
  type Parameters,
  parameterSources,
} from '#backups/api/parameters.ts';
import { knownBackupsOf, planNameOf, readyBackups } from '#backups/api/plan-backups.ts';
import { JOB_REJECTED, JOB_STARTING, readyReasonOf } from '#backups/api/ready-reasons.ts';
import { type Application, referenceText, type TypedReference } from '#backups/api/reference.ts';
import { BACKUP, JOB_BACKUP_STRATEGY, JOB_DRIVER_GROUP, PLAN } from '#backups/api/resources.ts';
import { statedVersionProblem } from '#backups/database/server.ts';
import { planTakenBackup, stateOfBackup } from '#backups/driver/backup/backup.ts';
import { nextFloors } from '#backups/driver/backup/next-floors.ts';
import { floorForBackup, floorForDownload } from '#backups/driver/job/claim-floor.ts';
import { buildJob } from '#backups/driver/job/job.ts';
import { isTerminating, type JobState } from '#backups/driver/job/job-state.ts';
import { cozystackNotes } from '#backups/driver/recovery/cozystack.ts';
import { PINNED_STRATEGY_ANNOTATION } from '#backups/driver/resources.ts';
import { type JobBackupStrategySpec, readStrategy } from '#backups/driver/strategy.ts';
import { type BackupOrigin, type SourceBackup, templateContext } from '#backups/driver/templates/context.ts';
import { originalReference } from '#backups/restore/original-application.ts';
import { type DestinationConflict, restoreDestination } from '#backups/restore/restore-destination.ts';
import { isUndoBackup } from '#backups/restore/undo-backup.ts';
import { writerIdOf } from '#backups/storage/writers.ts';
import type {
  DriverInput,
  LiveReference,
  OrderFact,
  OrderInput,
  OrderPlan,
  OrderStep,
} from '#core/kind/driver.ts';
import { orderCreate } from '#core/kind/order-parts.ts';
import { nameTakenFinding } from '#core/kind/slot-outcome.ts';
import { objectsIfRead } from '#core/model/observed.ts';
import type { Referents } from '#core/model/referents.ts';
import { sameValue } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { isControlledBy } from '#core/object/owner.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { heldFilesOrder, misplacedFilesParameter } from './files-start.ts';
import type { Order } from './order.ts';
import {
  createFailure,
  createRejection,
  eventOf,
  failedRejection,
  orderPlan,
  planFailure,
  planUnreadable,
  planWaiting,
} from './order-plan.ts';
import { restoreTarget, type StartTarget } from './restore-target.ts';
import type { RunningOrder } from './running.ts';
import { JOB_CREATED, orderWithStatus, startedAt, statusOf, statusSteps } from './status.ts';
import { isOfFiles, targetSourceOf } from './target-reads.ts';
import { afterPreparation } from './volume-preparation.ts';

/** The result of evaluating an order before any live reads. A plan is already final. */
export type OrderEvaluation = OrderPlan | StartableOrder | RunningOrder;

/** An order whose strategy is resolved. Starting it needs the application and the template engine. */
export interface StartableOrder extends ResolvedOrder {
  readonly state: 'startable';
  readonly strategy: JobBackupStrategySpec;
  /** For a restore: a conflict that only its pod can decide. */
  readonly conflict?: DestinationConflict | undefined;
  /** Asks for the Job that does the work, even if another one must run before it. */
  readonly isRehearsal?: boolean;
  /** For a restore: the Plan of its Backup. */
  readonly plan?: KubeObject | undefined;
}

/** An order of this driver, with its references resolved. */
interface ResolvedOrder {
  readonly order: Order;
  readonly strategyRef: TypedReference & { readonly apiGroup: string };
  readonly parameters: Parameters;
  /** For a restore: the Backup, and the parameters that the RestoreJob sets. */
  readonly restore?: { readonly backup: KubeObject; readonly overrides: Parameters };
  /** The backup source or restore target. */
  readonly application: Application;
  /** Undefined for a backup. */
  readonly backup: SourceBackup | undefined;
  readonly facts: readonly OrderFact[];
}

function conflictMessage({ jobName }: Order): string {
  return `NameConflict: Job ${jobName} already exists and has a different owner`;
}

function nameConflict({ order, facts }: ResolvedOrder): OrderPlan {
  const { kind } = order.kindInfo.type;
  const what = `Job ${order.jobName} exists, and ${kind} ${order.name} does not control it`;
  const fix = `delete the Job and recreate the ${kind}, or use a different name`;
  const findings = [nameTakenFinding(what, 'Minutehand does not adopt existing Jobs', fix)];
  return planFailure(order, conflictMessage(order), { facts, findings });
}

/** Checks for an older Backup with this name before the Job starts, because the pod would overwrite its data. */
function backupInTheWay(start: ResolvedOrder, { referents }: DriverInput): OrderPlan | undefined {
  const { order, facts } = start;
  if (order.kindInfo.mode === 'restore') return undefined;
  const found = referents.find(BACKUP, order.namespace, order.name);
  if (found.state === 'unreadable') return planUnreadable(order, `backups: ${found.reason}`, facts);
  switch (stateOfBackup(found, order)) {
    case 'taken':
      return planTakenBackup(order, facts);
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
  const { kind, name } = strategyRef;
  if (kind !== JOB_BACKUP_STRATEGY.kind) {
    const message = `strategy ${kind} ${name} of ${JOB_DRIVER_GROUP} is not supported; supported kinds: ${JOB_BACKUP_STRATEGY.kind}`;
    return planFailure(order, message, { facts });
  }
  switch (job.state) {
    case 'unreadable':
      return planUnreadable(order, `jobs: ${job.reason}`, facts);
    case 'taken':
      return nameConflict(start);
    case 'own': {
      const what = `the annotation ${PINNED_STRATEGY_ANNOTATION} of Job ${order.jobName} cannot be read`;
      return planFailure(order, `${what}, so its strategy is unknown`, { facts });
    }
    case 'leaving': {
      const message = `waiting for Job ${order.jobName}, which has a different owner, to be deleted`;
      return planWaiting(order, { reason: 'NameConflict', message, facts });
    }
    case 'missing':
      break;
  }
  const inTheWay = backupInTheWay(start, input);
  if (inTheWay !== undefined) return inTheWay;
  const strategy = readStrategy(input.referents.find(JOB_BACKUP_STRATEGY, '', name), name);
  switch (strategy.state) {
    case 'unreadable':
      return planUnreadable(order, `jobbackupstrategies: ${strategy.reason}`, facts);
    case 'notReady':
      return planWaiting(order, { reason: 'StrategyNotReady', message: strategy.message, facts });
    case 'found':
      return withParameters(
        { ...start, state: 'startable', strategy: strategy.spec },
        strategy.object,
        input,
      );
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
    return planUnreadable(order, `plans: ${plan.reason}`, facts);
  const own = {
    ...annotatedParameters(plan?.state === 'found' ? plan.object : undefined),
    ...annotatedParameters(order.object),
  };
  const problem =
    annotatedProblem(own, strategy) ?? statedVersionProblem(own) ?? misplacedFilesParameter(start, own);
  if (problem !== undefined) return planFailure(order, problem, { facts });
  return { ...start, parameters: { ...start.parameters, ...own } };
}

/** Completes a restore's recorded parameters from the BackupClass, and applies its overrides. */
function withParameters(start: StartableOrder, strategy: KubeObject, input: DriverInput): OrderEvaluation {
  const { order, restore, facts } = start;
  if (restore === undefined) return withPlanParameters(start, strategy, input);
  const sources = parameterSources(restore.backup, strategy, input.referents);
  if (typeof sources === 'string') return planUnreadable(order, sources, facts);
  const problem = overrideProblem(sources, restore.overrides) ?? statedVersionProblem(restore.overrides);
  if (problem !== undefined) return planFailure(order, problem, { facts });
  const isOtherTarget = !sameValue(start.application, start.backup?.application);
  const parameters = effectiveParameters(sources, restore.overrides, isOtherTarget);
  const misplaced = misplacedFilesParameter({ ...start, parameters }, restore.overrides);
  if (misplaced !== undefined) return planFailure(order, misplaced, { facts });
  // The destination of files depends on the application, which is read later.
  if (isOfFiles({ ...start, parameters })) return { ...start, parameters, plan: sources.plan };
  const { conflict } = restoreDestination({ ...restore, parameters, isOtherTarget });
  if (conflict && conflict.path === undefined)
    return planFailure(order, conflict.message, { facts, restoreOutcome: 'unchanged' });
  return { ...start, parameters, conflict, plan: sources.plan };
}

/** The newest Backup of a BackupJob's Plan. */
function previousBackup({ object, namespace, now }: Order, referents: Referents): KubeObject | undefined {
  const name = planNameOf(object);
  const backups = name === undefined ? [] : knownBackupsOf(referents, namespace, name);
  return readyBackups(backups, referents, now).find((one) => !isUndoBackup(one))?.object;
}

function backupOrigin({ object, namespace, now }: Order, { referents, settings }: DriverInput): BackupOrigin {
  const plan = referents.find(PLAN, namespace, planNameOf(object) ?? '');
  return {
    writer: writerIdOf(objectsIfRead(referents.inNamespace(JOB_BACKUP_STRATEGY, ''))),
    writerName: settings.clusterName,
    planUID: plan.state === 'found' ? plan.object.metadata.uid : undefined,
    floors: nextFloors(object, referents, now),
  };
}

export function applicationReference({ order, application }: ResolvedOrder): LiveReference {
  const { apiGroup: group, kind, name } = application;
  return { group, kind, namespace: order.namespace, name };
}

/** The application, and for a restore into another one also the Backup's own. */
export function startReads(start: ResolvedOrder): readonly LiveReference[] {
  const original = start.restore && originalReference(start.restore.backup, start.application);
  return [applicationReference(start), ...(original ? [original] : [])];
}

/** Sets the phase to Running, creates the Job, then records that the Job exists. */
function startSteps(order: Order, job: KubeObject): readonly OrderStep[] {
  const { jobName } = order;
  const at = startedAt(order) ?? order.now;
  const starting = statusOf(order, {
    phase: 'Running',
    startedAt: at,
    condition: { status: 'False', reason: JOB_STARTING, message: `Job ${jobName} is being created` },
  });
  // A retry leaves the reason for the rejection visible.
  const isRetry = readyReasonOf(order) === JOB_REJECTED && startedAt(order) !== undefined;
  const started = isRetry ? order : orderWithStatus(order, starting);
  const created = statusOf(started, {
    phase: 'Running',
    // The time in which the Job could not be created is not part of the run.
    startedAt: isRetry ? order.now : undefined,
    condition: { status: 'False', reason: JOB_CREATED, message: createdMessage(order.jobName) },
  });
  return [
    ...(isRetry ? [] : statusSteps(order, starting)),
    {
      verb: 'create',
      change: orderCreate(JOB, job, 'WorkStarted'),
      isWanted: (existing) => isControlledBy(existing, order.uid) && !isTerminating(existing),
      refused: (cause, kind) => {
        const message = `creating Job ${jobName} was rejected: ${cause}`;
        return createRejection(started, { reason: JOB_REJECTED, message }, kind, at);
      },
      unconfirmed: (cause) =>
        createFailure(started, { reason: JOB_REJECTED, message: `creating Job ${jobName} failed: ${cause}` }),
      taken: (existing) =>
        isTerminating(existing) ? undefined : failedRejection(started, conflictMessage(order)),
    },
    ...statusSteps(started, created),
  ];
}

function isManualBackup({ kindInfo, object }: Order): boolean {
  return kindInfo.mode === 'backup' && (object.metadata.ownerReferences ?? []).length === 0;
}

export function planStart(start: StartableOrder, input: OrderInput): OrderPlan {
  const { live, render, referents } = input;
  const { order, application, facts, strategyRef, strategy, backup, restore } = start;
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
  const previous = previousBackup(order, referents);
  const target: StartTarget | string = restore
    ? restoreTarget(start, restore, found.object, live)
    : targetSourceOf(start, found.object, live);
  if (typeof target === 'string') return planFailure(order, target, { facts, restoreOutcome: 'unchanged' });
  const { parameters, conflict } = target;
  const held = isOfFiles(start) && heldFilesOrder({ ...start, conflict }, target);
  if (held) return held;
  const context = templateContext(order, { ...target, backup, previous, origin: backupOrigin(order, input) });
  const claimFloor = restore ? floorForDownload(restore.backup) : floorForBackup(target, previous, referents);
  const built = buildJob({ order, strategyRef, strategy, parameters, render: render(context), claimFloor });
  if (!built.ok)
    return planFailure(order, `JobBackupStrategy ${strategyRef.name}: ${built.problem}`, { facts });
  const next = start.isRehearsal
    ? built
    : afterPreparation(start, { ...built, claims: target.claims, previous }, input);
  if ('plan' in next) return next.plan;
  const reason = order.kindInfo.started;
  return orderPlan(order, 'started', {
    reason,
    detail: createdMessage(order.jobName),
    facts: [...facts, { label: 'job', text: `${order.jobName}, to be created` }],
    // A Plan would repeat the note for every slot.
    findings: isManualBackup(order) ? cozystackNotes(referents, ['spec', 'backupClassName']) : [],
    steps: startSteps(order, next.job),
    events: [eventOf(order, 'Normal', reason, createdMessage(order.jobName))],
  });
}
