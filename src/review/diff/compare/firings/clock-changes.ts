import { triggersOf } from '#core/forecast/entries.ts';
import { triggerDstNotes } from '#core/forecast/triggers.ts';
import { sameValue } from '#core/object/canonical.ts';
import type { DstNote } from '#core/slot/notes.ts';
import type { Instant } from '#core/time/instant.ts';
import type { DiffedSchedule } from '#review/diff/compare/on-merge/merge-effects.ts';
import type { ClockChange } from '#review/diff/diff.ts';
import type { Window } from './firings.ts';

function notesOf(side: DiffedSchedule | undefined, { now, until }: Window): ReadonlyMap<Instant, DstNote> {
  const notes = side?.entry?.schedule.suspended ? [] : triggerDstNotes(triggersOf(side?.entry), now, until);
  return new Map(notes.map((note) => [note.at, note]));
}

/** Returns the clock changes in the window that affect the two sides differently. */
export function clockChanges(
  before: DiffedSchedule | undefined,
  after: DiffedSchedule | undefined,
  window: Window,
): readonly ClockChange[] {
  const old = notesOf(before, window);
  const fresh = notesOf(after, window);
  return [...new Set([...old.keys(), ...fresh.keys()])]
    .sort((a, b) => a - b)
    .filter((at) => !sameValue(old.get(at), fresh.get(at)))
    .map((at) => ({ at, before: old.get(at)?.what, after: fresh.get(at)?.what }));
}
