/**
 * The format of `minutehand.dev/after-result`. A predecessor's status says when its last success ended, but not which
 * slot that run was for. A follower therefore records what ticks saw of the needed slot while the runs existed.
 * observe.ts says when each state is recorded.
 */

import type { Change, OrderChange } from '#core/model/change.ts';
import { AFTER_RESULT_ANNOTATION } from '#core/object/annotations.ts';
import { sameValue } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { formatInstant, type Instant, parseInstant } from '#core/time/instant.ts';

/** A run that counts for the slot has succeeded at this time. */
interface SeenSuccess {
  readonly state: 'succeeded';
  readonly slot: Instant;
  readonly at: Instant;
}

/** A success in the status may belong to a run that does not count for the slot. */
interface IgnoredSuccess {
  readonly state: 'ignored';
  readonly slot: Instant;
  /** Successes up to this time are ignored. Not set while that run is unfinished. */
  readonly at: Instant | undefined;
}

export type SeenResult = SeenSuccess | IgnoredSuccess;

export function awaitsEndOfEarlierRun(seen: SeenResult | undefined): boolean {
  return seen?.state === 'ignored' && seen.at === undefined;
}

/** Returns undefined if the record is missing, unusable, or about another predecessor, such as a deleted one. */
export function readResult(follower: KubeObject, predecessor: KubeObject): SeenResult | undefined {
  const text = follower.metadata.annotations?.[AFTER_RESULT_ANNOTATION];
  if (text === undefined) return undefined;
  const [uid, slotText = '', state, atText = ''] = text.split(' ');
  const slot = parseInstant(slotText);
  // An `ignored` record whose time is missing or malformed ignores every success, until a tick sets the time.
  const at = parseInstant(atText);
  if (uid !== predecessor.metadata.uid || slot === undefined) return undefined;
  if (state === 'ignored') return { state, slot, at };
  return state === 'succeeded' && at !== undefined ? { state, slot, at } : undefined;
}

/** Such as `UID 2027-03-10T03:00:00Z succeeded 2027-03-10T03:10:00Z`. */
export function formatResult({ slot, state, at }: SeenResult, predecessor: KubeObject): string {
  const text = `${predecessor.metadata.uid} ${formatInstant(slot)} ${state}`;
  return at === undefined ? text : `${text} ${formatInstant(at)}`;
}

/** Whether a change writes the record, and nothing else. */
export function isAfterResultChange(change: Change | OrderChange): boolean {
  return change.verb === 'annotate' && sameValue(Object.keys(change.annotations), [AFTER_RESULT_ANNOTATION]);
}
