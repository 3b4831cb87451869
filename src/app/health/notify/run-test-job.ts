/**
 * Runs the Job that sends a test message, for cluster-test.ts: it creates the Job, polls until the first container has
 * ended, and always deletes the Job.
 */

import { listWarnings } from '#app/health/status/read-health.ts';
import { type CauseReporter, causeReporter } from '#app/session/cause-reporter.ts';
import { objectsIn } from '#app/session/load/list.ts';
import type { OpenedStore, Ports } from '#app/session/ports.ts';
import { notice } from '#app/session/result.ts';
import { keyOf } from '#core/object/key.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { fieldAt, itemsAt, memberAt, scalarTextAt, textAt } from '#core/object/value-at.ts';
import { JOB_NAME_LABEL } from '#core/run/phase.ts';
import { spanText } from '#core/time/span-text.ts';
import { statusMessage } from '#health/status/causes.ts';
import { jobPhase } from '#kubernetes/api/job-phase.ts';
import { JOB, POD } from '#kubernetes/api/resources.ts';
import { causeText } from '#kubernetes/pods/cause.ts';
import { jobCause } from '#kubernetes/pods/pod-cause.ts';

const POLL_MS = 1000;
const LOG_TIMEOUT_MS = 10_000;
/** How long to wait for a rejected pod to be admitted. A quota may have room again once a tick's pod has ended. */
const ADMISSION_MS = 20_000;

export interface TestHost {
  readonly ports: Ports;
  readonly store: OpenedStore;
}

export type TestJobOutcome =
  | { readonly state: 'succeeded' }
  | { readonly state: 'failed'; readonly cause: string; readonly output: string }
  /** The cluster has not admitted the Job or its pod. */
  | { readonly state: 'rejected'; readonly cause: string };

type Progress = TestJobOutcome | { readonly state: 'pending'; readonly cause: string | undefined };

function failed(cause: string, output = ''): TestJobOutcome {
  return { state: 'failed', cause, output };
}

function containerName({ spec }: KubeObject): string {
  return scalarTextAt(spec, 'template', 'spec', 'containers', 0, 'name');
}

/**
 * The container's `terminated` state, or undefined until it has ended. The pod's phase would not do, because an
 * injected sidecar can keep the pod running.
 */
function terminationOf(pod: KubeObject | undefined, container: string): Json | undefined {
  const status = itemsAt(pod?.status, 'containerStatuses').find((one) => textAt(one, 'name') === container);
  return fieldAt(status, 'state', 'terminated');
}

/**
 * Reads the container's log, or else its termination message, which has only the end but needs no connection to the
 * node.
 */
async function readOutput(store: OpenedStore, pod: KubeObject, container: string): Promise<string> {
  const { namespace = '', name } = pod.metadata;
  const log = await store.readLog?.({ namespace, pod: name, container, isPrevious: false }, LOG_TIMEOUT_MS);
  if (log?.state === 'read' && log.text !== '') return log.text;
  return textAt(terminationOf(pod, container), 'message') ?? '';
}

async function readProgress(store: OpenedStore, created: KubeObject): Promise<Progress> {
  const { namespace = '', name } = created.metadata;
  const container = containerName(created);
  // The Job is read first, so that the pod's state is at least as recent.
  const read = await store.get(JOB, keyOf(created));
  if (read.state === 'missing') return failed('its Job was deleted before the result was read');
  if (read.state === 'failed') return { state: 'pending', cause: `its Job cannot be read: ${read.message}` };
  const pods = objectsIn(
    await store.listLabelled({ type: POD, namespace, labels: { [JOB_NAME_LABEL]: name } }),
  );
  const [pod] = pods;
  const phase = jobPhase(read.object);
  const exitCode = memberAt(terminationOf(pod, container), 'exitCode');
  if (exitCode === 0 || phase === 'succeeded') return { state: 'succeeded' };

  const events = objectsIn(await listWarnings({ store }, namespace));
  const cause = jobCause(name, pods, events);
  if (exitCode !== undefined || phase === 'failed') {
    const output = pod && (await readOutput(store, pod, container));
    return failed(causeText(cause?.cause) ?? (statusMessage(read.object) || 'its Job has failed'), output);
  }
  // `blocked` without a pod means that the pod could not be created, for example because of a quota.
  if (pod === undefined && cause?.state === 'blocked')
    return { state: 'rejected', cause: causeText(cause.cause) };
  // The Job was created without `suspend`, so something in the cluster, such as a queue, has set it.
  if (memberAt(read.object.spec, 'suspend') === true)
    return { state: 'rejected', cause: 'the cluster keeps its Job suspended' };
  return { state: 'pending', cause: causeText(cause?.cause) };
}

function reportDelay(report: CauseReporter, cause: string | undefined): void {
  if (cause !== undefined) report(cause, `the test message is delayed: ${cause}`);
}

/** Polls for up to `seconds`. A rejection can be temporary, so it becomes the outcome only after `ADMISSION_MS`. */
async function awaitOutcome(
  { ports, store }: TestHost,
  job: KubeObject,
  seconds: number,
): Promise<TestJobOutcome> {
  const start = performance.now();
  const report = causeReporter(ports);
  for (;;) {
    const progress = await readProgress(store, job);
    if (progress.state === 'succeeded' || progress.state === 'failed') return progress;
    if (ports.isStopped()) return failed('the command was interrupted before the result was known');
    const waitedMs = performance.now() - start;
    const isTimeUp = waitedMs >= seconds * 1000;
    const isAdmissionOver = isTimeUp || waitedMs >= ADMISSION_MS;
    if (progress.state === 'rejected' && isAdmissionOver) return progress;
    if (isTimeUp) return failed(progress.cause ?? `its pod has not ended within ${spanText(seconds)}`);
    if (progress.state === 'pending') reportDelay(report, progress.cause);
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
}

/** Deletes by UID without reading the Job first, because after Ctrl-C all reads are cancelled. */
async function deleteJob({ ports, store }: TestHost, job: KubeObject): Promise<void> {
  const { namespace, name, uid = '' } = job.metadata;
  const result = await store.deleteByUid?.(JOB, keyOf(job), uid);
  if (result === undefined || result.ok || result.failure.kind === 'gone') return;
  const problem = `the Job ${namespace}/${name} was not deleted: ${result.failure.message}`;
  ports.announce?.(notice(`${problem}; Kubernetes removes it after it has ended`, 'warning'));
}

export async function runTestJob(host: TestHost, job: KubeObject, seconds: number): Promise<TestJobOutcome> {
  // The first call of `isStopped` installs the signal handlers. From then on, Ctrl-C lets the command delete its Job.
  if (host.ports.isStopped()) return failed('the command was interrupted');
  const created = await host.store.create(JOB, job);
  if (!created.ok) return { state: 'rejected', cause: created.failure.message };
  try {
    return await awaitOutcome(host, created.object, seconds);
  } finally {
    await deleteJob(host, created.object);
  }
}
