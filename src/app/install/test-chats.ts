/** Sends a test message to the chats that `install` has added or changed, and turns the failures into notices. */

import { type ClusterTest, testInCluster, unstartedTest } from '#app/health/notify/cluster-test.ts';
import { sinkNames } from '#app/health/notify/delivery-text.ts';
import type { TestHost } from '#app/health/notify/run-test-job.ts';
import { testArguments } from '#app/health/notify/test-installation.ts';
import { commandText } from '#app/session/command-text.ts';
import type { SinkSettings } from '#app/session/config/config.ts';
import { findInstallationIn } from '#app/session/load/cluster-installation.ts';
import type { ClusterOptions } from '#app/session/ports.ts';
import { type Notice, notice } from '#app/session/result.ts';
import { RELEASE } from './helm.ts';

/** The chart gives this name to the sink of `--slack`. */
const SLACK_SINK = 'default';
const REPLACE_URL =
  'if the URL is wrong, repeat the command with --slack -, or correct it in your own Secret';

/**
 * Sends the message from a Job in the cluster. That Job is a copy of the live CronJob, and not of the rendered one,
 * because `helm template` does not know the cluster's platform.
 */
export async function testChats(
  host: TestHost,
  chats: readonly SinkSettings[],
  waitSeconds: number,
): Promise<ClusterTest> {
  const installation = await findInstallationIn(host.ports, host.store, RELEASE);
  if (installation.state !== 'found') return unstartedTest(chats, installation.problem);
  return testInCluster(host, installation, chats, waitSeconds);
}

/**
 * A test can fail at three stages:
 * 1. No Job could be built, as when the CronJob is missing. `unstarted` is set. `admitted` is still true, because it
 *    only means that the cluster has rejected nothing. This is an error.
 * 2. The cluster has rejected the Job or its pod. `admitted` is false. This is only a warning, because it says nothing
 *    about the sinks.
 * 3. The Job was accepted, but has not delivered the message. This is an error, and only here can the URL be at fault.
 */
export function testNotices(
  { admitted, unstarted, sinks }: ClusterTest,
  { kubeconfig, context }: ClusterOptions,
): readonly Notice[] {
  const failed = sinks.filter(({ error }) => error !== null);
  if (failed.length === 0) return [];
  const problems = failed.map((sink) => {
    const subject = `the release is installed, but the test message to ${sinkNames([sink])}`;
    if (!admitted) return notice(`${subject} was not sent: ${sink.error}`, 'warning');
    return notice(`${subject} failed: ${sink.error}`, 'error');
  });
  const names = failed.map(({ name }) => name);
  const command = commandText(
    { kubeconfig, context },
    'minutehand',
    testArguments({ namespace: RELEASE, names }),
  );
  const wasJobAccepted = admitted && !unstarted;
  const hasSlackFailed = wasJobAccepted && names.includes(SLACK_SINK);
  const replacement = hasSlackFailed ? [notice(REPLACE_URL)] : [];
  return [...problems, ...replacement, notice(`to test again, run ${command}`)];
}
