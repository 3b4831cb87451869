/** Keeps `run` and `backfill` from starting a schedule that the installed ticks do not read. */

import { isSelected } from '#app/session/load/select.ts';
import type { Loaded } from '#app/session/load/session.ts';
import { rejected } from '#app/session/result.ts';
import { keyOf, keyText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { listed } from '#core/text/plural.ts';

/** Whether the installed ticks read the schedule. With the caller's own configuration, the options decide. */
export function isCovered({ hasConfig, config }: Loaded, schedule: KubeObject): boolean {
  return hasConfig || isSelected(schedule, config);
}

export function exclusionText(schedules: readonly KubeObject[]): string {
  const names = schedules.map((one) => keyText(keyOf(one)));
  return `the installation's namespaces or selector exclude ${listed(names)}`;
}

/** Throws if the installation's namespaces or selector exclude the schedule. */
export function assertCovered(loaded: Loaded, schedule: KubeObject): void {
  if (!isCovered(loaded, schedule))
    throw rejected(
      `nothing was written, because ${exclusionText([schedule])}; pass \`config\` to go beyond them`,
    );
}
