/** Builds the Job that sends a test message. Its pod is the tick's, so it has the same Secrets and network path. */

import { parseSettingFlags } from '#app/session/config/overrides.ts';
import { takesArguments } from '#app/session/load/tick-arguments.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { asObject, itemsAt, objectAt, scalarTextsAt, textMembers } from '#core/object/value-at.ts';
import { tickContainer } from '#kubernetes/api/tick-cron-job.ts';

/** The command deletes the Job. If the command is killed, Kubernetes does so this long after the Job has ended. */
const TTL_SECONDS = 60;
/** The Job's deadline deletes its pod, so it must be later than the command's last poll. */
const DEADLINE_MARGIN_SECONDS = 10;

export interface TestJobOptions {
  /** Makes the Job's name unique. */
  readonly suffix: string;
  /** The names of the sinks to test. Empty means all sinks. */
  readonly names: readonly string[];
  readonly waitSeconds: number;
}

/** The tick's container, with the arguments of `notify test` instead of its own. */
function testContainer(cronJob: KubeObject, names: readonly string[]): JsonObject | undefined {
  const tick = asObject(tickContainer(cronJob));
  const { config } = parseSettingFlags(scalarTextsAt(tick, 'args'));
  // A wrapper script in `command` could ignore the new arguments, and run a real tick.
  if (!takesArguments(tick) || typeof config !== 'string') return undefined;
  const args = ['notify', 'test', '--config', config, ...names.flatMap((name) => ['--sink', name])];
  // This policy copies the end of the output into the pod's status, for a user who cannot read the log.
  return { ...tick, args, terminationMessagePolicy: 'FallbackToLogsOnError' };
}

/**
 * The Job has no owner, so it does not count as a tick. Undefined unless the CronJob passes its arguments, with
 * `--config`, directly to Minutehand.
 */
export function testJobOf(cronJob: KubeObject, options: TestJobOptions): KubeObject | undefined {
  const container = testContainer(cronJob, options.names);
  if (container === undefined) return undefined;
  const jobTemplate = objectAt(cronJob.spec, 'jobTemplate');
  const template = objectAt(jobTemplate, 'spec', 'template');
  // This replaces the deadline of a tick's pod, which a first pull of the image can exceed.
  const activeDeadlineSeconds = Math.ceil(options.waitSeconds) + DEADLINE_MARGIN_SECONDS;
  const pod = {
    ...objectAt(template, 'spec'),
    // The tick's container is the first one.
    containers: itemsAt(template, 'spec', 'containers').with(0, container),
    restartPolicy: 'Never',
    activeDeadlineSeconds,
  };
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: {
      name: `minutehand-notify-test-${options.suffix}`,
      namespace: cronJob.metadata.namespace ?? '',
      labels: textMembers(objectAt(jobTemplate, 'metadata', 'labels')),
      annotations: textMembers(objectAt(jobTemplate, 'metadata', 'annotations')),
    },
    spec: {
      activeDeadlineSeconds,
      // A retry would repeat the message in the sinks that have accepted it.
      backoffLimit: 0,
      ttlSecondsAfterFinished: TTL_SECONDS,
      template: { ...template, spec: pod },
    },
  };
}
