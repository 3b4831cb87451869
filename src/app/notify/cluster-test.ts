/** Sends a test message from a Job in the cluster, and finds the cause for each sink that did not get it. */

import type { SinkSettings } from '#app/config/config.ts';
import type { FoundInstallation } from '#app/load/installation.ts';
import type { OpenedStore } from '#app/ports.ts';
import { fnv1a32 } from '#core/object/hash.ts';
import { keyIn } from '#core/object/key.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { textAt } from '#core/object/value-at.ts';
import { SECRET } from '#kubernetes/api/resources.ts';
import { excerpt } from '#kubernetes/pods/pod-cause.ts';
import { readDeliveryError } from './delivery-text.ts';
import { runTestJob, type TestHost, type TestJobOutcome } from './run-test-job.ts';
import type { SinkResult } from './send-test.ts';
import { testJobOf } from './test-job.ts';
import { urlSecret } from './url-source.ts';

export interface ClusterTest {
  /** False if the cluster has rejected the Job or its pod. The errors then say nothing about the sinks. */
  readonly admitted: boolean;
  /** Set if the test failed before it had a Job, so no URL was tried. */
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
    /^the response was (401|403|404|410)\b/,
    'check that the URL is complete, and that its webhook still exists',
  ],
];

function withAdvice(error: string): string {
  const [, advice] = ADVICE.find(([pattern]) => pattern.test(error)) ?? [];
  return advice === undefined ? error : `${error}; ${advice}`;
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
  if (read.state === 'failed' || textAt(read.object['data'] as Json, source.key)) return undefined;
  return `${secret} has no URL in the key ${source.key}; add it`;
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
  const reported = readDeliveryError(outcome.output, sink);
  // The Job also fails if only another sink has failed.
  if (reported === null) return null;
  const ofSecret = await secretProblem(store, sink, cronJob);
  if (ofSecret !== undefined) return ofSecret;
  return reported === undefined ? outcome.cause : withAdvice(excerpt(reported));
}

/** The result of a test that failed before it had a Job. `admitted` is true, because the cluster has rejected nothing. */
export function unstartedTest(sinks: readonly SinkSettings[], error: string): ClusterTest {
  return { admitted: true, unstarted: true, sinks: sinks.map(({ name, type }) => ({ name, type, error })) };
}

async function uniqueSuffix({ ports }: TestHost): Promise<string> {
  const call = `${await ports.holder()} ${ports.clock()}`;
  return fnv1a32(call);
}

/** Only these sinks get the message. It needs the installation's CronJob, and no Helm release. */
export async function testInCluster(
  host: TestHost,
  { name: id, cronJob, config }: FoundInstallation,
  sinks: readonly SinkSettings[],
  waitSeconds: number,
): Promise<ClusterTest> {
  if (cronJob === undefined)
    return unstartedTest(sinks, `the CronJob of ${id} was not found; name its namespace with -n`);
  // Without --sink, the pod tests all sinks. That also works with a release before 0.10.0, which takes only one --sink.
  const testsAllSinks = config.notifications?.sinks?.every((one) =>
    sinks.some(({ name }) => name === one.name),
  );
  const names = testsAllSinks ? [] : sinks.map(({ name }) => name);
  const job = testJobOf(cronJob, { suffix: await uniqueSuffix(host), names, waitSeconds });
  if (job === undefined)
    return unstartedTest(
      sinks,
      `the CronJob of ${id} must start minutehand directly, with --config in its args`,
    );
  const outcome = await runTestJob(host, job, waitSeconds);
  const results = sinks.map(async (sink) => {
    const error = await errorOf(host.store, sink, cronJob, outcome);
    return { name: sink.name, type: sink.type, error };
  });
  return { admitted: outcome.state !== 'rejected', sinks: await Promise.all(results) };
}
