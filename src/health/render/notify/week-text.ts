/** Renders the weekly summary, and cuts it to the size of a chat message. */

import { grouped, plural } from '#core/text/plural.ts';
import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
import { PAUSES, type ScheduleWeek } from '#health/week/schedule-week.ts';
import { hasProblem, hasRecentTick, isIncomplete, type Week } from '#health/week/week.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { maskedText } from '#render/text/masked-text.ts';
import { sizeOf } from './chat.ts';
import type { Quote } from './entry-text.ts';
import { inert, type Report } from './notification.ts';

/** The names in one line, such as that of the suspended schedules. */
const MAX_NAMES = 10;
/** A footer that names every section is this much longer than that of an alert. */
const FOOTER_BYTES = 40;

/** The first part of a line is needed. Each further one is added if it fits. */
type Line = readonly [string, ...string[]];

interface Section {
  /** What the footer calls the schedules that did not fit. */
  readonly label: string;
  readonly schedules: readonly ScheduleWeek[];
  /** The schedules in each line. */
  readonly perLine: number;
  readonly line: (schedules: readonly [ScheduleWeek, ...ScheduleWeek[]], quote: Quote) => Line;
}

function dayOf(time: Instant): string {
  return formatInstant(time).slice(0, 10);
}

/** Masking would mistake generated names for secrets. */
function nameOf({ key: { kind, namespace, name } }: ScheduleWeek, quote: Quote): string {
  return quote(inert(escapeText(`${kind} ${namespace === '' ? '' : `${namespace}/`}${name}`)));
}

function details(label: string, texts: readonly (string | undefined)[], quote: Quote): readonly string[] {
  return texts.flatMap((text) => (text ? `\n    ${label}: ${quote(inert(maskedText(text)))}` : []));
}

function counted(count: number, one: string, many: string): readonly string[] {
  return count === 0 ? [] : [plural(count, one, many)];
}

function problemLine([schedule]: readonly [ScheduleWeek, ...ScheduleWeek[]], quote: Quote): Line {
  const { health, problem, counts, causes, tests, isMuted } = schedule;
  const facts = [
    ...(problem ? [`${health} now`] : []),
    ...counted(counts.failed, 'run failed', 'runs failed'),
    ...counted(counts.lost, 'slot lost', 'slots lost'),
    ...counted(tests?.failed ?? 0, 'restore test failed', 'restore tests failed'),
    `${grouped(counts.succeeded)} succeeded`,
  ];
  const isExplained = [...causes.failed, ...causes.lost].some((cause) => cause === problem?.cause);
  const current = isExplained ? undefined : [problem?.message, problem?.cause].filter(Boolean).join(': ');
  return [
    `${nameOf(schedule, quote)}${isMuted ? ' (muted)' : ''}: ${facts.join(', ')}`,
    ...details('Cause', causes.failed, quote),
    ...details('Lost', causes.lost, quote),
    ...details('Now', [current], quote),
  ];
}

function testLine([schedule]: readonly [ScheduleWeek, ...ScheduleWeek[]], quote: Quote): Line {
  const name = nameOf(schedule, quote);
  const test = schedule.tests?.newest;
  if (test === undefined) return [name];
  const backup = quote(inert(escapeText(test.backup)));
  const head = `${name}: ${backup} ${test.result.toLowerCase()} its restore test on ${dayOf(test.completedAt)}`;
  return [head, ...details('Cause', test.result === 'Failed' ? [test.message] : [], quote)];
}

function gapText({ coverage, recordedSince, counts }: ScheduleWeek): string {
  if (coverage !== 'partial') return coverage;
  if (recordedSince !== undefined) return `from ${dayOf(recordedSince)}`;
  return `${plural(counts.unknown, 'slot')} unknown`;
}

function skipLine([schedule]: readonly [ScheduleWeek, ...ScheduleWeek[]], quote: Quote): Line {
  const head = `${nameOf(schedule, quote)}: ${plural(schedule.counts.skipped, 'slot')} skipped`;
  return [head, ...details('Cause', schedule.causes.skipped, quote)];
}

/** Lists the names after a heading, several in a line. */
function nameList(
  label: string,
  schedules: readonly ScheduleWeek[],
  remark?: (schedule: ScheduleWeek) => string,
): Section {
  const heading = label.charAt(0).toUpperCase() + label.slice(1);
  const line: Section['line'] = (some, quote) => {
    const names = some.map((one) => nameOf(one, quote) + (remark ? ` (${remark(one)})` : ''));
    return [`${heading}: ${names.join(', ')}`];
  };
  return { label, schedules, perLine: MAX_NAMES, line };
}

/** Worst first. */
function sectionsOf({ schedules }: Week): readonly Section[] {
  const tested = schedules.filter(({ tests }) => tests?.newest);
  const untested = schedules.filter(({ tests }) => tests && !tests.newest);
  const skipping = schedules.filter(({ causes }) => causes.skipped.length > 0);
  const unrecorded = schedules.filter(({ coverage }) => coverage === 'unrecorded');
  const paused = PAUSES.map((pause) =>
    nameList(
      pause,
      schedules.filter((one) => one.pause === pause),
    ),
  );
  return [
    { label: 'with problems', schedules: schedules.filter(hasProblem), perLine: 1, line: problemLine },
    { label: 'tested', schedules: tested, perLine: 1, line: testLine },
    nameList('without a restore test', untested),
    ...paused,
    nameList('incomplete history', schedules.filter(isIncomplete), gapText),
    { label: 'with skips', schedules: skipping, perLine: 1, line: skipLine },
    nameList('outcomes not recorded', unrecorded),
  ];
}

function totalsText({ schedules, counts }: Week): string {
  if (schedules.length === 0) return 'There are no schedules to report here.';
  const parts = [
    plural(counts.succeeded, 'run succeeded', 'runs succeeded'),
    ...counted(counts.failed, 'failed', 'failed'),
    ...counted(counts.lost, 'slot lost', 'slots lost'),
    ...counted(counts.skipped + counts.missed - counts.lost, 'slot skipped', 'slots skipped'),
    ...counted(counts.running, 'still running', 'still running'),
    ...counted(counts.unknown, 'unknown', 'unknown'),
  ];
  const failures = counts.manualFailed > 0 ? ` (${grouped(counts.manualFailed)} failed)` : '';
  const manual = counts.manual > 0 ? ` Also ${plural(counts.manual, 'manual run')}${failures}.` : '';
  return `${plural(schedules.length, 'schedule')}: ${parts.join(', ')}.${manual}`;
}

function tickText(week: Week): string {
  const { lastTick } = week;
  if (lastTick === 'none') return 'No successful tick is recorded.';
  if (lastTick === 'unreadable') return 'The time of the last successful tick could not be read.';
  if (lastTick === 'unrecorded') return 'A state directory does not record the last successful tick.';
  const text = `Last successful tick: ${formatInstant(lastTick)}.`;
  return hasRecentTick(week) ? text : `${text} Ticks have stopped or are failing.`;
}

function openingLines(week: Week): readonly string[] {
  const gaps = week.schedules.filter(isIncomplete).length;
  return [
    totalsText(week),
    tickText(week),
    ...(week.isReadInFull
      ? []
      : ['Some schedules or their history could not be read, so the counts may be too low.']),
    ...(gaps > 0 ? [`The history of ${plural(gaps, 'schedule')} does not cover the whole week.`] : []),
  ];
}

/** Returns the lines that fit, and the number of schedules in them. */
function fitSection({ schedules, perLine, line }: Section, quote: Quote, bytes: number) {
  const lines: string[] = [];
  let left = bytes;
  let shown = 0;
  let count = perLine;
  while (count > 0) {
    const [first, ...others] = schedules.slice(shown, shown + count);
    if (first === undefined) break;
    const [head, ...parts] = line([first, ...others], quote);
    // A line with its main cause is worth more than two without.
    const [cause = '', ...further] = parts;
    const start = shown === 0 && sizeOf(head + cause) > left ? head : head + cause;
    if (sizeOf(start) > left) {
      count -= 1;
      continue;
    }
    const text = further.reduce((all, part) => (sizeOf(all + part) <= left ? all + part : all), start);
    lines.push(text);
    left -= sizeOf(text);
    shown += 1 + others.length;
    if (count < perLine) break;
  }
  return { lines, shown, left };
}

/** The footer is not within `bytes`. */
function weekLines(week: Week, quote: Quote, bytes: number): readonly string[] {
  const lines = [...openingLines(week)];
  const omitted: string[] = [];
  let left = bytes - FOOTER_BYTES - sizeOf(lines.join('\n'));
  for (const section of sectionsOf(week)) {
    const fitted = fitSection(section, quote, left);
    lines.push(...fitted.lines);
    left = fitted.left;
    const count = section.schedules.length - fitted.shown;
    if (count > 0) omitted.push(`${grouped(count)} ${section.label}`);
  }
  if (omitted.length === 0) return lines;
  return [...lines, `Not shown: ${omitted.join(', ')}.`];
}

function verdictText({ verdict, schedules }: Week): string {
  switch (verdict) {
    case 'problems':
      return `${plural(schedules.filter(hasProblem).length, 'schedule')} had problems`;
    case 'incomplete':
      return 'the record is incomplete';
    case 'idle':
      return 'no runs';
    case 'good':
      return 'a good week';
  }
}

export function weekReport(week: Week): Report {
  return {
    headline: `${dayOf(week.from)} to ${dayOf(instant(week.to - 1))} UTC, ${verdictText(week)}`,
    lines: (quote, bytes) => weekLines(week, quote, bytes),
  };
}
