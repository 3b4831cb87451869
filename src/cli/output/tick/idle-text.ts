import type { ScheduleChanges } from '#core/change/change-set.ts';
import type { Verdict } from '#core/model/verdict.ts';
import { grouped, plural } from '#core/text/plural.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { maskedText } from '#render/text/masked-text.ts';
import { momentText } from '#render/text/moment-text.ts';
import { objectText } from '#render/text/object-text.ts';
import type { TextOptions } from '#render/text/palette.ts';
import { type Column, table } from '#render/text/table.ts';
import { fitLine } from '#render/text/wrap.ts';
import { verdictCounts } from './summary-text.ts';
import { nextSlotOf, nextText, VERDICT_STYLES, type VerdictView, verdictWord } from './verdict-text.ts';

export interface IdleSchedule {
  readonly schedule: ScheduleChanges;
  readonly view: VerdictView;
}

const COLUMNS: readonly Column[] = [{ title: '' }, { title: '' }, { title: '', isReason: true }];

/** Whether the schedule has no changes and needs no attention. */
export function isIdle({ verdict, changes }: ScheduleChanges): boolean {
  if (changes.length > 0 || !VERDICT_STYLES[verdict.code].isIdle) return false;
  if (verdict.code !== 'observed' || verdict.foreseen === undefined) return true;
  return ['waiting', 'suspended', 'deleting'].includes(verdict.foreseen.code);
}

/** Like `isIdle`, but includes held and expired slots, which an earlier tick reported. */
export function hasNothingNew(schedule: ScheduleChanges): boolean {
  const { verdict, changes } = schedule;
  return (
    isIdle(schedule) || (changes.length === 0 && (verdict.code === 'held' || verdict.code === 'expired'))
  );
}

function idleDetail(verdict: Verdict, view: VerdictView): string {
  const parts: string[] = [];
  if (verdict.foreseen !== undefined)
    parts.push(`managed by ${escapeText(verdict.actor ?? 'another controller')}`);
  if (verdict.foreseen !== undefined && verdict.foreseen.code !== 'waiting')
    parts.push(verdict.foreseen.code);
  if (verdict.code === 'suspended' && verdict.slot !== undefined)
    parts.push(`due since ${momentText(verdict.slot, view.zone)}`);
  if (verdict.detail !== undefined) parts.push(maskedText(verdict.detail));
  if (VERDICT_STYLES[verdict.code].hasNext) parts.push(`next ${nextText(verdict, view)}`);
  return parts.join('; ');
}

/** Finds the schedule with the earliest next slot. */
function soonest(idle: readonly IdleSchedule[]): IdleSchedule | undefined {
  const at = (one: IdleSchedule | undefined): number => (one && nextSlotOf(one.schedule.verdict)) ?? Infinity;
  const running = idle.filter(({ view }) => !view.isSuspended);
  return running.reduce<IdleSchedule | undefined>(
    (best, one) => (at(one) < at(best) ? one : best),
    undefined,
  );
}

const MAX_NAMED = 5;

function attentionText({ schedule: { key, verdict }, view }: IdleSchedule): string {
  const slot = verdict.slot === undefined ? '' : `, slot ${momentText(verdict.slot, view.zone)}`;
  return `${objectText(key)}: ${verdict.code}${slot}`;
}

/** `Not run: CronJob a/b: held, slot …; CronJob a/c: expired, slot …; and 3 more.` */
function attentionLine(idle: readonly IdleSchedule[]): readonly string[] {
  // Schedules that need attention are listed by name, not just counted.
  const notable = idle.filter(({ schedule }) =>
    ['warning', 'bad'].includes(VERDICT_STYLES[schedule.verdict.code].color),
  );
  if (notable.length === 0) return [];
  const more = notable.length > MAX_NAMED ? [`and ${grouped(notable.length - MAX_NAMED)} more`] : [];
  return [`Not run: ${[...notable.slice(0, MAX_NAMED).map(attentionText), ...more].join('; ')}.`];
}

/** Returns lines for the totals, the schedules that did not run and the next slot. */
export function idleCountLines(idle: readonly IdleSchedule[]): readonly string[] {
  const counts = verdictCounts(idle.map(({ schedule }) => schedule.verdict));
  const lines = [`Nothing to do for ${plural(idle.length, 'schedule')}: ${counts}.`, ...attentionLine(idle)];
  // Managed schedules are preferred to observed ones.
  const first = soonest(idle.filter(({ schedule }) => schedule.verdict.code !== 'observed')) ?? soonest(idle);
  if (first === undefined) return lines;
  const { key, verdict } = first.schedule;
  return [...lines, `The next slot is for ${objectText(key)}: ${nextText(verdict, first.view)}.`];
}

/** Lists idle schedules, or only their totals if there are more than `limit`. */
export function idleText(idle: readonly IdleSchedule[], limit: number, options: TextOptions): string {
  if (idle.length > limit)
    return idleCountLines(idle)
      .map((line) => fitLine(line, options))
      .join('\n');
  const rows = idle.map(({ schedule: { key, verdict }, view }) => [
    verdict.code,
    objectText(key),
    idleDetail(verdict, view),
  ]);
  const [, ...lines] = table(COLUMNS, rows, options);
  const colored = idle.map(({ schedule: { verdict } }, index) =>
    lines[index]?.replace(verdict.code, verdictWord(verdict.code, options.palette)),
  );
  return colored.join('\n');
}
