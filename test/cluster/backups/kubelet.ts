import { JOB, POD } from '#api/resources.ts';
import type { KubeObject } from '#core/object/object.ts';
import { controllerReference } from '#core/object/owner.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { endConditions } from '#test/cluster/support/server-version.ts';
import { create, listAll, patchStatus } from '#test/cluster/world/api.ts';
import { type Claims, type PodSpec, runContainers, type Secrets } from './container.ts';

export type { Secrets };
/** The PATH of each image, by its name. A pod with none of these images gets the host's programs. */
export type Images = Record<string, string>;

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
  await create(server, POD, { metadata: podMetadata, spec });
  const path = [...(spec.initContainers ?? []), ...spec.containers]
    .map(({ image }) => images[image])
    .find(Boolean);
  const results = await runContainers(
    { ...spec, annotations: metadata.annotations },
    secrets,
    claims,
    path ? { path } : {},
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
    { type: POD, namespace, name: pod },
    {
      phase: failure ? 'Failed' : 'Succeeded',
      initContainerStatuses: (spec.initContainers ?? []).map(statusOf),
      containerStatuses: spec.containers.map(statusOf),
    },
  );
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
  const jobs = (await listAll(server, JOB, namespace)) as unknown as KubeObject[];
  const fresh = jobs.filter(({ status }) => Object.keys(status ?? {}).length === 0);
  return (await Promise.all(fresh.map((job) => runJob(server, job, secrets, at, claims, images)))).filter(
    (one) => one !== undefined,
  );
}
