/**
 * Tests an installation's sinks, for `install` and `notify test --in-cluster`. Only the cluster has their URLs, so the
 * message comes from a Job that copies the tick's pod. That pod runs `minutehand notify test`, which prints one line
 * for each sink. If the Job fails, this file turns those lines into an error with advice for each sink.
 */

import type { SinkSettings } from '#app/session/config/config.ts';
import type { FoundInstallation } from '#app/session/load/installation.ts';
import type { OpenedStore } from '#app/session/ports.ts';
import { fnv1a32 } from '#core/object/hash.ts';
import { keyIn } from '#core/object/key.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { textAt } from '#core/object/value-at.ts';
import { SECRET } from '#kubernetes/api/resources.ts';
import { excerpt } from '#kubernetes/pods/pod-cause.ts';
import { defaultSinkAdvice } from './deliver.ts';
import { readDeliveryError } from './delivery-text.ts';
import { runTestJob, type TestHost, type TestJobOutcome } from './run-test-job.ts';
import type { SinkResult } from './send-test.ts';
import { testJobOf } from './test-job.ts';
import { urlSecret } from './url-source.ts';

/**
 * The result of a test. It has one of three forms:
 * - The Job was admitted: each sink has its own result.
 * - The cluster has rejected the Job or its pod: `admitted` is false.
 * - No Job could be built, for example without a CronJob to copy: `unstarted` is set, and `admitted` is true.
 *
 * In the last two, no URL was tried, and all sinks have the same error.
 */
export interface ClusterTest {
  readonly admitted: boolean;
  readonly unstarted?: true;
  readonly sinks: readonly SinkResult[];
}

/** Advice for the errors of a delivery. A failed connection gives only a code, such as ENOTFOUND. */
const ADVICE: readonly (readonly [error: RegExp, advice: string])[] = [
  [
    /^(ENOTFOUND|EAI_AGAIN)$/,
    "DNS did not resolve the URL's host; check the URL, and that the pod may reach DNS",
  ],
  [
    /^(ECONN\w+|E\w+UNREACH|ETIMEDOUT|no response within .*)$/,
    "check the URL's host and port, and the network policies and proxy of the pod",
  ],
  [
    /^\w*(CERT|VERIFY)\w*$/,
    "the server's certificate was rejected; for a private CA, set the chart's value caBundle",
  ],
  [
    /^the response was (3\d\d|401|403|404|410)\b/,
    'check that the URL is complete, and that its webhook still exists',
  ],
];

function withAdvice(error: string): string {
  for (const [pattern, advice] of ADVICE) if (pattern.test(error)) return `${error}; ${advice}`;
  return error;
}

/**
 * Checks the Secret with the sink's URL, because the pod can only report a missing file or variable. Undefined if the
 * key exists, or the Secret cannot be read.
 */
async function secretProblem(
  store: OpenedStore,
  sink: SinkSettings,
  cronJob: KubeObject,
): Promise<string | undefined> {
  const source = urlSecret(sink, cronJob);
  if (source === undefined) return undefined;
  const { namespace = '' } = cronJob.metadata;
  const secret = `the Secret ${namespace}/${source.name}`;
  const read = await store.get(SECRET, keyIn(SECRET, namespace, source.name));
  if (read.state === 'missing')
    return `${secret} does not exist; create it with the URL in the key ${source.key}`;
  if (read.state === 'failed') return undefined;
  const hasUrl = Boolean(textAt(read.object['data'] as Json, source.key));
  return hasUrl
    ? undefined
    : `${secret} has no URL in the key ${source.key}; add it${defaultSinkAdvice(sink)}`;
}

/** Why the sink did not get the message, or null if it did. */
async function errorOf(
  store: OpenedStore,
  sink: SinkSettings,
  cronJob: KubeObject,
  outcome: TestJobOutcome,
): Promise<string | null> {
  if (outcome.state === 'succeeded') return null;
  if (outcome.state === 'rejected') return `the cluster did not admit the test: ${excerpt(outcome.cause)}`;
  // The Job fails if any sink fails, so its output may still show that this sink got the message.
  const deliveryError = readDeliveryError(outcome.output, sink);
  const wasSent = deliveryError === null;
  if (wasSent) return null;
  const secretError = await secretProblem(store, sink, cronJob);
  if (secretError !== undefined) return secretError;
  // The output has no line for this sink, for example because the image could not be pulled.
  if (deliveryError === undefined) return outcome.cause;
  return withAdvice(excerpt(deliveryError));
}

/** The result of a test that failed before it had a Job. `admitted` is true, because the cluster has rejected nothing. */
export function unstartedTest(sinks: readonly SinkSettings[], error: string): ClusterTest {
  return { admitted: true, unstarted: true, sinks: sinks.map(({ name, type }) => ({ name, type, error })) };
}

/** A suffix for the Job's name, so that concurrent tests do not collide. `ports.holder()` is this process's identity. */
async function uniqueSuffix({ ports }: TestHost): Promise<string> {
  const processAndTime = `${await ports.holder()} ${ports.clock()}`;
  return fnv1a32(processAndTime);
}

/**
 * Sends the test message to `sinks`. It copies the installation's CronJob, so it also works for an installation that
 * was not made with Helm.
 */
export async function testInCluster(
  host: TestHost,
  installation: FoundInstallation,
  sinks: readonly SinkSettings[],
  waitSeconds: number,
): Promise<ClusterTest> {
  const { cronJob } = installation;
  if (cronJob === undefined)
    return unstartedTest(
      sinks,
      `the CronJob of ${installation.name} was not found; name its namespace with -n`,
    );
  const names = sinks.map(({ name }) => name);
  const job = testJobOf(cronJob, { suffix: await uniqueSuffix(host), names, waitSeconds });
  if (job === undefined)
    return unstartedTest(
      sinks,
      `the CronJob of ${installation.name} must start minutehand directly, with --config in its args`,
    );
  const outcome = await runTestJob(host, job, waitSeconds);
  const results = sinks.map(async (sink) => {
    const error = await errorOf(host.store, sink, cronJob, outcome);
    return { name: sink.name, type: sink.type, error };
  });
  return { admitted: outcome.state !== 'rejected', sinks: await Promise.all(results) };
}
