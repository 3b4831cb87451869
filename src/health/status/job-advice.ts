/** Kubernetes deletes the pod of some failed Jobs. Their cause then names the setting that is responsible. */

import { conditionOf } from '#core/object/condition.ts';
import type { KubeObject } from '#core/object/object.ts';
import { memberAt } from '#core/object/value-at.ts';
import type { Run } from '#core/run/phase.ts';
import type { CauseAndLogs } from './causes.ts';
import { restartsInPlace } from './retry.ts';

function adviceFor(schedule: KubeObject, { object: job, recorded }: Run): string | undefined {
  const reason = conditionOf(job.status, 'Failed')?.['reason'];
  const deadline = memberAt(job.spec, 'activeDeadlineSeconds');
  if (reason === 'DeadlineExceeded' && typeof deadline === 'number')
    return `activeDeadlineSeconds is ${deadline}`;
  if (reason === 'BackoffLimitExceeded' && restartsInPlace(schedule) && recorded === undefined)
    return 'restartPolicy: OnFailure deleted the pod with its log, and restartPolicy: Never would keep it';
  return undefined;
}

export function withJobAdvice(found: CauseAndLogs, schedule: KubeObject, failed: Run): CauseAndLogs {
  if (found.cause === undefined || found.logs !== undefined) return found;
  const advice = adviceFor(schedule, failed);
  return advice === undefined ? found : { ...found, cause: `${found.cause}; ${advice}` };
}
