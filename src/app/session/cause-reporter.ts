/** For commands that poll while they wait, such as `install`: tells the user why the wait goes on. */

import { parseCause } from '#kubernetes/pods/parse-cause.ts';
import { causeKey } from '#kubernetes/pods/same-cause.ts';
import type { Ports } from './ports.ts';
import { notice } from './result.ts';

export type CauseReporter = (cause: string, warning: string) => void;

/** Returns a function that shows the warning for each cause only once, although a wait finds the cause in every poll. */
export function causeReporter({ announce }: Ports): CauseReporter {
  const reported = new Set<string>();
  return (cause, warning) => {
    // The key has no pod names or counts, so a retry with the same problem is no new cause.
    const key = causeKey(parseCause(cause));
    if (reported.has(key)) return;
    reported.add(key);
    announce?.(notice(warning, 'warning'));
  };
}
