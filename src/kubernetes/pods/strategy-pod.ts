/** The marks of a backup strategy's pod. Both the Job driver and the diagnosis of pods read them. */

import type { KubeObject } from '#core/object/object.ts';

/** Every release has set it on all Jobs and pods of the Job driver. */
export const MODE_LABEL = 'jobdriver.backups.cozystack.io/mode';

/** The lines of a termination message with a restore's outcome and destination. They are no part of the cause. */
export const OUTCOME_LINE = /^outcome: (restored|unchanged|partly-changed)$/gm;
export const DESTINATION_LINE = /^destination: (.+)(?=\noutcome: )/gm;

export function isStrategyPod({ metadata }: KubeObject): boolean {
  return metadata.labels?.[MODE_LABEL] !== undefined;
}

export function withoutOutcome(message: string): string {
  return message.replace(DESTINATION_LINE, '').replace(OUTCOME_LINE, '').trim();
}
