import type { SuspendResult } from '#app/schedules/set-suspended.ts';
import { isIdle } from '#cli/output/tick/idle-text.ts';
import { zoneOf } from '#cli/output/tick/plan-text.ts';
import { scheduleText } from '#cli/output/tick/schedule-text.ts';
import { nextSlotOf, nextText, type VerdictView } from '#cli/output/tick/verdict-text.ts';
import type { ScheduleChanges } from '#core/change/change-set.ts';
import type { KindRules } from '#core/kind/kind-rules.ts';
import type { ObjectKey } from '#core/object/object.ts';
import type { Instant } from '#core/time/instant.ts';
import { utcText } from '#render/text/moment-text.ts';
import { objectText } from '#render/text/object-text.ts';
import type { TextOptions } from '#render/text/palette.ts';

/** `client` and `server` are dry runs. `refused` is a dry run of an operation that would be rejected. */
export type SuspensionOutcome = 'unchanged' | 'done' | 'client' | 'server' | 'refused';

const DRY: Readonly<Record<SuspensionOutcome, string>> = {
  unchanged: '',
  done: '',
  client: 'This was a dry run: nothing was written.\n',
  server: 'This was a dry run: the server checked it and stored nothing.\n',
  refused: 'This was a dry run: nothing was written, and the real operation would be rejected.\n',
};

const PASSING: Readonly<Record<KindRules['suspendedSlots'], string>> = {
  consumed: 'Slots that pass while it is suspended do not run later.',
  owed: 'The latest missed slot runs when it is resumed, if its deadline allows.',
  none: '',
};

/** The controllers that limit the effect of a suspension. */
interface Limits {
  readonly ignoredBy?: string;
  readonly undoneBy?: string;
}

export function suspendedText(
  key: ObjectKey,
  outcome: SuspensionOutcome,
  slots: KindRules['suspendedSlots'],
  { ignoredBy, undoneBy }: Limits = {},
): string {
  const what = objectText(key);
  if (ignoredBy !== undefined) {
    const isDry = outcome !== 'done' && outcome !== 'unchanged';
    const state = `${isDry ? 'would get' : 'has'} the suspend annotation, but ${ignoredBy} ignores it: runs continue`;
    return `${what} ${state}.\n`;
  }
  if (undoneBy !== undefined && outcome === 'done')
    return `${what} was suspended, but only until ${undoneBy} applies it again.\n`;
  if (outcome === 'unchanged') return `${what} is already suspended: nothing was written.\n`;
  if (outcome !== 'done') return `${what} would be suspended. ${PASSING[slots]}\n`;
  return `${what} was suspended: no new runs start until minutehand resume, and active runs continue. ${PASSING[slots]}\n`;
}

/** Previews the next tick for a schedule that is resumed. */
function resumePreviewText(
  schedule: ScheduleChanges,
  view: VerdictView & { readonly now: Instant },
  options: TextOptions,
  isDone: boolean,
): string {
  if (isIdle(schedule) && nextSlotOf(schedule.verdict) !== undefined)
    return `Next run: ${nextText(schedule.verdict, view)}.\n`;
  const { code, foreseen } = schedule.verdict;
  if (code === 'observed' && foreseen?.code === 'fired') {
    const controller = schedule.key.group === 'batch' ? 'Kubernetes' : 'Its operator';
    return `${controller} starts the missed run ${isDone ? 'now' : 'as soon as it is resumed'}.\n`;
  }
  return `A tick at ${utcText(view.now)} does this:\n\n${scheduleText(schedule, view, options)}\n\n`;
}

function resumedText(key: ObjectKey, outcome: SuspensionOutcome, { undoneBy }: Limits = {}): string {
  const what = objectText(key);
  if (outcome === 'unchanged') return `${what} is not suspended: nothing was written.\n`;
  if (outcome !== 'done') return `${what} would be resumed.\n`;
  return `${what} was resumed${undoneBy === undefined ? '' : `, but only until ${undoneBy} applies it again`}.\n`;
}

/** Follows the texts of all schedules. It is empty unless the command was a dry run. */
export function dryRunText(outcomes: readonly SuspensionOutcome[]): string {
  return [...new Set(outcomes)].map((outcome) => DRY[outcome]).join('');
}

export function resumeResultText({ schedule, document, effect }: SuspendResult, style: TextOptions): string {
  const result = resumedText(schedule.changes.key, document().outcome, document());
  const [changes] = effect?.changeSet.schedules ?? [];
  if (effect === undefined || changes === undefined) return result;
  const view = { now: effect.changeSet.now, zone: zoneOf(effect, changes) };
  return result + resumePreviewText(changes, view, style, document().outcome === 'done');
}
