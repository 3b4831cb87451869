import type { Site } from './site.ts';

export const MINUTE = 60;
export const HOUR = 60 * MINUTE;
export const DAY = 24 * HOUR;

interface Common {
  readonly title: string;
  /** The public report that the situation is modelled on. */
  readonly source: `${string}/${string}#${number}` | 'operator source' | 'model-written';
  /** Creates one schedule and its history. Times are seconds from the site's slot. */
  readonly plant: (site: Site) => Promise<unknown>;
  /** When `status` runs, in seconds after the slot, or after the pod that a real controller started for it. */
  readonly after: number;
  /** Real controllers start the latest slot, so it must be the current minute. */
  readonly live?: boolean;
  /** The configuration of `status`. */
  readonly config?: object;
}

export interface Broken extends Common {
  /** Each must occur in the row's message or cause. */
  readonly cause: readonly (string | RegExp)[];
  /** The situation may be intended, so the health is unknown and raises no alarm. */
  readonly isDoubt?: true;
}

export interface Good extends Common {
  /** `no alarm` also allows unknown and suspended. */
  readonly expected: 'healthy' | 'no alarm';
}

export type Situation = Broken | Good;

// If the cluster has no text to quote, the cause is in Minutehand's own words.
export const NOT_STARTED = /not (been )?started|no run|missed/i;
export const TOO_LONG = /unfinished|not finished|running|active|longer|pending/i;
export const NO_SUCCESS = /(no|not|never|without|none)\b.*\bsucce/i;

export function live(situations: readonly Situation[]): readonly Situation[] {
  return situations.map((situation) => ({ ...situation, live: true }));
}
