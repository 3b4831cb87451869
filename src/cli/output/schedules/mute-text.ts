/** The result of `mute`, as text. */

import type { MuteDocument } from '#app/schedules/mute.ts';
import { objectText } from '#render/text/object-text.ts';

export function muteText({ kind, namespace, name, mute, outcome }: MuteDocument): string {
  const what = objectText({ group: '', kind, namespace: namespace ?? '', name });
  if (mute === 'true') return `${what} stays muted without an end; to change that, name it.\n`;
  const state = mute === null ? 'not muted' : `muted until ${mute}`;
  if (outcome === 'unchanged') return `${what} is already ${state}: nothing was written.\n`;
  if (outcome !== 'done') return `${what} would be ${mute === null ? 'unmuted' : state}.\n`;
  return `${what} is ${mute === null ? 'no longer muted' : state}.\n`;
}
