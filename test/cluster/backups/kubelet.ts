import type { KubeObject } from '#core/object/object.ts';
import { controllerReference } from '#core/object/owner.ts';
import { jobPhase } from '#kubernetes/api/job-phase.ts';
import { JOB, POD } from '#kubernetes/api/resources.ts';
import { resourcePath } from '#store/cluster/http/resource-path.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { endConditions } from '#test/cluster/support/server-version.ts';
import { until } from '#test/cluster/support/until.ts';
import { create, listAll, mustRequest, patchStatus, read } from '#test/cluster/world/api.ts';
import { type Claims, type Image, type PodSpec, runContainers, type Secrets } from './container.ts';

export type { Secrets };
/** Each image or its PATH, by its name. A pod with none of these images gets the host's programs. */
export type Images = Record<string, string | Image>;

const SCRIPT_KEY = /(^|\.)scripts\.jobdriver\./;

/** An upload records the time of the dump's file, which must follow the simulated clock. */
function withDumpTime(spec: PodSpec, at: string): PodSpec {
  if (spec.containers[0]?.name !== 'upload') return spec;
  const clock = { name: 'clock', image: 'host', command: ['touch', '-c', '-d', at, 'dump'] };
  return { ...spec, initContainers: [...(spec.initContainers ?? []), clock] };
}

/** Runs the containers of a pod, and writes its status. Returns the name and output of the one that failed. */
export async function runPod(
  server: ApiServer,
  { metadata, spec },
  secrets: Secrets,
  at: string,
  claims: Claims,
  images: Images,
): Promise<string | undefined> {
  const found = [...(spec.initContainers ?? []), ...spec.containers]
    .map(({ image }) => images[image])
    .find(Boolean);
  const results = await runContainers(
    { ...withDumpTime(spec, at), annotations: metadata.annotations },
    secrets,
    claims,
    typeof found === 'string' ? { path: found } : found,
  );
  const failed = results.find(({ exitCode }) => exitCode !== 0);
  const failure = failed && `${failed.name}: ${failed.output}`;
  const statusOf = (container: { name: string }) => {
    const result = results.find((one) => one.name === container.name);
    if (!result) return { name: container.name, state: { waiting: { reason: 'PodInitializing' } } };
    const { exitCode, message } = result;
    const reason = exitCode === 0 ? 'Completed' : 'Error';
    return {
      name: container.name,
      state: { terminated: { exitCode, reason, message, startedAt: at, finishedAt: at } },
    };
  };
  await patchStatus(
    server,
    { type: POD, namespace: metadata.namespace, name: metadata.name },
    {
      phase: failure ? 'Failed' : 'Succeeded',
      initContainerStatuses: (spec.initContainers ?? []).map(statusOf),
      containerStatuses: spec.containers.map(statusOf),
    },
  );
  return failure;
}

async function runJob(
  server: ApiServer,
  job: KubeObject,
  secrets: Secrets,
  at: string,
  claims: Claims,
  images: Images,
): Promise<string | undefined> {
  const { name, namespace = '', uid = '' } = job.metadata;
  // The pod of an earlier Job with this name may still exist.
  const pod = `${name}-${uid.slice(0, 5)}`;
  const { metadata, spec } = (
    job.spec as unknown as { template: { metadata: Pick<PodSpec, 'annotations'>; spec: PodSpec } }
  ).template;
  const podMetadata = {
    ...metadata,
    name: pod,
    namespace,
    ownerReferences: [controllerReference({ ...job, apiVersion: 'batch/v1', kind: 'Job' })],
  };
  // The scripts are most of a pod's size, and only the kubelet reads them.
  const annotations = Object.entries(metadata.annotations ?? {}).filter(([key]) => !SCRIPT_KEY.test(key));
  await create(server, POD, {
    metadata: { ...podMetadata, annotations: Object.fromEntries(annotations) },
    spec,
  });
  const failure = await runPod(server, { metadata: podMetadata, spec }, secrets, at, claims, images);
  const types = endConditions(!failure);
  const cause = failure
    ? { reason: 'BackoffLimitExceeded', message: 'Job has reached the specified backoff limit' }
    : { reason: 'CompletionsReached', message: 'Reached expected number of succeeded pods' };
  const conditions = types.map((type) => ({ type, status: 'True', lastTransitionTime: at, ...cause }));
  await patchStatus(
    server,
    { type: JOB, namespace, name },
    { startTime: at, conditions, ...(failure ? { failed: 1 } : { succeeded: 1, completionTime: at }) },
  );
  return failure;
}

/** The Jobs that have no status yet. */
export async function newJobs(server: ApiServer, namespace: string): Promise<KubeObject[]> {
  const path = resourcePath(JOB, { namespace }, { fieldSelector: 'status.successful=0' });
  const { items = [] } = await mustRequest(server, 'GET', path);
  return items.filter(({ status }) => Object.keys(status ?? {}).length === 0) as unknown as KubeObject[];
}

/**
 * Stands in for the Job controller and the kubelet: runs one pod for each new Job, without retries.
 * @returns the name and output of each container that failed
 */
export async function runJobs(
  server: ApiServer,
  namespace: string,
  secrets: Secrets,
  at: string,
  claims: Claims = {},
  images: Images = {},
): Promise<string[]> {
  const fresh = await newJobs(server, namespace);
  return (await Promise.all(fresh.map((job) => runJob(server, job, secrets, at, claims, images)))).filter(
    (one) => one !== undefined,
  );
}

/**
 * Acts as the kubelet for the pods that the real Job controller creates, until that controller has ended the Job.
 * @returns the number of the Job's pods
 */
export async function runPodsOfJob(
  server: ApiServer,
  job: { namespace: string; name: string },
  secrets: Secrets,
  claims: Claims = {},
  images: Images = {},
): Promise<number> {
  const ownPods = async () =>
    (await listAll(server, POD, job.namespace)).filter(
      ({ metadata }) => metadata.ownerReferences?.[0]?.name === job.name,
    );
  async function step() {
    for (const pod of await ownPods()) {
      const now = `${new Date().toISOString().slice(0, 19)}Z`;
      if (pod.status.phase === 'Pending') await runPod(server, pod, secrets, now, claims, images);
    }
    const phase = jobPhase(await read(server, { type: JOB, ...job }));
    return ['succeeded', 'failed'].includes(phase) || undefined;
  }
  await until(`Job ${job.name} ends`, step, 240_000);
  return (await ownPods()).length;
}
