/** The marks of a backup strategy's pod. Both the Job driver and the diagnosis of pods read them. */

import type { KubeObject } from '#core/object/object.ts';

/** Every release has set it on all Jobs and pods of the Job driver. */
export const MODE_LABEL = 'jobdriver.backups.cozystack.io/mode';

export function isStrategyPod({ metadata }: KubeObject): boolean {
  return metadata.labels?.[MODE_LABEL] !== undefined;
}
