import { omitUndefined } from '#core/object/omit-undefined.ts';
import type { RunEnd } from '#core/run/lifecycle.ts';
import { grouped, listed, plural } from '#core/text/plural.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { spanText } from '#core/time/span-text.ts';
import type { Zone } from '#core/time/zone.ts';
import type { ScheduleSimulation, Simulation } from '#explain/simulation/simulate.ts';
import type { SimulationRemarks } from '#explain/simulation/simulation-document.ts';
import type { HeldTime, MissedSlots, OutcomeCode, TimeSeriesSummary } from '#explain/simulation/tally.ts';
import { type SimulationTotals, simulationTotals } from '#explain/simulation/totals.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { momentText, shortMomentText, utcText } from '#render/text/moment-text.ts';
import { objectText } from '#render/text/object-text.ts';
import type { TextOptions } from '#render/text/palette.ts';
import { type Column, table } from '#render/text/table.ts';
import { incompleteLines, noneText, type UnreadOptions } from '#render/text/unread-text.ts';
import { fitLine } from '#render/text/wrap.ts';
import { simulatedOrderLines } from './simulated-orders-text.ts';

export interface SimulationTextOptions extends TextOptions, UnreadOptions {
  readonly outcome: RunEnd;
  readonly remarksOf: (schedule: ScheduleSimulation) => SimulationRemarks;
}

/** Maximum reasons shown per schedule. JSON output lists every slot. */
const MAX_REASONS = 3;

/** Display order. Other outcomes follow. */
const OUTCOME_ORDER: readonly OutcomeCode[] = ['held', 'superseded', 'expired', 'suspended', 'empty', 'ran'];

function outcomeWord(outcome: string): string {
  return outcome === 'held' ? 'skipped during a run' : outcome === 'ran' ? 'already ran' : outcome;
}

function countWords({ fates, pending }: Pick<SimulationTotals, 'fates' | 'pending'>): readonly string[] {
  const others = Object.keys(fates).filter(
    (outcome) => outcome !== 'fired' && !OUTCOME_ORDER.some((one) => one === outcome),
  );
  const counts: Readonly<Partial<Record<string, number>>> = fates;
  return [
    ...[...OUTCOME_ORDER, ...others.sort()].flatMap((outcome) => {
      const count = counts[outcome] ?? 0;
      return count === 0 ? [] : [`${grouped(count)} ${outcomeWord(outcome)}`];
    }),
    ...(pending === 0 ? [] : [`${grouped(pending)} waiting at the end`]),
  ];
}

function heldText(held: HeldTime, heldBy: SimulationTotals['heldBy']): string {
  const reasons = Object.entries(heldBy).map(
    ([why, { slots, seconds }]) => `${escapeText(why)} ${grouped(slots)} for ${spanText(seconds)}`,
  );
  return `${plural(held.slots, 'slot')} waited for ${spanText(held.seconds)} in total: ${reasons.join(', ')}`;
}

function namesLine(label: string, schedules: readonly ScheduleSimulation[]): readonly string[] {
  return schedules.length === 0 ? [] : [`${label}: ${listed(schedules.map(({ key }) => objectText(key)))}`];
}

/** Lists schedules that never start or never succeed, which the longest-gap statistic cannot show. */
function silentLines(schedules: readonly ScheduleSimulation[]): readonly string[] {
  const unstarted = schedules.filter(({ account }) => account.starts.count === 0);
  const failing = schedules.filter(
    ({ account }) => account.starts.count > 0 && account.successes.count === 0,
  );
  return [...namesLine('never starts', unstarted), ...namesLine('starts, and never succeeds', failing)];
}

function totalLines(schedules: readonly ScheduleSimulation[]): readonly string[] {
  const totals = simulationTotals(schedules);
  const { fates, held, heldBy, runs, replaced, longestGap } = totals;
  const gap = longestGap?.account.starts.longestGap;
  return [
    [`${grouped(fates.fired ?? 0)} fired`, ...countWords(totals)].join(', '),
    `${plural(runs, 'run')} started, ${grouped(replaced)} replaced`,
    ...(held.slots === 0 ? [] : [heldText(held, heldBy)]),
    ...(gap === undefined || longestGap === undefined
      ? []
      : [
          `longest gap between two starts: ${spanText(gap.until - gap.from)}, ${objectText(longestGap.key)}, from ${momentText(gap.from, longestGap.zone)}`,
        ]),
    ...silentLines(schedules),
  ];
}

function shortMoment(at: Instant | undefined, zone: Zone | undefined): string {
  return at === undefined ? '' : shortMomentText(at, zone);
}

function durationText({ duration, byParts }: ScheduleSimulation): string {
  if (duration === undefined) return byParts === true ? 'none ended' : '';
  const { seconds, from, runs = 0 } = duration;
  const median = `median of ${grouped(runs)}`;
  const source = from === 'history' ? median : from === 'parts' ? `by pods, ${median}` : from;
  return `${spanText(seconds)} (${source})`;
}

/** Describes the assumed outcome of runs. Managed Jobs take theirs from their pods. */
function endsText(schedules: readonly ScheduleSimulation[], outcome: RunEnd): string {
  const end = outcome === 'succeeded' ? 'succeeds' : 'fails';
  const byPods = schedules.filter(({ byParts }) => byParts === true).length;
  if (byPods === 0) return `every run ${end}`;
  return byPods === schedules.length
    ? 'runs end with their pods'
    : `runs of managed Jobs end with their pods, every other run ${end}`;
}

function gapText({ count, longestGap }: TimeSeriesSummary): string {
  if (longestGap !== undefined) return spanText(longestGap.until - longestGap.from);
  return count === 0 ? 'never' : 'once';
}

function missedCount({ account }: ScheduleSimulation): number {
  const missed = Object.entries(account.fates).filter(
    ([outcome]) => outcome !== 'fired' && outcome !== 'ran',
  );
  return missed.reduce((sum, [, count]) => sum + count, 0);
}

const COLUMNS: readonly (Column & { readonly cell: (schedule: ScheduleSimulation) => string })[] = [
  { title: 'OBJECT', cell: ({ key }) => objectText(key) },
  { title: 'FIRED', cell: ({ account }) => grouped(account.fates.fired ?? 0) },
  { title: 'MISSED', cell: (schedule) => grouped(missedCount(schedule)) },
  {
    title: 'HELD',
    optional: 1,
    cell: ({ account }) => (account.held.slots === 0 ? '' : spanText(account.held.seconds)),
  },
  { title: 'REPLACED', optional: 4, cell: ({ account }) => grouped(account.replaced) },
  { title: 'GAP', optional: 2, cell: ({ account }) => gapText(account.starts) },
  { title: 'SUCCESS GAP', optional: 3, cell: ({ account }) => gapText(account.successes) },
  { title: 'FIRST START', optional: 6, cell: ({ account, zone }) => shortMoment(account.starts.first, zone) },
  { title: 'LAST START', optional: 7, cell: ({ account, zone }) => shortMoment(account.starts.last, zone) },
  { title: 'A RUN TAKES', optional: 5, cell: durationText },
];

function missedText({ key, zone }: ScheduleSimulation, missed: MissedSlots): string {
  const { fate, first, last, count, settledAt, by, reason, runs = [], heldSeconds } = missed;
  const word = settledAt === undefined ? `${fate} at the end` : outcomeWord(fate);
  const when =
    count === 1
      ? momentText(first, zone)
      : `${plural(count, 'slot')}, first ${shortMoment(first, zone)}, last ${momentText(last, zone)}`;
  const notes = [
    `${word}${by === undefined ? '' : ` by ${shortMoment(by, zone)}`}`,
    ...(heldSeconds === undefined
      ? []
      : [`held for ${spanText(heldSeconds)}${count === 1 ? '' : ' in total'}`]),
    ...(reason === undefined || reason.toLowerCase() === fate ? [] : [escapeText(reason)]),
    ...(runs.length === 0 ? [] : [listed(runs.map(escapeText))]),
  ];
  return `${when}  ${objectText(key)}: ${notes.join(', ')}`;
}

/** Merges slots that were missed for the same reason, dropping details that differ. */
function together(a: MissedSlots, b: MissedSlots): MissedSlots {
  const { fate, reason, settledAt } = a;
  const isHeld = a.heldSeconds !== undefined || b.heldSeconds !== undefined;
  return omitUndefined({
    fate,
    first: instant(Math.min(a.first, b.first)),
    last: instant(Math.max(a.last, b.last)),
    count: a.count + b.count,
    settledAt,
    reason,
    heldSeconds: isHeld ? (a.heldSeconds ?? 0) + (b.heldSeconds ?? 0) : undefined,
  });
}

/** By reason, the most frequent one first. */
function missedByReason(missed: readonly MissedSlots[]): readonly MissedSlots[] {
  const groups = new Map<string, MissedSlots>();
  for (const one of missed) {
    if (one.fate === 'ran') continue;
    const id = JSON.stringify([one.fate, one.reason]);
    const known = groups.get(id);
    groups.set(id, known === undefined ? one : together(known, one));
  }
  return [...groups.values()].sort((a, b) => b.count - a.count || a.first - b.first);
}

/** Limits the lines per schedule, so that a busy schedule does not hide the others. */
function missedLines(schedule: ScheduleSimulation): readonly string[] {
  const { key, account } = schedule;
  const { missed, pending } = account;
  const groups = missedByReason(missed);
  const rest = groups.slice(MAX_REASONS);
  const more = rest.reduce((sum, { count }) => sum + count, 0);
  return [
    ...groups.slice(0, MAX_REASONS).map((group) => missedText(schedule, group)),
    ...(more === 0
      ? []
      : [`${objectText(key)}: ${plural(more, 'slot')} more, for ${plural(rest.length, 'other reason')}`]),
    ...(pending === undefined ? [] : [missedText(schedule, pending)]),
  ];
}

function retentionLines({ key, retention }: ScheduleSimulation): readonly string[] {
  if (retention === undefined) return [];
  const names = retention.deletedExisting.map(({ name }) => escapeText(name));
  const existing = names.length === 0 ? '' : `, including ${listed(names)}`;
  return [
    `${objectText(key)}: retention keeps ${plural(retention.kept, 'backup')} and deletes ${grouped(retention.deleted)}${existing}.`,
  ];
}

function remarkLines(
  schedules: readonly ScheduleSimulation[],
  { remarksOf }: SimulationTextOptions,
): readonly string[] {
  return schedules.flatMap((schedule) => {
    const { example } = remarksOf(schedule);
    const name = objectText(schedule.key);
    const { idle } = schedule;
    return [
      ...retentionLines(schedule),
      ...schedule.queued.map(
        ({ pool, runs, longestSeconds }) =>
          `${name}: ${plural(runs, 'run')} waited up to ${spanText(longestSeconds)} for ${objectText(pool.key)} (${pool.setting}: ${pool.limit}).`,
      ),
      ...(idle === undefined ? [] : [`${name} starts nothing: ${escapeText(idle.detail ?? idle.code)}.`]),
      ...(example === undefined ? [] : [`${name} has no uid yet, so its H and jitter values are examples.`]),
    ];
  });
}

function actorLines(
  schedules: readonly ScheduleSimulation[],
  { remarksOf }: SimulationTextOptions,
): readonly string[] {
  return [...Map.groupBy(schedules, (one) => remarksOf(one).actor)].flatMap(([actor, group]) => {
    if (actor === undefined) return [];
    const names = listed(group.map(({ key }) => objectText(key)));
    const [is, them] = group.length === 1 ? ['is', 'it'] : ['are', 'them'];
    return `${names} ${is} managed by ${escapeText(actor)}; simulated as if Minutehand managed ${them}.`;
  });
}

/** Renders the totals, one line per schedule, then the missed slots. */
export function simulationText(simulation: Simulation, options: SimulationTextOptions): string {
  const { from, until, schedules } = simulation;
  const jobs = simulatedOrderLines(simulation.orders, { ...options, until });
  const { palette } = options;
  const period = `${spanText(until - from)} from ${utcText(from)}, a tick every minute`;
  if (schedules.length === 0) {
    if (jobs.length === 0) return `${noneText(options)}\n`;
    return `${[palette.strong(period), ...jobs, ...incompleteLines(options)].join('\n')}\n`;
  }
  const rows = schedules.map((schedule) => COLUMNS.map(({ cell }) => cell(schedule)));
  const fitted = (line: string): string => fitLine(line, options);
  const missed = schedules.flatMap(missedLines);
  const remarks = [...remarkLines(schedules, options), ...actorLines(schedules, options)];
  return `${[
    palette.strong(
      fitted(`${plural(schedules.length, 'schedule')}, ${period}; ${endsText(schedules, options.outcome)}`),
    ),
    ...totalLines(schedules).map(fitted),
    '',
    ...table(COLUMNS, rows, options),
    ...(jobs.length === 0 ? [] : ['', ...jobs]),
    ...(missed.length === 0
      ? []
      : ['', 'Slots that did not run:', ...missed.map((line) => fitted(`  ${line}`))]),
    ...(remarks.length === 0 ? [] : ['', ...remarks.map(fitted)]),
    ...incompleteLines(options).map(fitted),
  ].join('\n')}\n`;
}
