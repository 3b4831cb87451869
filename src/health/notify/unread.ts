/** Decides when a chat hears that ticks run but cannot read the health, so that its silence proves nothing. */

import type { Period } from '#core/model/period.ts';
import { type Instant, later } from '#core/time/instant.ts';
import { HOUR } from '#core/time/units.ts';

/** The consecutive ticks that could not read all health. */
export interface UnreadHealth {
  readonly since: Instant;
  /** Whether this tick has judged no schedule at all. */
  readonly isTotal: boolean;
  /** Untrusted text. */
  readonly cause: string;
}

export interface Reading {
  readonly now: Instant;
  /** The recent long gaps in the ticks. */
  readonly gaps?: readonly Period[] | undefined;
  readonly unread?: UnreadHealth | undefined;
}

/** Ticks that are short of time, or an API server's restart, pass well within this. */
const LASTING_SECONDS = HOUR;

/** @param reported the start of the last such period that the chat has heard of */
export function dueUnread(
  reported: Instant | undefined,
  { unread, gaps = [], now }: Reading,
): UnreadHealth | undefined {
  if (unread === undefined || unread.since === reported) return undefined;
  // Two failed reads with a night without ticks between them are no hour of failed reads.
  return now - later(unread.since, gaps.at(-1)?.to) >= LASTING_SECONDS ? unread : undefined;
}
