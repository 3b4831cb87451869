import { JOB, POD } from '#kubernetes/api/resources.ts';
import { mustRequest } from '#test/cluster/world/api.ts';
import { type Log, NODE, setLog } from './container-logs.ts';
import { type Site, type Stored, secondsOf, stamp } from './site.ts';
import { CORE_EVENT } from './types.ts';

export type Job = Stored<{
  startTime?: string;
  completionTime?: string;
  active?: number;
  ready?: number;
  failed?: number;
  conditions?: { type: string; status: string; lastProbeTime: string; lastTransitionTime: string }[];
}>;

interface Container {
  readonly name: string;
  readonly image: string;
}
export type Pod = Stored<{ phase: string }> & {
  spec: { nodeName?: string; containers: Container[]; initContainers?: Container[] };
};

interface Exit {
  readonly exitCode: number;
  readonly reason: string;
  readonly message?: string | undefined;
  /** The container's output, which pods/log then returns. */
  readonly log?: Log;
}

export interface State {
  readonly waiting?: { readonly reason: string; readonly message?: string | undefined };
  readonly exit?: Exit;
  readonly restarts?: { readonly count: number; readonly last: Exit };
}

/** By container name. A container that is left out waits for the init containers. */
export type States = Readonly<Record<string, State>>;

export const RUNNING: State = {};
export const waiting = (reason: string, message?: string): State => ({ waiting: { reason, message } });
export const exited = (exitCode: number, message?: string, reason = exitCode ? 'Error' : 'Completed') => ({
  exit: { exitCode, reason, message },
});
export const crashed = (log: Log, exitCode = 1, reason = 'Error') => ({ exit: { exitCode, reason, log } });
export const DONE = exited(0);
export const OOM_KILLED = exited(137, undefined, 'OOMKilled');

export function isFinished({ status }: Job): boolean {
  return status.conditions?.some(({ type }) => type === 'Complete' || type === 'Failed') ?? false;
}

async function podsOf(site: Site, job: Stored<unknown>): Promise<readonly Pod[]> {
  const pods = await site.list<Pod>(POD);
  return pods.filter(({ metadata }) => metadata.ownerReferences?.[0]?.uid === job.metadata.uid);
}

/** Waits for the Job controller to create a pod. With `at`, the pod is dated to that time. */
export async function nextPod(site: Site, job: Stored<unknown>, at?: number): Promise<Pod> {
  const pod = await site.until('the Job has a new pod', async () =>
    (await podsOf(site, job)).find(({ spec }) => spec.nodeName === undefined),
  );
  await untilJob(site, job, 'counts its pod', ({ status }) => status.active === 1);
  if (at === undefined) return pod;
  return site.rewrite<Pod>(POD, pod.metadata.name, (object) => stamp(object, site.time(at)));
}

export function untilJob(site: Site, job: Stored<unknown>, what: string, holds: (job: Job) => unknown) {
  return site.until(`the Job ${what}`, async () =>
    Boolean(holds(await site.get<Job>(JOB, job.metadata.name))),
  );
}

/** Moves the times that the API server and the Job controller took from the real clock. */
export function redateJob(site: Site, job: Stored<unknown>, start: number, end = start) {
  return site.rewrite<Job>(JOB, job.metadata.name, (object) => {
    const { status } = object;
    stamp(object, site.time(start));
    if (status.startTime) status.startTime = site.time(start);
    if (status.completionTime) status.completionTime = site.time(end);
    for (const one of status.conditions ?? [])
      Object.assign(one, { lastProbeTime: site.time(end), lastTransitionTime: site.time(end) });
  });
}

function containerStatus({ name, image }: Container, given: State | undefined, time: string) {
  const { waiting: waits, exit, restarts } = given ?? waiting('PodInitializing');
  const terminated = ({ log: _, ...how }: Exit) => ({
    terminated: { ...how, startedAt: time, finishedAt: time },
  });
  const runs = !waits && !exit;
  return {
    name,
    image,
    imageID: '',
    ready: runs,
    started: runs,
    restartCount: restarts?.count ?? 0,
    state: exit ? terminated(exit) : waits ? { waiting: waits } : { running: { startedAt: time } },
    lastState: restarts ? terminated(restarts.last) : {},
  };
}

function phaseOf({ spec }: Pod, states: States): string {
  const main = spec.containers.map(({ name }) => states[name]);
  if (main.every((state) => state?.exit?.exitCode === 0)) return 'Succeeded';
  if (Object.values(states).every(({ exit }) => exit)) return 'Failed';
  return main.every((state) => state && (!state.waiting || state.restarts)) ? 'Running' : 'Pending';
}

async function setLogs({ server, namespace }: Site, pod: string, states: States): Promise<void> {
  for (const [container, { exit, restarts }] of Object.entries(states)) {
    const name = { namespace, pod, container };
    if (exit?.log !== undefined) await setLog(server, name, exit.log);
    if (restarts?.last.log !== undefined)
      await setLog(server, { ...name, isPrevious: true }, restarts.last.log);
  }
}

/** Binds the pod and writes its status, as a scheduler and a kubelet would. @returns whether it is ready */
export async function report(site: Site, pod: Pod, states: States, more: object = {}): Promise<boolean> {
  const { name, creationTimestamp: time } = pod.metadata;
  const binding = { metadata: { name }, target: { kind: 'Node', name: NODE } };
  await mustRequest(
    site.server,
    'POST',
    `/api/v1/namespaces/${site.namespace}/pods/${name}/binding`,
    binding,
  );
  await setLogs(site, name, states);
  const statusOf = (container: Container) => containerStatus(container, states[container.name], time);
  const containerStatuses = pod.spec.containers.map(statusOf);
  const ready = containerStatuses.every((status) => status.ready);
  const initialized = pod.spec.containers.every((container) => container.name in states);
  const holds = { PodScheduled: true, Initialized: initialized, ContainersReady: ready, Ready: ready };
  const status = {
    phase: phaseOf(pod, states),
    startTime: time,
    conditions: Object.entries(holds).map(([type, is]) => ({
      type,
      status: is ? 'True' : 'False',
      lastTransitionTime: time,
    })),
    initContainerStatuses: pod.spec.initContainers?.map(statusOf),
    containerStatuses,
    ...more,
  };
  await site.patch(POD, name, { status }, 'kubelet', 'status');
  return ready;
}

export function reportUnschedulable(site: Site, { metadata }: Pod, message: string) {
  const lastTransitionTime = metadata.creationTimestamp;
  const conditions = [
    { type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message, lastTransitionTime },
  ];
  return site.patch(POD, metadata.name, { status: { conditions } }, 'kube-scheduler', 'status');
}

/** Records a Warning that has been repeated for `seconds` since the pod's creation. */
export function warn(site: Site, { metadata }: Pod, reason: string, message: string, seconds: number) {
  const { name, uid, creationTimestamp } = metadata;
  return site.create(CORE_EVENT, {
    metadata: { name: `${name}.${reason.toLowerCase()}` },
    involvedObject: { apiVersion: 'v1', kind: 'Pod', namespace: site.namespace, name, uid },
    type: 'Warning',
    reason,
    message,
    source: { component: 'kubelet' },
    count: 1 + Math.floor(seconds / 120),
    firstTimestamp: creationTimestamp,
    lastTimestamp: site.time(secondsOf(creationTimestamp) - site.slot + seconds),
  });
}

/** Waits until a controller deletes the pod, and confirms the deletion as its kubelet would. */
export async function confirmDeletion(site: Site, { metadata: { name } }: Pod): Promise<void> {
  await site.until(
    'the pod is terminating',
    async () => (await site.get(POD, name)).metadata.deletionTimestamp,
  );
  await site.patch(POD, name, { status: { phase: 'Failed' } }, 'kubelet', 'status');
  await site.remove(POD, name);
  await site.until('the pod is gone', async () =>
    (await site.list(POD)).every(({ metadata }) => metadata.name !== name),
  );
}
