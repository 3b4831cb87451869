/** Renders the table of the slots of `minutehand backfill`, and the advice on how to repeat one. */

import { plural } from '#core/text/plural.ts';
import { shell } from '#core/text/shell-quote.ts';
import type { Zone } from '#core/time/zone.ts';
import type { BackfillSlot } from '#health/past/backfill-slots.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { shortMomentText } from '#render/text/moment-text.ts';
import type { TextOptions } from '#render/text/palette.ts';
import { table } from '#render/text/table.ts';

const MAX_ROWS = 100;
const MAX_COMMANDS = 5;
/** `isReason` marks a column of free text, which the table wraps. */
const COLUMNS = ['SLOT', 'ACTION', { title: 'BEFORE THIS BACKFILL', isReason: true }];

/** The last column: the outcome that the slot had before the backfill, with its runs or its cause. */
function knownText({ outcome, cause, runs }: BackfillSlot): string {
  if (runs.length > 0) return `${outcome}: ${runs.map(({ kind, name }) => `${kind} ${name}`).join(', ')}`;
  if (outcome === 'unknown') return 'no run is known';
  return cause === undefined ? outcome : `${outcome}: ${cause}`;
}

/** Lists the slots of a backfill, in the schedule's time zone. */
export function backfillSlotsText(
  slots: readonly BackfillSlot[],
  zone: Zone | undefined,
  style: TextOptions,
): string {
  if (slots.length === 0) return '';
  const rows = slots
    .slice(0, MAX_ROWS)
    .map((one) => [shortMomentText(one.slot, zone), one.action, escapeText(knownText(one))]);
  const more = slots.length > MAX_ROWS ? [`... and ${slots.length - MAX_ROWS} more; -o json lists all`] : [];
  return `${[...table(COLUMNS, rows, style), ...more].join('\n')}\n\n`;
}

/** Says how to repeat the successful slots that the backfill leaves out. */
export function repeatSuccessesText(slots: readonly BackfillSlot[], isRepeating: boolean): string {
  const leftOut = slots.filter(({ outcome, action }) => outcome === 'succeeded' && action === 'none');
  // With `--repeat`, only a run that still exists keeps its slot from running.
  const count = isRepeating ? leftOut.length : leftOut.filter(({ runs }) => runs.length === 0).length;
  if (count === 0) return '';
  const advice = isRepeating
    ? 'To repeat a slot, delete its run first'
    : 'To run such a slot again, add --repeat';
  return `Left out: ${plural(count, 'successful slot')}. ${advice}.\n`;
}

/**
 * Says how to repeat the slots whose failed runs still exist.
 * @param context the kubeconfig context, which the advised commands must use too
 */
export function repeatFailuresText(slots: readonly BackfillSlot[], context: string | undefined): string {
  const failed = slots.filter(({ outcome }) => outcome === 'failed').flatMap(({ runs }) => runs);
  if (failed.length === 0) return '';
  const flags = context === undefined ? '' : shell` --context ${context}`;
  const commands = failed.slice(0, MAX_COMMANDS).map(({ group, kind, name, namespace }) => {
    // kubectl knows `job`. Other kinds get their API group, because their names may be ambiguous.
    const type = group === 'batch' ? kind.toLowerCase() : `${kind.toLowerCase()}.${group}`;
    return `  ${escapeText(shell`kubectl delete ${type} ${name} -n ${namespace}` + flags)}`;
  });
  const more = failed.length > MAX_COMMANDS ? [`  ... and ${failed.length - MAX_COMMANDS} more`] : [];
  const advice = 'To repeat a slot that has failed, delete its run, and backfill it again:';
  return `${[advice, ...commands, ...more].join('\n')}\n`;
}
