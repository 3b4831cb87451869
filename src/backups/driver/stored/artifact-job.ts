import { strategyRefOf } from '#backups/api/backup-status.ts';
import {
  effectiveParameters,
  overrideProblem,
  type Parameters,
  parameterSources,
} from '#backups/api/parameters.ts';
import { BACKUP_CLASS, JOB_BACKUP_STRATEGY, TEMPLATE_FIELDS } from '#backups/api/resources.ts';
import { floorForDownload } from '#backups/driver/job/claim-floor.ts';
import { type JobBuildResult, jobLabels, renderJobSpec } from '#backups/driver/job/job.ts';
import { type JobBackupStrategySpec, readStrategy } from '#backups/driver/strategy.ts';
import { type ArtifactMode, artifactContext, sourceOf } from '#backups/driver/templates/context.ts';
import type { LabelledReference, Live, OrderInput, OrderPlan, OrderStep } from '#core/kind/driver.ts';
import type { EventDraft } from '#core/kind/kind.ts';
import { orderCreate } from '#core/kind/order-parts.ts';
import { OWNER_UID_ANNOTATION } from '#core/object/annotations.ts';
import { truncateWithHash } from '#core/object/label-value.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { controllerKeys, controllerReference, isControlledBy } from '#core/object/owner.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { MODE_LABEL } from '#kubernetes/pods/strategy-pod.ts';

/** A Job that deletes, tests or checks the stored data of a Backup. */
interface ArtifactTask {
  readonly mode: ArtifactMode;
  readonly name: string;
  /** The template variables of this mode. */
  readonly variables: JsonObject;
  readonly overrides?: Parameters;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly defaults?: Pick<JobBackupStrategySpec, 'activeDeadlineSeconds' | 'ttlSecondsAfterFinished'>;
}

/** The fields of a Backup's `OrderPlan` that result from a deletion, restore test or storage check. */
export type BackupDecision = Pick<OrderPlan, 'state'> & Partial<OrderPlan>;

/** Requests all strategies. A tick lists strategies and classes by default only if an order is unfinished. */
export const ALL_STRATEGIES: LabelledReference = { type: JOB_BACKUP_STRATEGY, namespace: '', labels: {} };
export const ALL_CLASSES: LabelledReference = { type: BACKUP_CLASS, namespace: '', labels: {} };

/** Returns the read error if the strategies or BackupClasses could not be listed. */
export function strategyOrClassReadError(live: Live): string | undefined {
  return [ALL_STRATEGIES, ALL_CLASSES].flatMap((list) => {
    const read = live.labelled(list);
    return read.state === 'read' ? [] : `${list.type.plural}: ${read.reason}`;
  })[0];
}

export function strategyOf(backup: KubeObject, live: Live): KubeObject | undefined {
  const { kind, name } = strategyRefOf(backup);
  const listed = live.labelled(ALL_STRATEGIES);
  return listed.state === 'read'
    ? listed.objects.find((one) => one.kind === kind && one.metadata.name === name)
    : undefined;
}

/** Says why no Job of this Backup can start, if its strategy is missing or invalid. */
function strategyProblem(backup: KubeObject, live: Live): string | undefined {
  if (live.labelled(ALL_STRATEGIES).state !== 'read') return undefined;
  const strategy = readOwnStrategy(backup, live);
  return strategy.state === 'notReady' ? strategy.message : undefined;
}

function readOwnStrategy(backup: KubeObject, live: Live): ReturnType<typeof readStrategy> {
  const object = strategyOf(backup, live);
  return readStrategy(object ? { state: 'found', object } : { state: 'missing' }, strategyRefOf(backup).name);
}

const TASKS = {
  verify: { action: 'Verify', subject: 'the restore test' },
  check: { action: 'Check', subject: 'the storage check' },
  delete: { action: 'Delete', subject: 'the deletion' },
} as const;

/**
 * Returns the wait of a Job whose strategy is missing or invalid, as during a GitOps sync. It stores nothing, so the
 * Job starts in the first tick that finds the strategy.
 */
export function waitForStrategy(
  backup: KubeObject,
  mode: ArtifactMode,
  live: Live,
): BackupDecision | undefined {
  const problem = strategyProblem(backup, live);
  if (problem === undefined) return undefined;
  const { action, subject } = TASKS[mode];
  const reason = 'StrategyNotReady';
  const detail = `${subject} waits: ${problem}`;
  const event: EventDraft = { type: 'Warning', reason, action, note: detail, identity: mode };
  return { state: 'waiting', reason, detail, events: [event] };
}

export function artifactJobsOf(
  { metadata: { namespace = '' } }: KubeObject,
  mode: ArtifactMode,
): LabelledReference {
  return { type: JOB, namespace, labels: { [MODE_LABEL]: mode } };
}

/** Keyed by one tick's list, which is searched once for each expired Backup. */
const jobsByOwner = new WeakMap<
  readonly KubeObject[],
  ReadonlyMap<string | undefined, readonly KubeObject[]>
>();

/** The Backup's Jobs of this mode, if they were read. */
export function ownArtifactJobs(backup: KubeObject, mode: ArtifactMode, live: Live): readonly KubeObject[] {
  const jobs = live.labelled(artifactJobsOf(backup, mode));
  const { uid } = backup.metadata;
  if (jobs.state !== 'read' || uid === undefined) return [];
  const byOwner = jobsByOwner.getOrInsertComputed(jobs.objects, () =>
    Map.groupBy(jobs.objects, (job) => controllerKeys(job)[0]),
  );
  return byOwner.get(uid) ?? [];
}

export function artifactJobName(backup: KubeObject, suffix: string): string {
  return truncateWithHash(backup.metadata.name, 63 - suffix.length) + suffix;
}

export function createJobStep(
  backup: KubeObject,
  job: KubeObject,
  failed: (message: string) => EventDraft,
): OrderStep {
  return {
    verb: 'add',
    batch: 0,
    change: orderCreate(JOB, job, 'WorkStarted'),
    isWanted: (existing) => isControlledBy(existing, backup.metadata.uid),
    failed,
  };
}

/**
 * Builds a Backup's delete, verify or check Job. The strategy's TTL is dropped, because it could delete the Job
 * before a tick has seen the result.
 */
export function buildArtifactJob(
  backup: KubeObject,
  task: ArtifactTask,
  { live, render, referents }: OrderInput,
): JobBuildResult {
  const field = TEMPLATE_FIELDS[task.mode];
  const labels = jobLabels(task.mode);
  const { kind, name } = strategyRefOf(backup);
  const unread = strategyOrClassReadError(live);
  if (unread !== undefined) return { ok: false, problem: unread };
  const strategy = readOwnStrategy(backup, live);
  if (strategy.state !== 'found')
    return { ok: false, problem: strategy.state === 'notReady' ? strategy.message : strategy.reason };
  const { ttlSecondsAfterFinished: _ttl, ...spec } = strategy.spec;
  if (spec[field] === undefined) return { ok: false, problem: `${kind} ${name} has no spec.${field}` };
  if (render === undefined) return { ok: false, problem: 'the template engine is not loaded' };
  const source = sourceOf(backup);
  const sources = parameterSources(backup, strategy.object, referents, live.labelled(ALL_CLASSES));
  if (typeof sources === 'string') return { ok: false, problem: sources };
  const problem = overrideProblem(sources, task.overrides ?? {});
  if (problem !== undefined) return { ok: false, problem };
  const parameters = effectiveParameters(sources, task.overrides);
  const context = { ...artifactContext(task.mode, source, parameters), ...task.variables };
  const rendered = renderJobSpec(
    {
      strategy: { ...task.defaults, ...spec },
      parameters,
      render: render(context),
      claimFloor: floorForDownload(backup),
    },
    field,
    labels,
  );
  if (!rendered.ok) return { ok: false, problem: `${kind} ${name}: ${rendered.problem}` };
  const job: KubeObject = {
    apiVersion: apiVersionOf(JOB),
    kind: JOB.kind,
    metadata: {
      name: task.name,
      namespace: source.namespace,
      labels,
      annotations: { ...task.annotations, [OWNER_UID_ANNOTATION]: backup.metadata.uid ?? '' },
      ownerReferences: [controllerReference(backup)],
    },
    spec: rendered.value,
  };
  return { ok: true, job };
}
