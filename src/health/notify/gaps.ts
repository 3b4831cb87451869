import { isRepetition } from '#core/model/gap.ts';
import type { Period } from '#core/model/period.ts';
import type { Instant } from '#core/time/instant.ts';
import { HOUR } from '#core/time/units.ts';
import type { View } from './alerts.ts';

export interface GapState {
  /** The start of the latest gap in the ticks that a chat has heard of. */
  readonly reportedGap?: Instant | undefined;
  readonly failingSince?: Instant | undefined;
}

/** A chat that is added later than this does not hear of a gap. */
const NEWS_SECONDS = HOUR;
/** A chat that has been failing for days gets only the latest ones. */
const MAX_GAPS = 3;

/** The gaps in the ticks that a chat has yet to hear of. They stay due for as long as the chat fails. */
export function dueGaps(state: GapState, { gaps: all = [], now }: View): readonly Period[] {
  const { reportedGap = 0, failingSince = now } = state;
  const unreported = all.filter(({ from, to }) => from > reportedGap && failingSince - to <= NEWS_SECONDS);
  return unreported.filter((gap) => !isRepetition(gap, all)).slice(-MAX_GAPS);
}
