import { strategyRefOf } from '#api/backups/backup-status.ts';
import { JOB_BACKUP_STRATEGY, TEMPLATE_FIELDS } from '#api/backups/resources.ts';
import { JOB } from '#api/resources.ts';
import type { LabelledReference, Live, OrderInput, OrderStep } from '#core/kind/driver.ts';
import type { EventDraft } from '#core/kind/kind.ts';
import { OWNER_UID_ANNOTATION } from '#core/object/annotations.ts';
import { isObject, textMembers } from '#core/object/canonical.ts';
import { keyOf } from '#core/object/key.ts';
import { shortened } from '#core/object/label-value.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { controllerReference, isControlledBy } from '#core/object/owner.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { parametersIn } from './backup.ts';
import { artifactContext, sourceOf } from './context.ts';
import { type Built, jobSpec, podTemplate } from './job.ts';
import { MODE_LABEL } from './resources.ts';
import { type JobBackupStrategySpec, readStrategy } from './strategy.ts';
import { renderValue } from './templates/render-template.ts';

/** A Job that belongs to a Backup and works on its stored data. */
interface ArtifactTask {
  readonly mode: 'delete' | 'verify';
  readonly name: string;
  readonly check?: string | undefined;
  readonly defaults?: Pick<JobBackupStrategySpec, 'activeDeadlineSeconds' | 'ttlSecondsAfterFinished'>;
}

/** A tick without unfinished orders does not list the strategies by itself. */
export const ALL_STRATEGIES: LabelledReference = { type: JOB_BACKUP_STRATEGY, namespace: '', labels: {} };

export function artifactJobsOf(
  { metadata: { namespace = '' } }: KubeObject,
  mode: ArtifactTask['mode'],
): LabelledReference {
  return { type: JOB, namespace, labels: { [MODE_LABEL]: mode } };
}

/** The Backup's Jobs of this mode, if they were read. */
export function ownArtifactJobs(
  backup: KubeObject,
  mode: ArtifactTask['mode'],
  live: Live,
): readonly KubeObject[] {
  const jobs = live.labelled(artifactJobsOf(backup, mode));
  return jobs.state === 'read' ? jobs.objects.filter((one) => isControlledBy(one, backup.metadata.uid)) : [];
}

export function artifactJobName(backup: KubeObject, suffix: string): string {
  return shortened(backup.metadata.name, 63 - suffix.length) + suffix;
}

export function createJobStep(
  backup: KubeObject,
  job: KubeObject,
  failed: (message: string) => EventDraft,
): OrderStep {
  return {
    verb: 'add',
    batch: 0,
    change: { verb: 'create', type: JOB, key: keyOf(job), reason: 'WorkStarted', object: job },
    isWanted: (existing) => isControlledBy(existing, backup.metadata.uid),
    failed,
  };
}

/** The strategy's time to live does not apply, because a tick may see the result only in its hourly sweep. */
export function buildArtifactJob(
  backup: KubeObject,
  task: ArtifactTask,
  { live, render }: OrderInput,
): Built {
  const field = TEMPLATE_FIELDS[task.mode];
  const labels = { [MODE_LABEL]: task.mode };
  const { kind, name } = strategyRefOf(backup);
  const listed = live.labelled(ALL_STRATEGIES);
  if (listed.state !== 'read') return { ok: false, problem: `jobbackupstrategies: ${listed.reason}` };
  const object = listed.objects.find((one) => one.kind === kind && one.metadata.name === name);
  const strategy = readStrategy(object ? { state: 'found', object } : { state: 'missing' }, name);
  if (strategy.state !== 'found')
    return { ok: false, problem: strategy.state === 'notReady' ? strategy.message : strategy.reason };
  const { ttlSecondsAfterFinished: _ttl, [field]: template, ...spec } = strategy.spec;
  if (template === undefined) return { ok: false, problem: `${kind} ${name} has no spec.${field}` };
  if (render === undefined) return { ok: false, problem: 'the template engine is not loaded' };
  const source = sourceOf(backup);
  const parameters = parametersIn(
    textMembers(isObject(backup.spec) ? backup.spec.driverMetadata : undefined),
  );
  const rendered = renderValue(
    template as Json,
    ['spec', field],
    render(artifactContext(task.mode, source, parameters, task.check)),
  );
  if (!rendered.ok) return { ok: false, problem: `${kind} ${name}: ${rendered.problem}` };
  const job: KubeObject = {
    apiVersion: apiVersionOf(JOB),
    kind: JOB.kind,
    metadata: {
      name: task.name,
      namespace: source.namespace,
      labels,
      annotations: { [OWNER_UID_ANNOTATION]: backup.metadata.uid ?? '' },
      ownerReferences: [controllerReference(backup)],
    },
    spec: jobSpec({ ...task.defaults, ...spec }, podTemplate(rendered.value, labels)),
  };
  return { ok: true, job };
}
