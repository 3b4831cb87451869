/** Selects the gaps in the ticks that a chat must be told about. */

import { isRepetition } from '#core/model/gap.ts';
import type { Period } from '#core/model/period.ts';
import type { Instant } from '#core/time/instant.ts';
import { HOUR } from '#core/time/units.ts';
import type { View } from './alerts.ts';

export interface GapState {
  /** The start of the latest gap in the ticks that a chat has heard of. */
  readonly reportedGap?: Instant | undefined;
  /** Set while messages to the chat cannot be delivered. */
  readonly failingSince?: Instant | undefined;
}

/** How long after its end a gap is worth a message. A chat that is added later does not hear of it. */
const NEWS_SECONDS = HOUR;
/** The most gaps in one message. A chat that has been failing for days gets only the latest ones. */
const MAX_GAPS = 3;

/**
 * A gap that ended at 03:00 is news until 04:00. If deliveries to the chat have failed since 03:30, it stays news,
 * so that the chat hears of it once they work again.
 */
function isNews(gap: Period, { failingSince }: GapState, now: Instant): boolean {
  if (failingSince !== undefined) return failingSince - gap.to <= NEWS_SECONDS;
  return now - gap.to <= NEWS_SECONDS;
}

/** The gaps that a chat has yet to hear of, oldest first. */
export function dueGaps(state: GapState, { gaps = [], now }: View): readonly Period[] {
  const { reportedGap } = state;
  const unreported = gaps.filter(({ from }) => reportedGap === undefined || from > reportedGap);
  const news = unreported.filter((gap) => isNews(gap, state, now));
  // A cluster that stops every night gets one message after its first night, and not one each morning.
  const unexpected = news.filter((gap) => !isRepetition(gap, gaps));
  return unexpected.slice(-MAX_GAPS);
}
