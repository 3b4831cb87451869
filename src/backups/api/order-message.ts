/** The sentences that the Job driver puts around a pod's words, in the status of a BackupJob or RestoreJob. */

import { conditionOf } from '#core/object/condition.ts';
import type { KubeObject } from '#core/object/object.ts';
import { textMember } from '#core/object/value-at.ts';
import { JOB_FAILURE_REASONS } from '#kubernetes/pods/limit-causes.ts';

const NO_READY_POD = ', but has no ready pod: ';
/** Early releases start with an article. */
const OF_JOB = /^(?:the )?Job (\S+) /;
const JOB_FAILURE = new RegExp(`^(?:(?:${JOB_FAILURE_REASONS.join('|')})(?:$|: )|container )`);

export function createdMessage(jobName: string, cause?: string): string {
  return `Job ${jobName} was created${cause === undefined ? '' : NO_READY_POD + cause}`;
}

export interface OrderMessage {
  /** The Job that the message is about. */
  readonly jobName: string | undefined;
  /** It gives the reason why a Job or its container has failed. */
  readonly isJobFailure: boolean;
  /** Why the pod of the created Job does not run. */
  readonly cause: string | undefined;
  /** What a success says beyond its result, each with `warning: ` or `note: `. */
  readonly remarks: readonly string[];
}

export function readOrderMessage(message = ''): OrderMessage {
  const causeAt = message.indexOf(NO_READY_POD);
  return {
    jobName: OF_JOB.exec(message)?.[1],
    isJobFailure: JOB_FAILURE.test(message),
    cause: causeAt < 0 ? undefined : message.slice(causeAt + NO_READY_POD.length),
    remarks: message.split(/; (?=warning: |note: )/).filter((part) => !/^(Job \S+ is complete)?$/.test(part)),
  };
}

export function readyMessageOf({ status }: Pick<KubeObject, 'status'>): OrderMessage {
  return readOrderMessage(textMember(conditionOf(status, 'Ready'), 'message'));
}
