import { isObject } from '#core/object/canonical.ts';
import type { Json, JsonObject, KubeObject } from '#core/object/object.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import { MANAGED_BY } from '#kubernetes/api/managed-by.ts';
import { evaluateJob } from '#schedules/managed-job/evaluate.ts';
import type { JobEvaluation, JobStep } from '#schedules/managed-job/evaluation.ts';
import { statusProblems } from './status-rules.ts';

const FINALIZER = 'batch.kubernetes.io/job-tracking';
const BACKOFF = 'minutehand.dev/backoff';
const MOST_PASSES = 12;

/** A pod at the moment its finalizer was removed, and the uncountedTerminatedPods list it was in. */
export interface Release {
  readonly pod: KubeObject;
  readonly listed: 'succeeded' | 'failed' | 'nowhere';
  readonly status: JsonObject;
}

/** An immutable model of one Job and its pods in an API server. */
export interface JobModel {
  readonly job: KubeObject;
  readonly pods: ReadonlyMap<string, KubeObject>;
  readonly problems: readonly string[];
  readonly jobDeleted: boolean;
  readonly released: readonly Release[];
  /** How often each pod name was used, to give every pod a unique uid. */
  readonly created: ReadonlyMap<string, number>;
}

export function newJobModel(spec: JsonObject): JobModel {
  const job: KubeObject = {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name: 'work', namespace: 'default', uid: 'uid-job', resourceVersion: '1' },
    spec: {
      managedBy: MANAGED_BY,
      template: {
        spec: { restartPolicy: 'Never', containers: [{ name: 'main', image: 'registry.test/work:1' }] },
      },
      ...spec,
    },
  };
  return { job, pods: new Map(), problems: [], jobDeleted: false, released: [], created: new Map() };
}

export function evaluate(world: JobModel, now: Instant): JobEvaluation {
  return evaluateJob({ job: world.job, pods: [...world.pods.values()], now });
}

export function phaseOf({ status }: KubeObject): string {
  return isObject(status) ? `${status.phase}` : '';
}

function isGone({ metadata, ...pod }: KubeObject): boolean {
  const isOver = ['Succeeded', 'Failed'].includes(phaseOf({ metadata, ...pod }));
  return metadata.deletionTimestamp !== undefined && isOver && (metadata.finalizers ?? []).length === 0;
}

/** Replaces one pod. The pod disappears once it is deleted, finished and has no finalizer. */
export function withPod(world: JobModel, pod: KubeObject): JobModel {
  const pods = new Map(world.pods);
  if (isGone(pod)) pods.delete(pod.metadata.name);
  else pods.set(pod.metadata.name, pod);
  return { ...world, pods };
}

function problem(world: JobModel, text: string): JobModel {
  return { ...world, problems: [...world.problems, text] };
}

function create(world: JobModel, pod: KubeObject, now: Instant): JobModel {
  const { name } = pod.metadata;
  if (world.pods.has(name)) return problem(world, `${name} exists already`);
  const times = (world.created.get(name) ?? 0) + 1;
  const metadata = { ...pod.metadata, uid: `uid-${name}-${times}`, creationTimestamp: formatInstant(now) };
  const after = withPod(world, { ...pod, metadata, status: { phase: 'Pending' } });
  return { ...after, created: new Map(world.created).set(name, times) };
}

export function deletePod(world: JobModel, name: string, now: Instant): JobModel {
  const pod = world.pods.get(name);
  if (pod === undefined) return problem(world, `${name} is deleted and does not exist`);
  const deletionTimestamp = pod.metadata.deletionTimestamp ?? formatInstant((now + 30) as Instant);
  const metadata = { ...pod.metadata, deletionTimestamp, deletionGracePeriodSeconds: 30 };
  return withPod(world, { ...pod, metadata });
}

function listedAs(status: JsonObject, uid: string | undefined): Release['listed'] {
  const lists = isObject(status.uncountedTerminatedPods) ? status.uncountedTerminatedPods : {};
  const isOn = (list: Json | undefined): boolean => Array.isArray(list) && list.includes(uid ?? '');
  return isOn(lists.failed) ? 'failed' : isOn(lists.succeeded) ? 'succeeded' : 'nowhere';
}

function releasePod(world: JobModel, name: string): JobModel {
  const pod = world.pods.get(name);
  if (pod === undefined) return problem(world, `${name} is released and does not exist`);
  if (pod.metadata.finalizers?.includes(FINALIZER) !== true)
    return problem(world, `${name} is released twice`);
  const finalizers = pod.metadata.finalizers.filter((one) => one !== FINALIZER);
  const status = isObject(world.job.status) ? world.job.status : {};
  const release: Release = { pod, status, listed: listedAs(status, pod.metadata.uid) };
  const after = withPod(world, { ...pod, metadata: { ...pod.metadata, finalizers } });
  return { ...after, released: [...world.released, release] };
}

function writeStatus(world: JobModel, { status, backoff }: JobStep & { readonly verb: 'status' }): JobModel {
  const { job } = world;
  const problems = statusProblems(job, status).map((text) => `${text}: ${JSON.stringify(status)}`);
  const { [BACKOFF]: _before, ...others } = job.metadata.annotations ?? {};
  const annotations = backoff === undefined ? others : { ...others, [BACKOFF]: backoff };
  const written = { ...job, metadata: { ...job.metadata, annotations }, status };
  return { ...world, job: written, problems: [...world.problems, ...problems] };
}

function applyStep(world: JobModel, step: JobStep, now: Instant): JobModel {
  switch (step.verb) {
    case 'create':
      return step.pods.reduce((after, pod) => create(after, pod, now), world);
    case 'release':
      return releasePod(world, step.pod.metadata.name);
    case 'delete':
      return deletePod(world, step.pod.metadata.name, now);
    case 'status':
      return writeStatus(world, step);
    case 'deleteJob':
      return { ...world, jobDeleted: true };
  }
}

/** Returns the individual writes. Batches of creates are split, since a crash can interrupt them. */
export function writesOf({ steps }: JobEvaluation): readonly JobStep[] {
  return steps.flatMap((step) =>
    step.verb === 'create' ? step.pods.map((pod): JobStep => ({ verb: 'create', pods: [pod] })) : [step],
  );
}

export function applyAll(world: JobModel, steps: readonly JobStep[], now: Instant): JobModel {
  return steps.reduce((after, step) => applyStep(after, step, now), world);
}

/** Repeats passes until nothing is left to write. Pods do not change in between. */
export function evaluateUntilIdle(world: JobModel, now: Instant): JobModel {
  let settled = world;
  for (let pass = 0; pass < MOST_PASSES; pass++) {
    if (settled.jobDeleted) return settled;
    const { steps } = evaluate(settled, now);
    if (steps.length === 0) return settled;
    settled = applyAll(settled, steps, now);
  }
  return problem(settled, 'it never comes to rest');
}
