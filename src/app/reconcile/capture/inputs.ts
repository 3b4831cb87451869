/** Leaves out the variables and commands of users' jobs and applications. */

import { withLoginInputs } from '#backups/database/workload-login.ts';
import type { Capture } from '#core/capture/capture.ts';
import { withoutInputs } from '#core/capture/without-inputs.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { startsTicks } from '#kubernetes/api/tick-cron-job.ts';
import { MODE_LABEL } from '#kubernetes/pods/strategy-pod.ts';

const WORKLOAD_KINDS = ['CronJob', 'Job', 'Pod', 'Deployment', 'StatefulSet'];

/** A Plan's application can have any kind. Unlike the schedules, it is read by its name. */
export function inputRemover({ found }: Capture): (object: KubeObject) => KubeObject {
  const named = found.filter(({ reference }) => !reference.group.endsWith('backups.cozystack.io'));
  const kinds = new Set([...WORKLOAD_KINDS, ...named.map(({ reference }) => reference.kind)]);
  return (object) => {
    // Decisions read the variables and commands of Minutehand's own ticks and backups.
    const isOwn = startsTicks(object) || object.metadata.labels?.[MODE_LABEL] !== undefined;
    if (isOwn || !kinds.has(object.kind)) return object;
    const blank = withoutInputs(object as JsonObject) as KubeObject;
    return object.kind === 'Job' ? blank : withLoginInputs(blank, object);
  };
}
